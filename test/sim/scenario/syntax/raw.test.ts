/** Scenarios as plain values, which `hunt` and `shrink` change and write. */
import { describe, expect, test } from 'vitest';
import {
  asRawMap,
  entriesOf,
  hasRate,
  isDistribution,
  isRawMap,
  readDuration,
  readMeanUs,
  readProbability,
  scenarioYaml,
  withEntries,
  withKey,
  withKeys,
  withPath,
} from '../../../../sim/scenario/syntax/raw.ts';

describe('a value', () => {
  test.each([
    [0, 0],
    ['2s', 2_000_000],
    ['soon', null],
    [5, null],
    [null, null],
  ])('%j is a duration of %j', (value, us) => {
    expect(readDuration(value)).toBe(us);
  });

  test.each([
    [0.1, 0.1],
    ['10%', 0.1],
    ['often', 0],
    [undefined, 0],
  ])('%j is a probability of %d', (value, probability) => {
    expect(readProbability(value)).toBe(probability);
  });

  test.each([
    ['50ms', 50_000],
    [undefined, 0],
    [{ constant: '50ms' }, 50_000],
    [{ exponential: '50ms' }, 50_000],
    [{ uniform: ['20ms', '80ms'] }, 50_000],
    [{ empirical: ['10ms', '20ms', '60ms'] }, 30_000],
    [{ normal: { mean: '50ms', deviation: '10ms' } }, 50_000],
    [{ lognormal: { median: '50ms', sigma: 0.5 } }, 50_000],
    [{ pareto: { minimum: '50ms', shape: 2 } }, 50_000],
    [{ weibull: { scale: '50ms', shape: 2 } }, 50_000],
    [{ strange: {} }, 0],
    [{ strange: 'x' }, 0],
  ])('%j has a mean of %d us', (value, us) => {
    expect(readMeanUs(value)).toBe(us);
  });

  test('a distribution is a map that the language knows', () => {
    expect([{ exponential: '50ms' }, '50ms', { exponential: 5 }, ['1s']].map(isDistribution)).toEqual([
      true,
      false,
      false,
      false,
    ]);
    expect([{}, null, [], 'x'].map(isRawMap)).toEqual([true, false, false, false]);
  });
});

describe('a scenario', () => {
  const crash = { at: '1s', crash: 'n1' };
  const heal = { at: '2s', heal: 'all' };

  test('has one entry or a list of them', () => {
    expect([crash, [crash, heal], null, undefined].map((faults) => entriesOf({ faults }, 'faults'))).toEqual([
      [crash],
      [crash, heal],
      [],
      [],
    ]);
  });

  test('changes key by key, and loses what is empty', () => {
    const scenario = { seed: 1, faults: crash };
    expect(withKey(scenario, 'seed', 2)).toEqual({ seed: 2, faults: crash });
    expect(withKey(scenario, 'seed', undefined)).toStrictEqual({ faults: crash });
    expect(withKey(scenario, 'faults', [])).toStrictEqual({ seed: 1 });
    expect(withPath(scenario, ['config', 'files', 'size'], 3)).toEqual({ ...scenario, config: { files: { size: 3 } } });
    expect(withPath({ config: { a: 1, files: 'x' } }, ['config', 'files', 'size'], 3)).toEqual({
      config: { a: 1, files: { size: 3 } },
    });
    const later = (entry: object) => ('heal' in entry ? null : { ...entry, at: '9s' });
    expect(withEntries({ faults: [crash, heal], script: heal }, ['faults', 'script'], later)).toStrictEqual({
      faults: [{ ...crash, at: '9s' }],
    });
  });

  test('is written with one line for each entry, in the order of the documentation', () => {
    const faults = [
      { at: '1s', crash: '3-4' },
      { at: '2s', partition: [['0', 'n1'], 'rest'] },
    ];
    const scenario = {
      own: true,
      measure: { from: '1s' },
      expect: [{ 'one ring': 'always' }],
      churn: { joins: '1/s', until: '5s' },
      faults,
      script: faults,
      participants: { ana: { files: ['a.txt'] }, ben: null },
      network: { latency: { exponential: '50ms' }, loss: '1%' },
      duration: '10s',
      seed: '42',
      title: 'It: works',
      system: 'chord',
    };
    expect(scenarioYaml(scenario, ['Shows: a ring.', '', 'and \u001b more'])).toBe(`# Shows: a ring.
#
# and \\u001b more
system: chord
title: 'It: works'
seed: 42
duration: 10s
participants:
  ana: { files: [ a.txt ] }
  ben: null
network: { latency: { exponential: 50ms }, loss: 1% }
churn: { joins: 1/s, until: 5s }
faults:
  - { at: 1s, crash: 3-4 }
  - { at: 2s, partition: [ [ '0', n1 ], rest ] }
script:
  - { at: 1s, crash: 3-4 }
  - { at: 2s, partition: [ [ '0', n1 ], rest ] }
expect:
  - { one ring: always }
measure: { from: 1s }
own: true
`);
    expect(['042', '1234567890123456', 'spring'].map((seed) => scenarioYaml({ seed }))).toEqual([
      "seed: '042'\n",
      "seed: '1234567890123456'\n",
      'seed: spring\n',
    ]);
  });
});

describe('a plain scenario', () => {
  test('takes several keys at once, and tells faults with a rate', () => {
    expect(withKeys({ a: 1, b: 2 }, { a: undefined, c: [3] })).toStrictEqual({ b: 2, c: [3] });
    expect([{ rate: 0 }, { at: 0 }].map(hasRate)).toEqual([true, false]);
    expect([asRawMap({ a: 1 }), asRawMap([1])]).toEqual([{ a: 1 }, {}]);
  });

  test('counts a wrong duration in a list as 0', () => {
    expect(readMeanUs({ uniform: ['soon', '4us'] })).toBe(2);
  });

  test('is written without aliases, with lines of up to 120 characters', () => {
    const same = { a: 1 };
    const title = 'word '.repeat(22).trim();
    expect(scenarioYaml({ seed: 7, title, faults: [same, same], own: [same] })).toBe(
      `title: ${title}\nseed: 7\nfaults:\n  - { a: 1 }\n  - { a: 1 }\nown: [ { a: 1 } ]\n`,
    );
    expect(scenarioYaml({ title: `${title} ${title}` }).split('\n')).toHaveLength(3);
  });
});

test('a scenario is written below a head of one line', () => {
  expect(scenarioYaml({ seed: 1 }, ['Shows: a ring.'])).toBe('# Shows: a ring.\nseed: 1\n');
});
