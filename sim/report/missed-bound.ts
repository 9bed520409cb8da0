/** The operation that stands for a missed bound. The report proposes it to `why`, and `why` chooses it. */

import type { OperationRecord } from '../contract/world.ts';
import type { Simulation } from '../engine/simulation.ts';
import { overdueAfterUs } from '../scenario/deadlines.ts';
import { isInWindow, measuredTime } from '../scenario/measured.ts';
import type { Expectation } from '../scenario/plan.ts';
import type { Evaluation } from './expectation.ts';

/**
 * The first operation in the expectation's window that counts against it. Null unless it bounds
 * the share of a verdict.
 */
function findOperationAgainst(
  { subject, requirement, window }: Expectation,
  { measured }: Evaluation,
  { plan, history, nowUs }: Simulation,
): OperationRecord | null {
  if (requirement.kind !== 'bounds') return null;
  const { operations, judge } = plan.system;
  const isAbout = (verdict: string, record: OperationRecord) =>
    subject.name === `${operations[record.operation.kind]?.plural} ${verdict}`;
  const records = history.filter(({ startUs }) => isInWindow(startUs, window ?? measuredTime(plan)));
  const verdictOf = ({ judgement }: OperationRecord) => judgement?.verdict ?? 'pending';
  if (measured !== null && measured > (requirement.max ?? Infinity))
    return records.find((record) => isAbout(verdictOf(record), record)) ?? null;
  const good = Object.keys(judge.verdicts).filter((verdict) => judge.verdicts[verdict].good);
  const counted = records.filter((record) => good.some((verdict) => isAbout(verdict, record)));
  const isOverdue = ({ operation, startUs, endUs }: OperationRecord) =>
    endUs === null && nowUs - startUs > overdueAfterUs(plan, operation.kind);
  return (
    counted.find((record) => judge.verdicts[verdictOf(record)]?.good === false) ??
    counted.find((record) => isOverdue(record) || record.status === 'aborted') ??
    null
  );
}

/** The first missed bound that has such an operation, or else the first. */
export function findMissedBound<Result extends Evaluation>(results: readonly Result[], simulation: Simulation) {
  const missed = results.flatMap((bound, index) =>
    bound.result === 'failed' && bound.requirement === 'bounds'
      ? { bound, operation: findOperationAgainst(simulation.plan.expect[index], bound, simulation) }
      : [],
  );
  return missed.find(({ operation }) => operation !== null) ?? missed.at(0) ?? null;
}
