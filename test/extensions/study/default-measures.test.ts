import { expect, test } from 'vitest';
import { toObservation } from '../../../extensions/study/measures.ts';
import { buildPanels } from '../../../extensions/study/panels.ts';
import { listWarnings } from '../../../extensions/study/warnings.ts';
import { systems } from '../../../protocols/registry.ts';
import { runOnce } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';

const supernode = systems.get('supernode');

const SCENARIO = `system: supernode
variant: hardened
duration: 20s
nodes: 3
workload: { find: { rate: 1/s, until: 6s } }
faults: { at: 4s, crash: node-1 }
measure: { metrics: messages sent per node }
expect:
  - finds latency: { p99: { at most: 5s } }
  - finds correct: { at least: 10% }
  - indexes accurate: stable within 14s of quiescence
  - no wrong location: always
  - progress: stable within 1s of the start
`;

const OF_WORKLOAD = ['finds latency mean', 'finds correct'];
const listMeasures = (text: string, keys = {}) =>
  runStudy(supernode, text, keys).study.measures.map(({ name }) => name);

test('a study also measures the metrics that its scenario names, and the time until each deadline is met', () => {
  const named = ['finds latency p99', 'time until indexes accurate', 'messages sent per node'];
  expect(listMeasures(SCENARIO)).toEqual([...OF_WORKLOAD, ...named]);
});

test("a study takes its default measures from the scenario as the study's `set` has changed it", () => {
  const set = { expect: { 'hit rate': { 'at least': '1%' } }, 'measure.metrics': 'bytes sent per node' };
  expect(listMeasures(SCENARIO, { set })).toEqual([...OF_WORKLOAD, 'hit rate', 'bytes sent per node']);
});

test('a study shows the metrics under `measure` first, then those under `expect`, and then the others', () => {
  const names = buildPanels(runStudy(supernode, SCENARIO, {})).map(({ name }) => name);
  expect([names[0], names[1], names.at(-1)]).toEqual([
    'messages sent per node',
    'finds latency p99',
    'finds latency mean',
  ]);
});

test('that time is the one in the report of the same run', () => {
  const results = runStudy(supernode, SCENARIO, {});
  const measure = results.study.measures.find(({ name }) => name === 'time until indexes accurate');
  const { measured } = runOnce(supernode, SCENARIO).json.expectations[2];
  expect(measured).toBeGreaterThan(0);
  expect(toObservation(results.runs()[0], measure).value).toBe(measured);
});

test('a study may end its runs before a deadline begins', () => {
  const late = SCENARIO.replace('14s of quiescence', '1s of 18s');
  expect(listMeasures(late, { set: { duration: '7s' } })).toContain('time until indexes accurate');
});

test('the first metric that the scenario measures is shown first', () => {
  expect(runStudy(supernode, SCENARIO, {}).study.plot.y.name).toBe('messages sent per node');
});

test('a study says that "correct results" has no time, unless it has a time series', () => {
  const text = SCENARIO.replace('progress', 'correct results');
  expect(runStudy(supernode, text, {}).study.warnings).toEqual([expect.stringContaining('measure.every')]);
  expect(runStudy(supernode, text, { set: { 'measure.every': '5s' } }).study.warnings).toEqual([]);
});

test('a study explains a time of 0', () => {
  const explanation = expect.stringContaining('held already');
  const late = SCENARIO.replace('14s of quiescence', '1s of 19s');
  expect(listWarnings(runStudy(supernode, late, {}))).toContainEqual(explanation);
  expect(listWarnings(runStudy(supernode, SCENARIO, {}))).not.toContainEqual(explanation);
});

test.each([
  ['crash: { nodes: node-1, restart: after 13s }', true],
  ['pause: { nodes: node-1, for: 100ms }', false],
])('after "%s", a time of 0 advises an earlier deadline only if that helps', (fault, helps) => {
  const warn = (deadline: string) => {
    const text = SCENARIO.replace('crash: node-1', fault).replace('14s of quiescence', deadline);
    return listWarnings(runStudy(supernode, text, {})).join();
  };
  expect(warn('1s of 19s').includes('begin its deadline')).toBe(helps);
  expect(warn('15s of 4s').includes('A time of 0')).toBe(!helps);
});
