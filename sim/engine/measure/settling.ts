/** The values of `convergence time` and of `time until` a property, from the monitors of the run. */
import { listSettlingMetrics } from '../../contract/metric-table.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { deadlineStartUs, findFirstDeadline } from '../../scenario/deadlines.ts';
import { asksForMetric } from '../../scenario/measured.ts';
import type { Engine } from '../engine.ts';
import type { PropertyMonitor } from './monitors.ts';

/** Those that the scenario names. A time that has not ended is infinite. */
export function readSettlingTimes<P extends ProtocolTypes>(engine: Engine<P>): Readonly<Record<string, number>> {
  const { plan, measurements, lastDisturbanceUs } = engine;
  const times: Record<string, number> = {};
  for (const { name, watches, followsDeadline } of listSettlingMetrics(plan.system)) {
    const monitor = measurements.monitors.all.find((each) => each.name === watches);
    if (monitor === undefined || monitor.untested !== undefined || !asksForMetric(plan, name)) continue;
    const deadline = followsDeadline ? findFirstDeadline(plan, watches) : undefined;
    const startUs = (deadline ? deadlineStartUs(deadline.since, engine) : lastDisturbanceUs) ?? 0;
    times[name] = Math.max(0, findTrueUs(monitor, startUs, deadline?.kind === 'eventually') - startUs);
  }
  return times;
}

/** @param mayRelapse whether it is enough that the property becomes true once after `startUs`. */
function findTrueUs({ holds, sinceUs, trueIntervals }: PropertyMonitor, startUs: number, mayRelapse: boolean): number {
  const first = mayRelapse ? trueIntervals.find(({ fromUs }) => fromUs > startUs) : undefined;
  return first?.fromUs ?? (holds ? sinceUs : Infinity);
}
