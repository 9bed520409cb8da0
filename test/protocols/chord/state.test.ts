import { expect, test } from 'vitest';
import { isOther, isUsable, sameList, samePeer } from '../../../protocols/chord/state.ts';
import { p } from './peers.ts';

test('peers are the same if their fields are; padding differs by identifier', () => {
  expect([samePeer({ ...p(1) }, p(1)), samePeer(null, null), samePeer(p(-1), p(-1))]).toEqual([true, true, true]);
  expect([
    samePeer(p(-1), p(-2)),
    samePeer(p(-1), p(1)),
    samePeer(undefined, null),
    samePeer(p(1), null),
    samePeer(null, p(1)),
  ]).not.toContain(true);
  expect([sameList([p(1)], [p(1)]), sameList([p(1)], [p(1), p(2)]), sameList([p(1)], [p(2)])]).toEqual([
    true,
    false,
    false,
  ]);
  expect([p(2), p(1), p(-2), null, undefined].map((peer) => isOther(p(1), peer))).toEqual([
    true,
    false,
    false,
    false,
    false,
  ]);
  expect([isUsable(p(1), []), isUsable(p(1), [2]), isUsable(p(1), [1]), isUsable(p(-1), [])]).toEqual([
    true,
    true,
    false,
    false,
  ]);
});
