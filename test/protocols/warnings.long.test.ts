/** The five systems beyond their defaults, in the situations that the map of the neighbourhood lacks. */
import { expect, test } from 'vitest';
import { runWith } from '../support/protocols/advice.ts';

const GOSSIP = 'system: gossip, duration: 200s, workload: { whoHas: { rate: 5/s, from: 160s } }';

test.each([
  [`${GOSSIP}, nodes: 48`, /expire faster.*maxAge.*push-pull/],
  [`${GOSSIP}, nodes: 12, config: { topology: ring }`, /push-pull/],
  [`${GOSSIP}, nodes: 32, faults: { at: 150s, pause: { nodes: any, for: 1s } }`, /push-pull/],
  [`${GOSSIP}, config: { strategy: push-pull, topology: line, t2: 30s }`, /Try --set config.t2=/],
  [`${GOSSIP}, nodes: 4, config: { expiry: 15s }`, /older than expiry.*config.t1=/],
  [
    `system: supernode, variant: hardened, duration: 100s, nodes: 30, config: { supernodes: 3 }, measure: { from: 80s },
      network: { latency: 10ms, access: [{ nodes: supernode, up: 32kbit/s }] },
      workload: { find: { rate: 7/s, from: 10s } }, faults: { at: 30s, pause: { nodes: supernode, for: 15s } }`,
    /uplink of supernode-\d \(32kbit\/s\) was saturated/,
  ],
  [
    `system: chord, duration: 40s, nodes: 16, config: { routing: recursive, rpcTimeout: 5s, lookupRetries: 0 },
      network: { loss: 10% }, workload: { lookup: { rate: 5/s, until: 20s } }`,
    /lookupRetries/,
  ],
  [
    'system: chord, duration: 20s, nodes: 8, network: { access: { up: 8kbit/s } }, workload: { lookup: { rate: 30/s } }',
    /uplink of .* is so slow/,
  ],
  [
    `system: superpeer, variant: hardened, duration: 30s, config: { forward: sequential },
      network: { latency: 200ms }, workload: { search: { rate: 10/s, from: 10s } }`,
    /searchDeadline/,
  ],
])('a warning names the cause, and its advice works: %s', (scenario, cause) => {
  const { good, warnings, advice } = runWith(`{ ${scenario} }`);
  expect(good).toBeLessThan(0.95);
  expect(warnings).toContainEqual(expect.stringMatching(cause));
  const advised = runWith(`{ ${scenario} }`, advice);
  expect(advised.good).toBeGreaterThan(0.98);
  expect(advised.warnings).toEqual([]);
});

test.each([
  'faults: { at: 1s, isolate: any }',
  'faults: { at: 1s, isolate: { nodes: any, for: 195s } }',
  'faults: { at: 190s, crash: { nodes: any, restart: after 5s } }',
  'nodes: 4, config: { topology: [[1, 2], [3, 4]] }',
  'nodes: 5, config: { topology: line, strategy: push-pull }, faults: { at: 1s, crash: 2 }',
])('gossip blames no setting for %s', (lines) => {
  expect(runWith(`{ ${GOSSIP}, ${lines} }`).warnings).toEqual([]);
});

test.each([
  ['latency: 100ms', '5/s'],
  ['loss: 5%', '20/s'],
])('news with a standby sheds no load at %s, as version 0.8.0 did', (network, rate) => {
  const scenario = `{ system: news, variant: hardened, duration: 90s, config: { standby: true },
    network: { ${network} }, workload: { publish: { rate: ${rate}, from: 5s } } }`;
  expect(runWith(scenario).good).toBeGreaterThan(0.995);
  expect(runWith(scenario, ['version=0.8.0']).good).toBeLessThan(0.99);
});
