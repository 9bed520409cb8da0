import { expect, test } from 'vitest';
import { Series } from '../../../../sim/observers/metrics/series.ts';

test('a series has NaN where a gauge was missing, and forgets the gauges of another branch', () => {
  const series = new Series(10);
  series.add(1, { a: 1 });
  const fork = series.snapshot();
  series.add(12, {});
  series.add(23, { b: 2 });
  expect(Object.fromEntries(series.values)).toEqual({ a: [1, Number.NaN, Number.NaN], b: [Number.NaN, Number.NaN, 2] });
  series.restore(fork);
  series.add(14, { a: 3 });
  expect(series.periodUs).toBe(10);
  expect(series.timesUs).toEqual([1, 14]);
  expect([...series.values]).toEqual([['a', [1, 3]]]);
  expect(series.snapshot().columns.map(([name]) => name)).toEqual(['a']);
});
