/** Numbers as texts, in bins and in files, where their rules change. */
import { describe, expect, test } from 'vitest';
import { exactSeconds, formatNumber, formatShare, formatValue, headline } from '../../sim/base/format.ts';
import { csvText } from '../../sim/report/csv.ts';
import { summarizeDistribution } from '../../sim/report/distribution.ts';
import { binsOf, buildHistogram } from '../../sim/report/histogram.ts';

test.each([
  [999_999_999_999_999, '999,999,999,999,999'],
  [1e15, '1000000000000000'],
  [-1e15, '-1000000000000000'],
  [0.123456, '0.1235'],
  [0.0123456, '0.01235'],
  [-0.0123456, '-0.01235'],
  [1.23456, '1.235'],
  [-1.23456, '-1.235'],
  [1_234.56, '1,235'],
  [123_450.4, '123,450'],
  [1.5e-10, '1.5e-10'],
  [Number.NEGATIVE_INFINITY, '-Infinity'],
])('the number %d is %s', (value, text) => {
  expect(formatNumber(value)).toBe(text);
});

test.each([
  [0, '0%'],
  [1, '100%'],
  [0.1234567, '12.346%'],
  [12.345, '1,234.5%'],
  [1.0000001, '100%'],
  [1.2345e-6, '0.00012%'],
  [0.9999987654, '99.99988%'],
  [1.2e-15, '0.0000000000001%'],
  [1e-16, '1e-14%'],
])('the share %d is %s', (ratio, text) => {
  expect(formatShare(ratio)).toBe(text);
});

test.each([
  [999.4, 'us', '999.4us'],
  [1_000.6, 'us', '1.001ms'],
  [-999.4, 'us', '-999.4us'],
  [1.23456, 'count', '1.235'],
  [1.23456, '1/min', '1.235/min'],
  [1, 'copies', '1 copy'],
  [1, 'searches', '1 search'],
  [1, 'hops', '1 hop'],
  [1, 'ms', '1 ms'],
  [1, 'loss', '1 loss'],
  [2, 'copies', '2 copies'],
])('%d %s is %s', (value, unit, text) => {
  expect(formatValue(value, unit)).toBe(text);
});

test('an exact time has no zeros at its end', () => {
  expect([0, 10_000_000, 1, 1_500_000].map(exactSeconds)).toEqual(['0s', '10s', '0.000001s', '1.5s']);
});

test('a headline is a sentence without its full stop, or the name of the file as it is', () => {
  expect(headline({ title: 'a ring. It heals.', file: 'a.yaml' })).toBe('A ring. It heals');
  expect(headline({ title: 'a.yaml', file: 'a.yaml' })).toBe('a.yaml');
});

describe('a distribution', () => {
  test('has each percentile by its nearest rank', () => {
    const { histogram, deviation, ...numbers } = summarizeDistribution(
      Array.from({ length: 1_000 }, (_, i) => 1_000 - i),
    )!;
    expect(numbers).toEqual({
      ...{ count: 1_000, mean: 500.5, min: 1, max: 1_000 },
      ...{ p1: 10, p5: 50, p10: 100, p25: 250, p50: 500, p75: 750, p90: 900, p95: 950, p99: 990, 'p99.9': 999 },
    });
  });

  test('has the deviation of a sample', () => {
    expect([[5], [1, 3], [1, 3, 5]].map((list) => summarizeDistribution(list)?.deviation)).toEqual([0, Math.SQRT2, 2]);
  });

  test('names the value that is no number, or the sum that is too large', () => {
    expect(() => summarizeDistribution([1, Infinity, -Infinity], 'hops')).toThrow('"hops" was measured as Infinity');
    expect(() => summarizeDistribution([-1e308, -1e308], 'hops')).toThrow('"hops" was measured as -Infinity');
  });
});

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

test('CSV has quotes where they are needed, and no text that a spreadsheet would run', () => {
  const rows = [
    ['a b', 'a,b', 'a"b', 'a\nb'],
    ['=1', '-x', -1, null],
  ];
  expect(csvText(rows)).toBe('a b,"a,b","a""b","a\nb"\r\n\'=1,\'-x,-1,\r\n');
});
