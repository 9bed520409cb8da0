/** Durations as texts, safe texts, and the helpers for lists. */
import { expect, test } from 'vitest';
import { countEach, firstIndex, groupBy, leavesOf, mapValues, memoize, sumOf } from '../../sim/base/collections.ts';
import { escapeDeep, escapeLine, escapeText } from '../../sim/base/escape.ts';
import { formatDuration, formatInstant } from '../../sim/base/time.ts';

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

test('control characters become escapes, in texts and in keys', () => {
  expect(escapeLine('a\n\t\u001b\u202e')).toBe('a\\u000a\\u0009\\u001b\\u202e');
  expect(escapeText('a\n\t\r')).toBe('a\n\t\\u000d');
  expect(escapeDeep({ 'a\n': ['b\n\r', null, 5, { c: true }] })).toEqual({
    'a\\u000a': ['b\n\\u000d', null, 5, { c: true }],
  });
});

test('the helpers for lists keep the order of their input', () => {
  const words = ['to', 'a', 'be', 'a'];
  expect([...groupBy(words, ({ length }) => length)].join(' ')).toBe('2,to,be 1,a,a');
  expect([...countEach(words)].join(' ')).toBe('to,1 a,2 be,1');
  expect(sumOf(words, ({ length }) => length)).toBe(6);
  expect(mapValues({ a: 1 }, (value, key) => `${key}${value}`)).toEqual({ a: 'a1' });
  expect(leavesOf({ a: [1, { b: null }], c: 'de' })).toEqual([1, null, 'de']);
});

test('a binary search finds each index, or the end', () => {
  expect([-1, 0, 1, 2, 3, 4, 9].map((first) => firstIndex(4, (index) => index >= first))).toEqual([
    0, 0, 1, 2, 3, 4, 4,
  ]);
});

test('a result is made once for each object', () => {
  let calls = 0;
  const numberOf = memoize(() => ++calls);
  const [one, other] = [{}, {}];
  expect([one, other, one].map(numberOf)).toEqual([1, 2, 1]);
});
