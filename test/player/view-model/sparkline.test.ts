import { expect } from 'vitest';
import { sparkline } from '../../../player/view-model/sparkline.ts';
import { fc, test } from '../../support/property.ts';

test.each([
  [[0, 0, 0], 5, '▁▁▁'],
  [[0, 1, 2, 3, 4, 5], 8, '▁▂▃▄▅▆'],
  [[64, 64, 63], 3, '▆▆▆'],
  [[0, 1, 1000], 3, '▁▂▆'],
  [[-2, 0, 3], 3, '▁▃▆'],
  [[0, Number.NaN, 8, Infinity], 4, '▁ ▆ '],
  [[5, Number.NaN, Number.NaN, Number.NaN], 2, '▆ '],
  [[0, 0, 4, 4, 10, 10], 3, '▁▃▆'],
  [[], 3, ''],
  [[1, 2], 0, ''],
])('the sparkline of %j in %i columns is %j', (values, columns, bars) => {
  expect(sparkline(values, columns)).toBe(bars);
});

test('a sparkline draws a ratio of a few percent as a low bar, even if that ratio is the largest value', () => {
  expect([0.03, 1].map((peak) => sparkline([0, peak], 2, 'ratio'))).toEqual(['▁▂', '▁▆']);
});

test.prop([fc.integer({ min: 3, max: 2000 }), fc.nat(), fc.integer({ min: 2, max: 60 }), fc.constantFrom(0, 1)])(
  'a sparkline shows a peak or a dip of one sample, however many samples it has',
  (length, at, columns, usual) => {
    const values = new Array(length).fill(usual).with(at % length, 1 - usual);
    expect(new Set(sparkline(values, columns))).toEqual(new Set('▁▆'));
  },
);
