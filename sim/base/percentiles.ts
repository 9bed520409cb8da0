/** The percentiles that reports have and scenarios can bound, in tenths of a percent. */
export const PERCENTILES = {
  p1: 10,
  p5: 50,
  p10: 100,
  p25: 250,
  p50: 500,
  p75: 750,
  p90: 900,
  p95: 950,
  p99: 990,
  'p99.9': 999,
} as const;

/** The name of a percentile, such as `p99`. */
export type Percentile = keyof typeof PERCENTILES;

/** A percentile of values in ascending order, by nearest rank; `NaN` if there are none. */
export function percentile(sorted: ArrayLike<number>, name: Percentile): number {
  return sorted[Math.ceil((sorted.length * PERCENTILES[name]) / 1000) - 1] ?? Number.NaN;
}
