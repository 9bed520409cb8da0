/** How often each cell of a study is run. */
import type { Estimate } from './statistics.ts';

export interface Repeat {
  readonly atLeast: number;
  readonly atMost: number;
  /** Stop when each interval reaches at most this share of the mean to either side; null for never. */
  readonly within: number | null;
}

/**
 * The number of runs that a cell needs, as far as its finished runs tell. It looks at the results
 * only after certain numbers of runs, always in the order of seeds. So the answer does not depend on
 * which run ended first. Few looks also keep the intervals honest: to stop at the first narrow
 * interval would prefer those that are narrow by chance.
 *
 * @param finished the number of runs before the first unfinished one.
 * @param estimatesOf what the first runs say of each measure.
 */
export function runsNeeded(
  repeat: Repeat,
  finished: number,
  estimatesOf: (runs: number) => readonly (Estimate | null)[],
): number {
  const { within, atMost } = repeat;
  const isEnough = (runs: number) =>
    within === null || runs > finished || estimatesOf(runs).every((estimate) => isPrecise(estimate, within));
  return interimAnalyses(repeat).find(isEnough) ?? atMost;
}

/** After `atLeast` runs, then each time after half as many again. */
function interimAnalyses({ atLeast, atMost }: Repeat): readonly number[] {
  const runs = [atLeast];
  for (let next = atLeast + 1; next < atMost; next++) if (next >= 1.5 * runs[runs.length - 1]) runs.push(next);
  return runs;
}

function isPrecise(estimate: Estimate | null, within: number): boolean {
  // A cell without values will not get any by more runs.
  if (estimate === null) return true;
  const { mean, low, high, unended } = estimate;
  // If nothing has happened yet, it may still happen. And a time without an end has no mean.
  if (mean === null || low === null || high === null || mean === 0 || unended > 0) return false;
  return Math.max(mean - low, high - mean) <= within * Math.abs(mean);
}
