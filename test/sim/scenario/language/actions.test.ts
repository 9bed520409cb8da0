import { mistakesIn } from '../expect-problems.ts';

const SELECTOR =
  "the name of a process, host, role, group or region, an address (7), a range ('0-9'), all, rest, any 3, any 30%, any 2 of NAME, or a list of these";

mistakesIn('faults', [
  [
    'an unknown fault',
    'faults: [ { at: 1m, crahs: 3 } ]',
    '4:21 faults.0.crahs: found unknown key "crahs", expected one of: at, … (did you mean "crash"?)',
  ],
  [
    'a fault that is nothing',
    'faults: [ { at: 1m } ]',
    '4:11 faults.0: found a map with at, expected exactly one of: crash, …',
  ],
  [
    'two faults in one entry',
    'faults: [ { at: 1m, crash: 3, heal: all } ]',
    '4:11 faults.0: found a map with at, crash, heal, expected exactly one of: crash, …',
  ],
  [
    'a fault without a time',
    'faults: [ { crash: 3 } ]',
    '4:11 faults.0: found crash without a time, expected exactly one of: at, after-event, rate, every',
  ],
  [
    'a fault with two times',
    'faults: [ { at: 1m, rate: 1/min, crash: 3 } ]',
    '4:11 faults.0: found at and rate, expected exactly one of: at, after-event, rate, every',
  ],
  [
    'a fault after the end',
    'faults:\n  - { at: 10m, crash: 3 }',
    '5:11 faults.0.at: found "10m", expected a time before the end of the run, which is 10m',
  ],
  [
    'a window without a rate',
    'faults: [ { at: 1m, until: 2m, crash: 3 } ]',
    '4:28 faults.0.until: found "2m", expected no `until` without a `rate` or `every` (… its own `for` …)',
  ],
  [
    'a rate that ends before it begins',
    'faults: [ { rate: 1/min, from: 3m, until: 3m, crash: any } ]',
    '4:43 faults.0.until: found "3m", expected a time after `from`, which is 3m',
  ],
  [
    'a restart at no time',
    'faults: [ { at: 1m, crash: { nodes: 3, restart: soon } } ]',
    '4:49 faults.0.crash.restart: found "soon", expected a duration, such as after 10s',
  ],
  [
    'a crash of no process',
    'faults: [ { at: 1m, crash: { restart: after 3s } } ]',
    '4:28 faults.0.crash.nodes: found nothing, expected the name of a process, host, role, …',
  ],
  [
    'a crash of the rest',
    'faults: [ { at: 1m, crash: rest } ]',
    '4:28 faults.0.crash: found "rest", expected a selector without `rest`, which needs other sides (write all)',
  ],
  [
    'a crash of the rest, at length',
    'faults: [ { at: 1m, crash: { nodes: [ 1, rest ] } } ]',
    '4:37 faults.0.crash.nodes: found a list, expected a selector without `rest`, which needs other sides (write all)',
  ],
  [
    'an empty list of nodes',
    'faults: [ { at: 1m, crash: [] } ]',
    '4:28 faults.0.crash: found an empty list, expected at least one process to select',
  ],
  [
    'a partition with one side',
    "faults: [ { at: 1m, partition: [ '0-9' ] } ]",
    "4:32 faults.0.partition: found a list, expected at least two sides, such as ['0-9', rest]",
  ],
  [
    'a partition with two rests',
    'faults: [ { at: 1m, partition: { between: [ rest, rest ] } } ]',
    '4:32 faults.0.partition: found a map with between, expected `rest` on one side only',
  ],
  [
    'a partition with a mistyped word',
    'faults: [ { at: 1m, partition: { between: [ 0, rest ], oneway: true } } ]',
    '4:56 faults.0.partition.oneway: found unknown key "oneway", expected one of: between, for, one-way, ring, answers (did you mean "one-way"?)',
  ],
  [
    'a partition for nothing',
    'faults: [ { at: 1m, partition: { between: [ 0, rest ], for: 0s } } ]',
    '4:61 faults.0.partition.for: found "0s", expected a duration greater than 0 …',
  ],
  [
    'an answer that is none',
    'faults: [ { at: 1m, isolate: { nodes: 1, answers: refused } } ]',
    '4:51 faults.0.isolate.answers: found "refused", expected one of: unreachable, nothing',
  ],
  [
    'a degradation that degrades nothing',
    'faults: [ { at: 1m, degrade: { nodes: 1 } } ]',
    '4:30 faults.0.degrade: found a map with nodes, expected at least one of latency, loss, duplicate and bandwidth',
  ],
  [
    'a degradation of two things',
    'faults: [ { at: 1m, degrade: { nodes: 1, from: 2, loss: 1% } } ]',
    '4:30 faults.0.degrade: found a map with nodes, from, loss, expected only one of `nodes`, `between`, or `from` with `to`',
  ],
  [
    'a degradation between the rest and all',
    'faults: [ { at: 1m, degrade: { to: rest, loss: 1% } } ]',
    '4:36 faults.0.degrade.to: found "rest", expected a selector without `rest`, …(write all)',
  ],
  [
    'supervision of the rest',
    'supervise: { nodes: rest, after: 1s }',
    '4:21 supervise.nodes: found "rest", expected a selector without `rest`, …(write all)',
  ],
  [
    'issuers that are the rest',
    'workload: [ { ping: { rate: 5/s, by: rest } } ]',
    '4:38 workload.0.ping.by: found "rest", expected a selector without `rest`, …(write all)',
  ],
  [
    'a skew of nothing',
    'faults: [ { at: 1m, skew: { nodes: 1 } } ]',
    '4:27 faults.0.skew: found a map with nodes, expected by (a duration) or drift (parts per million)',
  ],
  [
    'no joins at all',
    'faults: [ { at: 1m, join: 0 } ]',
    '4:27 faults.0.join: found 0, expected a number of at least 1',
  ],
  [
    'more newcomers at once than any run could take',
    'faults: [ { at: 1m, join: 999999999 }, { at: 1m, join: { count: 999999999 } } ]',
    '4:27 faults.0.join: found 999999999, expected a number of at most 1000',
    '4:65 faults.1.join.count: found 999999999, expected a number of at most 1000',
  ],
  [
    'a join with an unknown argument',
    'faults: [ { at: 1m, join: { count: 2, genration: 1 } } ]',
    '4:39 faults.0.join.genration: found unknown key "genration", expected one of: count, generation (did you mean "generation"?)',
  ],
  [
    'a scale without a group',
    'faults: [ { at: 1m, scale: {} } ]',
    '4:28 faults.0.scale: found an empty map, expected a group and its size, such as { commission1: 5 }',
  ],
  [
    'a scale to a word',
    'faults: [ { at: 1m, scale: { left: many } } ]',
    '4:36 faults.0.scale.left: found "many", expected a number',
  ],
  ['a heal of something', 'faults: [ { at: 1m, heal: some } ]', '4:27 faults.0.heal: found "some", expected all'],
  [
    'an operation among the faults',
    'faults: [ { at: 1m, ping: { node: 1, target: 2 } } ]',
    '4:11 faults.0: … under `script`, not under `faults` (did you mean script: [ { at: 1m, ping: { node: 1, target: 2 } } ]?)',
  ],
  [
    'an event before the first',
    'faults: [ { after-event: 0, crash: 1 } ]',
    '4:26 faults.0.after-event: found 0, expected a number of at least 1',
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
    'a join',
    'faults: { at: 1s, join: many }',
    '4:25 faults.join: found "many", expected the number of processes that join, at most 1000, or a map of arguments',
  ],
  [
    'a skew',
    'faults: { at: 1s, skew: { nodes: 1, by: [] } }',
    '4:41 faults.skew.by: found an empty list, expected a duration with or without a sign, such as 50ms or -1.5s',
  ],
  ['faults', 'faults: crash', '4:9 faults: found "crash", expected a fault, or a list of them'],
]);

