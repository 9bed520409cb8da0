/** Each limit of a scenario: the last value that passes, and the first one that does not. */
import { describe, expect, test } from 'vitest';
import { problemText } from '../../../sim/scenario/errors/problem.ts';
import { isTooLong, MAX_DATA_LENGTH, MAX_TEXT_LENGTH } from '../../../sim/scenario/language/bounds.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { systems } from '../../support/systems/echo-system.ts';

/** The first problem of a scenario with these lines; null if it loads. */
function problemIn(lines: string): string | null {
  const loaded = loadScenario(`system: echo\nduration: 10m\n${lines}`, { file: 'a.yaml', systems, stored: true });
  return loaded.ok ? null : problemText(loaded.problems[0]);
}

test.each([
  ['nodes: 10000000', 'nodes: 10000001', 'a number of at most 10000000'],
  ['script: { at: 1s, join: 1000 }', 'script: { at: 1s, join: 1001 }', 'a number of at most 1000'],
  [
    'script: { at: 1s, scale: { a: 100000 } }',
    'script: { at: 1s, scale: { a: 100001 } }',
    'a number of at most 100000',
  ],
  ['sample: 6ms', 'sample: 5999us', 'a period of at least 6ms, so that it happens at most 100000 times in this run'],
  ['network: { requests: { retries: 30 } }', 'network: { requests: { retries: 31 } }', 'a number of at most 30'],
  [
    'script: { at: 1s, skew: { nodes: 1, drift: 500000 } }',
    'script: { at: 1s, skew: { nodes: 1, drift: 500001 } }',
    'a number of at most 500000',
  ],
  [
    'script: { at: 1s, skew: { nodes: 1, drift: -500000 } }',
    'script: { at: 1s, skew: { nodes: 1, drift: -500001 } }',
    'a number of at least -500000',
  ],
  [
    'workload: { ping: { rate: 1/s, keys: { zipf: 100 } } }',
    'workload: { ping: { rate: 1/s, keys: { zipf: 101 } } }',
    'a number of at most 100',
  ],
  ['workload: { ping: { rate: 1000000/s } }', 'workload: { ping: { rate: 1000001/s } }', 'a rate of at most 1000000/s'],
  [
    'network: { bursts: { loss: 1%, length: 1 } }',
    'network: { bursts: { loss: 1%, length: 0.9 } }',
    'at least 1 packet',
  ],
  [
    'network: { bursts: { begin: 0, end: 1% } }',
    'network: { bursts: { begin: 0, end: 0 } }',
    'a probability greater than 0',
  ],
  [
    'network: { bursts: { loss: 75%, length: 3 } }',
    'network: { bursts: { loss: 75.1%, length: 3 } }',
    'at most 75% with bursts of this length',
  ],
  [
    'hunt: { faults: [ { crash: any, up to: 1000 } ] }',
    'hunt: { faults: [ { crash: any, up to: 1001 } ] }',
    '`up to` with at most 1000',
  ],
  ['hunt: { nodes: [ 3, 3 ] }', 'hunt: { nodes: [ 4, 3 ] }', 'two numbers, the lower one first'],
  ['hunt: { latency: [ 3s, 3s ] }', 'hunt: { latency: [ 4s, 3s ] }', 'two durations, the lower one first'],
  ['hunt: { rates: [ 1, 2 ] }', 'hunt: { rates: [ 1 ] }', 'two factors, [least, most]'],
  [
    'churn: { joins: 1/s, until: 10m }',
    'churn: { joins: 1/s, until: 601s }',
    'a time at or before the end of the run, which is 10m',
  ],
  ['measure: { from: 599s }', 'measure: { from: 600s }', 'a time before the end of the run, which is 10m'],
])('%s, but not %s', (last, first, expected) => {
  expect(problemIn(last)).toBeNull();
  expect(problemIn(first)).toMatch(new RegExp(`expected ${expected.replace(/[[\]]/g, '\\$&')}$`));
});

describe('a text', () => {
  test('has one limit before its data, and another one for them', () => {
    const head = ' '.repeat(MAX_TEXT_LENGTH - 1);
    expect(isTooLong(`${head} `)).toBe(false);
    expect(isTooLong(`${head}  `)).toBe(true);
    expect(isTooLong(`${head} \ndata: {}`)).toBe(true);
    expect(isTooLong(`data:${'x'.repeat(MAX_DATA_LENGTH - 5)}`)).toBe(false);
    expect(isTooLong(`data:${'x'.repeat(MAX_DATA_LENGTH)}`)).toBe(true);
  });

  test('that is longer is refused with its length', () => {
    const text = `# ${'x'.repeat(1_048_575)}`;
    const loaded = loadScenario(text, { file: 'a.yaml', systems });
    expect(loaded.ok ? '' : problemText(loaded.problems[0])).toBe(
      'a scenario has at most 1 MiB of text, this one has 1048577 characters',
    );
  });
});

const load = (lines: string) => loadScenario(`system: echo\nduration: 10m\n${lines}`, { file: 'a', systems });

function wrongIn(lines: string): readonly string[] {
  const loaded = load(lines);
  return loaded.ok ? [] : loaded.problems.map(({ path }) => path);
}

test.each([
  ['churn: { sessions: { length: 1us, equilibrium: true } }', []],
  ['churn: { from: 1us, sessions: { length: 1m, equilibrium: true } }', ['churn.from']],
  ['churn: { from: 1us, sessions: { length: 1m } }', []],
  ['churn: { joins: 1/s, until: 1us }', []],
  ['churn: { joins: 1/s, until: 0 }', ['churn.until']],
  ['churn: { joins: 1/s, from: 599999999us }', []],
  ['churn: { joins: 1/s, from: 10m, until: 10m }', ['churn.until']],
  ['churn: { joins: 1/s, until: 10m1us }', ['churn.until']],
  ['expect: { all are heard: always until 1us }', []],
  ['expect: { all are heard: always until 0 }', ['expect.all are heard']],
  ['expect: { all are heard: always until 10m1us }', ['expect.all are heard']],
  ['script: { at: 599999999us, heal: all }', []],
  ['churn: { from: 0, sessions: { length: 1m, downtime: 0, equilibrium: true } }', []],
  [
    'churn: { sessions: { length: 1m, downtime: { pareto: { minimum: 1s, shape: 1 } }, equilibrium: true } }',
    ['churn.sessions.downtime'],
  ],
  ['workload: { ping: { rate: 1/s, from: 599s } }', []],
  ['workload: { ping: { rate: 1/s, from: 10m } }', ['workload.ping.from']],
  ['workload: { ping: { rate: 1/s, from: 1m, until: 1m } }', ['workload.ping.until']],
  ['faults: { from: 1m, at: 2m, crash: 1 }', ['faults.from']],
  ['network: { latency: { constant: 1us }, rounds: 1s }', ['network.latency']],
])('%j', (lines, paths) => {
  expect(wrongIn(lines)).toEqual(paths);
});

test('the shortest period of samples is rounded up', () => {
  const loads = (sample: string) =>
    loadScenario(`system: echo\nduration: 100001us\nsample: ${sample}`, { file: 'a', systems }).ok;
  expect(['1us', '2us'].map(loads)).toEqual([false, true]);
});
