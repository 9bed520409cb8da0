/** The numbers at the end of a run, and the values of all metrics for bounds. */

import { firstIndex, sumOf } from '../base/collections.ts';
import { ENGINE_VERDICTS } from '../contract/engine-verdicts.ts';
import type { Simulation } from '../engine/simulation.ts';
import {
  CORRECT_LATENCY,
  FIRST_BAD,
  GOOD,
  isReplaceable,
  JUDGED,
  OLDEST_PENDING,
  PENDING,
  TIME_TO_CORRECT,
} from '../scenario/language/expect.ts';
import { measuredTime } from '../scenario/measured.ts';
import type { Statistic, TimeWindow } from '../scenario/plan.ts';
import { type DistributionReport, summarizeDistribution } from './distribution.ts';
import type { MetricValue } from './expectation.ts';
import {
  collectRequestValues,
  describeMetric,
  type MeasureReport,
  measuresReport,
  type OperationsReport,
  operationsReport,
  perNodeReport,
} from './operations.ts';

export interface ValueReport {
  readonly name: string;
  /** The name for people, if it differs. */
  readonly label?: string;
  /** Computed from the whole run, or from the world at its end. */
  readonly kind: 'summary' | 'gauge';
  /** Null if it is not a finite number, such as the mean of no values. */
  readonly value: number | null;
  /** There if it is a time that had not ended when the run did: the system gave infinity. */
  readonly unended?: true;
  readonly unit: string;
  readonly description: string;
  /** Start of the time that it measures. */
  readonly fromUs: number;
  /** The end of that time, unless it is the end of the run. */
  readonly untilUs?: number;
  /** For a convergence time: the property that must become permanently true. */
  readonly property?: string;
  /** There if it is a main result of this run. */
  readonly headline?: true;
  /** For gauges: the distribution of the readings in the measured time, if there are any. */
  readonly readings?: DistributionReport;
}

/**
 * The numbers of the summary, then the gauges that it does not have. Empty after a contract
 * violation.
 */
export function valuesReport(
  simulation: Simulation,
  window = measuredTime(simulation.plan),
  { summary, gauges } = simulation.readWindow(),
): readonly ValueReport[] {
  const { plan } = simulation;
  const { system } = plan;
  const value = (kind: ValueReport['kind'], name: string, number: number): ValueReport => {
    const readings = readingsOf(name, simulation, window);
    const isOfWholeRun = kind === 'summary' && system.metrics[name]?.wholeRun;
    const watches = system.metrics[name]?.watches;
    return {
      name,
      kind,
      value: Number.isFinite(number) ? number : null,
      ...(number === Number.POSITIVE_INFINITY ? { unended: true } : {}),
      ...describeMetric(system, name),
      fromUs: isOfWholeRun ? 0 : window.fromUs,
      ...(!isOfWholeRun && window.untilUs < Infinity && { untilUs: window.untilUs }),
      ...(watches === undefined ? {} : { property: watches }),
      ...(system.metrics[name]?.isHeadline?.(plan.config) === true ? { headline: true } : {}),
      ...(readings === null ? {} : { readings }),
    };
  };
  return [
    ...Object.entries(summary).map(([name, number]) => value('summary', name, number)),
    ...Object.entries(gauges)
      .filter(([name]) => !Object.hasOwn(summary, name))
      .map(([name, number]) => value('gauge', name, number)),
  ];
}

/** The samples of a gauge in a window; null if there are none. */
function readingsOf(name: string, { series }: Simulation, { fromUs, untilUs }: TimeWindow): DistributionReport | null {
  const find = (us: number) => firstIndex(series.timesUs.length, (index) => series.timesUs[index] >= us);
  const values = series.values.get(name) ?? [];
  return summarizeDistribution(values.slice(find(fromUs), find(untilUs)).filter(Number.isFinite));
}

/** The parts of the report that metrics come from. */
export interface RunStatistics {
  /** All possible verdicts, also those that this run does not have. */
  readonly verdicts: ReadonlySet<string>;
  readonly operations: readonly OperationsReport[];
  readonly measures: readonly MeasureReport[];
  readonly values: readonly ValueReport[];
  /** The time in which they were measured. */
  readonly measured: { readonly fromUs: number; readonly untilUs: number };
}

