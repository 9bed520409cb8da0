/** What expectations become in the plan. */
import { describe, expect, test } from 'vitest';
import { MINUTE, SECOND } from '../../../../sim/protocol.ts';
import { planned, problemsOfLines } from '../load-lines.ts';

describe('expectations', () => {
  test.each<[string, object]>([
    ['always', { kind: 'always', fromUs: 0, untilUs: 10 * MINUTE }],
    ['always from 1m', { kind: 'always', fromUs: MINUTE, untilUs: 10 * MINUTE }],
    ['always after 1m', { kind: 'always', fromUs: MINUTE, untilUs: 10 * MINUTE }],
    ['always until 5m', { kind: 'always', fromUs: 0, untilUs: 5 * MINUTE }],
    ['always from 1m until 5m', { kind: 'always', fromUs: MINUTE, untilUs: 5 * MINUTE }],
    ['never', { kind: 'never' }],
    ['sometimes', { kind: 'sometimes' }],
    ['violated', { kind: 'violated' }],
    ['violated for good', { kind: 'violated for good' }],
    ['eventually by 5m', { kind: 'eventually', withinUs: 5 * MINUTE, since: { kind: 'instant', us: 0 } }],
    [
      'eventually within 2m of 5m',
      { kind: 'eventually', withinUs: 2 * MINUTE, since: { kind: 'instant', us: 5 * MINUTE } },
    ],
    [
      'eventually within 2m of the start',
      { kind: 'eventually', withinUs: 2 * MINUTE, since: { kind: 'instant', us: 0 } },
    ],
    [
      'eventually within 2m of the last fault',
      { kind: 'eventually', withinUs: 2 * MINUTE, since: { kind: 'last fault' } },
    ],
    ['stable by 8m', { kind: 'stable', withinUs: 8 * MINUTE, since: { kind: 'instant', us: 0 } }],
    ['stable after 8m', { kind: 'stable', withinUs: 8 * MINUTE, since: { kind: 'instant', us: 0 } }],
    ['stable within 90s of the last fault', { kind: 'stable', withinUs: 90 * SECOND, since: { kind: 'last fault' } }],
  ])('someone is up: %s', (words, requirement) => {
    expect(planned(`faults: { at: 1m, crash: n1 }\nexpect: [ { someone is up: ${words} } ]`).expect).toEqual([
      {
        text: `someone is up: ${words}`,
        place: { line: 4, column: 11 },
        subject: { kind: 'property', name: 'someone is up' },
        requirement,
      },
    ]);
  });

  test.each<[string, string, object, string]>([
    ['pings', '{ at least: 100 }', { min: 100, max: null }, 'pings: at least 100'],
    ['pings correct', '{ at least: 99% }', { min: 0.99, max: null }, 'pings correct: at least 99%'],
    ['pings aborted', '{ at most: 0.5 }', { min: null, max: 0.5 }, 'pings aborted: at most 0.5'],
    ['pings failed', '0', { min: 0, max: 0 }, 'pings failed: exactly 0'],
    ['coverage', '{ exactly: 100% }', { min: 1, max: 1 }, 'coverage: exactly 100%'],
    ['path length', '{ between: [ 3.7, 4.0 ] }', { min: 3.7, max: 4 }, 'path length: between 3.7 and 4'],
    ['path length', '{ at least: 3, at most: 4 }', { min: 3, max: 4 }, 'path length: at least 3, at most 4'],
    ['round trip', '{ at most: 2s }', { min: null, max: 2 * SECOND }, 'round trip: at most 2s'],
    ['ping rate', '{ at least: 3/min }', { min: 0.05, max: null }, 'ping rate: at least 3/min'],
    ['ping rate', '{ at most: 7 }', { min: null, max: 7 }, 'ping rate: at most 7'],
    ['traffic', '{ at most: 1MB }', { min: null, max: 1_000_000 }, 'traffic: at most 1MB'],
  ])('%s: %s', (metric, bounds, expected, text) => {
    expect(planned(`expect: [ { ${metric}: ${bounds} } ]`).expect).toEqual([
      {
        text,
        place: { line: 3, column: 11 },
        subject: { kind: 'metric', name: metric, statistic: null },
        requirement: { kind: 'bounds', ...expected },
      },
    ]);
  });

  test('words apply to the property and bounds to the metric of the same name', () => {
    const plan = planned(
      'expect: [ { someone is up: always }, { someone is up: { at least: 3 } }, { someone is up: 2 } ]',
    );
    expect(plan.expect.map(({ subject }) => subject)).toEqual([
      { kind: 'property', name: 'someone is up' },
      { kind: 'metric', name: 'someone is up', statistic: null },
      { kind: 'metric', name: 'someone is up', statistic: null },
    ]);
  });

  test('statistics of a distribution, each an expectation', () => {
    const plan = planned(
      'expect:\n  - pings latency: { mean: { between: [ 1ms, 2s ] }, p99: { at most: 2s }, count: { at least: 10 } }\n  - round trip: { max: 1s }\n',
    );
    expect(plan.expect.map(({ text, subject, requirement }) => [text, subject, requirement])).toEqual([
      [
        'pings latency mean: between 1ms and 2s',
        { kind: 'metric', name: 'pings latency', statistic: 'mean' },
        { kind: 'bounds', min: 1_000, max: 2 * SECOND },
      ],
      [
        'pings latency p99: at most 2s',
        { kind: 'metric', name: 'pings latency', statistic: 'p99' },
        { kind: 'bounds', min: null, max: 2 * SECOND },
      ],
      [
        'pings latency count: at least 10',
        { kind: 'metric', name: 'pings latency', statistic: 'count' },
        { kind: 'bounds', min: 10, max: null },
      ],
      [
        'round trip max: exactly 1s',
        { kind: 'metric', name: 'round trip', statistic: 'max' },
        { kind: 'bounds', min: SECOND, max: SECOND },
      ],
    ]);
  });
});

