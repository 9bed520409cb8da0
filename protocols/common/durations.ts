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

/** All waits for one kind of event, also those that it has not ended. */
export interface Waits {
  readonly ended: DurationStats;
  readonly open: readonly { readonly sinceUs: number }[];
  /** How many were given up, as by a peer that shuts down instead of failing over. */
  readonly abandoned?: number;
}

interface Moment {
  readonly nowUs: number;
  readonly config: Versioned;
}

/** A mean that lacks this share of its waits describes only the survivors. */
const NOTABLE_SHARE = 0.1;

/** A young wait is normal at the end of a run. One that is older than `limitUs` is missing. */
function countMissing({ ended, open, abandoned = 0 }: Waits, { nowUs, config }: Moment, limitUs = ended.maxUs): number {
  const overdue = open.filter(({ sinceUs }) => nowUs - sinceUs > limitUs).length;
  return overdue + (isCorrected(config, 'missingCasesCount') ? abandoned : 0);
}

/** NaN if nothing waited, and Infinity (censored) if a notable share of the waits is missing. */
export function meanWaitUs(waits: Waits, now: Moment): number {
  const { count, maxUs } = waits.ended;
  // The fewer waits have ended, the more a normal one may exceed the longest of them.
  const limitUs = count === 0 ? now.nowUs / 2 : maxUs * (1 + 2 / count);
  const missing = isCorrected(now.config, 'missingCasesCount') ? countMissing(waits, now, limitUs) : 0;
  return missing > NOTABLE_SHARE * (missing + count) ? Infinity : meanUs(waits.ended);
}

/** NaN if nothing waited, and Infinity (censored) if any wait is missing. */
export function longestWaitUs(waits: Waits, now: Moment): number {
  if (isCorrected(now.config, 'metricsNeedSamples') && countMissing(waits, now) > 0) return Infinity;
  return waits.ended.count === 0 ? Number.NaN : waits.ended.maxUs;
}
