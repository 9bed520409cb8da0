import { expect, test } from 'vitest';
import { formatDuration, formatInstant } from '../../../sim/base/time.ts';

test.each([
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
  expect([3_599_999_999, 3_723_000_004].map(formatInstant)).toEqual(['00:59:59.999999', '01:02:03.000004']);
});
