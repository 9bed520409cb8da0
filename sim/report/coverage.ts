/** What the checks of a property leave out: the times between them, and violations seen late. */
import { formatDuration } from '../base/time.ts';
import { hasJudge } from '../contract/no-judge.ts';
import { isProgress } from '../contract/progress.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { Expectation } from '../scenario/plan.ts';

/** The bound that may have hidden a change of the property, as a clause; null for none. */
export function describeLimit({ subject, requirement }: Expectation, simulation: Simulation): string | null {
  const { checkPeriodUs, plan } = simulation;
  const property = subject.kind === 'property' ? subject.name : plan.system.metrics[subject.name]?.watches;
  if (property === undefined) return null;
  if (checkPeriodUs !== null) return `checked only every ${formatDuration(checkPeriodUs)}`;
  if (isProgress(plan.system, property) && !hasJudge(plan.system))
    return 'without a judge, each response counts as a success';
  const endsEarly = requirement.kind === 'always' && requirement.untilUs < plan.durationUs;
  const isLazy = plan.system.properties[property]?.checkFully !== undefined;
  return endsEarly && isLazy ? 'checked completely only at the end of the run' : null;
}

/** Whether the window of an `always` lies between two periodic checks, so that none has seen it. */
export function isBetweenChecks({ requirement }: Expectation, { checkPeriodUs, plan }: Simulation): boolean {
  if (requirement.kind !== 'always' || checkPeriodUs === null) return false;
  const firstCheckUs = Math.min(Math.ceil(requirement.fromUs / checkPeriodUs) * checkPeriodUs, plan.durationUs);
  return firstCheckUs > requirement.untilUs;
}
