/** Each unit and each spelling that a scenario may use, and how durations are written for people. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatDuration, MILLISECOND } from '../../../../sim/base/time.ts';
import {
  durationText,
  parseBandwidth,
  parseDuration,
  parsePercentage,
  parseRate,
  parseSignedDuration,
  parseSize,
} from '../../../../sim/scenario/language/quantities.ts';
import { runs } from '../../../support/long.ts';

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
});

describe('round trips', () => {
  const UNITS = [
    ['us', 1],
    ['ms', 1_000],
    ['s', 1_000_000],
    ['m', 60_000_000],
    ['h', 3_600_000_000],
  ] as const;

  test('a whole number of any unit is that many microseconds', async () => {
    await fc.assert(
      fc.property(
        fc.nat(1_000_000),
        fc.constantFrom(...UNITS),
        (count, [unit, us]) => parseDuration(`${count}${unit}`) === count * us,
      ),
    );
  });

  test('a decimal fraction is exact, or refused', async () => {
    await fc.assert(
      fc.property(fc.nat(999_999), fc.nat(6), fc.constantFrom(...UNITS), (digits, places, [unit, us]) => {
        const text = `${String(digits).padStart(places + 1, '0')}`;
        const decimal = places === 0 ? text : `${text.slice(0, -places)}.${text.slice(-places)}`;
        const exact = BigInt(digits) * BigInt(us);
        const scale = BigInt(`1${'0'.repeat(places)}`);
        const expected = exact % scale === 0n ? Number(exact / scale) : null;
        expect(parseDuration(`${decimal}${unit}`)).toBe(expected);
      }),
    );
  });

  test('what is shown to people can be written again', async () => {
    await fc.assert(
      fc.property(fc.nat(10_000_000), (ms) => parseDuration(formatDuration(ms * MILLISECOND)) === ms * MILLISECOND),
    );
  });

  test('a sign only turns a duration round', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1_000_000 }), (us) => {
        expect(parseSignedDuration(`-${us}us`)).toBe(-us);
        expect(parseSignedDuration(`${us}us`)).toBe(us);
      }),
    );
  });

  test('percentages, rates, sizes and bandwidths of whole numbers', async () => {
    await fc.assert(
      fc.property(fc.nat(1_000), (n) => {
        expect(parsePercentage(`${n}%`)).toBe(n / 100);
        expect(parseRate(`${n}/s`)).toBe(n);
        expect(parseSize(`${n}KiB`)).toBe(n * 1024);
        expect(parseBandwidth(`${n}kbit/s`)).toBe(n * 1000);
      }),
    );
  });

  test('no text makes a reader throw or give anything but a finite number', async () => {
    const texts = fc.oneof(fc.string(), fc.stringMatching(/^[-+]?[0-9.]{0,20}[a-zA-Zµ/% ]{0,6}$/));
    const readers = [parseDuration, parseSignedDuration, parseRate, parsePercentage, parseSize, parseBandwidth];
    await fc.assert(
      fc.property(texts, fc.constantFrom(...readers), (text, parse) => {
        const value = parse(text);
        expect(value === null || Number.isFinite(value)).toBe(true);
      }),
      { numRuns: runs(500) },
    );
  });
});
