import { expect, test } from 'vitest';
import { onlyFailing } from '../../../sim/hunt/counterexamples.ts';
import { runScenario } from '../../../sim/hunt/run.ts';
import { scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import type { System } from '../../../sim/index.ts';
import { firstFailure, readingCost, Shrinker } from '../../../sim/shrink/shrinker.ts';
import { hunted, scenario, systems } from '../../support/cli/commands.ts';

/** Chord, and the number of inputs that its peers have handled. */
function countingChord() {
  const count = { inputs: 0 };
  const chord = systems.get('chord') as System;
  const { peer } = chord.roles;
  const handle: typeof peer.machine.handle = (state, input, ctx) => {
    count.inputs++;
    return peer.machine.handle(state, input, ctx);
  };
  const roles = { ...chord.roles, peer: { ...peer, machine: { ...peer.machine, handle } } };
  return { count, counting: new Map<string, System>([['chord', { ...chord, roles }]]) };
}

// A ring that splits in 9,659 events, so that a run or writing out its churn takes longer than the rest of the limit.
const drawn = scenarioForSeed(hunted(scenario('hunt/chord.yaml')), '10', systems);
const split = onlyFailing(drawn, { property: 'at most one ring' });

test.each([3_000, 20_000, 50_000, 80_000])('after %i inputs, with a scenario that fails', async (limit) => {
  const { count, counting } = countingChord();
  const failing = firstFailure(split, { systems, hasTime: () => true });
  if (failing === null) throw new Error('it does not fail');
  const best = await new Shrinker(failing, { systems: counting, hasTime: () => count.inputs < limit }).run();
  expect(count.inputs).toBeGreaterThanOrEqual(limit);
  expect(count.inputs).toBeLessThan(limit + 1_500);
  expect(runScenario(best.scenario, { systems }).failures.map(({ key }) => key)).toContain(failing.failure.key);
});

test.each([
  ['events', {}, 7],
  ['each value, and its digits', { seed: 'x', duration: '1.25s' }, 7 + 25 + 28],
  ['churn and workload', { churn: [{}, {}], workload: [{}] }, 7 + 60_000],
  ['a fault by rate', { faults: [{ rate: 'x' }, { at: 'x' }] }, 7 + 20_000 + 50],
  ['a join without a name', { faults: [{ join: 1 }, { join: { id: 1 } }, { join: 2 }] }, 7 + 200 + 78],
  ['a distribution in the network', { network: { latency: { exponential: '1s' }, loss: 0 } }, 7 + 100 + 52],
  ['each one in the settings', { config: { a: { exponential: '1s' }, b: { c: { exponential: '1s' } } } }, 7 + 200 + 52],
])('the cost counts %s', (_, scenario, cost) => {
  expect(readingCost({ seed: [], ...scenario }, 7)).toBe(cost);
});

test('a scenario without a seed costs as much as with the seed 1', () => {
  expect([readingCost({}, 0), readingCost({ seed: '1' }, 0), readingCost({ seed: '12' }, 0)]).toEqual([26, 26, 27]);
});
