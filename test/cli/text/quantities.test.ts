import { describe, expect, test } from 'vitest';
import { formatBrief, unitSuffix, valueAndUnit } from '../../../cli/text/quantities.ts';

describe('numbers in columns', () => {
  test.each([
    [0, 'us', '0s'],
    [123_456, 'us', '123ms'],
    [1_234_567, 'us', '1.23s'],
    [123_456_789, 'us', '2m3s'],
    [19_234_567_890, 'us', '5h21m'],
    [0.98765, 'ratio', '98.8%'],
    [Math.PI, 'hops', '3.14'],
    [12345, 'messages', '12,345'],
  ])('%d %s is %s', (value, unit, text) => {
    expect(formatBrief(value, unit)).toBe(text);
  });

  test('say the unit once', () => {
    expect(unitSuffix('path length', 'hops')).toBe(' (hops)');
    expect(unitSuffix('versions behind', 'versions')).toBe('');
    expect(unitSuffix('round trip', 'us')).toBe('');
    expect(valueAndUnit(3.5, 'hops')).toEqual(['3.5', 'hops']);
    expect(valueAndUnit(0.5, 'ratio')).toEqual(['50%', '']);
    expect(valueAndUnit(0, 'us')).toEqual(['0s', '']);
    expect(valueAndUnit(2.5, '1/s')).toEqual(['2.5/s', '']);
  });
});

test('numbers have their unit once, and times their digits', () => {
  expect([unitSuffix('load', 'ratio'), unitSuffix('load', ''), unitSuffix('hopscotch', 'hops')]).toEqual([
    '',
    '',
    ' (hops)',
  ]);
  expect([valueAndUnit(1, 'us'), valueAndUnit(0, 'hops')]).toEqual([
    ['1us', ''],
    ['0', 'hops'],
  ]);
  expect([1, 61_600_000, 3_640_000_000].map((us) => formatBrief(us, 'us'))).toEqual(['1us', '1m2s', '1h1m']);
});

test.each([
  [59_940_000, '59.9s'],
  [60_400_000, '1m'],
  [3_599_400_000, '59m59s'],
  [3_610_000_000, '1h0m'],
])('%i us are %s', (us, text) => {
  expect(formatBrief(us, 'us')).toBe(text);
});
