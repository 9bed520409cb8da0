import { describe, expect, test } from 'vitest';
import { compareWithBound } from '../../../../sim/report/expectations/bound.ts';
import type { MetricValue } from '../../../../sim/report/metrics/value.ts';

describe('bounds on a metric', () => {
  function assess(min: number | null, max: number | null, measured: MetricValue, nowUs = 10, fault: number | null = 3) {
    const {
      standing,
      brief,
      finding,
      margin = null,
    } = compareWithBound({ name: 'it', statistic: null, min: min ?? -Infinity, max: max ?? Infinity }, measured, {
      nowUs,
      finished: nowUs === 10,
      lastDisturbanceUs: fault,
    });
    return [standing, brief, finding, margin];
  }
  const EARLY = 'the run ended early, at 5us';

  test.each([
    [2, 4, 2, 10, ['met', '', '2', 0]],
    [2, 4, 4, 10, ['met', '', '4', 0]],
    [2, 9, 3, 10, ['met', '3', '3', 1]],
    [2, 4, 1.5, 10, ['broken', '1.5', '1.5, too low', -0.5]],
    [2, 4, 5, 10, ['broken', '5', '5, too high', -1]],
    [4, 4, 4.25, 10, ['broken', '4.25', '4.25, too high', -0.25]],
    [4, 4, 3.75, 10, ['broken', '3.75', '3.75, too low', -0.25]],
    [null, null, 5, 10, ['met', '5', '5', null]],
    [2, 4, 2, 5, ['holding', 'so far', `2 so far; ${EARLY}`, 0]],
    [2, 9, 3, 5, ['holding', '3 so far', `3 so far; ${EARLY}`, 1]],
    [2, 4, 1.5, 5, ['open', '1.5 so far', `1.5 so far; ${EARLY}`, -0.5]],
    [2_000, 4_000, 1_999.75, 10, ['broken', '2,000 (1999.75)', '2,000 (1999.75), too low', -0.25]],
    [2_000, 4_000, 4_000.25, 10, ['broken', '4,000 (4000.25)', '4,000 (4000.25), too high', -0.25]],
  ])('from %s to %s with %s at %s', (min, max, value, nowUs, expected) => {
    expect(assess(min, max, { value, unit: '' }, nowUs)).toEqual(expected);
  });

  test.each([
    ['longer than the bound since the last fault', 6, 'us', 10, 3, 'broken'],
    ['as long as the bound', 7, 'us', 10, 3, 'open'],
    ['longer than the bound since the start', 9, 'us', 10, null, 'broken'],
    ['as long as the bound since the start', 10, 'us', 10, null, 'open'],
    ['for rounds, which cannot be compared with a time', 99, 'rounds', 10, 3, 'broken'],
    ['without an upper bound', null, 'rounds', 10, 3, 'open'],
    ['in a run that ended early', 1, 'us', 9, 3, 'open'],
  ])('of a time that goes on, %s', (_, max, unit, nowUs, fault, standing) => {
    const measured = { value: null, unit, why: 'it goes on', isUnended: true };
    expect(assess(0, max, measured, nowUs, fault)).toEqual([standing, 'no value', 'it goes on', null]);
  });

  test.each([
    [0.99, 0.995, 'ratio', '99.5%'],
    [3, 2.5, 'hops', '2.5 hops, too low'],
    // A value that misses the bound must not look as if it met it.
    [0.99, 0.9899999, 'ratio', '99% (0.9899999), too low'],
    [1, 0.9999999, 'ratio', '99.99999%, too low'],
  ])('of at least %d show %d with its unit', (min, value, unit, finding) => {
    expect(assess(min, null, { value, unit })).toContain(finding);
  });

  test('are undecided without a value', () => {
    expect(assess(3, null, { value: null, unit: 'hops', why: 'none' })).toEqual(['open', 'no value', 'none', null]);
  });
});
