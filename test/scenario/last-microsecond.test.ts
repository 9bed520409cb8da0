/** Times of a scenario where one microsecond decides, and plans of its smallest forms. */
import { expect, test } from 'vitest';
import { loadScenario } from '../../sim/scenario/load.ts';
import { systems } from './echo-system.ts';

const load = (lines: string) => loadScenario(`system: echo\nduration: 10m\n${lines}`, { file: 'a', systems });

function wrongIn(lines: string): readonly string[] {
  const loaded = load(lines);
  return loaded.ok ? [] : loaded.problems.map(({ path }) => path);
}

test.each(['pause: 1', 'isolate: 1', 'heal: all', 'restart: 1', 'join: 1', 'crashHost: 1'])(
  'a fault without a length ends when it begins: %s',
  (fault) => {
    const within = (time: string) =>
      wrongIn(`faults: { at: 8m, ${fault} }\nexpect: { all are heard: stable within ${time} of the last fault }`);
    expect([within('2m'), within('2m1us')]).toEqual([[], ['expect.all are heard']]);
  },
);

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
  ['churn: { trace: a }\ndata: { a: "x,0,1" }', []],
])('%j', (lines, paths) => {
  expect(wrongIn(lines)).toEqual(paths);
});

test('the shortest period of samples is rounded up', () => {
  const loads = (sample: string) =>
    loadScenario(`system: echo\nduration: 100001us\nsample: ${sample}`, { file: 'a', systems }).ok;
  expect(['1us', '2us'].map(loads)).toEqual([false, true]);
});

test('a region that has only the rest is placed once', () => {
  const loaded = load('network: { regions: { names: [ a, b ], placement: { b: rest }, latency: [ [0, 0], [0, 0] ] } }');
  expect(loaded.ok && loaded.plan.network.regions?.placement).toEqual([{ region: 1, who: [{ kind: 'all' }] }]);
});
