/** What two runs have come to at one time, and the rows in which they differ. */
import { sumOf } from '../../sim/base/collections.ts';
import { formatValue } from '../../sim/base/format.ts';
import { findMetric } from '../../sim/contract/metric-table.ts';
import type { Plan, Simulation } from '../../sim/index.ts';
import { evaluateExpectations } from '../../sim/report/expectations/assess.ts';
import { listIncidents } from '../../sim/report/incidents.ts';
import type { MeasureReport, OperationsReport } from '../../sim/report/metrics/operations.ts';
import { collectStatistics, type RunStatistics } from '../../sim/report/metrics/statistics.ts';
import { measureMetric } from '../../sim/report/metrics/value.ts';
import { listRequestRows, sumRequests } from '../../sim/report/requests.ts';
import type { MetricQuery } from '../../sim/scenario/plan.ts';
import { listResultCounts } from '../view-model/statistics.ts';

/** Whether an expectation holds, fails, or is undecided. */
export type Mark = '✓' | '✗' | '?';

export interface ComparedRow {
  readonly name: string;
  readonly values: readonly [string, string];
  /** Only for an expectation. */
  readonly marks?: readonly [Mark, Mark];
}

export interface OutcomeDifference {
  /** Whether a run goes on, so that a verdict may still change. */
  readonly isPartial: boolean;
  /** What the scenario is about: expectations with another verdict, those with another value, and `measure.metrics`. */
  readonly main: readonly ComparedRow[];
  /** The table of requests, and then all other metrics. */
  readonly numbers: readonly ComparedRow[];
  /** Whether the rows leave out the times of convergence and failover, because they belong to different faults. */
  readonly omitsRecoveries: boolean;
}

export type Outcome = ReturnType<typeof readOutcome>;

/** The value of a metric or an expectation in one run. */
export interface Reading {
  readonly text: string;
  /** Null if there is none, as for a time that has not ended. */
  readonly value: number | null;
  readonly isRecovery: boolean;
}

const NO_VALUE = '–';
const MARKS = { met: '✓', holding: '✓', broken: '✗', open: '?' } as const;

export function readOutcome(simulation: Simulation) {
  const { plan, nowUs, finished, contractViolation, lastDisturbanceUs } = simulation;
  const statistics = collectStatistics(simulation);
  const { operations, measures, values } = statistics;
  const requests = listRequestRows(plan.system, operations);
  const counts = requests.flatMap((row) =>
    [...listResultCounts(row), { name: 'unfinished', count: row.unfinished }].map(
      ({ name, count }) => [`${row.plural}: ${name}`, toReading(count, '', false)] as const,
    ),
  );
  const means = measures.map((each) => ({ ...each, label: nameMean(each), value: each.distribution.mean }));
  const others = [...means, ...values].flatMap(({ name, label = name, unit, value }) =>
    value === null ? [] : [[label, toReading(value, unit, isRecovery(plan, name))] as const],
  );
  const expectations = evaluateExpectations(simulation, statistics).map(
    ({ text, subject, requirement, standing, measured, unit }) => ({
      name: text,
      mark: MARKS[standing],
      ...toReading(measured, unit, requirement === 'bounds' ? isRecovery(plan, subject) : unit === 'us', ''),
    }),
  );
  return {
    nowUs,
    isFinal: finished,
    lastDisturbanceUs,
    incidents: listIncidents(simulation).incidents,
    requests: sumRequests(requests),
    meanLatencyUs: findMeanLatencyUs(operations),
    sent: simulation.counters.sent,
    expectations,
    violation: contractViolation?.rule ?? null,
    named: new Map(plan.measure?.metrics?.map((query) => readNamed(query, simulation, statistics))),
    verdicts: new Map<string, Reading>(counts),
    others: new Map(others),
  };
}

