/** Parts of a report that few runs have. */
import { expect, test } from 'vitest';
import { paletteFor } from '../../cli/shell/terminal.ts';
import { churnLines } from '../../cli/text/churn.ts';
import { messageLines } from '../../cli/text/messages.ts';
import { countLine } from '../../cli/text/report.ts';
import { joinWithAnd } from '../../cli/text/summary.ts';
import { transcriptLines } from '../../cli/text/transcript.ts';
import type { ExpectationOutcome } from '../../sim/report/expectation.ts';
import type { Report } from '../../sim/report/report.ts';
import type { ExpectationResult } from '../../sim/report/results.ts';
import { withColourNames } from '../support/cli/colours.ts';

const terminal = { write: () => {}, isTerminal: true, columns: 80 };
const page = { palette: paletteFor(terminal, true, {}), width: 80, details: true, definitions: false };
const linesOf = (section: (report: Report, layout: typeof page) => readonly string[], parts: object) =>
  section(parts as Report, page).map(withColourNames);

test('churn, with a warning for those that could not join', () => {
  const quiet = { line: null, joins: 0, returns: 0, leaves: 0, crashes: 0, notJoined: 0 };
  const churn = [quiet, { line: 7, joins: 1200, returns: 3, leaves: 1, crashes: 2, notJoined: 1 }];
  expect(linesOf(churnLines, { churn: [...churn, { ...quiet, notJoined: 2 }] })).toEqual([
    '  0 joined, 0 left, 0 crashed',
    '  line 7: 1,200 joined, 3 came back, 1 left, 2 crashed',
    '<warning>  ! 1 process could not join</>',
    '  0 joined, 0 left, 0 crashed',
    '<warning>  ! 2 processes could not join</>',
  ]);
});

test('messages: why they were dropped, and the kinds that are most frequent', () => {
  const reasons = ['lost', 'cut', 'nat', 'dead', 'late', 'unknown', 'removed', 'abandoned', 'other'];
  const messages = {
    ...{ sent: 2000, duplicated: 1, delivered: 1900, dropped: 45, inFlight: 2, retransmitted: 3, bytes: 4000 },
    droppedBy: { ...Object.fromEntries(reasons.map((reason, index) => [reason, index + 1])), none: 0 },
    sentByKind: Object.fromEntries(Array.from({ length: 14 }, (_, index) => [`kind${index}`, index + 1])),
  };
  expect(linesOf(messageLines, { messages })).toMatchInlineSnapshot(`
    [
      "  2,000 sent, 1 duplicated, 1,900 delivered, 45 dropped, 2 still in flight, 3",
      "  retransmissions, 4,000 bytes",
      "  dropped: 1 lost on the way, 2 stopped by a partition, 3 stopped by a NAT, 4 at",
      "           a dead process, 5 too late, 6 to an unknown process, 7 removed by",
      "           hand, 8 lost with their connection, 9 other",
      "  by kind: kind13 14, kind12 13, kind11 12, kind10 11, kind9 10, kind8 9, kind7",
      "           8, kind6 7, kind5 6, kind4 5, kind3 4, kind2 3, 2 other kinds 3",
    ]
  `);
  const few = { ...messages, duplicated: 0, inFlight: 0, retransmitted: 0, bytes: 0, droppedBy: {} };
  expect(linesOf(messageLines, { messages: { ...few, sentByKind: { a: 1, b: 2 } } })).toEqual([
    '  2,000 sent, 1,900 delivered, 45 dropped',
    '  by kind: b 2, a 1',
  ]);
  expect(linesOf(messageLines, { messages: { ...few, sent: 0 } })).toEqual([]);
});

test('what happened: questions with their answers, and the steps between them', () => {
  const answer = {
    kind: 'answer',
    at: 'n1',
    question: 'who has a?',
    answer: null,
    why: null,
    verdict: null,
    good: null,
  };
  const table = { columns: ['file', 'at'], rows: [['a', 'n2']] };
  const lines = [
    { kind: 'step', startUs: 0, what: 'stabilize', nothingBecause: null },
    { kind: 'step', startUs: 0, what: 'update', nothingBecause: null },
    { kind: 'step', startUs: 5, what: 'flush', nothingBecause: 'n3 is down' },
    { kind: 'step', startUs: 5, what: 'flush', nothingBecause: null },
    { kind: 'action', startUs: 999, what: 'crash n2', nothingBecause: null },
    { ...answer, startUs: 1_499_600, endUs: null },
    { ...answer, startUs: 2e6, endUs: 3e6, answer: { text: 'n2', table } },
    { ...answer, startUs: 2e6, endUs: 3e6, verdict: 'right', good: true, answer: { text: '', table } },
    { ...answer, at: 'node-2', startUs: 2e6, endUs: 3e6, verdict: 'wrong', good: false, why: 'n2 was down' },
    { ...answer, startUs: 2e6, endUs: 3e6, question: `is it ${'very '.repeat(12)}long?`, verdict: 'right', good: true },
  ];
  const transcript = { lines, leftOut: 3, answers: 'some', only: [] };
  expect(linesOf(transcriptLines, { transcript })).toMatchInlineSnapshot(`
    [
      "<heading>  <dim>  0us  </>stabilize, update</>",
      "<warning>  <dim>  5us  </>flush (nothing happened: n3 is down)</>",
      "<heading>  <dim>  5us  </>flush</>",
      "<heading>  <dim>999us  </>crash n2</>",
      "   1.5s  n1      who has a?                                      <warning>… no answer yet</>",
      "     2s  n1      who has a?                                      <dim>– done</>",
      "                 → n2",
      "                   <dim>file</>  <dim>at</>",
      "                   a     n2",
      "     2s  n1      who has a?                                      <good>✓ right</>",
      "                   <dim>file</>  <dim>at</>",
      "                   a     n2",
      "     2s  node-2  who has a?                                      <bad>✗ WRONG</>",
      "<bad>                 n2 was down</>",
      "     2s  n1      is it very very very very very very very very   <good>✓ right</>",
      "                 very very very very long?",
      "<dim>  3 more answers: --answers all, or --answers wrong</>",
    ]
  `);
  const lastLine = (parts: object) => linesOf(transcriptLines, { transcript: { ...transcript, lines: [], ...parts } });
  expect(lastLine({ answers: 'wrong', leftOut: 1 })).toEqual(['<dim>  1 more answer</>']);
  expect(lastLine({ only: ['n1'] })).toEqual(['<dim>  3 more answers</>']);
  expect([lastLine({ answers: 'none' }), lastLine({ leftOut: 0 })]).toEqual([[], []]);
});

test.each<[string, readonly ExpectationOutcome[]]>([
  ['The scenario expects nothing.', []],
  ['The expectation holds.', ['passed']],
  ['All 2 expectations hold.', ['passed', 'passed']],
  ['0 of 1 expectations hold, 1 failed.', ['failed']],
  ['1 of 3 expectations hold, 2 are open.', ['undecided', 'passed', 'undecided']],
  ['0 of 2 expectations hold, 1 failed, 1 is open.', ['undecided', 'failed']],
])('%s', (line, results) => {
  const expectations = results.map((result) => ({ result })) as unknown as readonly ExpectationResult[];
  expect(countLine({ expectations })).toBe(line);
});

test('lists of words', () => {
  expect([[], ['a'], ['a', 'b'], ['a', 'b', 'c']].map(joinWithAnd)).toEqual(['', 'a', 'a and b', 'a, b and c']);
});
