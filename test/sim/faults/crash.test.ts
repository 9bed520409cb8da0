import { expect, test } from 'vitest';
import { simulate } from '../../../lib/test.ts';
import { copies } from '../../support/systems/copies.ts';

test.each([
  ['saved', false, null],
  ['saved', true, 5_000_000],
  ['sent', true, 2_000_000],
])('a crash when %s, with force: %s, last stops its process at %s', (when, force, stoppedAtUs) => {
  const script = [
    { at: '1s', crash: { nodes: 0, when, force, within: '4s', restart: 'after 1s' } },
    { at: '2s', write: { node: 0 } },
  ];
  expect(simulate(copies, { nodes: 2, script }).finish().nodes[0].stoppedAtUs).toBe(stoppedAtUs);
});
