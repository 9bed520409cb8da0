import { expect, test } from 'vitest';
import { countSent, mean, ratio, sum } from '../../../protocols/common/numbers.ts';

test('sums and shares', () => {
  expect([sum([], Number), sum(['a', 'bcd'], ({ length }) => length)]).toEqual([0, 4]);
  expect([ratio(3, 0), ratio(3, 1), ratio(3, 4), mean([]), mean([1, 2, 6])]).toEqual([0, 3, 0.75, 0, 3]);
  expect(countSent(['a', 'b', 'c'], { a: 2, c: 3, d: 100 })).toBe(5);
});
