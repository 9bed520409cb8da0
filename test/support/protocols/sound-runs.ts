// What must hold in every run of every system, whatever its settings and faults.

import { expect } from 'vitest';
import { type ProtocolTypes, type RunSummary, Simulation } from '../../../sim/index.ts';
import { observableState } from '../engine/observable-state.ts';
import { type AnySystem, type RunOptions, watching } from './runs.ts';
import { arrowOf, focusOn, planFrom } from './scenarios.ts';

type Options = Pick<RunOptions, 'freeze' | 'observer'>;

/** How often a run is looked at. */
const MOMENTS = 12;

/** What a missing value leaves in a text for people. */
const HOLE = /undefined|NaN|\[object /;

/** Runs a scenario in short YAML to its end, with all properties watched. @throws on a contract violation. */
export function runScenario<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string): Simulation<P> {
  const simulation = start(system, scenario);
  simulation.run();
  return simulation;
}

function start<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  scenario: string,
  options: Options = {},
): Simulation<P> {
  const all = Object.keys(system.properties).map(watching);
  return new Simulation<P>({ ...planFrom(system, scenario), check: 'event', expect: all }, options);
}

/** The first violation of each of these properties, if it had one. */
export function violationsOf<P extends ProtocolTypes>(simulation: Simulation<P>, names: readonly string[]): string[] {
  return names.flatMap((name) => {
    const { firstViolation } = simulation.monitors.find((monitor) => monitor.name === name)!;
    return firstViolation === null ? [] : `${name}: ${firstViolation.violation.message}`;
  });
}

/** The operations that have ended with a bad verdict. */
export function badVerdicts<P extends ProtocolTypes>({ history, plan }: Simulation<P>): string[] {
  return history.flatMap(({ operation, judgement }) =>
    judgement === null || plan.system.judge.verdicts[judgement.verdict]?.good
      ? []
      : `${operation.kind} is ${judgement.verdict}: ${judgement.why}`,
  );
}

/**
 * Checks that a run has no contract violation, that the UIs can show each moment of it, and that it is
 * deterministic: the same when it is made again, and when it continues from a checkpoint.
 */
export function expectSoundRun<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  scenario: string,
  options: Options = {},
): Simulation<P> {
  const simulation = start(system, scenario, options);
  let checkpoint = simulation.snapshot();
  for (let moment = 1; moment < MOMENTS; moment++) {
    simulation.runUntil(Math.round((simulation.plan.durationUs * moment) / MOMENTS));
    expectPresentable(system, simulation, moment);
    if (moment === MOMENTS / 2) checkpoint = simulation.snapshot();
  }
  simulation.run();
  // A time that was never reached is infinite, and a metric without samples is NaN.
  const summary = system.summary?.(simulation.summary() as RunSummary<P, J>) ?? {};
  expect(Object.keys(summary).filter((name) => typeof summary[name] !== 'number')).toEqual([]);
  const end = observableState(simulation);
  expect(runScenario(system, scenario).fingerprint, 'a second run').toBe(simulation.fingerprint);
  simulation.restore(checkpoint);
  simulation.run();
  expect(observableState(simulation), 'after a restore').toEqual(end);
  return simulation;
}

/** Each moment has another selected process, and follows another operation. */
function expectPresentable<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  simulation: Simulation<P>,
  moment: number,
): void {
  const { world, history } = simulation;
  const judged = simulation.judged as J;
  const selected = moment % world.size;
  const focus = focusOn(world, {
    selected,
    followed: history.at(-1 - (moment % 3)) ?? null,
    isHeld: moment % 2 === 0,
    arrows: world.inFlight().map(({ from, to, message }) => arrowOf(from, to, message)),
  });
  const shown = {
    scene: system.scene?.(world, judged, focus),
    seenBy: system.seenBy?.(world, selected),
    inspector: system.describe?.state?.(world.process(selected).state),
    properties: Object.values(system.properties).map((one) => [one.check(world, judged), one.explain?.(world, judged)]),
    answers: history
      .filter(({ outcome }) => outcome !== null)
      .slice(-10)
      .map((record) => [record.judgement, system.explain?.(record, world, judged)]),
  };
  const text = JSON.stringify(shown, (_, value) => (Number.isNaN(value) ? 'NaN' : value));
  expect(text).not.toMatch(HOLE);
  expectFiniteOrUnmeasured(system.gauges?.(world, judged));
}

function expectFiniteOrUnmeasured(metrics: Readonly<Record<string, number>> = {}): void {
  expect(Object.entries(metrics).filter(([, value]) => !Number.isFinite(value) && !Number.isNaN(value))).toEqual([]);
}
