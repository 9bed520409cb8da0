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
  if (!method.isShare || difference === null || difference.runs < 2) return difference;
  const sideOf = (side: 0 | 1) => {
    const outcomes = both.map((pair) => pair[side]);
    return computeEstimate(outcomes, method) as Estimate & MeanWithInterval;
  };
  const [one, other] = [sideOf(0), sideOf(1)];
  return { ...difference, ...intervalFields(differenceInterval(one, other, correlationOf(one, other, difference))) };
}

/** Solves Var(X − Y) = Var(X) + Var(Y) − 2·Cov(X, Y) for the correlation. */
function correlationOf(...[one, other, difference]: readonly Estimate[]): number {
  const [a, b, c] = [one, other, difference].map(({ deviation }) => deviation ?? 0);
  return a * b === 0 ? 0 : (a * a + b * b - c * c) / (2 * a * b);
}
