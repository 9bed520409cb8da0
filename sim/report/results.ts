import { formatValue } from '../base/format.ts';
import { formatDuration } from '../base/time.ts';
import { isCorrected } from '../contract/corrections.ts';
import { findMetric } from '../contract/metric-table.ts';
import type { Simulation } from '../engine/simulation.ts';
import { formatQuery } from '../scenario/language/measures.ts';
import { asksForMetric, measuredTime } from '../scenario/measured.ts';
import type { Expectation, MetricQuery, Statistic, TimeWindow } from '../scenario/plan.ts';
import { combineReadings, listReadings } from './ambiguous-bound.ts';
import { describeLimit, isBetweenChecks } from './coverage.ts';
import { type Evaluation, type ExpectationOutcome, evaluate, type MetricValue } from './expectation.ts';
import { collectStatistics, lookUpMetric, ON_AVERAGE, type RunStatistics } from './metrics.ts';
import { latencyWithPending } from './pending.ts';
import { findPossibleRange, type MeasuredWindow, straddles } from './possible-range.ts';
import { whyItCouldNotFail } from './vacuity.ts';

export interface ExpectationResult extends Evaluation {
  /** Why nothing in this run could have broken the expectation; null if something could. */
  readonly couldNotFail: string | null;
  /** The bound that may have hidden something: `checked only every 6s`. Missing if there is none. */
  readonly limitedBy?: string;
}

const UNSEEN = {
  standing: 'open',
  result: 'undecided',
  brief: 'no check in that time',
  finding: 'it was not checked in that interval; "check: event" checks after each event',
} as const;

export function evaluateExpectations(simulation: Simulation, measured: RunStatistics): readonly ExpectationResult[] {
  const { plan, nowUs, finished, lastDisturbanceUs, workloadEndUs, watches } = simulation;
  const evidence = {
    nowUs,
    finished,
    lastDisturbanceUs,
    workloadEndUs,
    watch: (name: string) => watches.find((monitor) => monitor.name === name),
  };
  const assess = (expectation: Expectation): ExpectationResult => {
    const { window } = expectation;
    const statistics = window === undefined ? measured : collectStatistics(simulation, window);
    const metric = (name: string, statistic: Statistic | null, max: number | null) =>
      measureForBound(simulation, statistics, { name, statistic }, max, window);
    // `--until` may end the run before the window does.
    const isCut = window !== undefined && nowUs < (window.untilUs < Infinity ? window.untilUs : window.fromUs + 1);
    const soFar = evaluate(expectation, { ...evidence, metric, finished: finished && !isCut });
    const seen = finished && !isCut ? awaitPending(soFar, expectation, { simulation, statistics, window }) : soFar;
    const evaluation =
      seen.result === 'passed' && isBetweenChecks(expectation, simulation) ? { ...seen, ...UNSEEN } : seen;
    const isDone = finished && evaluation.result !== 'failed';
    const couldNotFail = isDone ? whyItCouldNotFail(expectation, evaluation, simulation, statistics) : null;
    const limitedBy = describeLimit(expectation, simulation);
    return { ...evaluation, couldNotFail, ...(limitedBy !== null && { limitedBy }) };
  };
  return plan.expect.map((expectation) => {
    const asWritten = assess(expectation);
    const holds = asWritten.standing === 'met' || asWritten.standing === 'holding';
    const readings = holds ? listReadings(expectation, plan) : null;
    return readings === null ? asWritten : combineReadings(readings.map(assess));
  });
}

/** A bound over a window is undecided if what is pending could change its result. */
function awaitPending(soFar: Evaluation, { subject, requirement }: Expectation, measured: MeasuredWindow): Evaluation {
  const { plan } = measured.simulation;
  const isWholeRun = measured.window === undefined && measuredTime(plan).untilUs === Infinity;
  if (isWholeRun || subject.kind !== 'metric' || requirement.kind !== 'bounds') return soFar;
  const possible = isCorrected(plan, 'windowsAwaitPending') ? findPossibleRange(measured, subject) : null;
  if (possible === null) return soFar;
  const [low, high] = possible.range;
  const range = [Math.min(low, soFar.measured ?? low), Math.max(high, soFar.measured ?? high)] as const;
  if (!straddles(range, requirement)) return soFar;
  const value = soFar.measured === null ? 'no value' : formatValue(soFar.measured, soFar.unit);
  const finding = `${value} so far, with ${possible.cause}; a longer \`cool-down\` may decide it`;
  return { ...soFar, standing: 'open', result: 'undecided', brief: `${value} so far`, finding };
}

/** The value that a bound is compared with. */
function measureForBound(
  simulation: Simulation,
  statistics: RunStatistics,
  { name, statistic }: MetricQuery,
  max: number | null,
  window: TimeWindow | undefined,
): MetricValue {
  const { plan } = simulation;
  if (max !== null && isCorrected(plan, 'pendingOperationsCount')) {
    for (const operations of statistics.operations) {
      const latency = latencyWithPending(
        simulation,
        operations,
        { name, statistic: statistic ?? 'mean', maxUs: max },
        window,
      );
      if (latency !== null) return latency;
    }
  }
  const measured = measureMetric(simulation, statistics, name, statistic);
  if (measured.remark !== ON_AVERAGE || isCorrected(plan, 'bareMeasureIsMean')) return measured;
  return { value: null, unit: '', why: 'nothing was measured' };
}

/**
 * The value of a metric for every tool, or why it has none. It adds to `lookUpMetric` what only the
 * run knows: a convergence time, for example, has no value while its property is false.
 */
export function measureMetric(
  simulation: Simulation,
  statistics: RunStatistics,
  name: string,
  statistic: Statistic | null,
): MetricValue {
  const { plan } = simulation;
  // The metric `keys per host p99` is also the statistic p99 of `keys per host`.
  const whole = formatQuery({ name, statistic });
  const isOwnName = Object.hasOwn(plan.system.metrics, whole) && isCorrected(plan, 'metricsHaveOneMeaning');
  const measured = isOwnName ? lookUpMetric(statistics, whole, null) : lookUpMetric(statistics, name, statistic);
  const definition = findMetric(plan.system, name);
  if (definition === undefined) return measured;
  const { watches } = definition;
  const monitor = watches === undefined ? undefined : simulation.watches.find((each) => each.name === watches);
  const isOff = definition.isOnDemand && monitor === undefined && !asksForMetric(plan, name);
  if (isOff && lookUpMetric(statistics, name, null).value === null)
    return { value: null, unit: definition.unit, why: 'it is measured only if `measure.metrics` names it' };
  if (monitor?.gaveUp != null)
    return { value: null, unit: definition.unit, why: `there is no value: the check of "${monitor.name}" gave up` };
  if (measured.value !== null || monitor?.holds !== false) return measured;
  const why = `there is no value: "${monitor.name}" is false since ${formatDuration(monitor.sinceUs)}`;
  return { value: null, unit: definition.unit, why, isUnended: true };
}

/** `failed` if any expectation failed, else `undecided` if any is, else `passed`. */
export function overallOutcome(expectations: readonly ExpectationResult[]): ExpectationOutcome {
  const has = (wanted: ExpectationOutcome) => expectations.some(({ result }) => result === wanted);
  if (has('failed')) return 'failed';
  return has('undecided') ? 'undecided' : 'passed';
}
