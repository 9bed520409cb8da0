import { expect, test } from 'vitest';
import { escapeDeep, escapeLine, escapeText } from '../../../sim/base/escape.ts';

test('control characters become escapes, in texts and in keys', () => {
  expect(escapeLine('a\n\t\u001b\u202e')).toBe('a\\u000a\\u0009\\u001b\\u202e');
  expect(escapeText('a\n\t\r\u009f\u2066')).toBe('a\n\t\\u000d\\u009f\\u2066');
  expect(escapeDeep({ 'a\n': ['b\n\r', null, 5, { c: true }] })).toEqual({
    'a\\u000a': ['b\n\\u000d', null, 5, { c: true }],
  });
});
