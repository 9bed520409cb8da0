import { expect, test } from 'vitest';
import {
  append,
  at,
  EMPTY_SEQUENCE,
  last,
  mapRange,
  type Sequence,
  toArray,
} from '../../../../protocols/gossip/judge/sequence.ts';
import { deepFreeze } from '../../../../sim/engine/processes/freeze.ts';
import { runs } from '../../../support/long.ts';
import { fc, test as property } from '../../../support/property.ts';

const growth = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({ kind: fc.constant('append' as const), times: fc.integer({ min: 1, max: 400 }) }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('replace' as const),
      where: fc.double({ min: 0, max: 0.999, noNaN: true }),
      count: fc.nat(1500),
    }),
  },
);

property.prop([fc.array(growth, { maxLength: 8 })], { numRuns: runs(100) })(
  'a sequence is a list that shares what did not change',
  (growths) => {
    let sequence: Sequence<number> = EMPTY_SEQUENCE;
    let model: readonly number[] = [];
    let next = 0;
    for (const one of growths) {
      const before = deepFreeze(sequence);
      const copy = model;
      if (one.kind === 'append') {
        for (let i = 0; i < one.times; i++) {
          sequence = append(sequence, next);
          model = [...model, next++];
        }
      } else if (model.length > 0) {
        const start = Math.floor(one.where * model.length);
        const end = Math.min(start + one.count, model.length);
        const change = (element: number, index: number) => element + index + 1;
        sequence = mapRange(sequence, start, end, change);
        model = model.map((element, index) => (index >= start && index < end ? change(element, index) : element));
      }
      expect(toArray(sequence)).toEqual(model);
      expect(last(sequence)).toBe(model.at(-1));
      expect(toArray(before)).toEqual(copy);
    }
  },
);

test('a sequence of many elements keeps them all, and its earlier versions', () => {
  const all: Sequence<number>[] = [EMPTY_SEQUENCE];
  for (let i = 0; i < 1025; i++) all.push(append(all[i], i));
  expect(toArray(all[1025])).toEqual([...Array(1025).keys()]);
  expect(last(all[0])).toBeUndefined();
  expect(last(all[33])).toBe(32);
  expect(
    at(
      mapRange(all[1025], 40, 41, () => -1),
      40,
    ),
  ).toBe(-1);
  expect(at(all[1025], 40)).toBe(40);
});