/** Of the correct results: a quick failure is no gain. */
function findMeanLatencyUs(operations: readonly OperationsReport[]): number | null {
  const latencies = operations.flatMap(({ correctLatency }) => correctLatency ?? []);
  const count = sumOf(latencies, (each) => each.count);
  return count === 0 ? null : sumOf(latencies, (each) => each.count * each.mean) / count;
}

/** Without it, `retries 8` would read as a count. */
function nameMean({ name, label = name, unit, perNode }: MeasureReport): string {
  return unit === 'us' ? `${label}, mean` : `${label}, mean per ${perNode ? 'node' : 'operation'}`;
}

function toReading(value: number | null, unit: string, isRecovery: boolean, missing = NO_VALUE): Reading {
  const text = value === null ? missing : formatValue(value, unit, 3);
  return { text, value, isRecovery };
}

function isRecovery({ system }: Plan, name: string): boolean {
  const metric = findMetric(system, name);
  return metric?.unit === 'us' && (metric.isRecovery === true || metric.watches !== undefined);
}

function readNamed({ name, statistic }: MetricQuery, simulation: Simulation, statistics: RunStatistics) {
  const { label = name, kind } = findMetric(simulation.plan.system, name) ?? {};
  const { value, unit, isUnended } = measureMetric(
    simulation,
    statistics,
    name,
    statistic ?? (kind === 'latency' ? 'mean' : null),
  );
  const reading = isUnended
    ? toReading(null, unit, false, 'not ended')
    : toReading(value, unit, isRecovery(simulation.plan, name));
  // The same name keeps a mean from being listed twice.
  const measure = statistics.measures.find((each) => each.name === name);
  const plain = measure === undefined ? label : nameMean(measure);
  return [statistic === null || statistic === 'mean' ? plain : `${label} ${statistic}`, reading] as const;
}

/**
 * @param plan the scenario's own. A run may have further expectations after those.
 * @param hasFault whether one run has a fault of the user that the other lacks.
 */
export function compareOutcomes([a, b]: readonly [Outcome, Outcome], plan: Plan, hasFault: boolean): OutcomeDifference {
  const hasOtherFaults = hasFault || a.lastDisturbanceUs !== b.lastDisturbanceUs;
  let omitsRecoveries = false;
  const toRow = (name: string, ours: Reading, theirs: Reading): ComparedRow => {
    // Side by side, the times of different faults would suggest that the change made the recovery faster or slower.
    const isOmitted = hasOtherFaults && [ours, theirs].every(({ isRecovery, value }) => isRecovery && value !== null);
    omitsRecoveries ||= isOmitted;
    return { name, values: isOmitted ? ['', ''] : [ours.text, theirs.text] };
  };
  const pairUp = (part: 'named' | 'verdicts' | 'others', missing: Reading) =>
    [...new Set([...a[part].keys(), ...b[part].keys()])].map((name) =>
      toRow(name, a[part].get(name) ?? missing, b[part].get(name) ?? missing),
    );
  const expectations = plan.expect.map(({ text }, index): ComparedRow => {
    const [ours, theirs] = [a.expectations[index], b.expectations[index]];
    return { ...toRow(text, ours, theirs), marks: [ours.mark, theirs.mark] };
  });
  const none = toReading(null, '', false);
  const main: readonly ComparedRow[] = [
    { name: 'contract violation', values: [a.violation ?? NO_VALUE, b.violation ?? NO_VALUE] },
    ...expectations.filter(hasOtherVerdict),
    ...expectations.filter((row) => !hasOtherVerdict(row)),
    ...pairUp('named', none),
  ];
  const others = pairUp('others', none).filter(({ name }) => !a.named.has(name));
  const numbers = [...pairUp('verdicts', toReading(0, '', false)), ...others];
  const isPartial = !a.isFinal || !b.isFinal;
  return { isPartial, main: main.filter(differs), numbers: numbers.filter(differs), omitsRecoveries };
}

const hasOtherVerdict = ({ marks }: ComparedRow) => marks?.[0] !== marks?.[1];
const differs = (row: ComparedRow) => row.values[0] !== row.values[1] || hasOtherVerdict(row);
