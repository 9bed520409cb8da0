import { mistakesIn } from '../expect-problems.ts';

const KINDS = 'constant, uniform, exponential, normal, lognormal, pareto, weibull, empirical';

mistakesIn("a system's settings", [
  [
    'an unknown setting',
    'config: { timeot: 5s }',
    '4:11 config.timeot: found unknown key "timeot", expected one of: timeout, … (did you mean "timeout"?)',
  ],
  [
    'an unknown nested setting',
    'config:\n  limits: { opne: 3 }',
    '5:13 config.limits.opne: found unknown key "opne", expected one of: open, strict (did you mean "open"?)',
  ],
  [
    'a duration without a unit',
    'config: { timeout: 500 }',
    '4:20 config.timeout: found 500, expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m',
  ],
  [
    'a number below its bound',
    'config: { patience: 0 }',
    '4:21 config.patience: found 0, expected a number of at least 1',
  ],
  [
    'a word that is none of the choices',
    'config: { mode: paralel }',
    '4:17 config.mode: found "paralel", expected one of: serial, parallel (did you mean "parallel"?)',
  ],
  ['a list where a map should be', 'config: [ timeout ]', '4:9 config: found a list, expected a map (key: value)'],
  [
    'a probability above one',
    'config: { drop: 120% }',
    '4:17 config.drop: found "120%", expected a probability from 0 to 1, or from 0% to 100%',
  ],
  [
    'a size in no known unit',
    'config: { payload: 3 Mb }',
    '4:20 config.payload: found "3 Mb", expected a size in whole bytes, such as 100, 64KiB or 1MB',
  ],
  [
    'an unknown distribution',
    'config: { think: { exponental: 5ms } }',
    '4:20 config.think.exponental: found unknown key "exponental", expected one of: constant, … (did you mean "exponential"?)',
  ],
  [
    'a distribution that is two',
    'config: { think: { constant: 5ms, exponential: 5ms } }',
    '4:18 config.think: found a map with constant, exponential, expected exactly one of constant, …',
  ],
  [
    'a uniform distribution upside down',
    'config: { think: { uniform: [ 5ms, 1ms ] } }',
    '4:29 config.think.uniform: found a list, expected two durations, the lower one first',
  ],
  [
    'a mistyped word in a distribution',
    'config: { think: { normal: { mean: 5ms, deviaton: 1ms } } }',
    '4:41 config.think.normal.deviaton: found unknown key "deviaton", expected one of: mean, deviation (did you mean "deviation"?)',
  ],
  [
    'settings that the system refuses',
    'variant: plain\nconfig: { timeout: 5s }\nnodes: 1',
    '4:9 config: a single node has nobody to ping: nodes must be at least 2',
  ],
  [
    'a period',
    'sample: 0',
    '4:9 sample: found 0, expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m',
  ],
  [
    'a distribution of delays',
    'network: { latency: often }',
    `4:21 network.latency: found "often", expected a duration, or one of ${KINDS}, such as { exponential: 50ms }`,
  ],
]);
