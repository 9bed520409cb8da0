import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { escapeDeep, escapeLine, escapeText, shellQuote } from '../../../sim/base/escape.ts';
import { needs } from '../../support/needs.ts';

test('control characters become escapes, in texts and in keys', () => {
  expect(escapeLine('a\n\t\u001b\u202e')).toBe('a\\u000a\\u0009\\u001b\\u202e');
  expect(escapeText('a\n\t\r\u009f\u2066')).toBe('a\n\t\\u000d\\u009f\\u2066');
  expect(escapeDeep({ 'a\n': ['b\n\r', null, 5, { c: true }] })).toEqual({
    'a\\u000a': ['b\n\\u000d', null, 5, { c: true }],
  });
});

test.each(['my ring.yaml', "Ana's", 'año', 'a&b', 'expect=[]', 'nodes=1,2', '@a', '=a', '#5', 'C:\\a (1)\\b', ''])(
  '%j gets the double quotes that cmd.exe needs',
  (text) => expect(shellQuote(text)).toBe(`"${text}"`),
);

test('sh reads a quoted argument back', async () => {
  needs('a POSIX system');
  const texts = await fc.sample(fc.string({ unit: fc.constantFrom(...'a ñ\'"\\$`!#*~%\n'), maxLength: 5 }), {
    numRuns: 500,
  });
  const printed = execFileSync('/bin/sh', ['-c', `printf '%s|' ${texts.map(shellQuote).join(' ')}`]);
  expect(String(printed).split('|').slice(0, -1)).toEqual(texts);
});
