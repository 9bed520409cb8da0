import { expect } from 'vitest';
import { findDateOrder, formatDate, parseDate } from '../../../sim/files/dates.ts';
import { fc, test } from '../../support/property.ts';

test.prop([fc.date({ min: new Date(0), max: new Date('2200-01-01'), noInvalidDate: true })])(
  'dates agree with the calendar of JavaScript',
  (date) => {
    const iso = date.toISOString();
    expect(parseDate(iso)).toBe(date.getTime() * 1_000);
    expect(formatDate(date.getTime() * 1_000)).toBe(iso.slice(0, 16).replace('T', ' '));
  },
);

test.each([
  ['2000-02-29', '2000-02-29T00:00Z'],
  ['2100-03-01', '2100-03-01T00:00Z'],
  ['2026/1/2 3:04', '2026-01-02T03:04Z'],
  ['24.12.26 10:00:00,5', '2026-12-24T10:00:00.5Z'],
  ['24/12/2026, 12:30 am', '2026-12-24T00:30Z'],
  ['2026-12-24 10:00:00.25 UTC', '2026-12-24T10:00:00.25Z'],
  ['14 Mar 2026 10:00:00', '2026-03-14T10:00Z'],
  ['4-SEPT-26', '2026-09-04T00:00Z'],
  ['Sat, 14 Mar 2026 10:00:00 GMT', '2026-03-14T10:00Z'],
  ['14/Mar/2026:10:00:00 +0100', '2026-03-14T09:00Z'],
  ['March 14th, 2026, 1:05 PM', '2026-03-14T13:05Z'],
  ['Wed Mar  4 10:00:00 UTC 2026', '2026-03-04T10:00Z'],
  ['2026-12-24T10:00+01:30', '2026-12-24T08:30Z'],
  ['2026-12-24T10:00-0130', '2026-12-24T11:30Z'],
  ['2026-12-24 10:00:00-03', '2026-12-24T13:00Z'],
  ['2026-12-24 10:00:00 +0100 CET', '2026-12-24T09:00Z'],
])('%s is %s', (text, iso) => {
  expect(parseDate(text)).toBe(Date.parse(iso) * 1_000);
});

test.each([
  '31 Apr 2026',
  '14 Mai 2026',
  '14 Mar 10:00',
  '2026-12-24 noon',
  '2026-13-01',
  '2026-00-01',
  '2026-01-00',
  '29.2.2026',
  '2026-01-01 25:00',
  '12',
])('%s is no date', (text) => {
  expect(parseDate(text)).toBeNull();
});

test.each([
  [['01/02/2026', '24/02/2026'], 'day-first'],
  [['01/02/2026', '02/24/2026'], 'month-first'],
  [['01/02/2026'], null],
  [['26/02/01'], null],
])('the order of %j is %s', (texts, order) => {
  expect(findDateOrder(texts)).toBe(order);
});
