/**
 * Ranks of sorted values. They also work for times that did not end, such as that of a ring that
 * never healed: these are infinite, so they are larger than all others.
 */
import { exp, ln } from '../../sim/random/exact.ts';
import type { ConfidenceInterval } from './intervals.ts';

/**
 * A 95 % interval for the median, whatever the distribution: two values with the same rank from
 * below and from above. Null for fewer than six values, which are too few for any.
 */
export function medianInterval(sorted: Float64Array): ConfidenceInterval | null {
  const rank = lowerRank(sorted.length);
  return rank === 0 ? null : [sorted[rank - 1], sorted[sorted.length - rank]];
}

/**
 * Each value is below the median with probability ½. So the number below it has a binomial
 * distribution, and this is its quantile for 2.5 %.
 */
function lowerRank(count: number): number {
  let logOfChance = -count * Math.LN2;
  let chance = 0;
  for (let below = 0; ; below++) {
    chance += exp(logOfChance);
    if (chance > 0.025) return below;
    logOfChance += ln((count - below) / (below + 1));
  }
}
