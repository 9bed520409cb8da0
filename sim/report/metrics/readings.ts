/** The statistics of a gauge over a window of time. */

import { firstIndex, sumOf } from '../../base/collections.ts';
import type { TimeWindow } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { type DistributionReport, summarizeDistribution } from './distribution.ts';

interface Reading {
  readonly value: number;
  /** The length of its period. */
  readonly us: number;
}

/** Each reading counts as much as the time that it stands for. Null if the window has none. */
export function summarizeReadings(
  name: string,
  { gaugeReadings, plan, observers }: Simulation,
  window: TimeWindow,
): DistributionReport | null {
  const { timesUs } = gaugeReadings;
  const find = (us: number) => firstIndex(timesUs.length, (index) => timesUs[index] >= us);
  const first = find(window.fromUs);
  const values = (gaugeReadings.values.get(name) ?? []).slice(first, find(window.untilUs));
  if (plan.isSampleWritten) return summarizeDistribution(values.filter(Number.isFinite));
  const { schedule } = observers.readings;
  const readings = values
    .map((value, index) => ({ value, us: schedule(first + index + 1) - schedule(first + index) }))
    .filter(({ value }) => Number.isFinite(value))
    .sort((a, b) => a.value - b.value);
  const spread = summarizeDistribution(spreadEvenly(readings));
  if (spread === null) return null;
  const [min, max] = [readings[0].value, readings[readings.length - 1].value];
  // The sum starts from the minimum, so that the mean of a constant gauge is exact.
  const mean = min + sumOf(readings, ({ value, us }) => (value - min) * us) / sumOf(readings, ({ us }) => us);
  return { ...spread, min, max, mean };
}

/** As many values as readings, each of which stands for the same time. */
function spreadEvenly(readings: readonly Reading[]): readonly number[] {
  const stepUs = sumOf(readings, ({ us }) => us) / readings.length;
  const values: number[] = [];
  let endUs = 0;
  for (const { value, us } of readings) {
    endUs += us;
    while ((values.length + 0.5) * stepUs < endUs) values.push(value);
  }
  return values;
}
