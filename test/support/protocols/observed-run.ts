// Runs the scenario of one case of a model-based test, and gives the test what it may look at.

import { expect } from 'vitest';
import { type ProtocolTypes, Simulation } from '../../../sim/index.ts';
import { type Call, describeCall } from './calls.ts';
import { listCovered } from './coverage.ts';
import type { AnySystem } from './runs.ts';
import { planFromObject, type Scenario } from './scenarios.ts';

export interface ObservedRun<P extends ProtocolTypes> {
  /** All operations, in the order in which they began. */
  readonly calls: readonly Call<P>[];
  /** For the network's counters and the names of processes. A model reads no state of a node. */
  readonly simulation: Simulation<P>;
  /** Records that the run has reached one of the situations in the guarantee's `sometimes`. */
  saw(situation: string): void;
  /** Asserts that the verdict of the system's judge is good if, and only if, the model accepts the call. */
  expectJudgeAgrees(call: Call<P>, isCorrect?: boolean): void;
  /** Asserts that these properties of the system's judge hold at the end of the run. */
  expectHoldsAtEnd(...properties: string[]): void;
  /** Asserts that no property under the scenario's `expect` was ever violated. */
  expectNoViolation(): void;
}

/** @param seen collects the situations that the run reaches, and the settings, roles and conditions that it covers. */
export function observeRun<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  scenario: Scenario,
  seen: Set<string>,
): ObservedRun<P> {
  const simulation = new Simulation(planFromObject(system, scenario), { gauges: false, samples: false });
  const initialSize = simulation.world.size;
  simulation.run();
  for (const name of listCovered(simulation, initialSize)) seen.add(name);
  const { history, world, judged, monitors } = simulation;
  expect(simulation.ended.forgotten, 'operations that the history has dropped').toBe(0);
  return {
    simulation,
    calls: history.map((record) => ({ ...record, node: world.process(record.issuer).name, isChecked: false })),
    saw: (situation) => void seen.add(situation),
    expectJudgeAgrees(call, isCorrect = true) {
      const { verdict = 'pending', why = '' } = call.judgement ?? {};
      if ((system.judge.verdicts[verdict]?.good === true) === isCorrect) return;
      expect.fail(`The judge disagrees with the model about ${describeCall(call)}: ${verdict}. ${why}`);
    },
    expectHoldsAtEnd(...properties) {
      for (const name of properties) expect(system.properties[name].check(world, judged as J), name).toBe(null);
    },
    expectNoViolation() {
      expect(monitors.length, 'properties under `expect`').toBeGreaterThan(0);
      for (const { name, firstViolation } of monitors) expect(firstViolation, name).toBe(null);
    },
  };
}
