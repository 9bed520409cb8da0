/**
 * When gauges are read. A curve needs evenly spaced samples, and so their period follows from the
 * duration. A gauge's statistics must not: a longer run would step over a peak that a shorter one
 * finds. So they have their own readings, whose times depend only on the number of nodes. Their
 * periods grow with the time that has passed, so that both short and long runs have a useful number.
 */

import { firstIndex } from '../../base/collections.ts';
import { MILLISECOND } from '../../base/time.ts';
import { measuredTime } from '../../scenario/measured.ts';
import type { MetricQuery, Plan, TimeWindow } from '../../scenario/plan.ts';
import { countSamples, MAX_CURVE_SAMPLES } from '../../scenario/planning/defaults.ts';

/** The time at which a period begins, by its number from 0. */
export type Schedule = (period: number) => number;

type ReadPlan = Pick<
  Plan,
  'isSampleWritten' | 'nodes' | 'participants' | 'expect' | 'measure' | 'measureFromUs' | 'durationUs' | 'system'
>;

/** With this first period, the first minute has 100 readings, and the first hour 775. */
const FIRST_PERIOD_US = 6 * MILLISECOND;

export function scheduleCurves({ sampleUs }: Pick<Plan, 'sampleUs'>): Schedule {
  return (period) => period * sampleUs;
}

/**
 * Null if the scenario writes `sample`: the samples of the curves are then the readings too. A window
 * that contains no whole period could miss all readings, so its ends divide the periods further.
 */
export function scheduleReadings(plan: ReadPlan): Schedule | null {
  if (plan.isSampleWritten) return null;
  const thinning = MAX_CURVE_SAMPLES / countSamples(plan.nodes ?? plan.participants.length);
  const firstUs = Math.round(FIRST_PERIOD_US * thinning * thinning);
  const regular: Schedule = (period) => period * period * firstUs;
  const countBefore = (us: number) => Math.ceil(Math.sqrt(us / firstUs));
  const endsUs = listReadWindows(plan).flatMap(({ fromUs, untilUs }) =>
    regular(countBefore(fromUs) + 1) > untilUs ? [fromUs, untilUs] : [],
  );
  const addedUs = [...new Set(endsUs)].filter((us) => regular(countBefore(us)) !== us).sort((a, b) => a - b);
  const periods = addedUs.map((us, index) => countBefore(us) + index);
  return (period) => {
    const added = firstIndex(periods.length, (index) => periods[index] >= period);
    return periods[added] === period ? addedUs[added] : regular(period - added);
  };
}

/** The windows in which the scenario asks for a statistic of a metric that may be a gauge. */
function listReadWindows(plan: ReadPlan): readonly TimeWindow[] {
  const { expect, measure, system, durationUs } = plan;
  const isRead = ({ name, statistic }: MetricQuery) => statistic !== null && Object.hasOwn(system.metrics, name);
  const measured = measuredTime(plan);
  const windows = [
    ...expect.flatMap(({ subject, window = measured }) => (subject.kind === 'metric' && isRead(subject) ? window : [])),
    ...(measure?.metrics.some(isRead) ? [measured, ...measure.periods] : []),
  ];
  return windows.map(({ fromUs, untilUs }) => ({ fromUs, untilUs: Math.min(untilUs, durationUs) }));
}

/** Whether the scenario asks for a metric that may be a statistic of a gauge. */
export function asksForReadings({ expect, measure, system }: Pick<Plan, 'expect' | 'measure' | 'system'>): boolean {
  // Without a statistic, `measure` asks for the last value, which needs no readings.
  const statistics = (measure?.metrics ?? []).filter(({ statistic }) => statistic !== null);
  const asked = [...expect.map(({ subject }) => subject), ...statistics];
  return asked.some(({ name }) => Object.hasOwn(system.metrics, name));
}
