import { describe, expect, test } from 'vitest';
import {
  bandText,
  displayEstimate,
  heading,
  intervalText,
  numberText,
  scaleFor,
} from '../../../extensions/study/format.ts';
import { computeEstimate, type Estimate } from '../../../extensions/study/statistics.ts';
import { never, ofValues } from './observations.ts';

const estimateWith = (parts: Partial<Estimate>) => ({ unended: 0, p50Interval: null, ...parts }) as Estimate;

describe('results as text', () => {
  test.each([
    ['us', 999, 'us', 1],
    ['us', 1_000, 'ms', 1e-3],
    ['us', -999_999, 'ms', 1e-3],
    ['us', 1_000_000, 's', 1e-6],
    ['ratio', 5, '%', 100],
    ['1/s', 5, 'per s', 1],
    ['B/s', 5, 'B/s', 1],
  ])('values in %s up to %i are shown in %s', (unit, mean, shown, factor) => {
    const estimates = [null, computeEstimate(ofValues([1])), computeEstimate(ofValues([mean]))];
    expect(scaleFor(unit, estimates)).toEqual({ unit: shown, factor, isMedian: false });
  });

  test('a time that did not end does not decide the unit', () => {
    expect(scaleFor('us', [computeEstimate([never()])])).toEqual({ unit: 's', factor: 1e-6, isMedian: false });
  });

  const PLAIN = { unit: '', factor: 1, isMedian: false };

  test.each([
    [9.95, '0 ± 10'],
    [9.94, '0.0 ± 9.9'],
    [0.123, '0.00 ± 0.12'],
    [0.000012, '0.000000 ± 0.000012'],
    [0.0000012, '0 ± 1.2e-6'],
  ])('a half-width of %d is "%s"', (half, text) => {
    expect(intervalText(estimateWith({ mean: 0, low: -half, high: half }), PLAIN)).toBe(text);
  });

  test('rounding errors in equal differences are no interval', () => {
    expect(intervalText(computeEstimate(ofValues([4.1 - 2.1, 4.2 - 2.2])), PLAIN)).toBe('2 in each run');
  });

  test.each([
    [{ p50: 3, p50Interval: null }, '3'],
    [{ p50: 3, p50Interval: [3, 3] }, '3 in each run'],
    [{ p50: 3, p50Interval: [0, 3.5] }, '3.0 [0, 3.5]'],
    [{ p50: 3, p50Interval: [3, Infinity] }, '3 [3, never]'],
    [{ p50: Infinity, p50Interval: [Infinity, Infinity] }, 'never'],
  ] as const)('the median %j is "%s"', (parts, text) => {
    expect(intervalText(estimateWith({ mean: 9, ...parts }), { ...PLAIN, isMedian: true })).toBe(text);
    expect(intervalText(estimateWith({ mean: null, ...parts }), { ...PLAIN, unit: '%' })).toBe(text);
  });

  test('all numbers have the factor of their scale', () => {
    const scale = { unit: 'ms', factor: 1e-3, isMedian: false };
    expect(intervalText(estimateWith({ mean: 2_000, low: 2_000, high: 2_000 }), scale)).toBe('2 in each run');
    expect(numberText(0.07, { ...scale, factor: 100 })).toBe('7');
    expect([bandText({ value: 1, band: [1_000, 3_000] }, scale), bandText({ value: 1, band: null }, scale)]).toEqual([
      '1 to 3',
      '',
    ]);
  });

  test('a heading has its unit once', () => {
    const hops = { ...PLAIN, unit: 'hops' };
    const headings = [heading('mean hops', hops), heading('shops', hops), heading('shops', PLAIN)];
    expect(headings).toEqual(['mean hops', 'shops (hops)', 'shops']);
  });
});

test('a single run is shown without an interval', () => {
  const single = computeEstimate(ofValues([3]));
  expect(displayEstimate(single, { isMedian: false })).toEqual({ value: 3, interval: null });
});

test.each([
  ['', 3.52e-8, 2.1e-9, '3.52e-8 ± 2.1e-9'],
  ['', -4e-200, 1.5e-200, '-4.0e-200 ± 1.5e-200'],
  ['', 50.5, 2.5e-7, '50.50000000 ± 2.5e-7'],
  ['ratio', 3.5e-10, 1e-10, '3.5e-8 [2.5e-8, 4.5e-8]'],
])('a small number in "%s" keeps its digits: %d ± %d', (unit, mean, half, text) => {
  const estimate = estimateWith({ mean, low: mean - half, high: mean + half });
  expect(intervalText(estimate, scaleFor(unit, [estimate]))).toBe(text);
});

test('a median is not "in each run" if one run differs', () => {
  const estimate = computeEstimate([...ofValues(Array(9).fill(3.5)), never()]);
  expect(intervalText(estimate, scaleFor('rounds', [estimate]))).toBe('3.5 [3.5, 3.5]');
});
