import { expect, test } from 'vitest';
import type { Problem } from '../../../sim/scenario/problem.ts';
import { withSyntaxHints } from '../../../sim/scenario/syntax-hints.ts';

const PROBLEM: Problem = { file: 'a', line: 1, column: 1, path: '', found: null, expected: 'wrong', hint: null };

test.each([
  ['a:\u00a0b', 'column 3 has an invisible character (U+00A0): delete it, or write a space'],
  ['x: { a:b }', 'a space is missing after the colon: a: b'],
  ['a: “b”', 'write straight quotes: " or \''],
  ['a: "b c:d" # e:f', null],
])('the line %j has a cause: %s', (line, hint) => {
  const others = [{ line: null }, { line: 9 }, { excerpt: 'of another file' }].map((part) => ({ ...PROBLEM, ...part }));
  expect(withSyntaxHints([PROBLEM, ...others], line)).toEqual([{ ...PROBLEM, hint }, ...others]);
});
