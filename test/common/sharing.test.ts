// Immutable maps of the judges: equal contents have one form, and what does not change is not copied or read.
import { expect, test } from 'vitest';
import { type Item, includes } from '../../protocols/common/holder-index.ts';
import { EMPTY_TIMELINE, updateHolder } from '../../protocols/common/timeline.ts';
import { hashOf, remove, set, type Trie } from '../../protocols/common/trie.ts';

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

test('items are compared field by field only if they are two objects with one key', () => {
  let listings = 0;
  const item = new Proxy<Item>(
    { key: 'a' },
    {
      ownKeys(target) {
        listings++;
        return Reflect.ownKeys(target);
      },
    },
  );
  const compared = (other: Item) => [includes([item], other), listings];
  expect([item, { key: 'b' }, { key: 'a' }].map(compared)).toEqual([
    [true, 0],
    [false, 0],
    [true, 1],
  ]);
});

test('a holder that registers the same items again leaves the registered ones as they are', () => {
  const has = [{ key: 'a' }, { key: 'b' }];
  const status = { isLive: true, has, registeredNow: has };
  const first = updateHolder(EMPTY_TIMELINE, 1, status, 0);
  const second = updateHolder(first, 1, status, 5);
  expect(second.registered).toBe(first.registered);
  expect(second.serving).toBe(first.serving);
});
