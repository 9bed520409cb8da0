import { mistakesIn } from '../expect-problems.ts';

const REQUIREMENT =
  'always, never, sometimes, violated, "permanently violated", "always from 1m until 5m", "stable after 5m", "eventually by 5m", or "stable (or eventually) within 2m of quiescence (or of the last fault, or of 5m)"';
const BOUNDS = 'bounds, such as { at least: 5 }, { at most: 5 }, { between: [3, 5] } or { exactly: 5 }';
const STATISTICS = 'bounds for its statistics, such as { mean: { between: [3, 5] }, p99: { at most: 9 } }';
const END = 'increase the duration, or end faults and churn earlier (until)';

mistakesIn('expectations', [
  [
    'an unknown property',
    'expect:\n  - someone is upp: always',
    '5:5 expect.0.someone is upp: found unknown key "someone is upp", expected a property or metric of echo (did you mean "someone is up"?)',
  ],
  [
    'a deadline without a beginning',
    'expect:\n  - someone is up: eventually within 2m',
    '5:20 expect.0.someone is up: found "eventually within 2m", expected always, never, sometimes, violated, …',
  ],
  [
    'a deadline that begins in time, but ends too late',
    'expect:\n  - someone is up: eventually within 2m of 9m',
    '5:20 expect.0.someone is up: found "eventually within 2m of 9m", expected a deadline no later than the end of the run, …',
  ],
  [
    'a deadline after endless churn',
    'churn: { joins: 1/s }\nexpect:\n  - someone is up: stable within 1m of the last fault',
    '6:20 expect.0.someone is up: found "stable within 1m of the last fault", expected a deadline no later than the end of the run, which is 10m; this one is 11m (increase the duration, …',
  ],
  [
    'a mistyped bound',
    'expect:\n  - pings correct: { at leats: 99% }',
    '5:22 expect.0.pings correct.at leats: found unknown key "at leats", expected one of: at least, at most, between, exactly, from, until, count (did you mean "at least"?)',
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
    '5:22 expect.0.pings latency.at most: found unknown key "at most", expected one of: mean, deviation, min, p1, p5, p10, p25, p50, p75, p90, p95, p99, p99.9, max, count, from, until',
  ],
  [
    'a single value as a distribution',
    'expect:\n  - pings correct: { mean: { at least: 99% } }',
    '5:22 expect.0.pings correct.mean: found unknown key "mean", expected one of: at least, at most, between, exactly, from, until, count',
  ],
  [
    'a duration without a unit in a bound',
    'expect:\n  - pings latency: { p99: { at most: 2 } }',
    '5:38 expect.0.pings latency.p99.at most: found 2, expected a duration in whole microseconds, …',
  ],
  [
    'a statistic that does not exist',
    'expect:\n  - round trip: { p97: { at most: 2s } }',
    '5:19 expect.0.round trip.p97: found unknown key "p97", expected one of: at least, at most, between, exactly, from, until, mean, deviation, min, p1, p5, p10, p25, p50, p75, p90, p95, p99, p99.9, max, count',
  ],
  [
    'a count that is a duration',
    'expect:\n  - pings: { at least: 5s }',
    '5:24 expect.0.pings.at least: found "5s", expected a number',
  ],
  [
    'two expectations in one entry',
    'expect:\n  - { someone is up: always, all are heard: always }',
    '5:5 expect.0: found a map with someone is up, all are heard, expected one property or metric in each entry (did you mean expect: [ { someone is up: always }, { all are heard: always } ]?)',
  ],
  [
    'a property',
    'expect: { all are heard: allways }',
    `4:26 expect.all are heard: found "allways", expected ${REQUIREMENT}`,
  ],
  [
    'a property that is a metric too',
    'expect: { someone is up: allways }',
    `4:26 expect.someone is up: found "allways", expected ${REQUIREMENT}, or ${BOUNDS}`,
  ],
  [
    'a single value',
    'expect: { pings correct: always }',
    `4:26 expect.pings correct: found "always", expected ${BOUNDS}`,
  ],
  [
    'a distribution',
    'expect: { pings latency: {} }',
    `4:26 expect.pings latency: found an empty map, expected ${STATISTICS}`,
  ],
  [
    'a metric of either kind',
    'expect: { round trip: always }',
    `4:23 expect.round trip: found "always", expected ${BOUNDS}, or ${STATISTICS}`,
  ],
  [
    'a deadline',
    'expect: { all are heard: eventually by 11m }',
    `4:26 expect.all are heard: found "eventually by 11m", expected a deadline no later than the end of the run, which is 10m; this one is 11m (${END})`,
  ],
  [
    'a window',
    'expect: { all are heard: always until 11m }',
    `4:26 expect.all are heard: found "always until 11m", expected a window no later than the end of the run, which is 10m; this one is 11m (${END})`,
  ],
  [
    'a window of no length',
    'expect: { all are heard: always from 5m until 5m }',
    '4:26 expect.all are heard: found "always from 5m until 5m", expected a window that ends (5m) after it begins',
  ],
  [
    'bounds between two values',
    'expect: { path length: { between: 3 } }',
    '4:35 expect.path length.between: found 3, expected two values, [least, most]',
  ],
  [
    'a number with a unit',
    'expect: { path length: { at least: x } }',
    '4:36 expect.path length.at least: found "x", expected a number (hops)',
  ],
  [
    'a rate',
    'expect: { ping rate: { at least: x } }',
    '4:34 expect.ping rate.at least: found "x", expected a rate such as 5/s',
  ],
  [
    'a size',
    'expect: { traffic: { at least: [] } }',
    '4:32 expect.traffic.at least: found an empty list, expected a size in whole bytes, such as 100, 64KiB or 1MB',
  ],
  [
    'a ratio',
    'expect: { coverage: { at least: [] } }',
    '4:33 expect.coverage.at least: found an empty list, expected a ratio such as 99% or 0.99',
  ],
  [
    'an expectation',
    'expect: always',
    '4:9 expect: found "always", expected a property or metric with its expectation, or a list of them',
  ],
]);
