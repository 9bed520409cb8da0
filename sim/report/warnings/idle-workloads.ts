/**
 * A kind of operation in the workload that never succeeded or was mostly skipped, or an entry that made no
 * request. That is no failure: a full disk or a missing quorum rightly refuses every write.
 */
import { sumOf } from '../../base/collections.ts';
import { formatNumber } from '../../base/format.ts';
import type { Symptom } from '../../contract/advice.ts';
import { measuredTime } from '../../scenario/measured.ts';
import type { Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { hasNoSuccess, type OperationsReport } from '../metrics/operations.ts';
import type { AssessedRun } from './run.ts';

/** Operations are mostly skipped from this number on, and from this multiple of those that began. */
const SKIPPED = { count: 20, factor: 2 };
/** Fewer skips than this share of all operations do not change the load. Rare kinds often suit only a few clients. */
const NEGLIGIBLE_SHARE = 0.02;

export function findIdleWorkloads({ simulation, statistics, properties = [] }: AssessedRun): readonly Symptom[] {
  const { plan, finished } = simulation;
  if (!finished || hasNoSuccess(statistics.operations)) return [];
  const hasVerdict = plan.expect.length + properties.length > 0;
  const total = sumOf(statistics.operations, ({ begun }) => begun);
  return statistics.operations.flatMap((entry) => {
    const { operation: subject, plural, skipped, begun } = entry;
    const hasFewSkips = skipped > 0 && skipped < NEGLIGIBLE_SHARE * total;
    if (!isInWorkload(subject, plan)) return [];
    const why = describeSkips(skipped, simulation.busy[subject] ?? 0);
    if (!hasFewSkips && isMostlySkipped(entry, plan)) {
      const counts = `${formatNumber(skipped)} ${plural} were skipped, and ${formatNumber(begun)} began`;
      return { subject, evidence: `${counts}: the clients ${why}. So the load is lower than written.` };
    }
    const hasFailed = hasVerdict && !hasSuccess(entry);
    // Requests that all failed matter more than an entry that made none.
    if (skipped > 0 && hasSilentEntry(subject, simulation) && !(hasFailed && begun > 0)) {
      const skips = `The clients ${why}, so the run has skipped ${formatNumber(skipped)} of the ${plural}.`;
      return { subject, evidence: `A workload of "${subject}" made no request. ${skips}` };
    }
    return hasFailed ? { subject, evidence: `No ${plural} succeeded: ${describeEndings(entry)}.` } : [];
  });
}

/** Completes "the clients …". */
function describeSkips(skipped: number, busy: number): string {
  if (busy === 0) return 'had nothing to request';
  return busy === skipped ? 'were busy' : 'were busy, or had nothing to request';
}

/** The kinds of operations that this run has tested. A search warns only of those that no run has. */
export function listTestedOperations(plan: Plan, operations: readonly OperationsReport[]): readonly string[] {
  return operations.flatMap((entry) => (hasSuccess(entry) && !isMostlySkipped(entry, plan) ? entry.operation : []));
}

function isInWorkload(operation: string, plan: Plan): boolean {
  const { untilUs } = measuredTime(plan);
  return plan.workload.some((load) => load.operation === operation && load.fromUs < untilUs);
}

/** Whether an entry of the workload with this operation has begun, and has made no request. */
function hasSilentEntry(operation: string, simulation: Simulation): boolean {
  return simulation.plan.workload.some(
    (load, index) => load.operation === operation && load.fromUs < simulation.nowUs && !simulation.hasRequested(index),
  );
}

/** A watch need not end. */
function hasSuccess({ verdicts, warmUp, overdueAfterUs }: OperationsReport): boolean {
  return verdicts.some(({ good }) => good) || (warmUp?.begun ?? 0) > (warmUp?.bad ?? 0) || overdueAfterUs === null;
}

function isMostlySkipped({ operation, skipped, begun, warmUp }: OperationsReport, plan: Plan): boolean {
  const loads = plan.workload.filter((load) => load.operation === operation);
  // Skips count in the whole run, and operations only up to the end of the measured time.
  if (loads.some(({ untilUs }) => untilUs > measuredTime(plan).untilUs)) return false;
  // A closed loop tries again.
  if (loads.some(({ arrivals }) => arrivals.kind === 'closed')) return false;
  return skipped >= Math.max(SKIPPED.count, SKIPPED.factor * (begun + (warmUp?.begun ?? 0)));
}

function describeEndings({ verdicts, pending, overdue = 0, skipped, warmUp }: OperationsReport): string {
  const counts = [
    ...verdicts,
    { verdict: 'pending', count: pending - overdue },
    { verdict: 'skipped', count: skipped },
    { verdict: 'failed in the warm-up', count: warmUp?.bad ?? 0 },
  ];
  const parts = counts.flatMap(({ verdict, count }) => (count > 0 ? `${formatNumber(count)} ${verdict}` : []));
  return parts.join(', ') || 'none was issued';
}
