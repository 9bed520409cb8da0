/**
 * Operations without a response. Statistics of only the ended operations have survivorship bias: a
 * system that stops responding would keep its perfect numbers.
 */

import { indices } from '../base/collections.ts';
import { formatNumber } from '../base/format.ts';
import { formatDuration } from '../base/time.ts';
import type { Kinded } from '../contract/protocol-types.ts';
import { concatValues } from '../engine/measure/columns.ts';
import type { Simulation } from '../engine/simulation.ts';
import { CORRECT_LATENCY } from '../scenario/language/expect.ts';
import { isInWindow, measuredTime } from '../scenario/measured.ts';
import type { Statistic, TimeWindow } from '../scenario/plan.ts';
import { type DistributionReport, summarizeDistribution } from './distribution.ts';
import type { MetricValue } from './expectation.ts';
import type { OperationsReport } from './operations.ts';

/**
 * A latency with the pending operations that have already waited longer than its upper bound. Each
 * counts with its age. Null if the metric is no latency, or if no operation has waited that long.
 */
export function latencyWithPending(
  simulation: Simulation,
  { operation, plural, oldestPendingUs = 0 }: OperationsReport,
  { name, statistic, maxUs }: { readonly name: string; readonly statistic: Statistic; readonly maxUs: number },
  window?: TimeWindow,
): MetricValue | null {
  const { plan, world, nowUs } = simulation;
  const isOfCorrect = name === `${plural} ${CORRECT_LATENCY}`;
  const isLatency = (isOfCorrect || name === `${plural} latency`) && statistic !== 'count' && statistic !== 'deviation';
  if (!isLatency || oldestPendingUs <= maxUs) return null;
  const agesUs = world
    .pending()
    .filter((record) => (record.operation as Kinded).kind === operation)
    .filter(({ startUs }) => isInWindow(startUs, window ?? measuredTime(plan)))
    .map(({ startUs }) => nowUs - startUs)
    .filter((ageUs) => ageUs > maxUs);
  const counts = (verdict: string) => (isOfCorrect ? plan.system.judge.verdicts[verdict]?.good : verdict !== 'aborted');
  const { ended } = simulation.requestsIn(window);
  const columns = ended.latencies.all.filter((column) => column.operation === operation && counts(column.name));
  const distribution = summarizeDistribution([...concatValues(columns), ...agesUs]) as DistributionReport;
  return { value: distribution[statistic], unit: 'us', remark: `with ${formatNumber(agesUs.length)} still pending` };
}

/** `591 pending, the oldest for 9m50s; 581 overdue (older than 10s)`; empty if none is pending. */
export function pendingText({ pending, oldestPendingUs, overdue = 0, overdueAfterUs }: OperationsReport): string {
  if (oldestPendingUs === undefined) return '';
  const text = `${formatNumber(pending)} pending${pending === 1 ? '' : ', the oldest'} for ${formatDuration(oldestPendingUs)}`;
  if (overdueAfterUs == null) return text;
  return `${text}; ${overdue === 0 ? 'none' : formatNumber(overdue)} overdue (older than ${formatDuration(overdueAfterUs)})`;
}

/** In a run that is too short for the overdue bound, this factor of the longest latency is suspect. */
const SUSPECT_FACTOR = 10;

/** Warns about pending operations, unless they merely began just before the end. */
export function pendingWarnings(operations: readonly OperationsReport[], finished: boolean): readonly string[] {
  const isSuspect = ({ overdue = 0, overdueAfterUs, oldestPendingUs = 0, latency }: OperationsReport) =>
    overdue > 0 || (finished && overdueAfterUs != null && oldestPendingUs > SUSPECT_FACTOR * (latency?.max ?? 0));
  return operations.filter(isSuspect).map((entry) => `${entry.plural}: ${pendingText(entry)}.`);
}

/** Whether clients made requests in the measured time, and none succeeded. A watch may wait. */
export function hasNoSuccess(operations: readonly OperationsReport[]): boolean {
  return (
    operations.some(
      ({ begun, unserved, pending, overdueAfterUs }) => begun + unserved > (overdueAfterUs === null ? pending : 0),
    ) && operations.every(({ verdicts }) => verdicts.every(({ good }) => !good))
  );
}

/** Whether requests were unserved, and the run has ended without a live process. */
export function hasDiedOut({ finished, world, unserved }: Simulation): boolean {
  return finished && Object.keys(unserved).length > 0 && !indices(world.size).some((address) => world.alive(address));
}
