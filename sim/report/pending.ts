/**
 * Operations without a response. Statistics of only the ended operations have survivorship bias: a
 * system that stops responding would keep its perfect numbers.
 */

import { indices } from '../base/collections.ts';
import { formatNumber, formatShare } from '../base/format.ts';
import { formatDuration } from '../base/time.ts';
import { isCorrected } from '../contract/corrections.ts';
import type { Kinded } from '../contract/protocol-types.ts';
import { concatValues } from '../engine/measure/columns.ts';
import type { Simulation } from '../engine/simulation.ts';
import { CORRECT_LATENCY } from '../scenario/language/expect.ts';
import { asksForMetric, isInWindow, measuredTime } from '../scenario/measured.ts';
import type { Statistic, TimeWindow } from '../scenario/plan.ts';
import { type DistributionReport, summarizeDistribution } from './distribution.ts';
import type { MetricValue } from './expectation.ts';
import type { ValueReport } from './metrics.ts';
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
  const isOfCorrect = name === `${plural} ${CORRECT_LATENCY}`;
  const own = simulation.plan.system.perRequest?.[name];
  const kinds = own?.isLatency ? own.operations : isOfCorrect || name === `${plural} latency` ? [operation] : [];
  const isLatency = kinds.includes(operation) && statistic !== 'count' && statistic !== 'deviation';
  if (!isLatency || oldestPendingUs <= maxUs) return null;
  const lists = kinds.map((kind) => listLatencies(simulation, kind, isOfCorrect, window));
  const endedUs = lists.flatMap((each) => each.endedUs);
  const lateUs = lists.flatMap(({ agesUs }) => agesUs).filter((ageUs) => ageUs > maxUs);
  const distribution = summarizeDistribution([...endedUs, ...lateUs]) as DistributionReport;
  return { value: distribution[statistic], unit: 'us', remark: `with ${formatNumber(lateUs.length)} still pending` };
}

/** The latencies of a window's completed or correct operations, and the ages of its pending ones. */
export function listLatencies(simulation: Simulation, operation: string, isOfCorrect: boolean, window?: TimeWindow) {
  const { plan, world, nowUs } = simulation;
  const agesUs = world
    .pending()
    .filter((record) => (record.operation as Kinded).kind === operation)
    .filter(({ startUs }) => isInWindow(startUs, window ?? measuredTime(plan)))
    .map(({ startUs }) => nowUs - startUs);
  const counts = (verdict: string) => (isOfCorrect ? plan.system.judge.verdicts[verdict]?.good : verdict !== 'aborted');
  const { ended } = simulation.requestsIn(window);
  const columns = ended.latencies.all.filter((column) => column.operation === operation && counts(column.name));
  return { endedUs: [...concatValues(columns)], agesUs };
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
export function pendingWarnings(
  operations: readonly OperationsReport[],
  { finished, plan }: Simulation,
): readonly string[] {
  const isSuspect = ({ overdue = 0, overdueAfterUs, oldestPendingUs = 0, latency }: OperationsReport) =>
    overdue > 0 || (finished && overdueAfterUs != null && oldestPendingUs > SUSPECT_FACTOR * (latency?.max ?? 0));
  return operations.flatMap((entry) => {
    const text = `${entry.plural}: ${pendingText(entry)}.`;
    if (isSuspect(entry)) return text;
    const warns = finished && isBiased(entry) && plan.live === undefined && isCorrected(plan, 'windowsAwaitPending');
    return warns ? `${text} They are missing from shares and latencies. ${COOL_DOWN}` : [];
  });
}

export const COOL_DOWN = 'A longer `cool-down` lets them end.';
/** From these shares on, a warning says that operations or updates have not ended. */
const NOTABLE_OPERATIONS = 0.01;
export const NOTABLE_UPDATES = 0.25;

/** Whether the shares lack a notable part of the operations, and some of these are slower than most good ones. */
export function isBiased(operations: OperationsReport): boolean {
  const { begun, pending, overdue = 0, oldestPendingUs = 0, overdueAfterUs, correctLatency } = operations;
  const isNotable = pending - overdue >= Math.max(2, NOTABLE_OPERATIONS * begun);
  return isNotable && overdueAfterUs != null && oldestPendingUs > (correctLatency?.p90 ?? 0);
}

/** Warns if a summary that the reader sees or has asked for rests on updates that have not ended. */
export function unendedWarnings(values: readonly ValueReport[], { finished, plan }: Simulation): readonly string[] {
  return values.flatMap(({ name: share, value }) => {
    if (!finished || value === null || value < NOTABLE_UPDATES) return [];
    const names = values
      .filter(({ name }) => name !== share && plan.system.metrics[name]?.pendingShare === share)
      .flatMap(({ name, headline }) => (headline || asksForMetric(plan, name) ? name : []));
    return names.length === 0
      ? []
      : `${share}: ${formatShare(value, 1)} at the end, so ${names.join(', ')} may still change. ${COOL_DOWN}`;
  });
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
