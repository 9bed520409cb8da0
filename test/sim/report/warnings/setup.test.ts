/** Each warning of a report, at its limit and next to it. */
import { describe, expect, test } from 'vitest';
import { collectWarnings } from '../../../support/sim/warnings.ts';
import { clerksReport, clerksRun, script } from '../../../support/systems/clerks.ts';

const warnings = (lines: string, until?: string) => collectWarnings(clerksRun(lines, until));

describe('processes that could not join', () => {
  test('are counted by role', () => {
    const all = '{ a: { lost: true }, b: {}, c: { lost: true }, g: { role: guard, lost: true } }';
    expect(warnings(`participants: ${all}`)).toEqual([
      '2 of 3 clerks could not join: a, c.',
      '1 of 1 guard could not join: g.',
    ]);
  });

  test('have five names at most', () => {
    expect(warnings('participants: { a: { count: 6, lost: true } }')).toEqual([
      '6 of 6 clerks could not join: a-1, a-2, a-3, a-4, a-5 and 1 more.',
    ]);
  });

  const ONE = 'participants: { a: { lost: true } }\n';

  test('have tried for a tenth of the run', () => {
    expect(warnings(ONE, '999999us')).toEqual([]);
    expect(warnings(ONE, '1s')).toHaveLength(1);
  });

  test('count from their last start', () => {
    const restart = (after: string) => `${ONE}faults: { at: 8s, crash: { nodes: a, restart: after ${after} } }`;
    expect(warnings(restart('1s'))).toHaveLength(1);
    expect(warnings(restart('1001ms'))).toEqual([]);
  });

  test('still run', () => {
    expect(warnings(`${ONE}faults: { at: 9s, crash: a }`)).toEqual([]);
  });
});

describe('a time-out that is too short', () => {
  const call = (message: string, timeout: string, node = 1) =>
    `{ at: 1s, call: { node: ${node}, message: ${message}, timeout: ${timeout} } }`;
  const inTime = (count: number) => Array.from({ length: count }, () => call('ping', '1s'));
  const sentence = (kinds: string, timeout: string, trips: string, requests: string) =>
    `The timeout of ${kinds} (${timeout}) is shorter than the round trips that it covers (${trips}): ${requests} could not get a response in time.`;
  const UDP = 'requests: { transport: udp }';

  test('is told if a tenth of the requests of its kind had it', () => {
    const among = (others: number) =>
      warnings(`network: { ${UDP} }\n${script(call('ping', '9ms'), ...inTime(others))}`);
    expect(among(9)).toEqual([sentence('ping', '9ms', '100ms', '1 request')]);
    expect(among(10)).toEqual([]);
  });

  test('is told if the request was not even sent, because the connection took too long', () => {
    expect(warnings(script(call('ping', '9ms')))).toEqual([sentence('ping', '9ms', '200ms', '1 request')]);
  });

  test('is told once for all kinds with the same times', () => {
    const network = `nodes: 3\nnetwork: { ${UDP}, links: [ { between: [ 0, 2 ], latency: 70ms } ] }\n`;
    const calls = [call('a', '9ms'), call('b', '9ms'), call('b', '9ms'), call('c', '20ms'), call('d', '9ms', 2)];
    expect(warnings(network + script(...calls))).toEqual([
      sentence('a, b', '9ms', '100ms', '3 requests'),
      sentence('d', '9ms', '140ms', '1 request'),
      sentence('c', '20ms', '100ms', '1 request'),
    ]);
  });
});

describe('of measured sessions', () => {
  const traced = (who: string, ...rows: readonly string[]) =>
    warnings(`${who}\nchurn: { trace: a.csv }\ndata: { a.csv: ${JSON.stringify(rows.join('\n'))} }`);
  const ROWS = ['x,0,5', 'y,0,5', 'z,0,5'];

  test('a class that is smaller than its trace', () => {
    const lines = `nodes: 5\nchurn: { nodes: any 2, trace: a }\ndata: { a: ${JSON.stringify(ROWS.join('\n'))} }`;
    expect(warnings(lines)).toEqual([expect.stringMatching(/3 participants.* only 2/)]);
  });

  test.each([
    ['nodes: 3', []],
    ['nodes: 2', ['a.csv has 3 participants, and this run only 2 nodes. No node acts as z.']],
    ['participants: { a: {} }', ['a.csv has 3 participants, and this run only 1 node. No node acts as y, z.']],
    // The system decides about their number.
    ['', []],
  ])('the participants that no node acts as are named: %s', (who, expected) => {
    expect(traced(who, ...ROWS)).toEqual(expected);
  });

  test('the first one of each participant that begins too late is named', () => {
    expect(traced('nodes: 3', 'x,9.999,60', 'y,0,5', 'y,10,11', 'y,12,13', 'z,0,11', 'z,30,40')).toEqual([
      'Some sessions in a.csv begin after the end of this run: y at 10s, z at 30s.',
    ]);
  });

  test('nothing is said for other churn', () => {
    expect(warnings('churn: { joins: 1/s }')).toEqual([]);
  });
});

test('five processes that could not join are all named', () => {
  expect(clerksReport('participants: { a: { count: 5, lost: true } }').warnings).toEqual([
    '5 of 5 clerks could not join: a-1, a-2, a-3, a-4, a-5.',
  ]);
});
