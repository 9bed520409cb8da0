import { expect, test } from 'vitest';
import { clockText, shortDuration } from '../../../tui/components/time-text.ts';

test.each([
  [0, '0us'],
  [999.4, '999us'],
  [999.6, '1.00ms'],
  [9_994, '9.99ms'],
  [9_996, '10.0ms'],
  [10_000, '10.0ms'],
  [99_940, '99.9ms'],
  [99_960, '100ms'],
  [999_499, '999ms'],
  [999_500, '1.00s'],
  [59_949_999, '59.9s'],
  [59_950_000, '1m'],
  [61_400_000, '1m1s'],
  [-1, '-1us'],
])('%d us has at most three digits: %s', (us, text) => {
  expect(shortDuration(us)).toBe(text);
});

test('the clock of a long run has hours, minutes and seconds', () => {
  expect(clockText((2 * 3600 + 45 * 60 + 59) * 1e6 + 42, 4e10)).toBe('2:45:59.000042');
});

test.each([
  [1_234_567, 59_999_999, '01.234567'],
  [1_234_567, 60_000_000, '00:01.234567'],
  [3_661_000_001, 3_599_999_999, '01:01.000001'],
  [3_661_000_001, 3_600_000_000, '1:01:01.000001'],
])('%i us in a run of %i us is %s', (us, durationUs, text) => {
  expect(clockText(us, durationUs)).toBe(text);
});
