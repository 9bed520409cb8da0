/** Each unit and each spelling that a scenario may use, and how durations are written for people. */
import { describe, expect, test } from 'vitest';
import { formatDuration, formatInstant } from '../../../sim/base/time.ts';
import {
  durationText,
  parseBandwidth,
  parseDuration,
  parseRate,
  parseSignedDuration,
  parseSize,
} from '../../../sim/scenario/quantities.ts';

type Case = readonly [text: string, value: number | null];

const DURATIONS: readonly Case[] = [
  ['3us', 3],
  ['3\u00b5s', 3],
  ['3\u03bcs', 3],
  ['3ms', 3_000],
  ['3s', 3_000_000],
  ['3sec', 3_000_000],
  ['3m', 180_000_000],
  ['3min', 180_000_000],
  ['3h', 10_800_000_000],
  ['3d', 259_200_000_000],
  ['1h2m3.5s', 3_723_500_000],
  ['9007199254740991us', 9_007_199_254_740_991],
  ['9007199254740992us', null],
  // Each part is safe, but not their sum.
  ['9007199254740991us1us', null],
  ['0.5us', null],
  ['5', null],
];

const SIZES: readonly Case[] = [
  ['3', 3],
  ['3B', 3],
  ['3kB', 3_000],
  ['3KB', 3_000],
  ['3MB', 3_000_000],
  ['3GB', 3_000_000_000],
  ['3KiB', 3_072],
  ['3MiB', 3_145_728],
  ['3GiB', 3_221_225_472],
  ['0.5B', null],
  ['3TB', null],
];

const BANDWIDTHS: readonly Case[] = [
  ['3bit/s', 3],
  ['3kbit/s', 3_000],
  ['3Kbit/s', 3_000],
  ['3Mbit/s', 3_000_000],
  ['3Gbit/s', 3_000_000_000],
  ['3B/s', 24],
  ['3kB/s', 24_000],
  ['3KB/s', 24_000],
  ['3MB/s', 24_000_000],
  ['3GB/s', 24_000_000_000],
  ['3MB', null],
];

const RATES: readonly Case[] = [
  ['5/s', 5],
  ['6/min', 0.1],
  ['1/4s', 0.25],
  ['3/500ms', 6],
  ['5/0s', null],
  ['5', null],
];

test.each([
  { what: 'durations', parse: parseDuration, cases: DURATIONS },
  { what: 'sizes', parse: parseSize, cases: SIZES },
  { what: 'bandwidths', parse: parseBandwidth, cases: BANDWIDTHS },
  { what: 'rates', parse: parseRate, cases: RATES },
])('$what', ({ parse, cases }) => {
  expect(cases.map(([text]) => [text, parse(text)])).toEqual(cases);
});

test('durations with a sign', () => {
  expect(['-3ms', '+3ms', '3ms', '-0', '--3ms'].map(parseSignedDuration)).toEqual([-3_000, 3_000, 3_000, 0, null]);
});

describe('a duration as text', () => {
  test.each([
    [0, '0us'],
    [0.25, '0.3us'],
    [999, '999us'],
    [1_000, '1ms'],
    [1_500, '1.5ms'],
    [999_999, '999.999ms'],
    [1_000_000, '1s'],
    [59_999_000, '59.999s'],
    [60_000_000, '1m'],
    [61_500_000, '1m1.5s'],
    [3_599_000_000, '59m59s'],
    [3_600_000_000, '1h0m0s'],
    [3_605_000_000, '1h0m5s'],
    [7_380_000_000, '2h3m0s'],
    [-1_500, '-1.5ms'],
  ])('of %d us is %s', (us, text) => {
    expect(formatDuration(us)).toBe(text);
  });

  test.each([
    [0, '0s'],
    [0.4, '0s'],
    [250, '250us'],
    [90_000_000, '1m30s'],
    [-30_000, '-30ms'],
    // Too exact for the short form.
    [1_234_567, '1.234567s'],
    [60_000_001, '60.000001s'],
  ])('in a scenario, %d us is %s', (us, text) => {
    expect(durationText(us)).toBe(text);
    expect(parseSignedDuration(text)).toBe(Math.round(us));
  });

  test.each([
    [0, '00:00:00.000000'],
    [200_000_000, '00:03:20.000000'],
    [3_723_000_045, '01:02:03.000045'],
    [360_000_000_000, '100:00:00.000000'],
  ])('on the clock of the run, %d us is %s', (us, text) => {
    expect(formatInstant(us)).toBe(text);
  });
});

test('a duration is short only if that is exact', () => {
  expect([0.4, 1_500.4, 90_000_000, 1_000_001].map(durationText)).toEqual(['0s', '1.5ms', '1m30s', '1.000001s']);
});