/** @param window one of the plan's windows; without one, the measured time. */
export function collectStatistics(
  simulation: Simulation,
  window?: TimeWindow,
  reading = simulation.readWindow(window),
): RunStatistics {
  const { plan, nowUs } = simulation;
  const { fromUs, untilUs } = window ?? measuredTime(plan);
  const { ended } = simulation.requestsIn(window);
  const operations = operationsReport(simulation, window);
  return {
    verdicts: new Set([...Object.keys(plan.system.judge.verdicts), ...Object.keys(ENGINE_VERDICTS)]),
    operations,
    measures: [
      ...measuresReport(plan.system, collectRequestValues(plan, ended, operations)),
      ...perNodeReport(plan.system, reading),
    ],
    values: valuesReport(simulation, { fromUs, untilUs }, reading),
    measured: { fromUs, untilUs: Math.min(untilUs, nowUs) },
  };
}

/** The value of a metric, such as `lookups correct`, `lookups latency` p99, or a gauge. */
export function lookUpMetric(statistics: RunStatistics, name: string, statistic: Statistic | null): MetricValue {
  const isOwn =
    isReplaceable(name) && [...statistics.measures, ...statistics.values].some((each) => each.name === name);
  for (const operations of isOwn ? [] : statistics.operations) {
    const measured = operationMetric(operations, statistics, name, statistic);
    if (measured !== null) return measured;
  }
  const measure = statistics.measures.find((candidate) => candidate.name === name);
  if (measure !== undefined && statistic !== null)
    return distributionMetric(measure.distribution, statistic, measure.unit);
  const found = statistics.values.find((candidate) => candidate.name === name);
  if (found?.readings !== undefined && statistic !== null)
    return distributionMetric(found.readings, statistic, found.unit);
  if (found !== undefined && statistic === null) {
    const { value, unit, unended } = found;
    if (value !== null) return { value, unit };
    if (unended === true) return { value, unit, why: 'it did not happen', isUnended: true };
    return { value, unit, why: 'there were no values to compute it from' };
  }
  if (statistic === 'count') return { value: 0, unit: '' };
  return { value: null, unit: '', why: 'nothing was measured' };
}

function operationMetric(
  operations: OperationsReport,
  { verdicts: known, measured }: RunStatistics,
  name: string,
  statistic: Statistic | null,
): MetricValue | null {
  const { plural, begun, completed, aborted, unserved, overdue = 0, verdicts } = operations;
  if (name === plural) return { value: begun, unit: '' };
  if (!name.startsWith(`${plural} `)) return null;
  const rest = name.slice(plural.length + 1);
  if (rest === 'latency' && statistic !== null)
    return latencyMetric(operations.latency, statistic, `no ${plural} were completed`);
  if (rest === CORRECT_LATENCY && statistic !== null)
    return latencyMetric(operations.correctLatency, statistic, `no ${plural} had a good verdict`);
  const ended = completed + aborted;
  const judged = ended + unserved + overdue;
  if (rest === JUDGED && statistic === null) return { value: judged, unit: '' };
  if (rest === PENDING && !known.has(rest)) return { value: operations.pending, unit: '' };
  if (rest === OLDEST_PENDING) return { value: operations.oldestPendingUs ?? 0, unit: 'us' };
  if (rest === FIRST_BAD) {
    if (ended === 0) return { value: null, unit: 'us', why: `no ${plural} have ended` };
    const { firstBadUs } = operations;
    const value = Math.max(0, (firstBadUs ?? measured.untilUs) - measured.fromUs);
    return { value, unit: 'us', ...(firstBadUs === null ? { isUnended: true } : {}) };
  }
  if (rest === TIME_TO_CORRECT && statistic === null && begun + unserved > 0) {
    const { timeToCorrectUs: value } = operations;
    if (value !== null) return { value, unit: 'us' };
    return { value, unit: 'us', why: `fewer than half of the ${plural} had a good verdict`, isUnended: true };
  }
  // One name may begin with another ("finds", "finds of many"), so the rest must be a verdict.
  if (statistic !== null || !(known.has(rest) || rest === GOOD)) return null;
  const counted = verdicts.filter(({ verdict, good }) => (known.has(rest) ? verdict === rest : good));
  if (judged === 0) return { value: null, unit: 'ratio', why: `no ${plural} have ended` };
  return { value: sumOf(counted, ({ count }) => count) / judged, unit: 'ratio' };
}

function latencyMetric(latency: DistributionReport | null, statistic: Statistic, why: string): MetricValue {
  if (latency !== null) return distributionMetric(latency, statistic, 'us');
  return statistic === 'count' ? { value: 0, unit: '' } : { value: null, unit: 'us', why };
}

function distributionMetric(distribution: DistributionReport, statistic: Statistic, unit: string): MetricValue {
  return { value: distribution[statistic], unit: statistic === 'count' ? '' : unit };
}
