import { expect, test } from 'vitest';
import { buildCurves } from '../../../extensions/study/curves.ts';
import { buildPanels } from '../../../extensions/study/panels.ts';
import { listWarnings } from '../../../extensions/study/warnings.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { gossip } from '../../../protocols/gossip/index.ts';
import { supernode } from '../../../protocols/supernode/index.ts';
import { toScenario } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';
import { resultsOf } from './study-results.ts';

const RING = toScenario(chord, 'nodes: 5, duration: 15s, workload: { lookup: { rate: 3/s, until: 10s } }');
const STORE = toScenario(chord, 'nodes: 4, duration: 10s, workload: { upload: { every: 1s, count: 8 } }');

test('a study marks only the parameter value whose lookups fail, and warns that its latency includes failures', () => {
  const vary = { 'network.latency': ['50ms', '150ms'] };
  const set = { 'config.rpcTimeout': '500ms' };
  const results = runStudy(chord, RING, { set, vary, repeat: 2, measure: ['lookups latency mean', 'lookups correct'] });
  expect(buildPanels(results).map(({ rows }) => rows.map(({ marks }) => marks))).toEqual([
    [[], ['mixed latency', 'timeouts']],
    [[], ['timeouts']],
  ]);
  expect(listWarnings(results)).toContainEqual(expect.stringMatching(/2 of 2 runs.*150ms.*rpcTimeout/));
});

test.each([
  ['path length', /"request path length"/],
  ['members histogram', /no histogram.*single number/],
  ['maintenance rate p99', /single number/],
  ['lookups correct', /no lookups have ended/],
  ['expectations met', /the scenario expects nothing/],
])('if the metric "%s" has no value in a study, a warning says why', (measure, why) => {
  expect(listWarnings(runStudy(chord, STORE, { measure }))).toEqual([expect.stringMatching(why)]);
});

test('a study warns that it ignores a seed among its overrides', () => {
  const results = runStudy(chord, RING, { set: { seed: 5 }, repeat: 2 });
  expect(listWarnings(results)).toEqual([expect.stringMatching(/"seed" has no effect/)]);
});

test('a study measures one path length for each upload, and the distribution of keys over the peers', () => {
  const results = runStudy(chord, STORE, { measure: ['request path length count', 'keys per peer histogram'] });
  expect(results.cells()[0].estimates[0].mean).toBe(8);
  expect(buildCurves(results)[0].rows.reduce((sum, { x, estimate }) => sum + x * estimate.mean, 0)).toBeCloseTo(2);
});

test('the metric `expectations met` has a value if the expectations are set in the study file', () => {
  const results = runStudy(chord, STORE, { set: { expect: { members: 3 } }, measure: 'expectations met' });
  expect(results.cells()[0].estimates[0].mean).toBe(0);
});

test('a study warns if the replacements of churn could not join', () => {
  const keys =
    'nodes: 4, config: { listed: 4 }, duration: 10s, churn: { sessions: { length: 3s, downtime: 1s, return: false } }';
  const results = runStudy(gossip, toScenario(gossip, keys), { measure: 'coverage' });
  expect(listWarnings(results)).toContainEqual(expect.stringContaining('could not join'));
});

test.each([
  ['a setting that iterative routing never reads', { 'config.lookupRetries': [0, 2] }, ['config.lookupRetries']],
  ['that setting beside another factor', { nodes: [3, 4], 'config.lookupRetries': [0, 2] }, ['config.lookupRetries']],
  ['a factor that changes only the metrics', { 'measure.from': ['1s', '5s'] }, []],
  ['a factor with two equal levels of three', { 'config.successors': [1, 8, 9] }, []],
  ['a factor with one level', { nodes: [3] }, []],
])('a study of %s names only the factors without an effect', (_, vary, names) => {
  const warnings = listWarnings(runStudy(chord, RING, { vary, repeat: 2, measure: 'lookups correct' }));
  expect(warnings.flatMap((text) => /^(.+) had no effect/.exec(text)?.[1] ?? [])).toEqual(names);
});

