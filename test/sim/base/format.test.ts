import { describe, expect } from 'vitest';
import {
  counted,
  exactSeconds,
  formatNumber,
  formatShare,
  formatTitle,
  formatValue,
  headline,
} from '../../../sim/base/format.ts';
import { parseDuration } from '../../../sim/protocol.ts';
import { fc, it, test } from '../../support/property.ts';

describe('numbers for people', () => {
  it.each([
    [0, '0'],
    [7, '7'],
    [1234567, '1,234,567'],
    [-12345, '-12,345'],
    [Math.PI, '3.142'],
    [12345.678, '12,346'],
    [0.00012346, '0.0001235'],
    [0.5, '0.5'],
    [1.5e-9, '1.5e-9'],
    [99.9999, '100'],
    [999_999_999_999_999, '999,999,999,999,999'],
    [1e15, '1000000000000000'],
    [-0.0123456, '-0.01235'],
    [123_450.4, '123,450'],
    [Number.NEGATIVE_INFINITY, '-Infinity'],
  ])('%d is %s', (value, text) => {
    expect(formatNumber(value)).toBe(text);
  });

  it.each([
    [1, '100%'],
    [0, '0%'],
    [0.5, '50%'],
    [0.98957, '98.957%'],
    [0.999999, '99.9999%'],
    [0.0000012, '0.00012%'],
    [12.5, '1,250%'],
    [1.0000001, '100%'],
    [0.9999987654, '99.99988%'],
    [1.2e-15, '1.2e-13%'],
    [1e-16, '1e-14%'],
  ])('the share %d is %s: what only comes near to all or nothing is not shown as that', (ratio, text) => {
    expect(formatShare(ratio)).toBe(text);
  });

  it.each([
    [1_234_567, 'us', '1.235s'],
    [83_456_789.4, 'us', '1m23.457s'],
    [0.5, 'us', '0.5us'],
    [0.25, 'ratio', '25%'],
    [5.25, '1/s', '5.25/s'],
    [3.7, 'hops', '3.7 hops'],
    [3.7, '', '3.7'],
    [999.4, 'us', '999.4us'],
    [1_000.6, 'us', '1.001ms'],
    [-999.4, 'us', '-999.4us'],
    [1.23456, 'count', '1.235'],
    [1.23456, '1/min', '1.235/min'],
    [1, 'copies', '1 copy'],
    [1, 'searches', '1 search'],
    [1, 'hops', '1 hop'],
    [1, 'ms', '1 ms'],
    [1, 'loss', '1 loss'],
    [2, 'copies', '2 copies'],
  ])('%d in %s is %s', (value, unit, text) => {
    expect(formatValue(value, unit)).toBe(text);
  });

  it('counts one in the singular', () => {
    expect([counted(1, 'event'), counted(2, 'event'), counted(1000, 'process', 'processes')]).toEqual([
      '1 event',
      '2 events',
      '1,000 processes',
    ]);
  });

  test.prop([fc.integer({ min: 1, max: 1e13 })])('an instant goes through --until and back exactly', (us) => {
    expect(parseDuration(exactSeconds(us))).toBe(us);
  });
});

test('an exact time has no zeros at its end', () => {
  expect([0, 10_000_000, 1, 1_500_000].map(exactSeconds)).toEqual(['0s', '10s', '0.000001s', '1.5s']);
});

test.each([
  ['a ring. It heals.', 'A ring. It heals.', 'A ring. It heals'],
  ['a small ring.', 'A small ring.', 'A small ring'],
  ['runs/ring.yaml', 'runs/ring.yaml', 'runs/ring.yaml'],
  ['ring.yaml', 'ring.yaml', 'ring.yaml'],
])('the title %s of runs/ring.yaml is shown as %s', (title, sentence, short) => {
  expect(formatTitle({ title, file: 'runs/ring.yaml' })).toBe(sentence);
  expect(headline({ title, file: 'runs/ring.yaml' })).toBe(short);
});

test.each([
  [3.5e-8, 'us', '3.5e-8us'],
  [3.512345e-20, 'ratio', '3.5e-18%'],
  [-3.5e-10, 'ratio', '-3.5e-8%'],
])('%d in %s is not rounded to zero', (value, unit, text) => {
  expect(formatValue(value, unit)).toBe(text);
});
