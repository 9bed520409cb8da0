/** The results of `exp`, `ln`, `erfc` and `gamma` decide the order of events: each bit is pinned. */

import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { erfc, exp, gamma, ln, studentT95 } from '../../../sim/random/exact.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { runs } from '../../support/long.ts';

type Table = readonly (readonly [x: number, result: number])[];

/** Arguments on both sides of each limit in the code. */
const EXP: Table = [
  [NaN, NaN],
  [Infinity, Infinity],
  [-Infinity, 0],
  [0, 1],
  [1e-9, 1.000000001],
  [-1e-9, 0.999999999],
  [2, 7.38905609893065],
  [-1, 0.36787944117144233],
  [0.3, 1.3498588075760032],
  [-7.5, 0.0005530843701478336],
  [100, 2.6881171418161356e43],
  [709.5, 1.3549863193146328e308],
  [709.782712893384, 1.7976931348622732e308],
  [709.7827128933841, Infinity],
  [-708.5, 2.006132305331306e-308],
  [-740, 4.2e-322],
  [-744.4400719213812, 5e-324],
  [-744.4400719213813, 0],
];

const LN: Table = [
  [NaN, NaN],
  [-1, NaN],
  [-0, -Infinity],
  [0, -Infinity],
  [Infinity, Infinity],
  [5e-324, -744.4400719213812],
  [1e-310, -713.8013788281542],
  [2.2250738585072014e-308, -708.3964185322641],
  [1.7976931348623157e308, 709.782712893384],
  [1, 0],
  [1024, 6.931471805599453],
  [0.9999999, -1.0000000494736474e-7],
  [1.0000001, 9.999999505838704e-8],
  [8.0000001, 2.079441554179836],
  [0.2, -1.6094379124341003],
  [1.2, 0.1823215567939546],
  [1.39, 0.3293037471426003],
  [1.41, 0.34358970439007686],
  [1.415, 0.34712953109520095],
  [2.83, 1.0402767116551463],
  [0.71, -0.342490308946776],
  [1.43, 0.3576744442718159],
  [3, 1.0986122886681096],
  [1_000_000, 13.815510557964274],
];

const ERFC: Table = [
  [NaN, NaN],
  [Infinity, 0],
  [-Infinity, 2],
  [0, 1],
  [1e-20, 1],
  [-0.8, 1.7421009647076606],
  [0.2, 0.7772974107895215],
  [0.3, 0.6713732405408726],
  [0.8, 0.2578990352923395],
  [-1, 1.8427007929497148],
  [1, 0.15729920705028513],
  [-2, 1.9953222650189528],
  [2, 0.004677734981047266],
  [-4, 1.999999984582742],
  [4, 1.541725790028002e-8],
  [-7, 2],
  [20, 5.3958656116079005e-176],
  [26.5, 2.2109076642637343e-307],
  [28, 0],
  [30, 0],
  [-30, 2],
];

const GAMMA: Table = [
  [NaN, NaN],
  [Infinity, Infinity],
  [171.7, Infinity],
  [1, 1],
  [1.01, 0.9943258511915058],
  [1.5, 0.8862269254527579],
  [2, 1],
  [2.5, 1.329340388179137],
  [3, 2],
  [4.25, 8.28508514183522],
  [11, 3_628_800],
  [32.5, 4.633406078851391e34],
];

describe.each([
  { name: 'exp', of: exp, table: EXP, from: -745, to: 710, hash: '18efed07e413b6ce' },
  { name: 'ln', of: ln, table: LN, from: 0, to: 3, hash: '7e89dc01fd910ef4' },
  { name: 'erfc', of: erfc, table: ERFC, from: -7, to: 28, hash: '1d59cf8c10757431' },
  { name: 'gamma', of: gamma, table: GAMMA, from: 1, to: 33, hash: 'f9bd71ece7d1c9f8' },
])('$name', ({ of, table, from, to, hash }) => {
  test.each(table)('of %d is %d', (x, result) => {
    expect(of(x)).toBe(result);
  });

  test(`has the same 20,000 results from ${from} to ${to} on each engine`, () => {
    const random = new Stream(5);
    const results = Array.from({ length: 20_000 }, () => of(random.uniform(from, to)));
    expect(createHash('sha256').update(results.join(' ')).digest('hex').slice(0, 16)).toBe(hash);
  });
});

