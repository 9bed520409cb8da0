/** The values of `convergence time` and of `time until` a property, from the monitors of the run. */
import { listSettlingMetrics, type SettlingMetric } from '../../contract/metric-table.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { type DeadlineOrigins, deadlineStartUs, findFirstDeadline } from '../../scenario/deadlines.ts';
import { asksForMetric } from '../../scenario/measured.ts';
import type { Plan } from '../../scenario/plan.ts';
import type { Engine } from '../engine.ts';
import type { PropertyMonitor } from './monitors.ts';

/** Those that the scenario names. A time that has not ended is infinite. */
export function readSettlingTimes<P extends ProtocolTypes>(engine: Engine<P>): Readonly<Record<string, number>> {
  const { plan, measurements } = engine;
  const times: Record<string, number> = {};
  for (const metric of listSettlingMetrics(plan.system).filter(({ name }) => asksForMetric(plan, name))) {
    const monitor = measurements.watches.find(({ name }) => name === metric.watches);
    // A property that the run has not tested may be true only for that reason.
    if (monitor === undefined || (monitor.untested !== undefined && monitor.holds)) continue;
    const { startUs, deadline } = findSettlingStart(metric, plan, engine);
    times[metric.name] = Math.max(0, findTrueUs(monitor, startUs, deadline?.kind === 'eventually') - startUs);
  }
  return times;
}

/** From when the metric counts, and the deadline that begins there, if any. */
export function findSettlingStart(metric: SettlingMetric, plan: Pick<Plan, 'expect'>, origins: DeadlineOrigins) {
  const deadline = metric.followsDeadline ? findFirstDeadline(plan, metric.watches) : undefined;
  return { startUs: (deadline ? deadlineStartUs(deadline.since, origins) : origins.lastDisturbanceUs) ?? 0, deadline };
}

/** @param mayRelapse whether it is enough that the property becomes true once after `startUs`. */
function findTrueUs({ holds, sinceUs, trueIntervals }: PropertyMonitor, startUs: number, mayRelapse: boolean): number {
  const first = mayRelapse ? trueIntervals.find(({ fromUs }) => fromUs > startUs) : undefined;
  return first?.fromUs ?? (holds ? sinceUs : Infinity);
}
