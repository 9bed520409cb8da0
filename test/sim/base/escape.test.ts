import { expect, test } from 'vitest';
import { escapeDeep, escapeLine, escapeText } from '../../../sim/base/escape.ts';

test('control characters become escapes, in texts and in keys', () => {
  expect(escapeLine('a\n\t\u001b\u202e')).toBe('a\\u000a\\u0009\\u001b\\u202e');
  expect(escapeText('a\n\t\r')).toBe('a\n\t\\u000d');
  expect(escapeDeep({ 'a\n': ['b\n\r', null, 5, { c: true }] })).toEqual({
    'a\\u000a': ['b\n\\u000d', null, 5, { c: true }],
  });
});

test('characters that control a terminal are written out', () => {
  expect(escapeLine('a\u001b[2Jb\nc\u202ed\u2066')).toBe('a\\u001b[2Jb\\u000ac\\u202ed\\u2066');
  expect(escapeText('a\u0007\n\tb\u009f')).toBe('a\\u0007\n\tb\\u009f');
  expect(escapeDeep({ 'k\u0007': ['a\u0007\n', 3, null], deep: { b: 'c\u0007' } })).toEqual({
    'k\\u0007': ['a\\u0007\n', 3, null],
    deep: { b: 'c\\u0007' },
  });
});
