/** Which deadlines the exact property of a time limit can decide; see `TimeLimit.exactProperty`. */
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { meanUs } from '../../random/equilibrium.ts';
import { type Deadline, plannedWorkloadEndUs, settledFromUs } from '../../scenario/deadlines.ts';
import type { Plan, WorkloadPlan } from '../../scenario/plan.ts';

/**
 * Whether a correct system can meet the exact property by this deadline. While updates or new
 * processes keep arriving, there may be no moment at which all processes agree.
 * @param updates the operations that change what the processes must agree on.
 */
export function canBeExact<P extends ProtocolTypes>(
  deadline: Deadline,
  plan: Plan<P>,
  updates: readonly string[] = [],
): boolean {
  if (deadline.kind === 'stable') return true;
  const churnEndsUs = plan.churn.map(({ untilUs }) => untilUs);
  const updateEndsUs = plan.workload.filter(({ operation }) => updates.includes(operation)).map(estimateEndUs);
  const faultsUs = plan.actions.flatMap(({ action, atUs }) => (action.kind === 'operation' ? [] : atUs));
  const endsUs = [...churnEndsUs, ...updateEndsUs];
  const dueUs = settledFromUs(deadline, {
    lastDisturbanceUs: findLatest([...faultsUs, ...churnEndsUs]),
    workloadEndUs: findLatest([plannedWorkloadEndUs(plan), ...updateEndsUs.filter((us) => us < plan.durationUs)]),
  });
  return endsUs.every((endUs) => endUs < Math.min(dueUs, plan.durationUs));
}

const findLatest = (timesUs: readonly number[]) => timesUs.reduce((a, b) => Math.max(a, b), 0);

/** Only the run shows exactly when a workload with a `count` ends. */
function estimateEndUs({ arrivals, count, fromUs, untilUs }: WorkloadPlan): number {
  return count === null ? untilUs : Math.min(untilUs, fromUs + count * meanGapUs(arrivals));
}

function meanGapUs(arrivals: WorkloadPlan['arrivals']): number {
  switch (arrivals.kind) {
    case 'every':
      return arrivals.us;
    case 'rate':
      return 1e6 / arrivals.perSecond;
    case 'closed':
      return meanUs(arrivals.think) / arrivals.clients;
  }
}
