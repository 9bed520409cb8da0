import { fuzz, simulate } from 'peerscope/test';
import { expect, test } from 'vitest';
import { yjs } from './system.ts';

const scenario = {
  nodes: 3,
  duration: '10s',
  script: [
    { at: '1s', type: { node: 0 } },
    { at: '3s', type: { node: 1 } },
  ],
  faults: [{ at: '2s', isolate: { nodes: 'peer-2', for: '2s' } }],
  expect: [{ converged: 'stable by 8s' }],
} as const;

const lengthsAfter = (variant: string) =>
  simulate(yjs, { ...scenario, variant })
    .finish()
    .nodes.map(({ state }) => state.view.text.length);

test('a peer that syncs only at its start misses an edit during its isolation', () => {
  expect(lengthsAfter('once')).toEqual([2, 2, 1]);
});

test('a peer that syncs again gets it', () => {
  expect(lengthsAfter('fixed')).toEqual([2, 2, 2]);
});

fuzz('the texts converge after loss, isolations and restarts', yjs, {
  variant: 'fixed',
  nodes: [2, 4],
  duration: '40s',
  runs: 10,
  loss: '10%',
  duplicate: '5%',
  faults: ['restart', 'pause', 'isolate'],
  operations: { type: { rate: '2/s', until: '5s' } },
  calm: 'never',
  eventually: ['converged'],
  within: '20s',
});
