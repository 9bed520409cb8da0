/** Searches for a failing run, and shrinks it. The same seed gives the same result on any host. */

import type { Simulation } from '../../sim/engine/simulation.ts';
import { planFromRaw, runScenario } from '../../sim/hunt/run.ts';
import { type HuntBase, scenarioForSeed } from '../../sim/hunt/swarm.ts';
import { eventBudget, type HasTime, unlessOutOfTime } from '../../sim/hunt/time-limit.ts';
import type { System } from '../../sim/protocol.ts';
import type { RawMap } from '../../sim/scenario/syntax/raw.ts';
import type { FailingScenario } from '../../sim/shrink/candidate.ts';
import { firstFailure, Shrinker } from '../../sim/shrink/shrinker.ts';
import { type FailureReport, findTraceSteps, reportFailure } from '../../sim/why/causal-trace.ts';

type Systems = ReadonlyMap<string, System>;

export interface FuzzFailure extends FailureReport {
  readonly seed: number;
  /** Before and after shrinking. */
  readonly original: FailingScenario;
  readonly small: FailingScenario;
}

/**
 * @param hasTime limits only the search, not the shrinking.
 * @param inspect gets each run after its last event.
 * @returns null if no seed fails.
 */
export async function findFailure(
  base: HuntBase,
  seeds: Iterable<number>,
  systems: Systems,
  hasTime: HasTime,
  inspect: (seed: number, simulation: Simulation) => void,
): Promise<FuzzFailure | null> {
  for (const seed of seeds) {
    if (!hasTime()) return null;
    const scenario = scenarioForSeed(base, String(seed), systems);
    const outcome = unlessOutOfTime(() =>
      runScenario(scenario, { systems, strict: true, hasTime, inspect: (run) => inspect(seed, run) }),
    );
    if (outcome === null) return null;
    if (outcome.failures.length > 0) return shrinkAndExplain(scenario, seed, systems);
    await yieldToRunner();
  }
  return null;
}

/** Lets the test runner do other work between two runs. */
const yieldToRunner = () => new Promise<void>((resolve) => setImmediate(resolve));

async function shrinkAndExplain(scenario: RawMap, seed: number, systems: Systems): Promise<FuzzFailure> {
  const original = firstFailure(scenario, { systems, hasTime: () => true });
  if (original === null) throw new Error(`seed ${seed} fails only sometimes, so the system is not deterministic`);
  const small = await new Shrinker(original, { systems, hasTime: budget(), turn: yieldToRunner }).run();
  const plan = planFromRaw(small.scenario, systems);
  const traced = unlessOutOfTime(() => findTraceSteps(plan, small.failure, budget()));
  return { seed, original, small, ...reportFailure(plan, small.failure, traced, budget()) };
}

/** Events for all runs together. */
const budget = () => eventBudget(3_000_000);
