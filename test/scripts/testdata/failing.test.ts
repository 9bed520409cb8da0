// A user's test that fails inside Chord's code. Only `../test-bundle.full.test.ts` runs it.
import { modify } from 'peerscope';
import { chord } from 'peerscope/systems';
import { simulate } from 'peerscope/test';
import { test } from 'vitest';

test.runIf(process.env.PEERSCOPE_FAILING === '1')('lookups work without fingers', () => {
  console.log(`from the bundle: ${!String(simulate).includes('__vite_ssr_')}`);
  const broken = modify(chord, {
    name: 'broken',
    rules: {
      closestPrecedingNode: (state, target, ctx, original) => original({ ...state, fingers: null }, target, ctx),
    },
  });
  simulate(broken, { nodes: 12, duration: '10s', workload: { lookup: { rate: '1/s' } } }).finish();
});
