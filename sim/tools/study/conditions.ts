/** What a run stores beside its metrics, so that `confounders.ts` can tell what else a factor has changed. */
import { sumOf } from '../../base/collections.ts';
import { allProcesses } from '../../contract/helpers.ts';
import { listSettlingMetrics } from '../../contract/metric-table.ts';
import { findSettlingStart } from '../../engine/measure/settling.ts';
import type { Simulation } from '../../engine/simulation.ts';
import { activeEndUs } from '../../scenario/cool-down.ts';
import { isInWindow, measuredTime } from '../../scenario/measured.ts';
import { mayLimitBandwidth } from '../../scenario/plan-of.ts';

export type RunConditions = ReturnType<typeof readConditions>;

/** @param initial the number of processes at the start. */
export function readConditions(simulation: Simulation, initial: number) {
  const { plan, series, counters, begun, lastDisturbanceUs } = simulation;
  const isMeasured = (us: number) => isInWindow(us, measuredTime(plan)) && us < activeEndUs(plan);
  const live = series.values.get('live processes')?.filter((_, index) => isMeasured(series.timesUs[index])) ?? [];
  const own = new Set(Object.values(plan.system.metrics).flatMap(({ dependsOn }) => dependsOn ?? []));
  const followsLast = listSettlingMetrics(plan.system).filter(
    (metric) => findSettlingStart(metric, plan, simulation).startUs === lastDisturbanceUs,
  );
  return {
    initial,
    ...(live.length > 0 && { live: sumOf(live, Number) / live.length }),
    operations: begun,
    retransmitted: counters.retransmitted,
    refused: counters.refused,
    isUnlimited: plan.processing === undefined && !mayLimitBandwidth(plan),
    own: Object.fromEntries([...own].map((each) => [each.name, each.read(simulation.summary())])),
    /** The measured times that begin at an event of churn, at a restart or at the end of a pause. */
    lateClocks: followsLast.flatMap(({ name, watches }) =>
      simulation.watches.some((each) => each.name === watches) && endsWithMembership(simulation) ? name : [],
    ),
  };
}

function endsWithMembership({ plan, world, lastDisturbanceUs }: Simulation): boolean {
  if (plan.actions.some(({ atUs }) => atUs === lastDisturbanceUs)) return false;
  if (
    plan.actions.some(({ atUs, action }) => action.kind === 'pause' && atUs + (action.forUs ?? 0) === lastDisturbanceUs)
  )
    return true;
  return allProcesses(world).some(
    ({ startedAtUs, stoppedAtUs }) =>
      startedAtUs === lastDisturbanceUs || (plan.churn.length > 0 && stoppedAtUs === lastDisturbanceUs),
  );
}
