import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { THIS_RELEASE } from '../../../sim/migrations/releases.ts';
import { loadStoredScenario, withFormerSettings } from '../../../sim/migrations/stored-scenario.ts';
import { Simulation } from '../../../sim/simulation/simulation.ts';

const originOf = (keys: string, engine = '0.21.0') => ({
  engine,
  scenario: { file: 'a.yaml', text: `{ duration: 1m, ${keys} }` },
  seed: null,
  overrides: [],
});

const PUSH = 'system: gossip, nodes: 4, config: { strategy: push }';
const NARROW = 'faults: { at: 30s, degrade: { bandwidth: 1Mbit/s } }';
const FAR = 'links: [{ between: [n1, all], latency: 1s }]';

test.each([
  ['system: gossip', ['config.strategy=described']],
  ['system: gossip, variant: described', []],
  [PUSH, []],
  [`${PUSH}, faults: [{ at: 1s, join: 3 }, { every: 20s, join: 1 }]`, ['config.listed=9']],
  [`${PUSH}, faults: [{ at: 1s, scale: { peers: 2 } }, { at: 2s, scale: { peers: 5 } }]`, ['config.listed=7']],
  [`${PUSH}, churn: { joins: 4/min }`, ['config.listed=14']],
  [`system: chord, ${NARROW}`, ['config.transferTimeout=30s']],
  [`system: chord, config: { transferTimeout: 5s }, ${NARROW}`, []],
  ['system: chord, config: { transferTimeout: 5s }', ['config.transferTimeout=']],
  [`system: chord, network: { ${FAR} }`, ['config.rpcTimeout=500ms']],
  [`system: chord, network: { latency: 100ms, loss: 5%, ${FAR} }`, ['config.rpcTimeout=2s']],
  ['system: chord, network: { latency: 100ms, loss: 5% }', []],
])('a run of 0.21.0 with %j gets the overrides %j, also the second time', (keys, wanted) => {
  const once = withFormerSettings(originOf(keys), systems);
  expect(once.overrides).toEqual(wanted);
  expect(withFormerSettings(once, systems).overrides).toEqual(wanted);
});

test.each([THIS_RELEASE, ''])('a run of release %j stays as it is', (engine) => {
  expect(withFormerSettings(originOf('system: gossip', engine), systems).overrides).toEqual([]);
});

// Release 0.21.0 gave these fingerprints.
test.each([
  ['system: gossip, nodes: 4, churn: { joins: 4/min }, faults: { at: 20s, join: 2 }', 'afeb08daa5fd63a7'],
  [`system: chord, nodes: 6, workload: { upload: 0.2/s }, ${NARROW}, network: { ${FAR} }`, '34e735b39a8d29e6'],
])('a stored run of 0.21.0 with %j is the same today', (keys, fingerprint) => {
  const { loaded } = loadStoredScenario(originOf(keys), { file: 'a.yaml', systems });
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  expect(simulation.fingerprint).toBe(fingerprint);
});
