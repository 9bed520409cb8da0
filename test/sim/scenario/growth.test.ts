import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';

const planWith = (keys: string) => loadText(`system: gossip\nnodes: 3\nduration: 10s\n${keys}`).plan;

test.each([
  ['', 3],
  ['faults: { at: 1s, join: 4 }', 7],
  ['faults: { at: 1s, join: { name: eva } }', 4],
  ['faults: { every: 2s, from: 1s, until: 6s, join: 2 }', 9],
  ['faults: [{ at: 3s, scale: { peers: 4 } }, { at: 1s, scale: { peers: 5 } }, { at: 2s, scale: { peers: 2 } }]', 7],
  ['config: { listed: 5 }\nfaults: { at: 1s, join: 4 }', 5],
])('gossip with %j lists and starts %i peers', (keys, peers) => {
  const simulation = new Simulation(planWith(keys));
  simulation.run();
  expect([simulation.plan.config.peers, simulation.world.size]).toEqual([peers, peers]);
});

test('gossip has room for the joins of churn', () => {
  const simulation = new Simulation(planWith('churn: { joins: 1/s }'));
  simulation.run();
  expect(simulation.churn).toMatchObject([{ notJoined: 0 }]);
  expect(simulation.world.size).toBeGreaterThan(3);
});
