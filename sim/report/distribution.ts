/** Distributions of what was measured. */
import { type Histogram, histogramOf } from './histogram.ts';

/** The percentiles of a report, in tenths of a percent. */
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

export type Percentile = keyof typeof PERCENTILES;

/** Percentiles are by nearest rank. */
export interface DistributionReport extends Readonly<Record<Percentile, number>> {
  readonly count: number;
  readonly mean: number;
  /** Standard deviation; 0 for one value. */
  readonly deviation: number;
  readonly min: number;
  readonly max: number;
  readonly histogram: Histogram;
}

/**
 * The distribution of a list of values; null if it is empty. Sorts a typed array in place.
 * @param name the name of the measure, for the message.
 * @throws RangeError for a value that is not a finite number.
 */
export function distributionOf(list: readonly number[] | Float64Array, name = ''): DistributionReport | null {
  const values = list instanceof Float64Array ? list : Float64Array.from(list);
  const count = values.length;
  if (count === 0) return null;
  let sum = 0;
  for (let i = 0; i < count; i++) sum += values[i];
  if (!Number.isFinite(sum)) {
    const wrong = values.find((value) => !Number.isFinite(value)) ?? sum;
    throw new RangeError(`"${name}" was measured as ${wrong}`);
  }
  const mean = sum / count;
  let squares = 0;
  for (let i = 0; i < count; i++) squares += (values[i] - mean) * (values[i] - mean);
  const sorted = values.sort();
  const percentile = (tenths: number) => sorted[Math.max(0, Math.ceil((count * tenths) / 1000) - 1)];
  return {
    count,
    mean,
    deviation: Math.sqrt(squares / Math.max(1, count - 1)),
    min: sorted[0],
    p1: percentile(PERCENTILES.p1),
    p5: percentile(PERCENTILES.p5),
    p10: percentile(PERCENTILES.p10),
    p25: percentile(PERCENTILES.p25),
    p50: percentile(PERCENTILES.p50),
    p75: percentile(PERCENTILES.p75),
    p90: percentile(PERCENTILES.p90),
    p95: percentile(PERCENTILES.p95),
    p99: percentile(PERCENTILES.p99),
    'p99.9': percentile(PERCENTILES['p99.9']),
    max: sorted[count - 1],
    histogram: histogramOf(sorted),
  };
}
