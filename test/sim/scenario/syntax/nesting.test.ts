/** Deep nesting is refused before the YAML parser sees it, in scenarios and in recordings. */
import { expect, test } from 'vitest';
import { readRecording } from '../../../../sim/recording/read.ts';
import { findDeepNesting } from '../../../../sim/scenario/syntax/nesting.ts';
import { problemsOfLines } from '../load-lines.ts';

test.each([
  ['brackets', `a: ${'['.repeat(50_000)}`],
  ['braces in many lines', `a: ${'{ b:\n '.repeat(10_000)}`],
  ['dashes', `a:\n${'- '.repeat(20_000)}b`],
])('%s are refused with the cause', (_, text) => {
  expect(problemsOfLines(text)).toMatch(/^nested deeper/);
  const draft = new TextEncoder().encode(`peerscope-recording: 1\n${text}`);
  expect(() => readRecording(draft, 'a', { draft: true })).toThrow(/^a:\d+:\d+: .*nested too deeply/);
});

test('brackets in texts and comments, and many lists in a row, are no nesting', () => {
  const many = '['.repeat(1_000);
  expect(findDeepNesting(`a: "${many}" # ${many}\nb: |\n  ${many}\nc:\n${'- - [1]\n'.repeat(1_000)}`)).toBeNull();
});
