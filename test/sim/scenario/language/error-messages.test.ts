import { mistakesIn } from '../expect-problems.ts';

const REQUIREMENT =
  'always, never, sometimes, violated, "violated for good", "always from 1m until 5m", "eventually by 5m", "stable after 5m", or "eventually (or stable) within 2m of the last fault (or of 5m)"';
const BOUNDS = 'bounds, such as { at least: 5 }, { at most: 5 }, { between: [3, 5] } or { exactly: 5 }';
const STATISTICS = 'bounds for its statistics, such as { mean: { between: [3, 5] }, p99: { at most: 9 } }';
const SELECTOR =
  "the name of a process, host or role, an address (7), a range ('0-9'), all, rest, any or any 3, or a list of these";
const KINDS = 'constant, uniform, exponential, normal, lognormal, pareto, weibull, empirical';
const END = 'increase the duration, or end faults and churn earlier (until)';

mistakesIn('long texts, to the end', [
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
    'a selector',
    'supervise: { nodes: {}, after: 1s }',
    `4:21 supervise.nodes: found an empty map, expected ${SELECTOR}`,
  ],
  [
    'a selector of no process',
    'supervise: { nodes: [], after: 1s }',
    '4:21 supervise.nodes: found an empty list, expected at least one process to select',
  ],
  [
    'a fault of nodes',
    'faults: { at: 1s, crash: 5.5 }',
    `4:26 faults.crash: found 5.5, expected ${SELECTOR}; or a map with \`nodes\``,
  ],
  [
    'a partition',
    'faults: { at: 1s, partition: all }',
    '4:30 faults.partition: found "all", expected the sides, such as [\'0-9\', rest], or a map with `between`',
  ],
  [
    'sides that are none',
    'network: { links: [ { between: 3, loss: 1% } ] }',
    "4:32 network.links.0.between: found 3, expected a list of sides, such as ['0-9', rest]",
  ],
  [
    'a join',
    'faults: { at: 1s, join: many }',
    '4:25 faults.join: found "many", expected the number of processes that join, at most 1000, or a map of arguments',
  ],
  [
    'a skew',
    'faults: { at: 1s, skew: { nodes: 1, by: [] } }',
    '4:41 faults.skew.by: found an empty list, expected a duration with or without a sign, such as 50ms or -1.5s',
  ],
  [
    'a duration',
    'churn: { from: 5 }',
    '4:16 churn.from: found 5, expected a duration in whole microseconds, such as 50ms, 1.5s, 2m or 0',
  ],
  [
    'a period',
    'sample: 0',
    '4:9 sample: found 0, expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m',
  ],
  [
    'a rate of churn',
    'churn: { joins: 5 }',
    '4:17 churn.joins: found 5, expected a rate such as 5/s, 0.2/min or 1/20m',
  ],
  [
    'a distribution of delays',
    'network: { latency: often }',
    `4:21 network.latency: found "often", expected a duration, or one of ${KINDS}, such as { exponential: 50ms }`,
  ],
  [
    'two distributions',
    'network: { latency: { constant: 0, uniform: [ 0, 0 ] } }',
    `4:21 network.latency: found a map with constant, uniform, expected exactly one of ${KINDS}`,
  ],
  [
    'a list of durations',
    'network: { latency: { empirical: 5ms } }',
    '4:34 network.latency.empirical: found "5ms", expected a list of durations',
  ],
  [
    'an equilibrium',
    'churn: { sessions: { length: 0, equilibrium: true } }',
    '4:30 churn.sessions.length: found 0, expected a distribution with a finite mean greater than 0, because there is no equilibrium without it',
  ],
  [
    'a trace',
    'churn: { trace: 5 }',
    '4:17 churn.trace: found 5, expected the name of a file, or { file: sessions.csv, crashes: 50% }',
  ],
  ['churn', 'churn: often', '4:8 churn: found "often", expected a map of rates, or a list of them'],
  [
    'churn of nothing',
    'churn: { keep: 3 }',
    '4:8 churn: found a map with keep, expected at least one of: joins, leaves, crashes, sessions, trace',
  ],
  [
    'supervision',
    'supervise: all',
    '4:12 supervise: found "all", expected a map with nodes and after, or a list of them',
  ],
  [
    'an expectation',
    'expect: always',
    '4:9 expect: found "always", expected a property or metric with its expectation, or a list of them',
  ],
  ['faults', 'faults: crash', '4:9 faults: found "crash", expected a fault, or a list of them'],
  ['a script', 'script: crash', '4:9 script: found "crash", expected an action, or a list of them'],
  [
    'access lines',
    'network: { access: slow }',
    '4:20 network.access: found "slow", expected a map with up and down, or a list of them',
  ],
  [
    'a place in a plane',
    'network: { plane: { at: { n1: 3ms } } }',
    '4:31 network.plane.at.n1: found "3ms", expected two durations, [x, y]',
  ],
  [
    'a script without a time',
    'script: { crash: 1 }',
    '4:9 script: found crash without a time, expected exactly one of: at, after-event',
  ],
]);
