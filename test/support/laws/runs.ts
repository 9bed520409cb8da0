/** Runs the scenarios of `scenarios.ts`, and compares two runs. */
import { type Run, simulate } from '../../../lib/test/simulate.ts';
import { systems } from '../../../protocols/registry.ts';
import { indices } from '../../../sim/base/collections.ts';
import { CASE_FACTOR, isFull, isLong } from '../long.ts';
import type { Entry, LawScenario } from './scenarios.ts';

/** Seeds for `drawCase`: one of each system in the short tests, three in the long ones, and ten in all tests. */
export const SEEDS: readonly number[] = indices(5 * (isFull ? 10 : isLong ? 3 : 1) * CASE_FACTOR).map((i) => i + 1);

/** A run at time 0. */
export function start({ system, ...scenario }: LawScenario): Run {
  return simulate(systems.get(system), { ...scenario, strict: false });
}

export function play(scenario: LawScenario): Run {
  return start(scenario).finish();
}

/** The scenario with more entries in one of its lists. */
export function add(scenario: LawScenario, key: string, ...entries: readonly Entry[]): LawScenario {
  return { ...scenario, [key]: [...((scenario[key] as readonly Entry[] | undefined) ?? []), ...entries] };
}
