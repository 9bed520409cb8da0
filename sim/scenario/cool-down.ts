/**
 * The cool-down: time after a scenario's duration, without new workload, churn or random faults. It
 * changes no earlier event, so it can be added to a run that has begun.
 */

import type { ProtocolTypes } from '../contract/protocol-types.ts';
import type { Plan } from './plan.ts';

/** The plan of the same scenario with another `cool-down`. Invariants must hold during it too. */
export function withCoolDown<P extends ProtocolTypes>(plan: Plan<P>, coolDownUs: number): Plan<P> {
  const durationUs = plan.durationUs - (plan.coolDownUs ?? 0) + coolDownUs;
  if (durationUs === plan.durationUs) return plan;
  const expect = plan.expect.map((each) =>
    each.requirement.kind === 'always' && each.requirement.untilUs === plan.durationUs
      ? { ...each, requirement: { ...each.requirement, untilUs: durationUs } }
      : each,
  );
  return { ...plan, durationUs, coolDownUs, expect };
}

/** The end of the run without its cool-down. */
export function activeEndUs({ durationUs, coolDownUs = 0 }: Pick<Plan, 'durationUs' | 'coolDownUs'>): number {
  return durationUs - coolDownUs;
}
