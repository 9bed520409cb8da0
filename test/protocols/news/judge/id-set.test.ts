import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  appendId,
  createNumbering,
  type IdSet,
  listHighest,
  listLowest,
  removeId,
} from '../../../../protocols/news/judge/id-set.ts';

const ascending = (max: number) => fc.uniqueArray(fc.integer({ min: 1, max })).map((ids) => ids.sort((a, b) => a - b));
const changes = (max: number) => fc.record({ added: ascending(max), removed: ascending(max) });

/** The same changes on a set and on a plain list. */
function applyChanges({ added, removed }: { added: number[]; removed: number[] }) {
  const set = removed.reduce(removeId, added.reduce(appendId, null));
  return { set, list: added.filter((id) => !removed.includes(id)) };
}

test('a set of ids lists what a sorted array lists', async () => {
  await fc.assert(
    fc.property(changes(30), fc.nat(30), fc.nat(12), (made, floor, limit) => {
      const { set, list } = applyChanges(made);
      expect(listLowest(set, floor, limit)).toEqual(list.filter((id) => id > floor).slice(0, limit));
      expect(listHighest(set, limit)).toEqual(list.toReversed().slice(0, limit));
    }),
  );
});

test('two sets have the same number if and only if they have the same ids', async () => {
  await fc.assert(
    fc.property(fc.array(changes(6), { minLength: 10, maxLength: 20 }), (all) => {
      const numberOf = createNumbering();
      const made = all.map(applyChanges);
      const firstEqual = (keys: readonly unknown[]) => keys.map((key) => keys.indexOf(key));
      expect(firstEqual(made.map(({ set }) => numberOf(set)))).toEqual(firstEqual(made.map(({ list }) => `${list}`)));
    }),
  );
});

test('all versions of a large set together have only a few nodes for each change', () => {
  const COUNT = 4_000;
  const nodes = new Set<IdSet>();
  const collect = (set: IdSet) => {
    if (set === null || nodes.has(set)) return set;
    nodes.add(set);
    collect(set.lower);
    collect(set.higher);
    return set;
  };
  let set: IdSet = null;
  for (let id = 1; id <= COUNT; id++) set = collect(appendId(set, id));
  for (let id = 1; id <= COUNT; id += 2) set = collect(removeId(set, id));
  expect(nodes.size / (1.5 * COUNT)).toBeLessThan(30);
});
