/** The oracle is a correct protocol: no variation of a fair scenario, and no smaller one, may fail it. */
import { expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import { createHuntBase, scenarioForSeed } from '../../../../sim/tools/hunt/variation/swarm.ts';
import { planFromRaw, runScenario } from '../../../../sim/tools/runs/run.ts';
import { eventBudget } from '../../../../sim/tools/runs/time-limit.ts';
import { firstFailure, Shrinker } from '../../../../sim/tools/shrink/shrinker.ts';
import { saboteurs } from '../../../support/systems/saboteurs.ts';

const systems = new Map([['saboteurs', saboteurs]]);
const settled = (requirement: string) => ({ expect: [{ settled: requirement }] });
const isolate = { nodes: 'any', for: '5s' };
const SCENARIO = {
  system: 'saboteurs',
  nodes: 2,
  duration: '50s',
  workload: [{ ask: { rate: '1/s', until: '30s' } }],
  faults: [{ at: '25s', isolate }],
  ...settled('stable within 8s of the last fault'),
};
const fails = (scenario) => runScenario(scenario, { systems }).failures.length > 0;
const BUG = { config: { sabotage: 'never retries' } };

function countFailures(more: object): number {
  const scenario = { ...SCENARIO, ...more };
  const base = createHuntBase(scenario, planFromRaw(scenario, systems));
  return indices(7).filter((index) => fails(scenarioForSeed(base, String(index + 1), systems))).length;
}

const SHAPES = [
  ['a workload that ends with the fault', {}],
  ['a workload that ends after the fault', { faults: [{ at: '21s', isolate }] }],
  ['a workload with a count', { workload: [{ ask: { rate: '1/s', count: 28 } }] }],
  ['a script', { workload: [], script: ['2s', '27s', '29s'].map((at) => ({ at, ask: { node: 0 } })) }],
  ['reads that go on', { workload: [...SCENARIO.workload, { read: { rate: '1/s', until: '49s' } }] }],
  ['faults under hunt', { hunt: { faults: [{ isolate }] } }],
] as const;

test.each(SHAPES)('a hunt passes a correct protocol with %s', (_, more) => {
  expect(countFailures(more)).toBe(0);
});

test('a hunt still finds a protocol that does not converge', () => {
  expect(countFailures(BUG)).toBeGreaterThan(0);
});

test('a deadline that was written inside the workload stays there', () => {
  expect(countFailures({ faults: [{ at: '1s', isolate }] })).toBeGreaterThan(0);
});

test.each([
  ...SHAPES.slice(0, 5),
  ['a deadline after quiescence', settled('stable within 8s of quiescence')],
  ['a deadline at the end', settled('stable by 50s')],
])('the shrunk scenario passes with the fix: %s', async (_, more) => {
  const options = { systems, hasTime: eventBudget(100_000) };
  const failing = firstFailure({ ...SCENARIO, ...more, ...BUG }, options);
  const small = await new Shrinker(failing, options).run();
  expect(small.cost).toBeLessThan(failing.cost);
  expect(fails({ ...small.scenario, config: {} })).toBe(false);
});
