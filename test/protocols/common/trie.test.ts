// The persistent map against the language's own.

import { describe, expect, test } from 'vitest';
import {
  addressesIn,
  byName,
  createTrieNumbering,
  entriesOf,
  forEachDifference,
  get,
  has,
  hashOf,
  type Key,
  remove,
  set,
  sizeOf,
  type Trie,
} from '../../../protocols/common/trie.ts';
import { deepFreeze } from '../../../sim/engine/processes/freeze.ts';
import { fc, test as property } from '../../support/property.ts';

const key: fc.Arbitrary<Key> = fc.oneof(fc.integer({ min: 0, max: 300 }), fc.string({ maxLength: 3 }));
const change = fc.oneof(
  fc.record({ kind: fc.constant('set' as const), key, value: fc.integer() }),
  fc.record({ kind: fc.constant('remove' as const), key }),
);
type Change = typeof change extends fc.Arbitrary<infer T> ? T : never;

function built(changes: readonly Change[]): { readonly trie: Trie<number>; readonly map: Map<Key, number> } {
  let trie: Trie<number> = null;
  const map = new Map<Key, number>();
  for (const one of changes) {
    if (one.kind === 'set') {
      trie = set(deepFreeze(trie), one.key, one.value);
      map.set(one.key, one.value);
    } else {
      trie = remove(deepFreeze(trie), one.key);
      map.delete(one.key);
    }
  }
  return { trie, map };
}

describe('a trie', () => {
  property.prop([fc.array(change, { maxLength: 60 }), key])(
    'shares its number only with equal ones',
    (changes, key) => {
      const numberOf = createTrieNumbering();
      const { trie } = built(changes);
      expect(numberOf(built(changes).trie)).toBe(numberOf(trie));
      expect(new Set([set(trie, key, 1), set(trie, key, 2), remove(trie, key)].map(numberOf)).size).toBe(3);
    },
  );

  property.prop([fc.array(change, { maxLength: 300 })])('holds what a map holds', (changes) => {
    const { trie, map } = built(changes);
    expect(new Map(entriesOf(trie))).toEqual(map);
    expect(sizeOf(trie)).toBe(map.size);
    for (const one of changes) {
      expect(get(trie, one.key)).toBe(map.get(one.key));
      expect(has(trie, one.key)).toBe(map.has(one.key));
    }
  });

  test('lists its numeric keys after each update, while it grows to several levels and shrinks again', () => {
    const all = Array.from({ length: 700 }, (_, i) => i);
    const list = (trie: Trie<true>) =>
      addressesIn(trie)
        .toSorted((a, b) => a - b)
        .join();
    let trie: Trie<true> = null;
    for (const key of all) {
      trie = set(trie, key, true);
      expect(list(trie)).toBe(all.slice(0, key + 1).join());
    }
    for (const key of all) {
      trie = remove(trie, key);
      expect(list(trie)).toBe(all.slice(key + 1).join());
    }
  });

  property.prop([fc.array(change, { maxLength: 200 }), fc.integer()])(
    'has one form for each content, whatever the order of the updates',
    (changes, seed) => {
      const { trie, map } = built(changes);
      const entries = [...map];
      const turned = entries.slice(seed % (entries.length + 1)).concat(entries.slice(0, seed % (entries.length + 1)));
      let again: Trie<number> = null;
      for (const [one, value] of turned) again = set(again, one, value);
      expect(again).toEqual(trie);
    },
  );

  property.prop([fc.array(change, { maxLength: 200 }), fc.array(change, { maxLength: 20 })])(
    'tells exactly what differs between two versions',
    (before, then) => {
      const old = built(before);
      const young = built([...before, ...then]);
      let trie = old.trie;
      for (const one of then) trie = one.kind === 'set' ? set(trie, one.key, one.value) : remove(trie, one.key);
      const told = new Map<Key, readonly [number | undefined, number | undefined]>();
      forEachDifference(old.trie, trie, (one, was, is) => told.set(one, [was, is]));
      const keys = new Set([...old.map.keys(), ...young.map.keys()]);
      const wanted = [...keys].filter((one) => old.map.get(one) !== young.map.get(one));
      expect(new Set(told.keys())).toEqual(new Set(wanted));
      for (const [one, [was, is]] of told) {
        expect(was).toBe(old.map.get(one));
        expect(is).toBe(young.map.get(one));
      }
    },
  );

  test('is the same object when nothing changes', () => {
    const trie = set(set<string>(null, 1, 'a'), 'x', 'b');
    expect(set(trie, 1, 'a')).toBe(trie);
    expect(remove(trie, 2)).toBe(trie);
  });

  test('gives addresses in ascending order, and numbers and texts are different keys', () => {
    let trie: Trie<boolean> = null;
    for (const one of [30, 2, 11, 1000]) trie = set(trie, one, true);
    expect(addressesIn(trie)).toEqual([2, 11, 30, 1000]);
    expect(has(trie, '2')).toBe(false);
  });
});

