/** What a study says of its runs: estimates with intervals. */
import { describe, expect, test } from 'vitest';
import { estimateDifference } from '../../../extensions/study/difference.ts';
import { intervalText, scaleFor } from '../../../extensions/study/format.ts';
import { differenceInterval, shareInterval, studentInterval } from '../../../extensions/study/intervals.ts';
import { computeEstimate, type RunObservation } from '../../../extensions/study/statistics.ts';
import { never, ofShares, ofValues, waitsOf } from './observations.ts';

const SHARE = { isShare: true, isSequential: false };

describe('intervals are those of R 4.6', () => {
  const share = (count: number, trials: number) =>
    shareInterval({ runs: trials, mean: count / trials, deviation: 0 }, trials);

  // prop.test(6, 52, correct = FALSE)$conf.int
  test.each([
    [6, 52, 0.05396969203, 0.22971664345],
    [10, 50_000, 0.0001086432161, 0.0003681493288],
    [0, 50_000, 0, 0.00007682327415],
    [10, 10, 0.7224672001, 1],
  ])('a share of %i in %i', (count, trials, low, high) => {
    expect(share(count, trials)[0]).toBeCloseTo(low, 10);
    expect(share(count, trials)[1]).toBeCloseTo(high, 10);
  });

  // t.test(c(3, 1, 4, 1, 5, 9, 2, 6))$conf.int
  test('a mean', () => {
    const estimate = computeEstimate(ofValues([3, 1, 4, 1, 5, 9, 2, 6]));
    expect(estimate?.low).toBeCloseTo(1.577300043, 8);
    expect(estimate?.high).toBeCloseTo(6.172699957, 8);
  });

  // qbinom(0.025, c(5, 6, 10, 20, 50, 1000), 0.5)
  test.each([
    [6, 1],
    [10, 2],
    [20, 6],
    [50, 18],
    [1000, 469],
  ])('a median of %i', (runs, rank) => {
    const values = Array.from({ length: runs }, (_, index) => index + 1);
    expect(computeEstimate(ofValues(values))?.p50Interval).toEqual([rank, runs + 1 - rank]);
    expect(computeEstimate(ofValues(values.slice(0, 5)))?.p50Interval).toBeNull();
  });

  // The ends of prop.test(56, 70, correct = FALSE) and prop.test(48, 80, correct = FALSE), put together.
  test('a difference of shares', () => {
    const [one, other] = [
      [56, 70],
      [48, 80],
    ].map(([count, trials]) => {
      const [low, high] = share(count, trials);
      return { mean: count / trials, low, high };
    });
    const [low, high] = differenceInterval(one, other, 0);
    expect(low.toFixed(4)).toBe('0.0524');
    expect(high.toFixed(4)).toBe('0.3339');
  });
});

describe('a share', () => {
  test('that was 0 in each run may still be greater, by as much as its trials allow', () => {
    const { mean, low, high } = computeEstimate(ofShares([0, 0, 0, 0], 2_500), SHARE) ?? {};
    expect(mean).toBe(0);
    expect(low).toBe(0);
    expect(high).toBeCloseTo(3.84 / 10_000, 5);
    const full = computeEstimate(ofShares([1, 1, 1, 1], 2_500), SHARE);
    expect(full?.high).toBe(1);
    expect(1 - (full?.low ?? 0)).toEqual(expect.closeTo(3.84 / 10_000, 5));
  });

  test('has a wider interval if failures come in bursts, and never one beyond 0 or 1', () => {
    const width = (counts: readonly number[]) => {
      const shares = counts.map((count) => count / 1_000);
      const estimate = computeEstimate(ofShares(shares, 1_000), SHARE);
      expect(estimate?.low).toBeGreaterThan(0);
      expect(estimate?.high).toBeLessThan(1);
      return estimate?.halfWidth ?? 0;
    };
    const [even, burst] = [width([2, 2, 2, 2, 2]), width([10, 0, 0, 0, 0])];
    expect(even).toBeCloseTo((shareInterval({ runs: 5_000, mean: 0.002, deviation: 0 }, 5_000)[1] - 0.00109) / 2, 4);
    expect(burst).toBeGreaterThan(3 * even);
  });

  test('counts a run with few trials as less precise', () => {
    const high = (trials: readonly number[]) =>
      computeEstimate(
        trials.map((count) => ({ value: 0, trials: count, isUnended: false })),
        SHARE,
      )?.high ?? 0;
    expect(high([10, 1_990])).toBeGreaterThan(10 * high([1_000, 1_000]));
  });

  test('of which no run says the trials has at least one in each run', () => {
    const unknown = [0, 0, 0, 0].map((value): RunObservation => ({ value, trials: null, isUnended: false }));
    expect(computeEstimate(unknown, SHARE)?.high).toBeCloseTo(3.8415 / (4 + 3.8415), 4);
  });

  test('is compared with another one, although neither has failures', () => {
    const none = ofShares([0, 0, 0], 1_000);
    const difference = estimateDifference(none, none, SHARE);
    expect(difference?.mean).toBe(0);
    expect(difference?.low).toBeLessThan(-0.001);
    expect(difference?.high).toBeGreaterThan(0.001);
  });

  test('is no relative error, which may be above 1', () => {
    expect(computeEstimate(ofShares([0.5, 1.5], 10), SHARE)?.low).toBeLessThan(0);
  });
});

describe('a time that did not end', () => {
  const outcomes = [...ofValues([10, 20, 30, 40]), never(), never(), never(100)];

  test('is longer than all others, and has no part in the mean, unless its time so far is known', () => {
    const estimate = computeEstimate(outcomes);
    expect(estimate).toMatchObject({ runs: 5, all: 7, unended: 3, mean: 40, p50: 40, p90: Infinity, max: Infinity });
    expect(estimate?.p50Interval).toEqual([10, Infinity]);
    expect(computeEstimate([never(), never()])).toMatchObject({ runs: 0, all: 2, mean: null, p50: Infinity });
  });

  test('makes the text a median', () => {
    const some = computeEstimate(outcomes);
    const all = computeEstimate(ofValues([10, 20, 30, 40, 50, 60, 70]));
    const scale = scaleFor('rounds', [some, all]);
    expect([some, all].map((each) => intervalText(each, scale))).toEqual(['40 [10, never]', '40 [10, 70]']);
    expect(intervalText(all, scaleFor('rounds', [all]))).toBe('40 ± 20');
  });
});

test('a difference is narrower than its parts, because both cells have the same seeds', () => {
  const slower = Array.from({ length: 10 }, (_, run) => waitsOf(run, 1_000, 1.05));
  const usual = Array.from({ length: 10 }, (_, run) => waitsOf(run, 1_000));
  const paired = estimateDifference(ofValues(slower), ofValues(usual));
  expect(paired?.low).toBeGreaterThan(0);
  expect(paired?.halfWidth).toBeLessThan((computeEstimate(ofValues(usual))?.halfWidth ?? 0) / 2);
});

test('an interval needs two runs, and a difference two values of one seed', () => {
  expect(computeEstimate([])).toBeNull();
  expect(computeEstimate(ofValues([3]))).toMatchObject({ runs: 1, mean: 3, halfWidth: null });
  expect(studentInterval({ runs: 2, mean: 3, deviation: Math.SQRT2 })[1]).toBeCloseTo(3 + 12.706, 3);
  expect(estimateDifference(ofValues([1, null, 5]), ofValues([0, 7, 2]))).toMatchObject({ runs: 2, mean: 2 });
});
