/** Takes the measures of a study from a run. */
import { isCorrected } from '../../contract/corrections.ts';
import type { Simulation } from '../../engine/simulation.ts';
import { collectStatistics } from '../../report/metrics.ts';
import { hasDiedOut, hasNoSuccess, isBiased } from '../../report/pending.ts';
import { evaluateExpectations, measureMetric, overallOutcome } from '../../report/results.ts';
import { measurePeriods, type SeriesReport, type SeriesValues } from '../../report/series.ts';
import { EXPECTATIONS_MET, type Measure, measureQueries } from '../../scenario/language/measures.ts';
import { collectLatencies, collectMeasures, countFrequencies, type Frequencies } from './frequencies.ts';
import { computeShares, missingShare, parseShareName } from './shares.ts';
import type { RunObservation } from './statistics.ts';

/** The measure with such a name; undefined if there is none. */
export function shareNamed(name: string, known: ReadonlyMap<string, Measure>): Measure | undefined {
  const share = parseShareName(name);
  const measure = share === null ? undefined : known.get(`${share.of} mean`);
  if (share === null || measure === undefined) return undefined;
  const description = `Share of the values of "${share.of}" that are ${share.value}.`;
  const of = measure.key?.replace(/ mean$/, '') ?? share.of;
  const key = measure.key === undefined ? {} : { key: name.replace(share.of, of) };
  return { ...measure, name, ...key, unit: 'ratio', description, shareOf: `${of} count` };
}

/** Every number of a run, by the name of its measure. */
export type RunValues = Readonly<Record<string, number>>;

export interface RunMeasures {
  readonly values: RunValues;
  /** With `measure.every`: the metrics of `measure.metrics` at each time of the series. */
  readonly series?: SeriesValues;
  readonly pendingPoints?: SeriesReport['pending'];
  /** There if shares and latencies lack a notable part of the operations. */
  readonly biased?: true;
  /** The distributions that `measure.metrics` names without a statistic. */
  readonly distributions?: Readonly<Record<string, Frequencies>>;
  /** The measures whose time had not ended when the run did. Left out if there are none. */
  readonly unended?: readonly string[];
  /** There if no expectation failed, but one was undecided. The run has not met them. */
  readonly undecided?: true;
  /** There if operations were overdue at the end: the age of the oldest. */
  readonly oldestOverdueUs?: number;
  /** There if clients made requests, and none had a good verdict. */
  readonly noSuccess?: true;
  /** There if no process was left to serve the clients. */
  readonly diedOut?: true;
  /** There if the run has met its expectations only because it has none. */
  readonly expectsNothing?: true;
  /** The unavailable APIs that hosted code has called. Left out if there are none. */
  readonly refusedApis?: readonly string[];
}

/** @param isExpected whether the run has the scenario's own expectations. */
export function measureRun(simulation: Simulation, isExpected: boolean): RunMeasures {
  const statistics = collectStatistics(simulation);
  const values: Record<string, number> = {};
  const unended: string[] = [];
  const outcome = isExpected ? overallOutcome(evaluateExpectations(simulation, statistics)) : null;
  if (outcome !== null) values[EXPECTATIONS_MET.name] = outcome === 'passed' ? 1 : 0;
  for (const { name, statistic } of measureQueries(simulation.plan.system)) {
    const { value, isUnended } = measureMetric(simulation, statistics, name, statistic);
    const measure = statistic === null ? name : `${name} ${statistic}`;
    const isMissing = value === null || (statistic === 'count' && value === 0);
    if (!isMissing) values[measure] = value;
    if (isUnended === true && statistic === null) unended.push(measure);
  }
  const overdueUs = statistics.operations.flatMap(({ overdue, oldestPendingUs = 0 }) =>
    overdue ? oldestPendingUs : [],
  );
  const measures = collectMeasures(simulation, statistics.operations);
  return {
    values: { ...values, ...computeShares(measures) },
    ...measureCurves(simulation, measures),
    ...(unended.length === 0 ? {} : { unended }),
    ...(outcome === 'undecided' && { undecided: true }),
    ...(overdueUs.length > 0 && { oldestOverdueUs: Math.max(...overdueUs) }),
    ...(statistics.operations.some(isBiased) &&
      isCorrected(simulation.plan, 'windowsAwaitPending') && { biased: true }),
    ...(hasNoSuccess(statistics.operations) && { noSuccess: true }),
    ...(hasDiedOut(simulation) && { diedOut: true }),
    ...(isExpected && simulation.plan.expect.length === 0 && { expectsNothing: true }),
    ...(simulation.refusedApis.length > 0 && { refusedApis: simulation.refusedApis }),
  };
}

function measureCurves(
  simulation: Simulation,
  measures: ReadonlyMap<string, Float64Array>,
): Pick<RunMeasures, 'series' | 'pendingPoints' | 'distributions'> {
  const { periods = [], metrics = [] } = simulation.plan.measure ?? {};
  const distributions = metrics
    .filter(({ statistic }) => statistic === null)
    .map(({ name }) => [name, countFrequencies(measures.get(name) ?? collectLatencies(simulation, name))] as const)
    .filter(([, frequencies]) => frequencies.length > 0);
  const { values, pending } = measurePeriods(simulation, periods, metrics);
  return {
    ...(periods.length > 0 && { series: values }),
    ...(pending && { pendingPoints: pending }),
    ...(distributions.length > 0 && { distributions: Object.fromEntries(distributions) }),
  };
}

/** The value of a measure; null if the run has none. */
export function measureValue(values: RunValues, name: string): number | null {
  return values[name] ?? values[`${name} mean`] ?? (name.endsWith(' count') ? 0 : missingShare(values, name));
}

/** @param run a run that ended early has no values. */
export function toObservation(run: RunMeasures & { readonly broke?: string }, measure: Measure): RunObservation {
  if (run.broke !== undefined) return { value: null, trials: null, isUnended: false };
  const { values, unended = [] } = run;
  const { shareOf, key: name = measure.name } = measure;
  const trials = name === EXPECTATIONS_MET.name ? 1 : shareOf === undefined ? null : measureValue(values, shareOf);
  return { value: measureValue(values, name), trials, isUnended: unended.includes(name) };
}
