/** Lines of a report that need an unusual run, made from the parts of a report that they read. */
import { expect, test } from 'vitest';
import { columnLayout, leafLines } from '../../cli/diff/columns.ts';
import { junitText } from '../../cli/run/junit.ts';
import type { Shell } from '../../cli/shell/shell.ts';
import { paletteFor } from '../../cli/shell/terminal.ts';
import { faultLines, missedFaultLines, noEffectText } from '../../cli/text/faults.ts';
import { definitionLines, type ReportLayout, table } from '../../cli/text/layout.ts';
import { messageLines } from '../../cli/text/messages.ts';
import { operationLines } from '../../cli/text/operations.ts';
import { formatBrief } from '../../cli/text/quantities.ts';
import { numberLines, overviewLines, verdictCountLines } from '../../cli/text/summary.ts';
import { transcriptLines } from '../../cli/text/transcript.ts';
import { valueLines } from '../../cli/text/values.ts';
import { contractViolationLines, violationLines } from '../../cli/text/violations.ts';
import type { Report } from '../../sim/report/report.ts';
import { withColourNames } from '../support/cli/colours.ts';

const terminal = { write: () => {}, isTerminal: true, columns: 80 };
const PAGE: ReportLayout = { palette: paletteFor(terminal, true, {}), width: 80, details: false, definitions: false };
const textOf = (
  section: (report: Report, page: ReportLayout) => readonly string[],
  parts: object,
  page: Partial<ReportLayout> = {},
) => withColourNames(section(parts as Report, { ...PAGE, ...page }).join('\n'));

const fault = (label: string, parts: object = {}) => ({
  ...{ label, line: null, isFault: true, isRandom: false, struck: 2, changed: 1, nothingBecause: null },
  ...parts,
});
const verdict = (name: string, count: number, good = false) => ({
  verdict: name,
  count,
  good,
  share: count / 100,
  description: '',
});
const operation = (plural: string, begun: number, parts: object = {}) => ({
  ...{ plural, begun, completed: begun, aborted: 0, pending: 0, skipped: 0, unserved: 0 },
  ...{ verdicts: [], latency: null, correctLatency: null, ...parts },
});

test('faults are in a table, and all actions that changed nothing below it', () => {
  const idle = fault('join', { isFault: false, nothingBecause: 'it is full', struck: 0 });
  const faults = [fault('crash'), fault('cut', { line: 12 }), fault('lookup', { isFault: false }), idle];
  const report = { faults, scenario: { file: 'a.yaml' }, run: { ending: 'complete' } };
  const warning = '<warning>  ! join changed nothing: it is full</>';
  expect(textOf(faultLines, report)).toBe(`  <dim></>       <dim>line</>  <dim>struck</>  <dim>changed</>
  crash             2        1
  cut      12       2        1
${warning}`);
  expect([textOf(faultLines, { ...report, faults: [idle] }), textOf(missedFaultLines, report)]).toEqual([
    warning,
    warning,
  ]);
  const stopped = { ...report, faults: [{ ...idle, isFault: true }], run: { ending: 'stopped' } };
  expect([textOf(missedFaultLines, stopped), noEffectText(stopped as unknown as Report)]).toEqual(['', '']);
});

test('operations have a column for each count that is not zero, and a line for their warm-up', () => {
  const operations = [
    operation('finds', 100, {
      aborted: 1,
      verdicts: [verdict('right', 90, true), verdict('wrong', 9), verdict('aborted', 1)],
      warmUp: { begun: 5, bad: 0 },
    }),
    operation('lists', 0, { skipped: 1, warmUp: { begun: 7, bad: 1 } }),
  ];
  expect(textOf(operationLines, { operations, measuredFromUs: 2e6 }, { definitions: true })).toMatchInlineSnapshot(`
    "  <dim></>       <dim>begun</>  <dim>completed</>  <dim>aborted</>  <dim>skipped</>
      finds    100        100        1        0
      lists      0          0        0        1
      finds: 90 <good>right</> (90%), 9 <bad>wrong</> (9%), 1 aborted (1%)
      finds: 5 began before 2s and are not counted
      lists: 7 began before 2s and are not counted, 1 of them with a bad verdict"
  `);
});

const story = (operations: readonly object[], faults: readonly object[] = []) =>
  textOf(
    overviewLines,
    { run: { roles: { peer: 2 }, reachedUs: 1e6 }, churn: [], transcript: { leftOut: 1 }, operations, faults },
    { width: 200 },
  ).replace('  In 1s, 2 peers took part.', '');

