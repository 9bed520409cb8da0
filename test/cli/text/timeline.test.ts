import { expect, test } from 'vitest';
import { timelineLines } from '../../../cli/text/timeline.ts';
import { textOf } from './sections.ts';

const draw = (parts: object, width = 80) => {
  const transcript = { answers: 'some', only: [], lines: [], leftOut: 0, ...parts };
  return textOf(timelineLines, { transcript }, { width }).replace(/<[a-z/]*>/g, '');
};
const step = (what: string, kind = 'step', nothingBecause = null) => ({ kind, startUs: 1_400, what, nothingBecause });
const ANSWER = { kind: 'answer', id: 5, at: 'n1', question: 'who has a?', startUs: 1e6, answer: null, why: null };
const CORRECT = { ...ANSWER, endUs: 3e6, result: { class: 'correct', kind: null } };

test('only steps that did something share a line, and a long action stays in its column', () => {
  const lines = [step('a', 'action'), step('b'), step('c'), step('d', 'step', 'no'), step('word '.repeat(7), 'action')];
  expect(draw({ lines }, 36).split('\n')).toEqual([
    '  1ms  a',
    '  1ms  b, c',
    '  1ms  d (nothing happened: no)',
    '  1ms  word word word word word word',
    '       word',
  ]);
});

test('a result stands where its client got it, and a pending request at the end of the run', () => {
  const table = { columns: ['file', 'at'], rows: [['a', 'n2']] };
  const lines = [
    { ...ANSWER, endUs: null, result: { class: 'unfinished', kind: null } },
    { ...ANSWER, endUs: null, overdueUs: 6e6, result: { class: 'noResult', kind: 'overdue' } },
    { ...CORRECT, answer: { text: 'n2', table } },
    { ...ANSWER, endUs: 1e6, result: { class: 'wrong', kind: 'stale' }, why: 'n2 was down' },
    { kind: 'action', startUs: 2e6, what: 'crash n2', nothingBecause: null },
  ];
  Object.assign(lines[3], { similar: 2, untilUs: 1.5e6, lastAt: 'n4' });
  const faultLines = [{ kind: 'repaired', startUs: 4e6, what: 'repaired: "ring" holds again' }];
  expect(draw({ lines, faultLines, leftOut: 5, reactionsLeftOut: 1 }).split('\n')).toEqual([
    '   1s  n1: #5 who has a?  ✗ wrong (stale)',
    '         n2 was down (2 more, the last by n4 at 1.5s)',
    '   2s  crash n2',
    '   3s  n1: who has a?  ✓ correct after 2s',
    '         → n2',
    '           file  at',
    '           a     n2',
    '   4s  repaired: "ring" holds again',
    '   6s  n1: #5 who has a?  ✗ no result (overdue) after 5s',
    '  10s  n1: who has a?  … unfinished after 9s',
    '  3 more requests: --results all; 1 more reaction: --log',
  ]);
});

test.each(['all', 'wrong'])('--results %s prints the number that why takes', (answers) => {
  expect(draw({ answers, lines: [CORRECT] })).toContain('#5 who has a?');
});

test.each([
  [{ answers: 'wrong', leftOut: 1 }, '  1 more request'],
  [{ only: ['n1'], leftOut: 3 }, '  3 more requests'],
  [{ answers: 'none', leftOut: 3 }, ''],
])('with %j, the last line is "%s"', (parts, line) => {
  expect(draw(parts)).toBe(line);
});

test('no line is wider than the page, whatever the length of its question', () => {
  const lines = Array.from({ length: 30 }, (_, words) => ({ ...CORRECT, question: 'is it '.repeat(words) }));
  expect(
    Math.max(
      ...draw({ lines }, 60)
        .split('\n')
        .map(({ length }) => length),
    ),
  ).toBeLessThanOrEqual(60);
});
