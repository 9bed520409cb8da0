import { expect, test } from 'vitest';
import { downsample, sparkline } from '../../../session/view/sparkline.ts';

test.each([
  [[0, 0, 0], 5, '▁▁▁'],
  [[3, 3], 5, '▄▄'],
  [[0, 1, 2, 3, 4, 5, 6, 7], 8, '▁▂▃▄▅▆▇█'],
  [[0, Number.NaN, 8], 3, '▁ █'],
  [[Number.NaN], 3, ' '],
  [[], 3, ''],
  [[0, 0, 4, 4, 8, 8], 3, '▁▅█'],
])('the bars of %j in %i columns', (values, columns, bars) => {
  expect(sparkline(values, columns)).toBe(bars);
});

test('thinned values are means, without those that are missing', () => {
  expect(downsample([1, 3, Number.NaN, 5, Number.NaN, Number.NaN], 3)).toEqual([2, 5, Number.NaN]);
  expect(downsample([1, 2, 3, 4, 5], 2)).toEqual([1.5, 4]);
  expect(downsample([1, 2], 0)).toEqual([]);
  expect(downsample([1, 2], 2)).toEqual([1, 2]);
});

test('bars are scaled from the least value', () => {
  expect([sparkline([10, 14, 18], 3), sparkline([1, 1], 2), sparkline([-1, -1], 2)]).toEqual(['▁▅█', '▄▄', '▄▄']);
  expect(downsample([2, 4, 9], 1)).toEqual([5]);
});
