/** The values of `convergence time` and of `time until` a property, from the monitors of the run. */
import { formatDuration } from '../../base/time.ts';
import { isCorrected } from '../../contract/corrections.ts';
import { findMetric, listSettlingMetrics, type SettlingMetric } from '../../contract/metric-table.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { type DeadlineOrigins, deadlineStartUs, findFirstDeadline } from '../../scenario/deadlines.ts';
import { asksForMetric } from '../../scenario/measured.ts';
import type { Plan } from '../../scenario/plan.ts';
import type { Engine } from '../engine.ts';
import type { PropertyMonitor } from './monitors.ts';

type VersionedPlan = Pick<Plan, 'system' | 'uncorrected'>;

/** The properties that must all hold before the time of this metric ends. */
export function listAwaited(plan: VersionedPlan, metric: string): readonly string[] {
  const { properties } = plan.system;
  const { kind, watches } = findMetric(plan.system, metric) ?? {};
  if (watches === undefined) return [];
  if (kind !== 'settling' || !isCorrected(plan, 'missingCasesCount')) return [watches];
  const { premises = [], timeLimit } = properties[watches];
  return [watches, ...premises]
    .concat(timeLimit?.exactProperty ?? [])
    .filter((name) => Object.hasOwn(properties, name));
}

/** Those that the scenario names. A time that has not ended is infinite. */
export function readSettlingTimes<P extends ProtocolTypes>(engine: Engine<P>): Readonly<Record<string, number>> {
  const { plan, measurements } = engine;
  const times: Record<string, number> = {};
  for (const metric of listSettlingMetrics(plan.system).filter(({ name }) => asksForMetric(plan, name))) {
    const monitors = findAwaited(plan, metric.name, measurements.watches);
    if (monitors.length === 0) continue;
    const { startUs, deadline } = findSettlingStart(metric, plan, engine);
    const mayRelapse = deadline?.kind === 'eventually';
    let endUs = startUs;
    for (const monitor of monitors) {
      // A premise that holds at the recovery has not delayed it, whatever happens later.
      if (mayRelapse && endUs > startUs && holdsAt(monitor, endUs)) continue;
      endUs = Math.max(endUs, findTrueUs(monitor, endUs, mayRelapse));
    }
    for (const { sinceUs, untilUs } of plan.system.properties[metric.watches].listOutages?.(engine.judgeState) ?? [])
      if (!mayRelapse || sinceUs <= endUs) endUs = Math.max(endUs, untilUs ?? Infinity);
    const us = endUs - startUs;
    const wasTested = mayRelapse && us > 0 && endUs < (monitors[0].untestedSinceUs ?? 0);
    if (us === Infinity || wasTested || whyVacuous(plan, monitors, us === 0) === null) times[metric.name] = us;
  }
  return times;
}

export function findAwaited(plan: VersionedPlan, metric: string, monitors: readonly PropertyMonitor[]) {
  return listAwaited(plan, metric).flatMap((property) => monitors.filter(({ name }) => name === property));
}

/** Why it says nothing about a recovery that these properties hold; else null. */
export function whyVacuous(
  plan: VersionedPlan,
  monitors: readonly PropertyMonitor[],
  stayedTrue = true,
): string | null {
  for (const { name, holds, untested, timeLimit } of monitors) {
    if (!holds || monitors.some((other) => other.name === timeLimit?.exactProperty)) continue;
    if (untested !== undefined) return `"${name}" was not checked: ${untested}`;
    if (timeLimit !== undefined && stayedTrue && isCorrected(plan, 'missingCasesCount'))
      return `"${name}" allows a delay of ${formatDuration(timeLimit.us)}, so it shows no shorter time`;
  }
  return null;
}

/** From when the metric counts, and the deadline that begins there, if any. */
export function findSettlingStart(metric: SettlingMetric, plan: Pick<Plan, 'expect'>, origins: DeadlineOrigins) {
  const deadline = metric.followsDeadline ? findFirstDeadline(plan, metric.watches) : undefined;
  return { startUs: (deadline ? deadlineStartUs(deadline.since, origins) : origins.lastDisturbanceUs) ?? 0, deadline };
}

export function holdsAt({ trueIntervals }: PropertyMonitor, us: number): boolean {
  return trueIntervals.some(({ fromUs, untilUs }) => fromUs <= us && us < (untilUs ?? Infinity));
}

/** @param mayRelapse whether it is enough that the property becomes true once after `startUs`. */
function findTrueUs({ holds, sinceUs, trueIntervals }: PropertyMonitor, startUs: number, mayRelapse: boolean): number {
  const first = mayRelapse ? trueIntervals.find(({ fromUs }) => fromUs > startUs) : undefined;
  return first?.fromUs ?? (holds ? sinceUs : Infinity);
}