describe('a deadline counts from the end of the last fault', () => {
  const within = (time: string, faults: string) =>
    problemsOfLines(`${faults}\nexpect: { all are heard: stable within ${time} of the last fault }`);

  test.each([
    ...['crash: 1', 'pause: 1', 'isolate: 1', 'heal: all', 'restart: 1', 'join: 1', 'crashHost: 1'].map((fault) => [
      `faults: { at: 8m, ${fault} }`,
      '2m',
    ]),
    ['faults: { at: 8m, crash: { nodes: 1, restart: after 30s } }', '90s'],
    ['faults: { at: 8m, partition: { between: [ 0, 1 ], for: 30s } }', '90s'],
    ['faults: [ { at: 8m, crash: 1 }, { at: 7m, crash: 1 } ]', '2m'],
    ['faults: { rate: 1/m, until: 8m, pause: { nodes: 1, for: 1m } }', '1m'],
    ['churn: { joins: 1/m, until: 8m }', '2m'],
    ['hunt: { faults: [ crash: any ] }', '10m'],
  ])('%s leaves %s', (faults, longest) => {
    expect(within(longest, faults)).toBe('ok');
    expect(within(`${longest} 1us`, faults)).toContain('expected a deadline no later than the end of the run');
  });

  test.each([
    'faults: { rate: 0, crash: 1 }',
    'faults: { after-event: 5, crash: 1 }',
    'script: { at: 8m, ping: { target: 1 } }',
    'hunt: { loss: 1% }',
  ])('%s is no fault with an end, so the deadline counts from the start', (faults) => {
    expect(within('10m', faults)).toBe('ok');
    expect(within('10m 1us', faults)).toContain('expected a deadline no later than the end of the run');
  });
});

test.each([
  'always from 0.5us',
  'always until 0.5us',
  'eventually by 0.5us',
  'stable within 0.5us of the start',
  'stable within 1s of 0.5us',
])('a requirement has whole microseconds: %s', (text) => {
  expect(problemsOfLines(`expect: { all are heard: ${text} }`)).toMatch(
    `found "${text}", expected always, never, sometimes`,
  );
});
