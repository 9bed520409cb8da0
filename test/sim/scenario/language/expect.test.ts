import { expect, test } from 'vitest';
import { CONTRACT_RULES, defineMachine, defineSystem, type System, settings } from '../../../../sim/index.ts';
import { derivedMetrics, STATISTICS } from '../../../../sim/scenario/language/expect.ts';
import { mistakesIn } from '../expect-problems.ts';

mistakesIn('expectations', [
  [
    'an unknown property',
    'expect:\n  - someone is upp: always',
    '5:5 expect.0.someone is upp: found unknown key "someone is upp", expected one of: round trip, … (did you mean "someone is up"?)',
  ],
  [
    'an unknown metric',
    'expect:\n  - pings corect: { at least: 99% }',
    '5:5 expect.0.pings corect: found unknown key "pings corect", expected one of: round trip, … (did you mean "pings correct"?)',
  ],
  [
    'a property with bounds',
    'expect:\n  - all are heard: { at least: 99% }',
    '5:20 expect.0.all are heard: found a map with at least, expected always, never, sometimes, violated, …',
  ],
  [
    'a metric with a word',
    'expect:\n  - pings correct: always',
    '5:20 expect.0.pings correct: found "always", expected bounds, such as …',
  ],
  [
    'an unknown requirement',
    'expect:\n  - someone is up: allways',
    '5:20 expect.0.someone is up: found "allways", expected always, never, sometimes, violated, …',
  ],
  [
    'a deadline without a beginning',
    'expect:\n  - someone is up: eventually within 2m',
    '5:20 expect.0.someone is up: found "eventually within 2m", expected always, never, sometimes, violated, …',
  ],
  [
    'a deadline beyond the end',
    'expect:\n  - someone is up: eventually by 11m',
    '5:20 expect.0.someone is up: found "eventually by 11m", expected a deadline no later than the end of the run, which is 10m; this one is 11m (increase the duration, …',
  ],
  [
    'stability beyond the end',
    'expect:\n  - someone is up: stable after 11m',
    '5:20 expect.0.someone is up: found "stable after 11m", expected a deadline no later than the end of the run, …',
  ],
  [
    'a deadline that begins in time, but ends too late',
    'expect:\n  - someone is up: eventually within 2m of 9m',
    '5:20 expect.0.someone is up: found "eventually within 2m of 9m", expected a deadline no later than the end of the run, …',
  ],
  [
    'a deadline after no fault',
    'expect:\n  - someone is up: eventually within 1m of the last fault',
    '5:20 expect.0.someone is up: found "eventually within 1m of the last fault", expected a deadline at a fixed time, because the scenario has no faults and no churn (for example: eventually by 5m)',
  ],
  [
    'a deadline too late after the last fault',
    'faults: [ { at: 9m, partition: { between: [ 0, rest ], for: 30s } } ]\nexpect:\n  - someone is up: stable within 1m of the last fault',
    '6:20 expect.0.someone is up: found "stable within 1m of the last fault", expected a deadline no later than the end of the run, which is 10m; this one is 10m30s (increase the duration, …',
  ],
  [
    'a deadline after endless churn',
    'churn: { joins: 1/s }\nexpect:\n  - someone is up: stable within 1m of the last fault',
    '6:20 expect.0.someone is up: found "stable within 1m of the last fault", expected a deadline no later than the end of the run, which is 10m; this one is 11m (increase the duration, …',
  ],
  [
    'a window upside down',
    'expect:\n  - someone is up: always from 5m until 1m',
    '5:20 expect.0.someone is up: found "always from 5m until 1m", expected a window that ends (1m) after it begins',
  ],
  [
    'a window beyond the end',
    'expect:\n  - someone is up: always until 11m',
    '5:20 expect.0.someone is up: found "always until 11m", expected a window no later than the end of the run, which is 10m; this one is 11m (increase the duration, …',
  ],
  [
    'a mistyped bound',
    'expect:\n  - pings correct: { at leats: 99% }',
    '5:22 expect.0.pings correct.at leats: found unknown key "at leats", expected one of: at least, at most, between, exactly (did you mean "at least"?)',
  ],
  [
    'bounds of nothing',
    'expect:\n  - pings correct: {}',
    '5:20 expect.0.pings correct: found an empty map, expected bounds, such as …',
  ],
  [
    'bounds that exclude each other',
    'expect:\n  - pings correct: { at least: 99%, at most: 90% }',
    '5:20 expect.0.pings correct: found a map with at least, at most, expected `at least` not greater than `at most`',
  ],
  [
    'bounds said twice',
    'expect:\n  - pings correct: { at least: 99%, between: [ 0, 1 ] }',
    '5:20 expect.0.pings correct: found a map with at least, between, expected bounds, such as …',
  ],
  [
    'bounds upside down',
    'expect:\n  - pings correct: { between: [ 99%, 90% ] }',
    '5:31 expect.0.pings correct.between: found a list, expected two values, the lower one first',
  ],
  [
    'a distribution without a statistic',
    'expect:\n  - pings latency: { at most: 2s }',
    '5:22 expect.0.pings latency.at most: found unknown key "at most", expected one of: mean, deviation, min, p1, p5, p10, p25, p50, p75, p90, p95, p99, p99.9, max, count',
  ],
  [
    'a distribution as one value',
    'expect:\n  - pings latency: 2s',
    '5:20 expect.0.pings latency: found "2s", expected bounds for its statistics, such as { mean: { between: [3, 5] }, p99: { at most: 9 } }',
  ],
  [
    'a single value as a distribution',
    'expect:\n  - pings correct: { mean: { at least: 99% } }',
    '5:22 expect.0.pings correct.mean: found unknown key "mean", expected one of: at least, at most, between, exactly',
  ],
  [
    'a duration without a unit in a bound',
    'expect:\n  - pings latency: { p99: { at most: 2 } }',
    '5:38 expect.0.pings latency.p99.at most: found 2, expected a duration in whole microseconds, …',
  ],
  [
    'a statistic that does not exist',
    'expect:\n  - round trip: { p97: { at most: 2s } }',
    '5:19 expect.0.round trip.p97: found unknown key "p97", expected one of: at least, at most, between, exactly, mean, deviation, min, p1, p5, p10, p25, p50, p75, p90, p95, p99, p99.9, max, count (did you mean "p90"?)',
  ],
  [
    'a mistyped bound of a statistic',
    'expect:\n  - round trip: { p99: { atmost: 2s } }',
    '5:26 expect.0.round trip.p99.atmost: found unknown key "atmost", expected one of: at least, at most, between, exactly (did you mean "at most"?)',
  ],
  [
    'a ratio that is a word',
    'expect:\n  - coverage: { at least: most }',
    '5:27 expect.0.coverage.at least: found "most", expected a ratio such as 99% or 0.99',
  ],
  [
    'a count that is a duration',
    'expect:\n  - pings: { at least: 5s }',
    '5:24 expect.0.pings.at least: found "5s", expected a number',
  ],
  [
    'two expectations in one entry',
    'expect:\n  - { someone is up: always, all are heard: always }',
    '5:5 expect.0: found a map with someone is up, all are heard, expected one property or metric in each entry',
  ],
]);

test('contract rules, derived metrics and statistics have descriptions', async () => {
  const system = defineSystem({
    name: 'small',
    roles: { peer: defineMachine({ start: () => null }) },
    operations: { ask: { description: 'Asks.', arguments: settings({}), make: () => ({ kind: 'ask' }) } },
  }) as unknown as System;
  const metrics = derivedMetrics(system).map(
    ([name, { unit, description }]) => `${name}${unit === '' ? '' : ` (${unit})`}: ${description}`,
  );
  const words = (texts: Readonly<Record<string, string>>) =>
    Object.entries(texts).map(([name, text]) => `${name}: ${text}`);
  const parts = [words(CONTRACT_RULES), metrics, words(STATISTICS)];
  await expect(`${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`).toMatchFileSnapshot(
    './testdata/descriptions.txt',
  );
});
