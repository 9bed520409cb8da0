import { describe, expect, test } from 'vitest';
import { binsOf, buildHistogram } from '../../../sim/report/histogram.ts';

describe('a histogram', () => {
  const of = (...values: readonly number[]) => buildHistogram(Float64Array.from(values));

  test.each([
    [[0, 3], 0, 1, 4],
    [[0, 19], 0, 1, 20],
    [[0, 20], 0, 2, 11],
    [[0, 38], 0, 2, 20],
    [[0, 39], 0, 5, 8],
    [[0, 95], 0, 5, 20],
    [[0, 96], 0, 10, 10],
    [[101, 121], 100, 2, 11],
    [[-21, -1], -22, 2, 11],
    [[0.5, 3], 0.4, 0.2, 14],
    [[0, 0], 0, 0, 1],
    [[-1 - 1e-9, -1], -1 - 1e-9, 0, 1],
    [[1, 1 + 1.5e-9], 1, 0, 1],
  ])('of %j begins at %d with the width %d, in %d bins', (values, from, width, bins) => {
    const histogram = of(...values);
    expect([histogram.from, histogram.width, histogram.counts.length]).toEqual([from, width, bins]);
  });

  test('tells values apart that differ by more than rounding errors', () => {
    expect(of(1, 1 + 3e-9).width).toBe(2e-10);
  });

  test('has a value on an edge in the bin that begins there', () => {
    const bins = binsOf(of(0, 0.3, 0.6, 0.6999999, 0.7, 1)).filter(({ count }) => count > 0);
    expect(bins.map(({ from, to, count }) => [from, to, count])).toEqual([
      [0, 0.1, 1],
      [0.3, 0.4, 1],
      [0.6, 0.7, 2],
      [0.7, 0.8, 1],
      [1, 1.1, 1],
    ]);
  });

  test('has edges with twelve digits', () => {
    expect(binsOf({ from: 1 / 3, width: 0, counts: [1] })[0].from).toBe(0.333333333333);
  });
});