test('the story names the three most frequent operations, and faults at random times', () => {
  const [a, b, c, d] = [1, 4, 2, 3].map((count, index) => operation(`${'abcd'[index]}s`, count));
  expect([
    story([operation('finds', 0)]),
    story([operation('finds', 0), b]),
    story([a, b]),
    story([a, b, c, { ...d, unserved: 1 }]),
  ]).toEqual([
    '',
    ' Clients asked for 4 bs.',
    ' Clients asked 5 times: 4 bs and 1 as.',
    ' Clients asked 10 times: 4 bs, 3 ds, 2 cs and 1 other. 1 more question found no process that could answer.',
  ]);
  const random = [0, 1].map((struck) => fault(`crash ${struck}`, { isRandom: true, struck }));
  expect(story([], [...random, fault('cut')])).toBe(' At random times: crash 1 (1 time).');
});

test('verdicts are good ones, then bad ones, then aborted ones, each by their number', () => {
  const verdicts = [
    verdict('aborted', 9),
    verdict('late', 5),
    verdict('wrong', 7),
    verdict('near', 1, true),
    verdict('right', 2, true),
  ];
  const others = ['lists', 'joins'].map((name) =>
    operation(name, 3, { verdicts: [verdict('aborted', 2), verdict('right', 1, true)] }),
  );
  expect(textOf(verdictCountLines, { operations: [operation('finds', 24, { verdicts }), ...others] })).toBe(
    `  finds   <good>✓ 2 right</>  <good>✓ 1 near</>  <bad>✗ 7 wrong</>  <bad>✗ 5 late</>  9 aborted
  others  <good>✓ 2 right</>  4 aborted`,
  );
});

test('the numbers of a long run are its median times and its first two means', () => {
  const timed = (name: string, p50: number, correct: number | null) =>
    operation(name, 1, { latency: { p50 }, correctLatency: correct === null ? null : { p50: correct } });
  const measures = [0, 2, 3, 4].map((mean) => ({ name: `m${mean}`, unit: 'hops', distribution: { mean } }));
  const values = [null, 1e6].map((value) => ({ name: 'healing', property: 'ring', value, unit: 'us' }));
  const run = { transcript: { leftOut: 1 }, messages: { sent: 1, dropped: 0 }, run: { events: 1, fingerprint: 'f' } };
  const operations = [timed('finds', 2e3, 1e3), timed('lists', 2e3, null), timed('joins', 2e3, 2e3)];
  expect(textOf(numberLines, { ...run, operations, measures, values })).toBe(
    `  median time: finds 2ms (correct ones 1ms), lists 2ms, joins 2ms
  on average: m2 2 hops, m3 3 hops
  healing: 1s
  1 event, 1 message; fingerprint f`,
  );
  const without = { ...run, operations: [timed('finds', 0, 0), operation('lists', 1)], measures: [], values: [] };
  expect(textOf(numberLines, without)).toBe('  1 event, 1 message; fingerprint f');
});

test('metrics have titles only if there are several groups', () => {
  const value = (name: string, parts: object = {}) => ({
    name,
    kind: 'summary',
    fromUs: 0,
    value: null,
    unit: '',
    description: 'Its meaning.',
    ...parts,
  });
  const whole = [value('none'), value('healing', { unended: true })];
  const gauges = [
    value('unread', { kind: 'gauge' }),
    value('load', { kind: 'gauge', value: 3, unit: 'jobs', readings: { mean: 2, min: 1, max: 4 } }),
  ];
  const texts = [
    textOf(valueLines, { values: whole, measuredFromUs: 0 }),
    textOf(valueLines, { values: [value('rate', { fromUs: 1, value: 2 }), ...gauges], measuredFromUs: 1 }),
  ];
  expect(texts.join('\n\n')).toMatchInlineSnapshot(`
    "  none               –
      healing  did not end

      <dim>from 1us on:</>
        rate  2
      <dim>gauges, read from 1us on:</>
        <dim></>        <dim>at the end</>  <dim></>      <dim>mean</>  <dim>least</>  <dim>greatest</>
        unread           –           –      –         –
        load             3  jobs     2      1         4"
  `);
});

const violation = (parts: object = {}) => ({
  ...{ property: 'ring', description: 'One ring.', source: null, isFailure: true, timeUs: 1e6, event: null },
  ...{ message: null, command: 'again', states: [], ...parts },
});

test('a violation shows two states with 150 characters, or with details four with 400', () => {
  const states = [150, 151, 400, 401, 1].map((length) => ({ name: `n${length}`, state: 'x'.repeat(length) }));
  const shown = (details: boolean) =>
    textOf(violationLines, { violations: [violation({ states })] }, { details, definitions: details }).replace(
      /x+/g,
      ({ length }) => `${length} x`,
    );
  expect(`${shown(false)}\n${shown(true)}`).toMatchInlineSnapshot(`
    "<bad>  ring: at 1s</>
        n150: 150 x
        n151: 150 x…
        and 3 more: --details
        to see it again:
          again
    <bad>  ring: at 1s</>
    <dim>    One ring.</>
        n150: 150 x
        n151: 151 x
        n400: 400 x
        n401: 400 x…
        and 1 more: --json
        to see it again:
          again"
  `);
});