/** At 9s: a hub and four peers. `eva` stopped at 4s. */
const ALL = ['hub', 'ana', 'ben', 'eva', 'tom'].map((name, address) => {
  const role = address === 0 ? 'hub' : 'peer';
  return { address, name, role, state: { role }, stoppedAtUs: name === 'eva' ? 4_000_000 : null };
});

describe('a trie with given keys', () => {
  const trieOf = (keys: readonly Key[]) =>
    keys.reduce<Trie<string>>((trie, key) => set(trie, key, `value of ${key}`), null);
  /** FNV-1a of the empty text is this number, and a number counts with its low 32 bits. */
  const SAME_HASH: readonly Key[] = [0x811c9dc5, 0x1_811c9dc5, ''];

  test('orders keys with one hash: numbers first, and each kind ascending', () => {
    const [a, b, c] = SAME_HASH;
    for (const keys of [
      [a, b, c],
      [c, b, a],
      [b, c, a],
      [a, c, b],
    ])
      expect(entriesOf(trieOf(keys)).map(([key]) => key)).toEqual(SAME_HASH);
    const two = trieOf([a, b]);
    expect(get(two, c)).toBe(undefined);
    expect(remove(two, c)).toBe(two);
  });

  test('has the same order in every version, because runs depend on it', () => {
    expect([hashOf(1), hashOf('ab')]).toEqual([1753845952, 2534842559]);
    expect(
      entriesOf(trieOf(Array.from({ length: 24 }, (_, i) => i)))
        .map(([key]) => key)
        .join(' '),
    ).toEqual('0 21 1 2 19 4 13 23 17 7 14 15 18 8 9 6 11 12 20 10 3 5 16 22');
  });

  test('is shown by name, in the order of the addresses', () => {
    const trie = trieOf([4, 1]);
    expect(Object.entries(byName(trie, (address) => ALL[address].name))).toEqual([
      ['ana', 'value of 1'],
      ['tom', 'value of 4'],
    ]);
    expect(byName(trie, String, ({ length }) => length)).toEqual({ 1: 10, 4: 10 });
  });
});

const trieOf = (keys: readonly number[]) => keys.reduce<Trie<number>>((trie, key) => set(trie, key, key), null);

test('two keys whose hashes begin alike keep their branches when a third one goes', () => {
  const all = Array.from({ length: 2000 }, (_, i) => i + 2);
  const twin = all.find((key) => hashOf(key) % 256 === hashOf(1) % 256) as number;
  const other = all.find((key) => hashOf(key) % 16 !== hashOf(1) % 16) as number;
  const three = trieOf([1, twin, other]);
  expect(remove(three, other)).toEqual(trieOf([1, twin]));
  expect(remove(remove(three, other), twin)).toEqual(trieOf([1]));
  expect(set(three, twin, twin)).toBe(three);
});
