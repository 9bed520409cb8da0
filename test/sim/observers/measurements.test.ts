import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine } from '../../../sim/engine/engine.ts';
import { Simulation } from '../../../sim/index.ts';
import { anyParts, randomPlan } from '../../support/engine/random-plans.ts';
import { planFor, withProperty } from '../../support/engine/scripted-runs.ts';
import { runs } from '../../support/long.ts';

test('a run is the same with all observers and with none', async () => {
  await fc.assert(
    fc.property(anyParts, (parts) => {
      const plan = randomPlan(parts);
      const observed = new Simulation(plan, { observer: {}, recoveries: true });
      observed.run();
      const bare = new Engine(plan, {});
      bare.begin();
      bare.advance(plan.durationUs, Infinity);
      expect([bare.events, bare.fingerprint.text]).toEqual([observed.events, observed.fingerprint]);
    }),
    { numRuns: runs(20) },
  );
});

test.each([
  ['tracing', {}, { observer: {} }],
  ['monitors', withProperty(() => null), {}],
  ['edgeChecks', withProperty(() => null), {}],
])('%s is attached only to a run that needs it', (name, spec, options) => {
  expect(new Simulation(planFor({})).snapshot().observers).not.toHaveProperty(name);
  expect(new Simulation(planFor(spec), options).snapshot().observers).toHaveProperty(name);
});
