import { expect, test } from 'vitest';
import { computeOutline } from '../../../../../extensions/web/browser/worker/outline.ts';
import { runData } from '../../../../../extensions/web/page/html.ts';
import { systems } from '../../../../../protocols/registry.ts';

test.each([
  ['crash: { nodes: a, restart: after 1s }', false, 'a'],
  ['crash: healer', false, 'healer'],
  ['pause: [a, healer]', false, undefined],
  ['restart: a', true, 'a'],
  ['heal: all', true, undefined],
  ['join: { name: b }', true, 'b'],
])('the marker of "%s" follows from the action, whatever its label says', async (action, isRecovery, target) => {
  const text = `{ system: gossip, duration: 3s, config: { listed: 3 }, participants: { a: {}, healer: {} },
    script: [{ at: 1s, ${action} }] }`;
  const { markers } = await computeOutline({ run: runData({ file: 'a.yaml', text }, {}) }, { systems });
  expect(markers.find(({ kind }) => kind === 'fault')).toMatchObject({ isRecovery, target });
});
