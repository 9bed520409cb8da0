import { mistakesIn } from '../expect-problems.ts';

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
    'a duration with an unknown unit',
    'config: { timeout: 5secs }',
    '4:20 config.timeout: found "5secs", expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m',
  ],
  [
    'a period of nothing',
    'config: { timeout: 0 }',
    '4:20 config.timeout: found 0, expected a duration greater than 0 …',
  ],
  [
    'a fraction of a microsecond',
    'config: { timeout: 0.3us }',
    '4:20 config.timeout: found "0.3us", expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m',
  ],
  [
    'a number beyond its bound',
    'config: { patience: 11 }',
    '4:21 config.patience: found 11, expected a number of at most 10',
  ],
  [
    'a number below its bound',
    'config: { patience: 0 }',
    '4:21 config.patience: found 0, expected a number of at least 1',
  ],
  [
    'a fraction where a whole number should be',
    'config: { patience: 2.5 }',
    '4:21 config.patience: found 2.5, expected a whole number',
  ],
  [
    'a text where a number should be',
    'config: { patience: many }',
    '4:21 config.patience: found "many", expected a number',
  ],
  [
    'a number at an excluded bound',
    'config: { scale: 10 }',
    '4:18 config.scale: found 10, expected a number of less than 10',
  ],
  [
    'a number where a text should be',
    'config: { label: 12 }',
    '4:18 config.label: found 12, expected a text (write it in quotes: "12")',
  ],
  [
    'a text too long',
    'config: { label: very-very-long }',
    '4:18 config.label: found "very-very-long", expected a text with a length of at most 8',
  ],
  [
    'a text too short',
    'config: { label: x }',
    '4:18 config.label: found "x", expected a text with a length of at least 2',
  ],
  [
    'a word that is none of the choices',
    'config: { mode: paralel }',
    '4:17 config.mode: found "paralel", expected one of: serial, parallel (did you mean "parallel"?)',
  ],
  [
    'a word where true or false should be',
    'config: { limits: { strict: maybe } }',
    '4:29 config.limits.strict: found "maybe", expected true or false',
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
    'a distribution that is none',
    'config: { think: {} }',
    '4:18 config.think: found an empty map, expected exactly one of constant, …',
  ],
  [
    'a uniform distribution upside down',
    'config: { think: { uniform: [ 5ms, 1ms ] } }',
    '4:29 config.think.uniform: found a list, expected two durations, the lower one first',
  ],
  [
    'a uniform distribution of one',
    'config: { think: { uniform: [ 5ms ] } }',
    '4:29 config.think.uniform: found a list, expected two durations, [lowest, highest]',
  ],
  [
    'a normal distribution without deviation',
    'config: { think: { normal: { mean: 5ms } } }',
    '4:28 config.think.normal.deviation: found nothing, expected a duration in whole microseconds, …',
  ],
  [
    'a mistyped word in a distribution',
    'config: { think: { normal: { mean: 5ms, deviaton: 1ms } } }',
    '4:28 config.think.normal.deviation: found nothing, expected a duration in whole microseconds, …',
    '4:41 config.think.normal.deviaton: found unknown key "deviaton", expected one of: mean, deviation (did you mean "deviation"?)',
  ],
  [
    'a shape of nothing',
    'config: { think: { pareto: { minimum: 1ms, shape: 0 } } }',
    '4:51 config.think.pareto.shape: found 0, expected a number greater than 0',
  ],
  [
    'a distribution that is true',
    'config: { think: true }',
    '4:18 config.think: found true, expected a duration, or one of constant, …',
  ],
  [
    'an empirical distribution of nothing',
    'config: { think: { empirical: [] } }',
    '4:31 config.think.empirical: found an empty list, expected at least one duration',
  ],
  [
    'settings that the system refuses',
    'variant: plain\nconfig: { timeout: 5s }\nnodes: 1',
    '4:9 config: a single node has nobody to ping: nodes must be at least 2',
  ],
]);
