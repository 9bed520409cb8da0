import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadExperiment } from '../../loader/experiment.ts';
import { systems } from '../../protocols/registry.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { command } from '../support/cli/commands.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();
writeFiles(folder, {
  'near.csv': '0,10\n10,0\n',
  'far.csv': '0,90\n90,0\n',
  'ring.yaml': 'system: chord\nnodes: 2\nduration: 1s\nnetwork: { matrix: { file: near.csv } }\n',
  'numbers.yaml':
    'system: chord\nduration: 1s\nvary: { n: { 3: { nodes: 3 }, 1.10: { nodes: 2 }, 1: { nodes: 1 } } }\n',
  'typo.yaml': 'system: chord\nworkload: { lookup: { rate: 4/s }\nvary: { n: { a: {}, b: {} } }\n',
  'zero.yaml':
    'system: chord\nduration: 1s\nscript: [{ after-event: 4, at: 0s, keep-time: true, lookup: { node: n0, key: 1 } }]\nnodes: 4\n',
  'levels.yaml': `system: chord
nodes: 2
duration: 9s
workload: [lookup: { rate: 1/s }]
vary:
  one: { a: {}, b: { network.latency: 200ms } }
  maps: { a: { network: { latency: 5ms } }, b: { network: { latency: 200ms } } }
  keys: { a: { network.latency: 5ms }, b: { network.latency: 200ms } }
  load: { a: { workload.0.lookup.rate: 2/s }, b: { workload.0.lookup.rate: 3/s } }
  same: { a: { network.latency: 5ms, nodes: 3 }, b: { network.latency: 5ms, nodes: 4 } }
`,
});

test('the text of the first run, which an HTML file stores for all, has the data files of each', async () => {
  const context = { env: {}, systems: async () => systems };
  const vary = ['network.matrix.file=near.csv,far.csv'];
  const { sources } = await loadExperiment(join(folder, 'ring.yaml'), { vary }, context);
  const { text, file } = sources[0].portable;
  const { problems = [] } = loadScenario(text, { file, systems, overrides: sources[1].overrides });
  expect(problems).toEqual([]);
});

test('a level of the seed comes before --seed, also if it is the only one', async () => {
  const { out } = await command([join(folder, 'ring.yaml'), '--seed', '3', '--vary', 'seed=5', '--json']);
  expect(JSON.parse(out).scenario.seed).toBe('5');
});

async function loadLevels(vary: string, ...set: string[]) {
  const warnings: string[] = [];
  const context = { env: {}, systems: async () => systems, warn: (text: string) => warnings.push(text) };
  const { sources } = await loadExperiment(join(folder, 'levels.yaml'), { vary: [vary], set }, context);
  return { plans: sources.map(({ plan }) => plan), warnings };
}

const listSettings = ({ plans }) => plans.map(({ network, workload }) => [network, workload[0].arrivals]);

test.each([
  ['one', 'network.latency=50ms', 'network.latency has no effect in the run "b"'],
  ['maps', 'network.latency=50ms', 'network.latency has no effect, because'],
  ['keys', 'network={ latency: 50ms }', 'network.latency has no effect, because'],
  ['load', 'workload.lookup.rate=9/s', 'workload.lookup.rate has no effect, because'],
])('the levels of --vary %s keep their difference with --set %s', async (vary, set, warning) => {
  const loaded = await loadLevels(vary, set);
  const [a, b] = listSettings(loaded);
  expect(a).not.toEqual(b);
  expect(b).toEqual(listSettings(await loadLevels(vary))[1]);
  expect(loaded.warnings).toEqual([expect.stringContaining(warning)]);
});

test.each([
  ['maps', 'network.loss=1%'],
  ['keys', 'network={ loss: 1% }'],
  ['same', 'network.latency=50ms'],
])('each run of --vary %s gets --set %s, in which the levels do not differ', async (vary, set) => {
  const [loaded, plain] = [await loadLevels(vary, set), await loadLevels(vary)];
  for (const [index, settings] of listSettings(loaded).entries())
    expect(settings).not.toEqual(listSettings(plain)[index]);
  expect(loaded.warnings).toEqual([]);
});

test.each([
  ['load', 'workload.0=', '"a" and "b"'],
  ['workload.0.lookup.rate=2/s,3/s', 'workload.0=', '"2/s" and "3/s"'],
])('a warning says that the runs of --vary %s are one run after --set %s', async (vary, set, runs) => {
  const { warnings } = await loadLevels(vary, set);
  expect(warnings).toEqual([`warning: the runs ${runs} have the same settings\n`]);
});

test('runs that differ only in their seeds get no warning', async () => {
  expect((await loadLevels('seed=1,2')).warnings).toEqual([]);
});

test.each([
  ['{ joins: 1/s },null', [1, 0]],
  ['null,{ joins: 1/s }', [0, 1]],
  ['{ joins: 1/s, leaves: 1/s },{ joins: 2/s }', [1, 1]],
])('a map is a level like any other in --vary churn=%s', async (levels, counts) => {
  const { plans } = await loadLevels(`churn=${levels}`);
  expect(plans.map(({ churn }) => churn.length)).toEqual(counts);
});

test.each([
  ['n', ['3', '1.10', '1']],
  ['n=3,1', ['3', '1']],
  ['n=1,1.10', ['1', '1.10']],
])('the levels of --vary %s keep their text and their order', async (vary, labels) => {
  const context = { env: {}, systems: async () => systems };
  const { sources } = await loadExperiment(join(folder, 'numbers.yaml'), { vary: [vary] }, context);
  expect(sources.map(({ label }) => label)).toEqual(labels);
});

test.each([
  ['typo.yaml', 'n', /typo\.yaml:\d.*not YAML/],
  ['ring.yaml', 'scenario=ring.yaml,levels.yaml', /the command study compares several files/],
])('%s with --vary %s is refused for what is wrong', async (file, vary, message) => {
  const { code, err } = await command([join(folder, file), '--vary', vary, '--json']);
  expect([code, err]).toEqual([2, expect.stringMatching(message)]);
});

test('an operation that begins with the run counts in its row', async () => {
  const { out } = await command([join(folder, 'zero.yaml'), '--vary', 'seed=1,2', '--json']);
  expect(JSON.parse(out).runs.map(({ requests }) => requests.total)).toEqual([1, 1]);
});
