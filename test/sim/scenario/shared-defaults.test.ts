import { expect, test } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { shareDefaults } from '../../../sim/scenario/shared-defaults.ts';
import { loadText } from '../../support/load-text.ts';

/** The configurations of the runs of one scenario, each with its own overrides and then the shared ones. */
function compare(scenario: string, runs: readonly (readonly string[])[]) {
  const load = (overrides: readonly string[]) => loadText(`{ duration: 1m, ${scenario} }`, { overrides }).plan;
  const { overrides, lines } = shareDefaults(runs.map(load));
  return { configs: runs.map((own, index) => load([...own, ...overrides[index]]).config), overrides, lines };
}

const vary = (path: string, ...values: readonly (string | number)[]) => values.map((value) => [`${path}=${value}`]);

test.each([
  'system: chord, config: { routing: recursive }',
  'system: supernode, variant: hardened',
  'system: superpeer, variant: hardened',
  'system: news, variant: hardened, config: { standby: true }',
])('runs on different networks all have the configuration of the slowest one: %s', (scenario) => {
  const { configs } = compare(scenario, [[], ['network.latency=2s'], ['network.loss=5%'], ['network.latency=300ms']]);
  const slowest = loadText(`{ duration: 1m, ${scenario}, network: { latency: 2s } }`).plan.config;
  expect(configs).toEqual([slowest, slowest, slowest, slowest]);
});

test('a sentence names the shared values', () => {
  const { lines } = compare('system: chord, network: { latency: 100ms }', vary('network.loss', '0%', '5%'));
  expect(lines).toEqual(['Derived defaults, the same for all runs: config.rpcTimeout=2s (from the network).']);
});

test('runs that derive nothing get no override and no sentence', () => {
  expect(compare('system: chord', vary('nodes', 8, 16))).toMatchObject({ overrides: [[], []], lines: [] });
});

test('a run that writes a timeout keeps it', () => {
  const { configs } = compare('system: chord', [['config.rpcTimeout=1s'], ['network.latency=1s'], []]);
  expect(configs[0].rpcTimeoutUs).toBe(SECOND);
  expect(configs[2].rpcTimeoutUs).toBeGreaterThan(4 * SECOND);
});

test('the shared value is one that all runs accept', () => {
  const { configs } = compare('system: chord', vary('config.successors', 8, 1, 2));
  expect(configs.map(({ replicas }) => replicas)).toEqual([2, 2, 2]);
  const slow = 'system: supernode, variant: hardened, network: { latency: 500ms }';
  const [short, long] = compare(slow, vary('config.healthEvery', '2s', '10s')).configs;
  expect(long.healthTimeoutUs).toBe(short.healthTimeoutUs);
});

test('the number of nodes does not change the number of supernodes too', () => {
  const { configs } = compare('system: supernode', vary('nodes', 10, 100));
  expect(configs.map(({ supernodes }) => supernodes.length)).toEqual([4, 4]);
});

test('a limit of bandwidth does not change the timeout of transfers too', () => {
  const [unlimited, limited] = compare('system: chord', [[], ['network.bandwidth=1Gbit/s']]).configs;
  expect(unlimited).toEqual(limited);
});

test('each system has its own values', () => {
  const { overrides, lines } = compare('variant: described', [
    ['system=chord', 'config.successors=1'],
    ['system=supernode', 'nodes=100'],
    ['system=supernode'],
  ]);
  expect(overrides).toEqual([[], ['config.supernodes=4'], ['config.supernodes=4']]);
  expect(lines).toEqual([expect.stringContaining('all runs of supernode: config.supernodes=4')]);
});
