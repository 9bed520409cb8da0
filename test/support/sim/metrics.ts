import type { Simulation } from '../../../sim/index.ts';
import { collectStatistics } from '../../../sim/report/metrics/statistics.ts';
import { measureMetric } from '../../../sim/report/metrics/value.ts';

/**
 * The value of a metric, or the mean of a distribution; undefined if the run has none.
 * @param name its key, and not its label.
 */
export function readMetric(simulation: Simulation, name: string): number | undefined {
  return measureMetric(simulation, collectStatistics(simulation), name, null).value ?? undefined;
}
