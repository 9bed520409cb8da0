/** Statistics of durations. They take the same memory however long the run is. */
export interface Tally {
  readonly count: number;
  readonly sumUs: number;
  readonly minUs: number;
  readonly maxUs: number;
}

export const EMPTY_TALLY: Tally = { count: 0, sumUs: 0, minUs: 0, maxUs: 0 };

export function count(tally: Tally, us: number): Tally {
  if (tally.count === 0) return { count: 1, sumUs: us, minUs: us, maxUs: us };
  return {
    count: tally.count + 1,
    sumUs: tally.sumUs + us,
    minUs: Math.min(tally.minUs, us),
    maxUs: Math.max(tally.maxUs, us),
  };
}

/** Only what was counted after `earlier`. Minimum and maximum are still those of the whole run. */
export function since(earlier: Tally, tally: Tally): Tally {
  return { ...tally, count: tally.count - earlier.count, sumUs: tally.sumUs - earlier.sumUs };
}

/** The mean, or 0 if nothing was counted. */
export function meanUs(tally: Tally): number {
  return tally.count === 0 ? 0 : tally.sumUs / tally.count;
}
