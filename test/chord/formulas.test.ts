// Small functions on peers, files and names, at their boundaries.
import { expect, test } from 'vitest';
import {
  arcLength,
  clockwise,
  distance,
  hashToFullIdentifier,
  hashToIdentifier,
  highestBit,
  ringSize,
  truncateIdentifier,
} from '../../protocols/chord/identifiers.ts';
import { chord } from '../../protocols/chord/index.ts';
import { findPrincipals } from '../../protocols/chord/judge/ground-truth.ts';
import { describe as texts } from '../../protocols/chord/show/describe.ts';
import { blankState, isOther, isUsable, sameList, samePeer } from '../../protocols/chord/state.ts';
import { byKey, countBefore, fileIn, withFiles, withoutFiles } from '../../protocols/chord/storage/files.ts';
import { withPredecessor } from '../../protocols/chord/tables.ts';
import type { Operation, Outcome } from '../../protocols/chord/types.ts';
import { planOf } from '../../sim/index.ts';
import { file, files, p } from './conversation.ts';
import { found, routeTo } from './given-world.ts';

test('ways on the circle', () => {
  expect([distance(5, 5, 8), distance(5, 4, 8), distance(4, 5, 8)]).toEqual([0, 7, 1]);
  expect([arcLength(5, 5, 8), arcLength(5, 4, 8), arcLength(4, 5, 8)]).toEqual([8, 7, 1]);
  expect([clockwise(5, 2, 8), clockwise(5, 3, 8), clockwise(5, 4, 8)]).toEqual([7, 0, 1]);
});

test('the highest bit of each power of two, and of the number before it', () => {
  for (let bit = 0; bit <= 52; bit++)
    expect([highestBit(ringSize(bit)), highestBit(ringSize(bit) - 1)]).toEqual([bit, bit - 1]);
});

test('an identifier is the beginning of the SHA-1', () => {
  // The first example of the standard, FIPS 180.
  const full = 'a9993e364706816aba3e25717850c26c9cd0d89d';
  expect(hashToFullIdentifier('abc')).toBe(full);
  expect([
    hashToIdentifier('abc', 52),
    truncateIdentifier(full, 52),
    hashToIdentifier('abc', 8),
    truncateIdentifier(full, 8),
  ]).toEqual([0xa9993e3647068, 0xa9993e3647068, 0xa9, 0xa9]);
});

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

test('a state stays the same object if its predecessor does', () => {
  const state = blankState({ me: p(1), bootstraps: [] });
  expect(withPredecessor(state, null)).toBe(state);
});

test('files are sorted by key, and then by name', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => ({ ...file(5), name }));
  const store = withFiles([b], [file(9), c, a, b, file(1)]);
  expect(store).toEqual([file(1), a, b, c, file(9)]);
  expect([byKey(a, b), byKey(a, a), byKey(b, a)]).toEqual([-1, 0, 1]);
  expect(['', 'b', 'd'].map((name) => countBefore(store, 5, name))).toEqual([1, 2, 4]);
  expect([fileIn(store, 5, 'b'), fileIn(store, 5, 'bb'), fileIn(store, 10, 'f9')]).toEqual([b, null, null]);
  expect(withoutFiles(store, [a, c])).toEqual([file(1), b, file(9)]);
  expect(withoutFiles(store, files(2))).toBe(store);
});

test.each([
  [
    [0, 2],
    [0, 2, 3],
  ],
  [
    [2, 1],
    [1, 2],
  ],
  [[1, 1], [1]],
  [
    [0, 1, 3],
    [0, 1, 3],
  ],
])('the list %j skips all members but %j', (list, principals) => {
  expect(findPrincipals([0, 1, 2, 3].map(p), [list.map(p)])).toEqual(principals.map(p));
});

test('an answer has the full key only of a name with that key', () => {
  const { config } = planOf(chord, { settings: { idBits: 4 } });
  const answer = (operation: Operation, outcome: Outcome) =>
    texts.answer?.(outcome, { operation, config, nameOf: String });
  const full = `; full key ${hashToFullIdentifier('abc')}`;
  expect(answer({ kind: 'lookup', key: 10, name: 'abc' }, found(10, 12))).toBe(`successor(10) = 12, 0 hops${full}`);
  expect(answer({ kind: 'lookup', key: 10 }, found(10, 12))).toBe('successor(10) = 12, 0 hops');
  const stored = (key: number) => {
    const abc = { key, name: 'abc', bytes: 1 };
    return answer(
      { kind: 'upload', file: abc },
      { kind: 'stored', file: abc, at: p(12), holders: 2, route: routeTo(key) },
    );
  };
  expect([stored(10), stored(9)]).toEqual([
    `stored abc at 12, 2 holders, 0 hops${full}`,
    'stored abc at 12, 2 holders, 0 hops',
  ]);
  expect(
    answer({ kind: 'files' }, { kind: 'files', files: [], shared: [], downloaded: [], unshared: files(3) }),
  ).toEqual({
    text: '',
    table: { columns: ['file', 'key', 'why it is here'], rows: [['f3', '3', 'my own, not shared']] },
  });
});

test('a state shows the files that are not shared yet', () => {
  const state = blankState({ me: p(1), bootstraps: [] }, { shared: [], downloaded: [], unshared: files(3) });
  expect(texts.state?.(state, String)).toMatchObject({ unshared: ['f3'] });
});
