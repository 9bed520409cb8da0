/** The sections that `--details` adds to the report. */
import { expect, test } from 'vitest';
import { churnLines } from '../../../cli/text/churn.ts';
import { messageLines } from '../../../cli/text/messages.ts';
import { distributionLines, operationLines } from '../../../cli/text/operations.ts';
import { valueLines } from '../../../cli/text/values.ts';
import { linesOf, textOf } from './sections.ts';

test('a report draws empty histogram bins as gaps, and draws no histogram if all values are equal', () => {
  const measure = (name: string, min: number, counts: readonly number[]) => ({
    ...{ name, unit: 'hops', description: 'Its meaning.' },
    distribution: { count: 1200, mean: 2, min, p1: 1, p50: 2, p90: 3, p99: 4, max: 5, histogram: { counts } },
  });
  const measures = [measure('way', 1, [1, 0, 4, 2]), measure('same', 5, [1])];
  expect(textOf(distributionLines, { operations: [], measures }, { definitions: true })).toMatchInlineSnapshot(`
    "  <dim></>             <dim>count</>  <dim>mean</>  <dim>p1</>  <dim>p50</>  <dim>p90</>  <dim>p99</>  <dim>max</>
      way (hops)   1,200     2   1    2    3    4    5
      same (hops)  1,200     2   1    2    3    4    5
      way  1  ▂ ▆▄  5
    <dim>    way: Its meaning.</>
    <dim>    same: Its meaning.</>"
  `);
  expect(textOf(distributionLines, { operations: [], measures: [] })).toBe('');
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
    "  <dim></>       <dim>issued</>  <dim>completed</>  <dim>aborted</>  <dim>skipped</>
      finds     100        100        1        0
      lists       0          0        0        1
      finds: 90 <good>right</> (90%), 9 <bad>wrong</> (9%), 1 aborted (1%)
      finds: 5 began before 2s and are not counted
      lists: 7 began before 2s and are not counted, 1 of them with a bad verdict"
  `);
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
      <dim>gauges, sampled from 1us on:</>
        <dim></>        <dim>at the end</>  <dim></>      <dim>mean</>  <dim>least</>  <dim>greatest</>
        unread           –           –      –         –
        load             3  jobs     2      1         4"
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
      "  dropped: 1 lost in transit, 2 blocked by a partition, 3 blocked by a NAT, 4 to",
      "           a dead process, 5 too late, 6 to an unknown process, 7 dropped by the",
      "           scenario, 8 lost with their connection, 9 other",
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

test('churn, with a warning for those that could not join', () => {
  const quiet = { line: null, joins: 0, returns: 0, leaves: 0, crashes: 0, notJoined: 0 };
  const churn = [quiet, { line: 7, joins: 1200, returns: 3, leaves: 1, crashes: 2, notJoined: 1 }];
  expect(linesOf(churnLines, { churn: [...churn, { ...quiet, notJoined: 2 }] })).toEqual([
    '  0 joined, 0 left, 0 crashed',
    '  line 7: 1,200 joined, 3 rejoined, 1 left, 2 crashed',
    '<warning>  ! 1 process could not join</>',
    '  0 joined, 0 left, 0 crashed',
    '<warning>  ! 2 processes could not join</>',
  ]);
});
