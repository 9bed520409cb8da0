/** The boundary during one run or model check. */
import type { Symptom } from '../advice.ts';
import { ContractViolationError } from '../contract-violation.ts';
import { listHostedCode } from '../hosting.ts';
import { isStrict } from '../strictness.ts';
import type { System } from '../system.ts';
import { withoutHostRandom } from './host-random.ts';
import type { RunKey } from './warning-log.ts';

export interface GuardedPlan {
  readonly system: Pick<System, 'roles' | 'warningLog' | 'faultyParts'>;
  readonly isTested: boolean;
  readonly strict: boolean | undefined;
}

/** @throws ContractViolationError in a strict run, if a part that decides the run has the wrong form. */
export function checkParts(plan: GuardedPlan): void {
  const { faultyParts, warningLog } = plan.system;
  const vital = faultyParts?.find(({ changesRun }) => changesRun);
  if (vital !== undefined && isStrict(plan))
    throw new ContractViolationError('valid results', vital.message).at(warningLog?.orDefinition([]) ?? []);
}

/** What the boundary has found wrong in the system's parts, and in its code during this run. */
export function listSystemMistakes({ system }: GuardedPlan, run: RunKey): readonly Symptom[] {
  return system.warningLog?.list(run, system.faultyParts ?? []) ?? [];
}

/** The mistakes that the system's code makes during `work` belong to this run. */
export function runBehindBoundary<Result>(plan: GuardedPlan, run: RunKey, work: () => Result): Result {
  const { warningLog } = plan.system;
  if (warningLog === undefined) return work();
  // Hosted code has a seeded `Math.random`, and the tools that load it may call the real one.
  const refusesRandom = isStrict(plan) && listHostedCode(plan.system).length === 0;
  return warningLog.during(run, isStrict(plan), refusesRandom ? () => withoutHostRandom(work) : work);
}
