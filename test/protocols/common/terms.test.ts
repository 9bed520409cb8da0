import { expect, test } from 'vitest';
import { SECOND } from '../../../sim/base/time.ts';
import { Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { shareDefaults } from '../../../sim/scenario/shared-defaults.ts';
import { loadText } from '../../support/load-text.ts';

const load = (system: string, config = '', rest = 'variant: comparison') =>
  loadText(`{ system: ${system}, nodes: 6, duration: 60s, config: { ${config} }, ${rest} }`).plan;

test.each([
  ...['chord', 'supernode', 'superpeer', 'news'].map((system) => [system, '', 'probes every 5s, timeout 2s, 1 strike']),
  ['gossip', '', 'rounds every 500ms, timeout 7s'],
  ['chord', 'rpcTimeout: 300ms', 'probes every 5s, timeout 300ms, 1 strike'],
  ['supernode', 'healthEvery: 2s, strikes: 2', 'probes every 2s, timeout 1s–2s, 2 strikes'],
  ['supernode', 'healthTimeout: 10s', 'probes every 20s, timeout 2s–10s, 1 strike'],
  ['superpeer', 'keepAliveEvery: 1s', 'probes every 1s–5s, timeout 500ms–2s, 1 strike'],
  ['news', 'healthEvery: 1s', 'probes every 1s, timeout 500ms–2s, 1 strike'],
  ['gossip', 't1: 2s, t2: 4s', 'rounds every 4s, timeout 50s'],
  ['gossip', 't2: 4s, maxAge: 9s', 'rounds every 4s, timeout 9s'],
])('in a comparison, %s with {%s} has %s', (system, config, terms) => {
  const plan = load(system, config);
  expect(plan.system.builtIn?.terms?.describe(plan.config)).toBe(terms);
});

test.each(['', 't2: 4s', 't1: 20s', 'topology: line, t2: 2s', 'updates: once', 't3: 2s'])(
  'without a fault, gossip with {%s} does not forget the files of live peers',
  (config) => {
    const rest = `variant: comparison, workload: { request: { rate: 5/s, from: 45s } }, participants: { p: { count: 6, files: ["f{n}"] } }`;
    const simulation = new Simulation(
      loadText(`{ system: gossip, duration: 60s, config: { ${config} }, ${rest} }`).plan,
    );
    simulation.run();
    expect(simulation.history.length).toBeGreaterThan(50);
    expect(simulation.history.filter(({ outcome }) => outcome.holders.length === 0)).toEqual([]);
  },
);

test('the variant sets nothing but timers, and the report names them', () => {
  const plan = load('chord');
  expect(plan.config).toEqual({ ...load('chord', '', 'variant: paper').config, rpcTimeoutUs: 2 * SECOND });
  const report = reportOf(new Simulation(plan), { file: 'a.yaml', title: '', overrides: [] });
  expect(JSON.stringify(report)).toContain('{"path":"config.rpcTimeout","value":"2s","from":"the variant comparison"}');
});

test('a run of another variant beside it keeps its own timers', () => {
  const { overrides, lines } = shareDefaults([load('chord'), load('chord', '', 'variant: paper')]);
  expect(overrides).toEqual([[], []]);
  expect(lines.join()).toContain('config.rpcTimeout is 2s or 500ms');
});
