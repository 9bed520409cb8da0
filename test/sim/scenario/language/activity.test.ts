import { mistakesIn } from '../expect-problems.ts';

mistakesIn('churn and supervision', [
  ['churn that is a list of rates', 'churn: [ 0.2/s ]', '4:10 churn.0: found "0.2/s", expected a map (key: value)'],
  [
    'churn without a rate',
    'churn: { from: 1m }',
    '4:8 churn: found a map with from, expected at least one of: joins, leaves, crashes, sessions, trace',
  ],
  [
    'churn with a mistyped rate',
    'churn: { joins: 0.2 per second }',
    '4:17 churn.joins: found "0.2 per second", expected a rate such as 5/s, 0.2/min or 1/20m',
  ],
  [
    'churn that ends before it begins',
    'churn: { joins: 1/s, from: 5m, until: 2m }',
    '4:39 churn.until: found "2m", expected a time after `from`, which is 5m',
  ],
  [
    'churn beyond the end',
    'churn: { joins: 1/s, until: 20m }',
    '4:29 churn.until: found "20m", expected a time at or before the end of the run, which is 10m',
  ],
  [
    'sessions without a length',
    'churn: { sessions: { crashes: 10% } }',
    '4:20 churn.sessions.length: found nothing, expected a duration, or one of constant, …',
  ],
  [
    'sessions in equilibrium that begin later',
    'churn: { from: 1m, sessions: { length: 1m, equilibrium: true } }',
    '4:16 churn.from: found "1m", expected no `from` with `equilibrium`, which is the state at the start',
  ],
  [
    'sessions without a mean in equilibrium',
    'churn: { sessions: { length: { pareto: { minimum: 1m, shape: 1 } }, equilibrium: true } }',
    '4:30 churn.sessions.length: found a map with pareto, expected a distribution with a finite mean greater than 0, …',
  ],
  [
    'supervision without a delay',
    'supervise: { nodes: all }',
    '4:12 supervise.after: found nothing, expected a duration in whole microseconds, …',
  ],
  [
    'a duration',
    'churn: { from: 5 }',
    '4:16 churn.from: found 5, expected a duration in whole microseconds, such as 50ms, 1.5s, 2m or 0',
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
    'supervision',
    'supervise: all',
    '4:12 supervise: found "all", expected a map with nodes and after, or a list of them',
  ],
]);

mistakesIn('the workload', [
  [
    'an unknown operation',
    'workload: [ { pnig: { rate: 5/s } } ]',
    '4:15 workload.0.pnig: found unknown key "pnig", expected one of: ping, burst (did you mean "ping"?)',
  ],
  [
    'two operations in one entry',
    'workload: [ { ping: { rate: 5/s }, pong: { rate: 1/s } } ]',
    '4:13 workload.0: … one operation in each entry (did you mean workload: [ { ping: { rate: 5/s } }, { ping: { rate: 1/s } } ]?)',
  ],
  [
    'an operation without arrivals',
    'workload:\n  - ping: { keys: uniform }',
    '5:11 workload.0.ping: found a map with keys, expected how often: rate: 5/s (at random) or every: 200ms (regular)',
  ],
  [
    'an operation with arrivals twice',
    'workload:\n  - ping: { rate: 5/s, every: 1s }',
    '5:11 workload.0.ping: found a map with rate, every, expected `rate` (at random) or `every` (regular), not both',
  ],
  [
    'an unknown argument',
    'workload: [ { ping: { rate: 5/s, taget: 3 } } ]',
    '4:34 workload.0.ping.taget: found unknown key "taget", expected one of: rate, … (did you mean "target"?)',
  ],
  [
    'an argument of a wrong kind',
    'workload: [ { ping: { rate: 5/s, target: first } } ]',
    '4:42 workload.0.ping.target: found "first", expected a number',
  ],
  [
    'a word that is no argument under `with`',
    'workload: [ { burst: { rate: 5/s, with: { cuont: 3 } } } ]',
    '4:43 workload.0.burst.with.cuont: found unknown key "cuont", expected one of: count (did you mean "count"?)',
  ],
  [
    'a popularity that is none',
    'workload: [ { ping: { rate: 5/s, keys: zipf } } ]',
    '4:40 workload.0.ping.keys: found "zipf", expected uniform or { zipf: 1.1 }',
  ],
  [
    'an exponent below nothing',
    'workload: [ { ping: { rate: 5/s, keys: { zipf: -1 } } } ]',
    '4:48 workload.0.ping.keys.zipf: found -1, expected an exponent greater than 0',
  ],
  [
    'a workload that begins after the end',
    'workload: [ { ping: { rate: 5/s, from: 11m } } ]',
    '4:40 workload.0.ping.from: found "11m", expected a time before the end of the run, which is 10m',
  ],
  [
    'a step as a workload',
    'workload: [ { nudge: { rate: 5/s } } ]',
    '4:15 workload.0.nudge: found unknown key "nudge", expected one of: ping, burst',
  ],
  [
    'a workload that is a text',
    'workload: ping',
    '4:11 workload: found "ping", expected a map from an operation to its load, or a list of them',
  ],
]);
