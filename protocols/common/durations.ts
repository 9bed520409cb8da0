import { isCorrected, type Versioned } from '../../sim/protocol.ts';
import { ratio } from './numbers.ts';

/** Statistics of durations. They take the same memory however long the run is. */
export interface DurationStats {
  readonly count: number;
  readonly sumUs: number;
  readonly minUs: number;
  readonly maxUs: number;
}

export const NO_DURATIONS: DurationStats = { count: 0, sumUs: 0, minUs: 0, maxUs: 0 };

export function addDuration(tally: DurationStats, us: number): DurationStats {
  if (tally.count === 0) return { count: 1, sumUs: us, minUs: us, maxUs: us };
  return {
    count: tally.count + 1,
    sumUs: tally.sumUs + us,
    minUs: Math.min(tally.minUs, us),
    maxUs: Math.max(tally.maxUs, us),
  };
}

/** Only what was counted after `earlier`. Minimum and maximum are still those of the whole run. */
export function durationsSince(earlier: DurationStats, tally: DurationStats): DurationStats {
  return { ...tally, count: tally.count - earlier.count, sumUs: tally.sumUs - earlier.sumUs };
}

export const meanUs = ({ sumUs, count }: DurationStats) => ratio(sumUs, count);

export const shortestUs = ({ minUs, count }: DurationStats) => (count === 0 ? Number.NaN : minUs);

/**
 * The maximum; NaN if nothing was counted, and Infinity if the longest wait has not ended.
 * @param waiting what has begun and not ended.
 */
export function longestUs(
  { maxUs, count }: DurationStats,
  waiting: readonly { readonly sinceUs: number }[],
  { nowUs, config }: { readonly nowUs: number; readonly config: Versioned },
): number {
  if (isCorrected(config, 'metricsNeedSamples') && waiting.some(({ sinceUs }) => nowUs - sinceUs > maxUs))
    return Infinity;
  return count === 0 ? Number.NaN : maxUs;
}
