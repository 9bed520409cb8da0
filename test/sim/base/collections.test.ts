import { expect, test } from 'vitest';
import {
  countEach,
  firstIndex,
  groupBy,
  indices,
  leavesOf,
  mapValues,
  maxOf,
  memoize,
  minOf,
  pushAll,
  sumOf,
} from '../../../sim/base/collections.ts';

test('the helpers for lists keep the order of their input', () => {
  const words = ['to', 'a', 'be', 'a'];
  expect([...groupBy(words, ({ length }) => length)].join(' ')).toBe('2,to,be 1,a,a');
  expect([...countEach(words)].join(' ')).toBe('to,1 a,2 be,1');
  expect(sumOf(words, ({ length }) => length)).toBe(6);
  expect(mapValues({ a: 1 }, (value, key) => `${key}${value}`)).toEqual({ a: 'a1' });
  expect(leavesOf({ a: [1, { b: null }], c: 'de' })).toEqual([1, null, 'de']);
});

test('a binary search finds each index, or the end', () => {
  expect([-1, 0, 1, 2, 3, 4, 9].map((first) => firstIndex(4, (index) => index >= first))).toEqual([
    0, 0, 1, 2, 3, 4, 4,
  ]);
});

test('a result is made once for each object', () => {
  let calls = 0;
  const numberOf = memoize(() => ++calls);
  const [one, other] = [{}, {}];
  expect([one, other, one].map(numberOf)).toEqual([1, 2, 1]);
});

test('extremes and appending work for more items than a call can have arguments', () => {
  const numbers = [-1];
  pushAll(numbers, indices(200_000));
  expect([numbers.length, minOf(numbers), maxOf(numbers)]).toEqual([200_001, -1, 199_999]);
  expect([maxOf([]), minOf([])]).toEqual([-Infinity, Infinity]);
});
