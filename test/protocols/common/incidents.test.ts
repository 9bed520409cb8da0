import { expect, test } from 'vitest';
import { countSearchResult, formatNames, NO_INCIDENTS } from '../../../protocols/common/incidents.ts';

test.each([
  ['a', 'a'],
  ['a b c d e', 'a, b, c, d, e'],
  ['a b c d e f', 'a, b, c, d, e and 1 more'],
  ['a b c d e f g', 'a, b, c, d, e and 2 more'],
])('a list of %s', (names, text) => {
  expect(formatNames(names.split(' '))).toBe(text);
});

test('answers count by their verdict, and the first of each keeps its reason', () => {
  const answers = [
    { verdict: 'correct', why: '1' },
    { verdict: 'wrong', why: '2' },
    { verdict: 'false negative', why: '3' },
    { verdict: 'wrong', why: '4' },
  ];
  const judged = answers.reduce(countSearchResult, { wrong: NO_INCIDENTS, falseNegatives: NO_INCIDENTS });
  expect(judged).toEqual({ wrong: { count: 2, first: '2' }, falseNegatives: { count: 1, first: '3' } });
});
