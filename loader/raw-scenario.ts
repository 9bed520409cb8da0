/**
 * For `hunt` and `shrink`, which vary a scenario as raw data. Errors keep their source locations.
 */

import { formatProblems, parseRawScenario } from '../sim/scenario/load.ts';
import type { RawMap } from '../sim/scenario/syntax/raw.ts';
import { runPlan, ScenarioError } from '../sim/tools/runs/run.ts';
import type { Source } from './load.ts';
import { InputError } from './process/errors.ts';

export function toRawScenario({ file, text, overrides }: Source): RawMap {
  const raw = parseRawScenario(text, { file, overrides });
  if (!raw.ok) throw new InputError(formatProblems(raw.problems, text));
  // The controls of `play:` would not fit a varied scenario.
  const { play: _, ...scenario } = raw.scenario as RawMap;
  return scenario;
}

/** Takes about a second. */
const MAX_EVENTS = 300_000;

/**
 * Runs the beginning, because a system reports some setup errors only then. Null if there is none.
 */
export function findSetupError({ file, plan, text }: Source): InputError | null {
  try {
    runPlan(plan, { atMost: MAX_EVENTS });
    return null;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const problems = error.problems.map((problem) => ({ ...problem, file }));
    return new InputError(formatProblems(problems, text));
  }
}
