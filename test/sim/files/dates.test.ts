import { describe, expect, test } from 'vitest';
import { dateText, parseDate, parseUnixTime } from '../../../sim/files/dates.ts';

const SECOND = 1_000_000;

describe('a date', () => {
  test.each([
    '1970-01-01 00:00',
    '1972-02-29 23:59',
    '1999-12-31 23:59',
    '2000-01-01 00:00',
    '2000-02-29 01:02',
    '2000-03-01 00:00',
    '2026-11-30 12:00',
    '2026-12-01 00:00',
    '2100-03-01 00:00',
    '2401-01-01 00:00',
  ])('%s is that of the calendar', (text) => {
    const us = Date.parse(`${text.replace(' ', 'T')}Z`) * 1_000;
    expect([parseDate(text), dateText(us)]).toEqual([us, text]);
  });

  test.each([
    ['1970-01-02', 86_400],
    ['2.1.1970', 86_400],
    ['1970/1/1 1:02:03,5', 3_723.5],
    ['1970-01-01T05:30+05:30', 0],
    ['1970-01-01T00:00-0130', 5_400],
    ['1970-01-01 00:01 UTC', 60],
  ])('%s is %d seconds after 1970', (text, seconds) => {
    expect(parseDate(text)).toBe(seconds * SECOND);
  });

  test.each([
    [99_999_999, null],
    [100_000_000, 1e14],
    [99_999_999_999, 99_999_999_999_000_000],
    [100_000_000_000, 1e14],
    [Number.NaN, null],
  ])('is a large number of seconds, or a very large one of milliseconds: %d', (number, us) => {
    expect(parseUnixTime(number)).toBe(us);
  });

  const seconds = (text: string) => {
    const us = parseDate(text);
    return us === null ? null : us / 1e6;
  };

  test.each([
    ['1970-01-01', 0],
    ['1970-01-02 00:00:01', 86_401],
    ['2000-02-29', 951_782_400],
    ['2000-03-01', 951_868_800],
    ['2100-03-01', 4_107_542_400],
    ['1999-12-31T23:59:59Z', 946_684_799],
    ['2026/1/2 3:04', 1_767_323_040],
    ['24.12.2026 10:00:00,5', 1_798_106_400.5],
    ['2026-12-24 10:00:00.25 UTC', 1_798_106_400.25],
    ['2026-12-24T10:00+01:30', 1_798_101_000],
    ['2026-12-24T10:00-0130', 1_798_111_800],
    ['2026-12-24 noon', null],
    ['2026-24-12', null],
    ['2026-13-01', null],
    ['2026-00-01', null],
    ['2026-01-00', null],
    ['29.2.2026', null],
    ['2026-12-32', null],
    ['soon', null],
    ['12', null],
  ])('%s', (text, expected) => {
    expect(seconds(text)).toBe(expected);
  });

  test('agrees with the calendar of JavaScript, also as text', () => {
    for (let day = -400; day < 60_000; day += 37) {
      const us = day * 86_400_000_000 + 12_345 * 1_000_000;
      const iso = new Date(us / 1_000).toISOString();
      expect(parseDate(iso.slice(0, 19))).toBe(us);
      if (day >= 0) expect(dateText(us)).toBe(iso.slice(0, 16).replace('T', ' '));
    }
  });

  test('can be a number of seconds or milliseconds', () => {
    expect([99_999_999, 100_000_000, 99_999_999_999, 100_000_000_000, Number.NaN].map(parseUnixTime)).toEqual([
      null,
      100_000_000_000_000,
      99_999_999_999_000_000,
      100_000_000_000_000,
      null,
    ]);
  });
});
