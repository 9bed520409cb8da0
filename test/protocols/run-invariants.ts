// What must hold in any run of any system, whatever its settings and faults.

import { expect } from 'vitest';
import { type Observer, type ProtocolTypes, planOf, type RunSummary, Simulation } from '../../sim/index.ts';
import { type AnySystem, type Parts, watching } from '../support/protocols/runs.ts';

const STOPS = 8;

/**
 * Makes a run, and asserts that no peer violates the contract or changes a frozen value, that the UIs can show the run at
 * several moments, and that it ends the same when it is made again, or continued from a checkpoint.
 */
export function checkRun<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  parts: Parts,
  observer: Observer | null = null,
) {
  const plan = planOf(system, { check: 'event', ...parts, expect: Object.keys(system.properties).map(watching) });
  const first = new Simulation<P>(plan, { freeze: true, observer });
  for (let stop = 1; stop <= STOPS; stop++) {
    first.runUntil(Math.floor((plan.durationUs * stop) / STOPS) - 1);
    expect(JSON.stringify(show(system, first, stop), withVisibleNaN)).not.toMatch(/NaN|undefined|\[object/);
  }
  first.run();
  expect(first.breakdown).toBe(null);

  const second = new Simulation<P>(plan);
  second.runUntil(Math.floor(plan.durationUs / 2));
  const checkpoint = second.snapshot();
  second.run();
  expect(resultsOf(system, second), 'the same run again').toEqual(resultsOf(system, first));
  second.restore(checkpoint);
  second.run();
  expect(resultsOf(system, second), 'after a restore').toEqual(resultsOf(system, first));
  return first;
}

const withVisibleNaN = (_key: string, value: unknown) => (Number.isNaN(value) ? 'NaN' : value);

/** All that the UIs ask of a system. Each stop selects another process. */
function show<P extends ProtocolTypes, J>(system: AnySystem<P, J>, simulation: Simulation<P>, stop: number): unknown {
  const { world, history } = simulation;
  const judged = simulation.judged as J;
  const selected = stop % world.size;
  const followed = history.findLast(({ outcome }) => outcome !== null) ?? null;
  const shown = Array.from({ length: world.size }, (_, address) => world.process(address));
  const focus = {
    selected,
    followed,
    shown,
    isHeld: stop % 2 === 0,
    arrows: [],
    answers: [],
    named: new Set<number>(),
  };
  return {
    gauges: system.gauges?.(world, judged),
    view: system.view(world, judged, { selected }),
    scene: system.scene?.(world, judged, focus),
    seenBy: system.seenBy?.(world, selected),
    state: system.describe?.state?.(world.process(selected).state, String),
    explanation: followed && system.explain?.(followed, world, judged),
    properties: Object.values(system.properties).map((one) => [one.check(world, judged), one.explain?.(world, judged)]),
  };
}

function resultsOf<P extends ProtocolTypes, J>(system: AnySystem<P, J>, simulation: Simulation<P>) {
  return {
    fingerprint: simulation.fingerprint,
    judgements: simulation.history.map(({ judgement }) => judgement),
    properties: simulation.watches.map(({ name, holds, sinceUs }) => ({ name, holds, sinceUs })),
    summary: system.summary?.(simulation.summary() as RunSummary<P, J>),
  };
}