mistakesIn('the script', [
  [
    'an operation without its argument',
    'script: [ { at: 1m, ping: { node: 1 } } ]',
    '4:27 script.0.ping.target: found nothing, expected a number',
  ],
  [
    'an unknown step',
    'script: [ { at: 1m, step: { node: 1, do: nuge } } ]',
    '4:42 script.0.step.do: found "nuge", expected one of: nudge, forget (did you mean "nudge"?)',
  ],
  [
    'a step without a name',
    'script: [ { at: 1m, step: { node: 1 } } ]',
    '4:27 script.0.step.do: found nothing, expected one of: nudge, forget',
  ],
  [
    'a step without a node',
    'script: [ { at: 1m, step: { do: forget } } ]',
    '4:27 script.0.step.node: found nothing, expected the name of a process, host, role, …',
  ],
  [
    'a step with an unknown argument',
    'script: [ { at: 1m, step: { node: 1, do: forget, target: 3 } } ]',
    '4:50 script.0.step.target: found unknown key "target", expected one of: do, node',
  ],
  [
    'a step that is a word',
    'script: [ { at: 1m, step: forget } ]',
    '4:27 script.0.step: found "forget", expected a map with `node` and `do`',
  ],
  [
    'a client operation as a step',
    'script: [ { at: 1m, step: { node: 1, do: ping, target: 3 } } ]',
    '4:42 script.0.step.do: found "ping", expected one of: nudge, forget',
  ],
  [
    'a rate in the script',
    'script: [ { rate: 1/s, ping: { node: 1, target: 2 } } ]',
    '4:13 script.0.rate: found unknown key "rate", expected one of: at, …, burst',
  ],
  ['a script', 'script: crash', '4:9 script: found "crash", expected an action, or a list of them'],
  [
    'a script without a time',
    'script: { crash: 1 }',
    '4:9 script: found crash without a time, expected exactly one of: at, after-event',
  ],
]);
