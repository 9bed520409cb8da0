import { expect, test } from 'vitest';
import { type Plan, Simulation } from '../../sim/index.ts';
import { materializeChurn, recordChurn } from '../../sim/shrink/materialize.ts';
import { plainOf, planOf } from '../support/cli/commands.ts';

/** When each peer was last started, and how often. */
function lives(plan: Plan): unknown {
  const simulation = new Simulation(plan);
  simulation.run();
  const { world } = simulation;
  return Array.from({ length: world.size }, (_, address) => {
    const { status, incarnation, startedAtUs } = world.process(address);
    return { status, incarnation, startedAtUs };
  });
}

test('sessions are written down as leaves, crashes and restarts: the same peers are there at the same times', () => {
  const sessions = plainOf(`
system: gossip
nodes: 6
duration: 5m
churn: { sessions: { length: { exponential: 1m }, downtime: 10s, crashes: 50% } }
`);
  const plan = planOf(sessions);
  const written = materializeChurn(
    sessions,
    recordChurn(plan, plan.durationUs, () => true),
  )!;
  expect(written.churn).toBeUndefined();
  expect(lives(planOf(written))).toEqual(lives(plan));
});
