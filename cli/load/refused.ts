/** Finds mistakes that a system reports only during the run, with their places in the file. */
import { runPlan, ScenarioError } from '../../sim/hunt/trial.ts';
import { formatProblems } from '../../sim/scenario/load.ts';
import { InputError } from '../shell/errors.ts';
import type { Source } from './load.ts';

/** Takes about a second. */
const MOST_EVENTS = 300_000;

/** Runs the beginning of the user's own scenario; null if the system accepts it. */
export function refusedSource({ file, plan, text }: Source): InputError | null {
  try {
    runPlan(plan, { atMost: MOST_EVENTS });
    return null;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const problems = error.problems.map((problem) => ({ ...problem, file }));
    return new InputError(formatProblems(problems, text));
  }
}