test('long texts of what broke keep their indentation', () => {
  const long = 'word '.repeat(9).trim();
  const breakdown = {
    rule: long,
    description: long,
    message: long,
    input: long,
    stack: ['a.ts:1'],
    timeUs: 1,
    event: 1200,
    command: 'again',
  };
  const violations = [violation({ property: long, message: `one\n${long}`, source: long, event: 3, isFailure: false })];
  const page = { width: 40, details: true, definitions: true };
  expect(
    [textOf(contractViolationLines, { breakdown }, page), textOf(violationLines, { violations }, page)].join('\n'),
  ).toMatchInlineSnapshot(`
    "<bad>  word word word word word word word</>
    <bad>  word word: at 1us, event 1,200</>
        word word word word word word word
        word word
          at a.ts:1
        on: word word word word word word
        word word word
    <dim>    the rule: word word word word word</>
    <dim>    word word word word</>
        to see it again:
          again
    <good>  word word word word word word word</>
    <good>  word word: at 1s, after event 3, as</>
    <good>  the scenario expects</>
        one
        word word word word word word word
        word word
    <dim>    One ring. [word word word word word</>
    <dim>    word word word word]</>
        to see it again:
          again"
  `);
  expect(textOf(contractViolationLines, { breakdown: { ...breakdown, input: null } })).not.toContain('on:');
});

test('a question has at least 20 columns, and its time is rounded to milliseconds', () => {
  const answer = { kind: 'answer', at: 'n1', endUs: 1, answer: null, why: null, verdict: null, good: null };
  const lines = [
    { ...answer, startUs: 1_499, question: 'twenty letters fit in here' },
    { ...answer, startUs: 1_500, question: 'twenty letters go in here' },
  ];
  const shown = (width: number) => textOf(transcriptLines, { transcript: { lines, leftOut: 0 } }, { width });
  expect([30, 39, 40].map(shown).join('\n')).toMatchInlineSnapshot(`
    "  1ms  n1  twenty letters fit    <dim>– done</>
               in here
      2ms  n1  twenty letters go in  <dim>– done</>
               here
      1ms  n1  twenty letters fit    <dim>– done</>
               in here
      2ms  n1  twenty letters go in  <dim>– done</>
               here
      1ms  n1  twenty letters fit in  <dim>– done</>
               here
      2ms  n1  twenty letters go in   <dim>– done</>
               here"
  `);
});

test('twelve kinds of messages are named', () => {
  const sentByKind = Object.fromEntries([...'abcdefghijkl'].map((kind) => [kind, 1]));
  const messages = {
    sent: 12,
    duplicated: 0,
    delivered: 12,
    dropped: 0,
    inFlight: 0,
    retransmitted: 0,
    bytes: 0,
    droppedBy: {},
    sentByKind,
  };
  expect(textOf(messageLines, { messages })).toMatch(/k 1, l 1$/);
});

test.each([
  [59_940_000, '59.9s'],
  [60_400_000, '1m'],
  [3_599_400_000, '59m59s'],
  [3_610_000_000, '1h0m'],
])('%i us are %s', (us, text) => {
  expect(formatBrief(us, 'us')).toBe(text);
});

test('a name without a meaning has no definition, and a table without room has no first column', () => {
  expect(definitionLines('name', '', { ...PAGE, definitions: true })).toEqual([]);
  expect(table([['name', 'value']], ['left', 'left'], 0, 3)).toEqual(['name', '  value']);
  expect(table([['', 'value']], ['left', 'left'], 0, 80)).toEqual(['  value']);
});

test('two runs have the width of the terminal, but at least 60 columns', () => {
  const widthIn = (columns: number) =>
    columnLayout({ out: { ...terminal, columns }, env: {} } as unknown as Shell, false).width;
  expect([40, 200].map(widthIn)).toEqual([60, 200]);
  const many = Array.from({ length: 13 }, () => ({ path: '', left: 1, right: 2 }));
  expect(leafLines(many, 60).at(-1)).toBe('  and 1 other difference');
});

test('an expectation without a line has no place in JUnit', () => {
  const report = { breakdown: null, expectations: [{ text: 'a', result: 'undecided', finding: 'open', line: null }] };
  expect(junitText([{ file: 'a.YML', seconds: 1.5, report: report as unknown as Report }])).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites>
      <testsuite name="a.YML" tests="2" failures="1" errors="0" time="1.500">
        <testcase classname="a" name="no broken rule"/>
        <testcase classname="a" name="a">
          <failure message="open">open</failure>
        </testcase>
      </testsuite>
    </testsuites>
    "
  `);
});
