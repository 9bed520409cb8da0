import { expect, test } from 'vitest';
import { formatDuration, formatInstant } from '../../../sim/base/time.ts';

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
  [119_999_499, '1m59.999s'],
  [119_999_900, '2m'],
  [3_599_999_900, '1h0m0s'],
  [3_659_999_900, '1h1m0s'],
  [-1, '-1us'],
  [1_234_567, '1.235s'],
  // Half-way between two, the number's own digits decide: 1.0005 is a little less, 1.0015 a little more.
  [1_000_500, '1s'],
  [1_001_500, '1.002s'],
  [1_004_500, '1.004s'],
])('%d us are %s', (us, text) => {
  expect(formatDuration(us)).toBe(text);
});

test('an instant has hours, minutes, seconds and microseconds', () => {
  expect([3_599_999_999, 3_723_000_004, 360_000_000_000].map(formatInstant)).toEqual([
    '00:59:59.999999',
    '01:02:03.000004',
    '100:00:00.000000',
  ]);
});
