import fc from 'fast-check';
import { expect, test } from 'vitest';
import { onlyFailing } from '../../../sim/hunt/counterexamples.ts';
import { runScenario } from '../../../sim/hunt/run.ts';
import { scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import type { System } from '../../../sim/index.ts';
import { firstFailure, readingCost, Shrinker } from '../../../sim/shrink/shrinker.ts';
import { hunted, plainOf, scenario, systems } from '../../support/cli/commands.ts';
import { SYSTEMS } from '../../support/load-text.ts';
import { eachNth, runs } from '../../support/long.ts';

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

test.each(eachNth(2, [3_000, 20_000, 50_000, 80_000]))(
  'the shrinker stops soon after %i inputs, with a scenario that fails',
  async (limit) => {
    const { count, counting } = countingChord();
    const failing = firstFailure(split, { systems, hasTime: () => true });
    if (failing === null) throw new Error('it does not fail');
    const best = await new Shrinker(failing, { systems: counting, hasTime: () => count.inputs < limit }).run();
    expect(count.inputs).toBeGreaterThanOrEqual(limit);
    expect(count.inputs).toBeLessThan(limit + 1_500);
    expect(runScenario(best.scenario, { systems }).failures.map(({ key }) => key)).toContain(failing.failure.key);
  },
);

test.each([
  ['more values', {}, { nodes: 3 }],
  ['more digits', { duration: '1s' }, { duration: '1.25s' }],
  ['a longer seed', { seed: '1' }, { seed: '12' }],
  ['churn', { faults: new Array(20).fill({ at: '1s', crash: 'n1' }) }, { churn: [{ crashes: '1/s' }] }],
  ['a workload', { script: new Array(20).fill({ at: '1s', greet: 'n1' }) }, { workload: [{ greet: '1/s' }] }],
  ['a fault by rate', { faults: new Array(20).fill({ at: '1s' }) }, { faults: [{ rate: '1/s' }] }],
  ['a join without a name', { faults: [{ join: { id: 1 } }] }, { faults: [{ join: 1 }] }],
  ['a distribution in the network', { network: { latency: '1s' } }, { network: { latency: { exponential: '1s' } } }],
  ['a distribution in the settings', { config: { a: { b: '1s' } } }, { config: { a: { b: { exponential: '1s' } } } }],
])('a scenario is harder to read with %s', (_, easier, harder) => {
  expect(readingCost(harder, 7)).toBeGreaterThan(readingCost(easier, 7));
});

test('a scenario is harder to read with more events', () => {
  expect(readingCost({}, 8)).toBeGreaterThan(readingCost({}, 7));
});

test('a scenario without a seed costs as much as with the seed 1', () => {
  expect(readingCost({}, 0)).toBe(readingCost({ seed: '1' }, 0));
});

const failingScenarios = fc
  .record({
    seed: fc.nat(999),
    nodes: fc.integer({ min: 2, max: 5 }),
    atMs: fc.integer({ min: 1, max: 3_999 }),
    latency: fc.constantFrom('10ms', '1s', '{ exponential: 200ms }'),
    noise: fc.subarray(['churn: { joins: 0.5/s, until: 3s }', 'workload: { greet: { rate: 2/s } }']),
  })
  .map(({ seed, nodes, atMs, latency, noise }) =>
    plainOf(`{ system: greeters, duration: 4s, seed: ${seed}, nodes: ${nodes}, network: { latency: ${latency} },
      faults: [ { at: ${atMs}ms, crash: any } ], expect: [ all are up: always ], ${noise.join(', ')} }`),
  );

test('whenever the time ends, each improvement is easier to read and has the same failure', async () => {
  const property = fc.asyncProperty(failingScenarios, fc.nat(80), async (original, maxRuns) => {
    const first = firstFailure(original, { systems: SYSTEMS, hasTime: () => true })!;
    let last = first;
    const shrinker: Shrinker = new Shrinker(first, {
      systems: SYSTEMS,
      hasTime: () => shrinker.runs < maxRuns,
      onBetter(better) {
        expect(better.cost).toBeLessThan(last.cost);
        expect(runScenario(better.scenario, { systems: SYSTEMS }).failures).toMatchObject([{ key: first.failure.key }]);
        last = better;
      },
    });
    expect(await shrinker.run()).toBe(last);
    expect(shrinker.runs).toBeLessThanOrEqual(maxRuns);
  });
  await fc.assert(property, { numRuns: runs(24) });
});
