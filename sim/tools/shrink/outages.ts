/** How long the faults of a plan last, and how long they leave the system in peace before a deadline. */

import { leavesOf, maxOf, minOf } from '../../base/collections.ts';
import { FAULTS, ownDurationUs } from '../../faults/kinds.ts';
import type { Action, Plan } from '../../scenario/plan.ts';
import { disturbanceEnds } from '../../scenario/planning/actions.ts';

/** The longest outage of each class. One that nothing ends lasts until `endUs`. */
export function longestOutages({ actions, faultRates, churn }: Plan, endUs: number): ReadonlyMap<string, number> {
  const longest = new Map(churn.length > 0 ? [['down', Infinity]] : []);
  const rated = faultRates.map(({ action, fromUs }) => ({ action, atUs: fromUs }));
  for (const { action, atUs } of [...actions, ...rated]) {
    const { outage, endedBy } = FAULTS[action.kind] ?? {};
    if (outage === undefined) continue;
    const ends = actions.filter(
      (each) => each.action.kind === endedBy && each.atUs >= atUs && mayShareTarget(action, each.action),
    );
    const us = Math.min(
      ownDurationUs(action) ?? Infinity,
      ...[endUs, ...ends.map((each) => each.atUs)].map((end) => end - atUs),
    );
    longest.set(outage, Math.max(us, longest.get(outage) ?? 0));
  }
  return longest;
}

/** False only if both name their processes, and these differ. */
function mayShareTarget(fault: Action, end: Action): boolean {
  if (!('who' in fault && 'who' in end) || [...fault.who, ...end.who].some(({ kind }) => kind !== 'name')) return true;
  const names = leavesOf(end.who);
  return fault.who.every((term) => term.kind === 'name' && names.includes(term.name));
}

/**
 * The time between the last fault and the first deadline that is fixed; null without such a deadline.
 * @param ignored kinds of faults that do not count.
 */
export function recoveryTimeUs(plan: Plan, ignored: readonly string[]): number | null {
  const deadlinesUs = plan.expect.flatMap(({ requirement }) =>
    'withinUs' in requirement && requirement.since.kind === 'instant'
      ? [requirement.since.us + requirement.withinUs]
      : [],
  );
  if (deadlinesUs.length === 0) return null;
  const actions = plan.actions.filter(({ action }) => !ignored.includes(action.kind));
  const endsUs = [...disturbanceEnds({ ...plan, actions }), ...plan.churn.map(({ untilUs }) => untilUs)];
  return Math.min(plan.durationUs, minOf(deadlinesUs)) - Math.max(0, maxOf(endsUs));
}
