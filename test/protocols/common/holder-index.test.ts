// The index of supernodes and superpeers against a plain map from holders to their lists.

import { describe, expect, test } from 'vitest';
import {
  EMPTY_INDEX,
  type HolderIndex,
  holdersOf,
  type Item,
  includes,
  itemsOf,
  removeHolder,
  setItems,
  setItemsExclusively,
} from '../../../protocols/common/holder-index.ts';
import { entriesOf } from '../../../protocols/common/trie.ts';
import { deepFreeze } from '../../../sim/engine/processes/freeze.ts';
import { fc, test as property } from '../../support/property.ts';

interface Thing {
  readonly key: string;
  readonly place: string;
}

const KEYS = ['a', 'b', 'c', 'd', 'e'];
const holder = fc.integer({ min: 0, max: 6 });
const thing = fc.record({ key: fc.constantFrom(...KEYS), place: fc.constantFrom('x', 'y') });
const things = fc.uniqueArray(thing, { maxLength: 6, selector: ({ key, place }) => `${key}${place}` });
const command = fc.oneof(
  fc.record({ kind: fc.constant('enter' as const), holder, things }),
  fc.record({ kind: fc.constant('drop' as const), holder }),
);

describe('an index', () => {
  property.prop([fc.array(command, { maxLength: 60 })])('is what a map of the last lists says', (commands) => {
    let index: HolderIndex<Thing> = EMPTY_INDEX;
    const model = new Map<number, readonly Thing[]>();
    for (const one of commands) {
      if (one.kind === 'enter') {
        index = setItems(deepFreeze(index), one.holder, one.things);
        model.set(one.holder, one.things);
      } else {
        index = removeHolder(deepFreeze(index), one.holder);
        model.delete(one.holder);
      }
      for (const key of KEYS) {
        const wanted = [...model].flatMap(([who, list]) =>
          list.filter((item) => item.key === key).map((item) => `${who}/${item.place}`),
        );
        const held = holdersOf(index, key).map((one) => `${one.holder}/${one.item.place}`);
        expect(held.toSorted()).toEqual(wanted.toSorted());
      }
      for (let who = 0; who <= 6; who++) expect(itemsOf(index, who)).toEqual(model.get(who));
    }
    // Nothing is left behind: not even an empty list.
    expect(entriesOf(index.byKey).every(([, held]) => held.length > 0)).toBe(true);
    if (model.size === 0) expect(index).toEqual(EMPTY_INDEX);
  });

  property.prop([fc.array(command, { maxLength: 60 })])(
    'with one holder for each key, it is the last one',
    (commands) => {
      let index: HolderIndex<Thing> = EMPTY_INDEX;
      const model = new Map<string, number>();
      for (const one of commands) {
        const keys = one.kind === 'enter' ? one.things.map(({ key }) => key) : [];
        for (const [key, who] of model) if (who === one.holder && !keys.includes(key)) model.delete(key);
        for (const key of keys) model.set(key, one.holder);
        index =
          one.kind === 'enter'
            ? setItemsExclusively(deepFreeze(index), one.holder, one.things)
            : removeHolder(deepFreeze(index), one.holder);
        const held = entriesOf(index.byKey).flatMap(([key, all]) => all.map(({ holder }) => [String(key), holder]));
        expect(Object.fromEntries(held)).toEqual(Object.fromEntries(model));
      }
    },
  );

  test('names the one that has been there longest first, and a new list does not cost it its place', () => {
    const one = { key: 'a', place: 'x' };
    let index: HolderIndex<Thing> = setItems(setItems<Thing>(EMPTY_INDEX, 7, [one]), 3, [one]);
    index = setItems(index, 7, [{ key: 'b', place: 'x' }, one]);
    expect(holdersOf(index, 'a').map((held) => held.holder)).toEqual([7, 3]);
    index = setItems(setItems(index, 7, []), 7, [one]);
    expect(holdersOf(index, 'a').map((held) => held.holder)).toEqual([3, 7]);
  });

  test('is the same object when a holder says the same again', () => {
    const index = setItems<Thing>(EMPTY_INDEX, 1, [{ key: 'a', place: 'x' }]);
    expect(setItems(index, 1, [{ key: 'a', place: 'x' }])).toBe(index);
    expect(removeHolder(index, 2)).toBe(index);
  });
});

const items = (keys: string): readonly Item[] => [...keys].map((key) => ({ key }));

describe('an index with given items', () => {
  test('compares items field by field', () => {
    const here = { key: 'a', place: 'x' };
    const others: Item[] = [{ ...here }, { key: 'a' }, { ...here, key: 'b' }, { ...here, place: 'y' } as Item];
    expect(others.map((other) => includes([other], here))).toEqual([true, false, false, false]);
  });

  test('has an item once, even if a list has it twice', () => {
    const index = setItems(EMPTY_INDEX, 1, items('aa'));
    expect(holdersOf(index, 'a')).toEqual([{ holder: 1, item: { key: 'a' } }]);
    expect(removeHolder(index, 1)).toEqual(EMPTY_INDEX);
  });

  test('with one holder for each key stays the same object if that holder says the same again', () => {
    const index = setItemsExclusively(EMPTY_INDEX, 1, items('ab'));
    expect(setItemsExclusively(index, 1, items('ab'))).toBe(index);
  });
});
