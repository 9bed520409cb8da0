/** How often each cell of a study is run. */
import type { Estimate } from './statistics.ts';

export interface Repeat {
  readonly atLeast: number;
  readonly atMost: number;
  /**
   * Stop when the half-width of each interval is at most this fraction of the mean; null for never.
   */
  readonly within: number | null;
}

/**
 * The number of runs that a cell needs, judging by its finished runs. The results are analysed only
 * after certain numbers of runs, always in the order of seeds, so the answer does not depend on
 * which run ended first. Few interim analyses also limit the bias of optional stopping, which
 * prefers intervals that are narrow by chance.
 *
 * @param finished the number of runs before the first unfinished one.
 * @param estimatesOf the estimate of each measure from the first runs.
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

/** After `atLeast` runs, then whenever the number has grown by half. */
function interimAnalyses({ atLeast, atMost }: Repeat): readonly number[] {
  const runs = [atLeast];
  for (let next = atLeast + 1; next < atMost; next++) if (next >= 1.5 * runs[runs.length - 1]) runs.push(next);
  return runs;
}

function isPrecise(estimate: Estimate | null, within: number): boolean {
  // A cell without values will not get any by more runs.
  if (estimate === null) return true;
  const { mean, low, high, unended } = estimate;
  // A mean of 0 may hide a rare event, and censored times have no mean.
  if (mean === null || low === null || high === null || mean === 0 || unended > 0) return false;
  return Math.max(mean - low, high - mean) <= within * Math.abs(mean);
}
