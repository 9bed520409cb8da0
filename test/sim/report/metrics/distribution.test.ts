import { describe, expect } from 'vitest';
import { PERCENTILES, type Percentile } from '../../../../sim/base/percentiles.ts';
import { summarizeDistribution } from '../../../../sim/report/metrics/distribution.ts';
import { runs } from '../../../support/long.ts';
import { fc, it, test } from '../../../support/property.ts';

/** The obvious way: sort, and take the value of that rank. */
function twin(values: readonly number[], tenths: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil((tenths * sorted.length) / 1000) - 1)];
}

describe('a distribution', () => {
  it('of nothing is none', () => {
    expect(summarizeDistribution([])).toBeNull();
  });

  it('of small whole numbers is exact', () => {
    const hops = [0, 1, 1, 2, 2, 2, 3, 3, 4, 7];
    const distribution = summarizeDistribution(hops);
    expect(distribution).toMatchObject({ count: 10, mean: 2.5, min: 0, p1: 0, p50: 2, p90: 4, p99: 7, max: 7 });
    expect(distribution?.deviation).toBeCloseTo(Math.sqrt(34.5 / 9), 12);
    expect(distribution?.histogram).toEqual({ from: 0, width: 1, counts: [1, 2, 3, 2, 1, 0, 0, 1] });
  });

  it('keeps ratios apart that whole numbers would merge', () => {
    const ratios = [0.001, 0.25, 0.5, 0.75, 1];
    const distribution = summarizeDistribution(ratios);
    expect(distribution).toMatchObject({ count: 5, min: 0.001, max: 1 });
    expect(distribution?.mean).toBeCloseTo(0.5002, 12);
    expect(distribution?.p1).toBeCloseTo(0.001, 6);
    expect(distribution?.p50).toBeCloseTo(0.5, 3);
  });

  it('of one value is that value', () => {
    for (const value of [0, 1, 0.3, -7, 123_456_789_012, -0.001]) {
      const all = { mean: value, min: value, p1: value, p50: value, p90: value, p99: value, max: value };
      const histogram = { from: value, width: 0, counts: [1] };
      expect(summarizeDistribution([value])).toMatchObject({ count: 1, deviation: 0, ...all, histogram });
    }
  });

  it('takes negative values: a clock may be early', () => {
    const distribution = summarizeDistribution([-5, -3, -1, 0, 2]);
    expect(distribution).toMatchObject({ min: -5, p1: -5, p50: -1, max: 2, mean: -1.4 });
  });

  it('refuses what is no number, and says which', () => {
    expect(() => summarizeDistribution([Number.NaN], 'path length')).toThrow('"path length" was measured as NaN');
  });

  // Adding 0 makes 0 of -0.
  const number = fc.double({ min: -1e12, max: 1e12, noNaN: true }).map((value) => value + 0);
  const numbers = fc.array(number, { minLength: 1, maxLength: 60 });
  test.prop([numbers], { numRuns: runs(200) })('has the values of a sorted list', (values) => {
    const distribution = summarizeDistribution(values);
    for (const [name, tenths] of Object.entries(PERCENTILES))
      expect(distribution?.[name as Percentile]).toBe(twin(values, tenths));
    expect(distribution).toMatchObject({ min: Math.min(...values), max: Math.max(...values) });
    expect(distribution?.mean).toBe(values.reduce((a, b) => a + b, 0) / values.length);
  });

  test.prop([numbers], { numRuns: runs(200) })('has every value in one of at most 21 bins', (values) => {
    const { histogram, min, max } = summarizeDistribution(values)!;
    const { from, width, counts } = histogram;
    expect(counts.reduce((a, b) => a + b, 0)).toBe(values.length);
    expect(counts.length).toBeLessThanOrEqual(21);
    expect([counts[0], counts.at(-1)]).not.toContain(0);
    if (width === 0) return;
    expect(from).toBeLessThanOrEqual(min + width * 1e-9);
    expect(from + width * counts.length).toBeGreaterThanOrEqual(max - width * 1e-9);
  });
});

describe('the summary of known values', () => {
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
