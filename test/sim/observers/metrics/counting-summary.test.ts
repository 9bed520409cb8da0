import { expect, test } from 'vitest';
import { defineSystem } from '../../../../sim/protocol.ts';
import { evaluateExpectations } from '../../../../sim/report/expectations/assess.ts';
import { Simulation } from '../../../../sim/simulation/simulation.ts';
import { loadText, runText } from '../../../support/load-text.ts';
import { saboteurs } from '../../../support/systems/saboteurs.ts';

/** The responses to the only publication are lost, so the database stores its retries too. */
const NEWS = `system: news
variant: described
nodes: 2
duration: 2m
network: { requests: { transport: udp } }
faults: { at: 9s, partition: { between: [gateway, client], one-way: true, for: 90s } }
script: { at: 10s, publish: {} }
`;

test.each([
  ['from: 5s, until: 11s', 1],
  ['from: 10s, until: 11s', 1],
  ['from: 5s', 1],
  ['from: 5s, until: 10s', 0],
  ['from: 10500ms, until: 2m', 0],
])('{ %s } has %d publications that were stored twice', (window, count) => {
  const run = runText(`${NEWS}expect: { publications stored twice: { at most: 5, ${window} } }`);
  expect(evaluateExpectations(run)[0].measured).toBe(count);
});

test('a share of duplicates counts those that come after its window', () => {
  const run = runText(`${NEWS}expect: { publications duplicate: { at most: 0%, from: 5s, until: 11s } }`);
  expect(evaluateExpectations(run)).toMatchObject([{ result: 'failed', measured: 1 }]);
});

test.each(['from: 4s, until: 6s', 'from: 5s'])('a formula counts the operations that began in { %s }', (window) => {
  const run = runText(`system: chord
nodes: 16
duration: 6s
cool-down: 1m
config: { rpcTimeout: 1500ms }
network: { latency: 200ms }
workload: { lookup: 20/s }
faults: { at: 5400ms, crash: any 8 }
expect:
  - incorrect lookups per 10,000: { at least: 0, ${window} }
  - lookups stale: { at least: 0%, ${window} }`);
  const [own, share] = evaluateExpectations(run).map(({ measured }) => measured);
  expect(share).toBeGreaterThan(0);
  expect(own).toBeCloseTo(10_000 * share);
});

test('a long run keeps all operations for a formula that reads them', () => {
  const metrics = { ended: { unit: '', description: '', summary: ({ world }) => world.ended().length } };
  const systems = new Map([[saboteurs.name, defineSystem({ ...saboteurs, metrics })]]);
  const { plan } = loadText(
    `system: ${saboteurs.name}\nnodes: 2\nduration: 10s\nworkload: { ask: { rate: 5/s, count: 20 } }`,
    { systems },
  );
  const run = new Simulation(plan, { keepFirst: 3 });
  run.run();
  expect(run.observers.windows.read().summary.ended).toBe(20);
});