test('a sampled design that draws one cell twice does not call its factors ineffective', () => {
  const vary = { nodes: { from: 3, to: 4 }, 'config.successors': { from: 1, to: 2 } };
  const results = runStudy(chord, RING, { design: { random: 6 }, vary, repeat: 1, measure: 'path length' });
  expect(listWarnings(results).filter((text) => text.includes('had no effect'))).toEqual([]);
});

test('measures that lack a value for the same reason share one warning', () => {
  const measure = ['lookups correct', 'path length', 'lookups wrong'];
  expect(listWarnings(runStudy(chord, STORE, { measure }))).toEqual([
    expect.stringMatching(/^"lookups correct".*Likewise "lookups wrong"\.$/),
    expect.stringMatching(/^"path length"/),
  ]);
});

test.each([
  ['mixed latency', ['a', 'b'], true],
  ['unended', ['a', 'a'], true],
  ['unended', ['a', 'b'], false],
  ['settings', ['a', 'a'], false],
])('two warnings of the kind "%s" with the remedies %j become one: %s', (kind, remedies, isMerged) => {
  const warnings = ['x', 'y'].map((subject, index) => ({ kind, subject, evidence: subject, remedy: remedies[index] }));
  const texts = listWarnings(resultsOf('repeat: 2', (_, seed) => ({ values: {}, warnings: warnings.slice(0, seed) })));
  expect(texts.map((text) => text.endsWith('Likewise "y" in 1 of 2 runs.'))).toEqual(
    isMerged ? [true] : [false, false],
  );
});

test.each([
  [[0, 0, 9], [/is 0 in some runs/]],
  [[3, 3, 3], []],
])('a mean of the recovery times %j warns of the runs that had nothing to repair', (times, warnings) => {
  const results = resultsOf('repeat: 3\nmeasure: time until ideal ring', (_, seed) => ({
    values: { 'time until ideal ring': times[seed - 1] },
  }));
  expect(listWarnings(results)).toEqual(warnings.map((each) => expect.stringMatching(each)));
});

test('two properties that relapse under packet loss have one warning', () => {
  const lossy = toScenario(
    chord,
    'nodes: 6, duration: 3m, variant: paper, config: { stabilize: 2s, fixFingers: 2s, rpcTimeout: 1s }, network: { loss: 10%, latency: 50ms }',
  );
  const measure = ['time until ideal ring', 'time until ideal pointers'];
  const relapses = listWarnings(runStudy(chord, lossy, { measure })).filter((text) => text.includes('broke again'));
  expect(relapses).toEqual([expect.stringContaining('Likewise')]);
});

test.each([
  ['strategy: rumor', true],
  ['strategy: rumor, updates: once, maxAge: 1h', false],
  ['strategy: push-pull', false],
])('with %s, the residue warns of later updates: %s', (config, isWarned) => {
  const scenario = toScenario(gossip, `nodes: 8, duration: 30s, config: { ${config}, t1: 5s, t2: 500ms }`);
  const warnings = listWarnings(runStudy(gossip, scenario, { measure: 'residue' }));
  expect(warnings.join().includes('config.updates=once')).toBe(isWarned);
});

test('the warning of hidden failures comes before those of a second variable, since a terminal shows only two', () => {
  const scenario = toScenario(
    supernode,
    `duration: 30s, config: { supernodes: 2, catalogue: 10, filesPerNode: 5 },
    workload: { find: { rate: 2/s, from: 5s } }, faults: { at: 6s, crash: node-1 }`,
  );
  const vary = { 'faults.crash': ['node-1', 'supernode-1'], variant: ['hardened', 'described'] };
  const [first, ...others] = listWarnings(runStudy(supernode, scenario, { vary, measure: 'datagrams per search' }));
  expect(first).toContain('"finds good"');
  expect(others).toContainEqual(expect.stringContaining('live supernodes'));
});