describe('the laws of these functions hold, but for rounding', () => {
  const between = (min: number, max: number) => fc.double({ min, max, noNaN: true });
  /** @param error relative, or absolute for results below 1. */
  const near = (actual: number, expected: number, error: number) =>
    Math.abs(actual - expected) <= error * Math.max(1, Math.abs(expected));

  test.each([
    ['ln(e^x) = x', between(-700, 700), (x: number) => near(ln(exp(x)), x, 1e-15)],
    ['e^x · e^−x = 1', between(-700, 700), (x: number) => near(exp(x) * exp(-x), 1, 1e-15)],
    ['ln(x²) = 2 ln x', between(1e-150, 1e150), (x: number) => near(ln(x * x), 2 * ln(x), 1e-15)],
    ['erfc(x) + erfc(−x) = 2', between(-30, 30), (x: number) => near(erfc(x) + erfc(-x), 2, 1e-15)],
    ['Γ(x + 1) = x · Γ(x)', between(1, 170), (x: number) => near(gamma(x + 1) / gamma(x), x, 1e-13)],
  ] as const)('%s', async (_, argument, holds) => {
    await fc.assert(fc.property(argument, holds), { seed: 12, numRuns: runs(2_000) });
  });
});

describe('95 % of Student’s distribution', () => {
  test.each([
    [1, 12.706204736174705],
    [2, 4.302652729749464],
    [3, 3.182446305283708],
    [4, 2.776445105197794],
    [10, 2.2281388519862744],
    [29, 2.045229642132704],
    [99, 1.9842169515864172],
    [1_000, 1.9623390808264078],
    [100_000, 1.9599877075346093],
  ])('with %d degrees of freedom lie within ± %d', (degrees, t) => {
    expect(studentT95(degrees)).toBeCloseTo(t, 11);
  });
});

describe('an exact function', () => {
  /** Numbers within a few units in the last place of one of these. */
  const around = (...limits: readonly number[]) =>
    fc
      .tuple(fc.constantFrom(...limits), fc.integer({ min: -4, max: 4 }))
      .map(([x, ulps]) => x * (1 + ulps * Number.EPSILON));
  /** Numbers of both signs whose size is between two powers of two. */
  const sized = (from: number, to: number) =>
    fc
      .tuple(fc.constantFrom(1, -1), fc.integer({ min: from, max: to - 1 }), fc.nat(999))
      .map(([sign, power, part]) => sign * 2 ** power * (1 + part / 1_000));
  const significands = [1.4142112731933594, 1.3799991607666016, 1.4200000762939453, 1 + 2 ** -20, 1 - 2 ** -20];

  test.each([
    ['exp near 0', exp, Math.exp, fc.oneof(sized(-32, -10), around(2 ** -28, -(2 ** -28)))],
    ['ln near 1', ln, Math.log, sized(-26, -6).map((x) => 1 + x)],
    ['ln between two formulas', ln, Math.log, around(...[0.5, 1, 2, 8].flatMap((k) => significands.map((x) => k * x)))],
    ['ln of subnormal numbers', ln, Math.log, sized(-1_030, -1_018).map(Math.abs)],
  ])('agrees with that of JavaScript, but for rounding: %s', async (_, ours, theirs, argument) => {
    await fc.assert(
      fc.property(argument, (x) => Math.abs(ours(x) - theirs(x)) <= 2 * Number.EPSILON * Math.abs(theirs(x))),
      { numRuns: 500 },
    );
  });

  test.each([
    ['erfc', erfc, [0.25, 0.84375, 1.25, 2.857142857142857].flatMap((x) => [x, -x])],
    ['gamma', gamma, [2, 3, 4]],
  ])('has no jump where its formula changes: %s', async (_, of, limits) => {
    for (const limit of limits)
      await fc.assert(fc.property(around(limit), (x) => Math.abs(of(x) / of(limit) - 1) < 1e-13));
  });

  test('has Student’s quantiles that fall with each degree of freedom', () => {
    for (let degrees = 1; degrees < 60; degrees++) expect(studentT95(degrees + 1)).toBeLessThan(studentT95(degrees));
  });

  test('is infinite or 0 far outside its range', () => {
    expect([711, 1_419, 1_420, -1_500].map(exp)).toEqual([Infinity, Infinity, Infinity, 0]);
    expect(gamma(171.61447887182297)).toBeLessThan(Infinity);
    expect(gamma(171.62)).toBe(Infinity);
  });

  test('has no quantile without degrees of freedom', () => {
    expect(() => studentT95(0)).toThrow("Student's distribution has no quantile for 0 degrees of freedom");
  });
});
