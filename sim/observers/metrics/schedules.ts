/**
 * When gauges are read. A curve needs evenly spaced samples, and so their period follows from the
 * duration. A gauge's statistics must not: a longer run would step over a peak that a shorter one
 * finds. So they have their own readings, whose times depend only on the number of nodes. Their
 * periods grow with the time that has passed, so that both short and long runs have a useful number.
 */

import { MILLISECOND } from '../../base/time.ts';
import type { Plan } from '../../scenario/plan.ts';
import { countSamples, MAX_CURVE_SAMPLES } from '../../scenario/planning/defaults.ts';

/** The time at which a period begins, by its number from 0. */
export type Schedule = (period: number) => number;

/** With this first period, the first minute has 100 readings, and the first hour 775. */
const FIRST_PERIOD_US = 6 * MILLISECOND;

export function scheduleCurves({ sampleUs }: Pick<Plan, 'sampleUs'>): Schedule {
  return (period) => period * sampleUs;
}

/** Null if the scenario writes `sample`: the samples of the curves are then the readings too. */
export function scheduleReadings(plan: Pick<Plan, 'isSampleWritten' | 'nodes' | 'participants'>): Schedule | null {
  if (plan.isSampleWritten) return null;
  const thinning = MAX_CURVE_SAMPLES / countSamples(plan.nodes ?? plan.participants.length);
  const firstUs = Math.round(FIRST_PERIOD_US * thinning * thinning);
  return (period) => period * period * firstUs;
}

/** Whether the scenario asks for a metric that may be a statistic of a gauge. */
export function asksForReadings({ expect, measure, system }: Pick<Plan, 'expect' | 'measure' | 'system'>): boolean {
  // Without a statistic, `measure` asks for the last value, which needs no readings.
  const statistics = (measure?.metrics ?? []).filter(({ statistic }) => statistic !== null);
  const asked = [...expect.map(({ subject }) => subject), ...statistics];
  return asked.some(({ name }) => Object.hasOwn(system.metrics, name));
}
