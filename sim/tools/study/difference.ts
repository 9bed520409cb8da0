/** The paired difference of two cells. */
import { differenceInterval, type MeanWithInterval } from './intervals.ts';
import { computeEstimate, DEFAULT_METHOD, type Estimate, intervalFields, type RunObservation } from './statistics.ts';

/**
 * The mean of `these` minus `those`. Both have the same seeds in the same order (common random
 * numbers), so the interval is narrower than for independent samples.
 */
export function estimateDifference(
  these: readonly RunObservation[],
  those: readonly RunObservation[],
  method = DEFAULT_METHOD,
): Estimate | null {
  const pairs = these.slice(0, those.length).map((one, run) => [one, those[run]] as const);
  const both = pairs.filter((pair) => pair.every(({ value }) => value !== null));
  const differences = both.map(([one, other]) => ({
    value: Number(one.value) - Number(other.value),
    trials: null,
    isUnended: false,
  }));
  const difference = computeEstimate(differences, { ...method, isShare: false });
  if (difference === null || difference.runs < 2) return difference;
  const hasTrials = method.isShare && both.flat().some(({ trials }) => Number(trials) > 1);
  if (isTie(difference) && !hasTrials && !method.isFormer)
    return { ...difference, low: null, high: null, halfWidth: null };
  if (!method.isShare) return difference;
  const sideOf = (side: 0 | 1) => {
    const outcomes = both.map((pair) => pair[side]);
    return computeEstimate(outcomes, method) as Estimate & MeanWithInterval;
  };
  const [one, other] = [sideOf(0), sideOf(1)];
  const newcombe = differenceInterval(one, other, correlationOf(one, other, difference));
  // Newcombe's interval takes the correlation of a few runs as exact, and Student's is too narrow if
  // failures are rare. Their union covers at least as often as each.
  const limit = [one, other].every(({ min, max }) => min >= 0 && max <= 1) ? 1 : Number.POSITIVE_INFINITY;
  const low = Math.max(-limit, Math.min(newcombe[0], Number(difference.low)));
  const high = Math.min(limit, Math.max(newcombe[1], Number(difference.high)));
  return { ...difference, ...intervalFields(method.isFormer ? newcombe : [low, high]) };
}

/** Two differences of small counts are often equal by chance. They then say nothing about the variance. */
function isTie({ runs, min, max }: Estimate): boolean {
  return runs === 2 && max - min < 1e-12 * Math.abs(max);
}

/** Solves Var(X − Y) = Var(X) + Var(Y) − 2·Cov(X, Y) for the correlation. */
function correlationOf(...[one, other, difference]: readonly Estimate[]): number {
  const [a, b, c] = [one, other, difference].map(({ deviation }) => deviation ?? 0);
  return a * b === 0 ? 0 : (a * a + b * b - c * c) / (2 * a * b);
}
