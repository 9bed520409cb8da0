import { memoize } from '../../sim/base/collections.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import { operationsReport } from '../../sim/report/operations.ts';
import { hasDiedOut, hasNoSuccess } from '../../sim/report/pending.ts';
import { evaluateExpectations } from '../../sim/report/results.ts';
import { expectsProgress } from '../../sim/scenario/deadlines.ts';

/** A browser has no `process`. */
const host = globalThis as { process?: { emitWarning?(text: string, type: string): void } };

const shownFor = memoize((_system: object) => new Set<string>());

/** Prints each warning once for a system, because a test may run it thousands of times. */
export function warnOnce(warnings: readonly string[], system: object): void {
  const shown = shownFor(system);
  for (const warning of warnings) {
    if (!shown.has(warning)) host.process?.emitWarning?.(warning, 'PeerscopeWarning');
    shown.add(warning);
  }
}

/** Warns if a run has stalled, and the test does not check progress. */
export function progressWarnings(simulation: Simulation): readonly string[] {
  if (!simulation.finished || expectsProgress(simulation.plan)) return [];
  const operations = operationsReport(simulation);
  const advice = `and nothing checks progress: add 'progress' to "eventually"`;
  if (hasNoSuccess(operations)) return [`No operation succeeded in a run, ${advice}`];
  if (hasDiedOut(simulation)) return [`No process was running at the end of a run, ${advice}`];
  return operations.some(({ overdue }) => overdue) ? [`A run ended with overdue operations, ${advice}`] : [];
}

/** A warning for each expectation that holds vacuously in this run. */
export function vacuityWarnings(simulation: Simulation): readonly string[] {
  return evaluateExpectations(simulation, { ...NO_METRICS, operations: operationsReport(simulation) }).flatMap(
    ({ text, couldNotFail }) => (couldNotFail === null ? [] : `"${text}" could not have failed: ${couldNotFail}`),
  );
}

/** `fuzz` expects only properties. */
const NO_METRICS = { verdicts: new Set<string>(), measures: [], values: [], measured: { fromUs: 0, untilUs: 0 } };
