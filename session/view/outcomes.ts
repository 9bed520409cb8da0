/** What two runs have come to at one time, and the rows in which they differ. */
import { formatNumber, formatValue } from '../../sim/base/format.ts';
import { findMetric } from '../../sim/contract/metric-table.ts';
import type { Simulation } from '../../sim/index.ts';
import { evaluateExpectations } from '../../sim/report/expectations/assess.ts';
import type { ExpectationResult } from '../../sim/report/expectations/result.ts';
import { verdictName } from '../../sim/report/metrics/operations.ts';
import { collectStatistics, type RunStatistics } from '../../sim/report/metrics/statistics.ts';
import { measureMetric } from '../../sim/report/metrics/value.ts';
import type { MetricQuery } from '../../sim/scenario/plan.ts';

/** Whether an expectation holds, fails, or is undecided. */
export type Mark = '✓' | '✗' | '?';

export interface ComparedRow {
  readonly name: string;
  readonly values: readonly [string, string];
  /** Only for an expectation. */
  readonly marks?: readonly [Mark, Mark];
}

export interface OutcomeDifference {
  /** How many expectations the scenario has, and how many of them fail in each run. */
  readonly expected: number;
  readonly failing: readonly number[];
  /** Whether a run goes on, so that a verdict may still change. */
  readonly isPartial: boolean;
  /** What the scenario is about: expectations with another verdict, those with another value, and `measure.metrics`. */
  readonly main: readonly ComparedRow[];
  /** The verdicts of operations, and then all other metrics. */
  readonly numbers: readonly ComparedRow[];
}

type Outcome = ReturnType<typeof readOutcome>;

const NO_VALUE = '–';
const MARKS = { met: '✓', holding: '✓', broken: '✗', open: '?' } as const;

export function readOutcome(simulation: Simulation) {
  const statistics = collectStatistics(simulation);
  const { operations, measures, values } = statistics;
  const counts = operations.flatMap(({ plural, verdicts }) =>
    verdicts.map((each) => [`${plural} ${verdictName(each)}`, formatNumber(each.count)] as const),
  );
  const others = [...measures.map((each) => ({ ...each, value: each.distribution.mean })), ...values].flatMap(
    ({ name, label = name, unit, value }) => (value === null ? [] : [[label, formatValue(value, unit, 3)] as const]),
  );
  const named = simulation.plan.measure?.metrics?.map((query) => readNamed(query, simulation, statistics));
  return {
    isFinal: simulation.finished,
    expectations: evaluateExpectations(simulation, statistics),
    violation: simulation.breakdown?.rule ?? NO_VALUE,
    named: new Map(named),
    verdicts: new Map(counts),
    others: new Map(others),
  };
}

function readNamed({ name, statistic }: MetricQuery, simulation: Simulation, statistics: RunStatistics) {
  const { label = name, kind } = findMetric(simulation.plan.system, name) ?? {};
  const { value, unit, isUnended } = measureMetric(
    simulation,
    statistics,
    name,
    statistic ?? (kind === 'latency' ? 'mean' : null),
  );
  const text = isUnended ? 'not ended' : value === null ? NO_VALUE : formatValue(value, unit, 3);
  // The other metrics are means too, and the same name keeps a metric from being listed twice.
  return [statistic === null || statistic === 'mean' ? label : `${label} ${statistic}`, text] as const;
}

export function compareOutcomes(a: Outcome, b: Outcome): OutcomeDifference {
  const [ours, theirs] = [a, b].map(({ expectations }) => expectations.map(({ standing }) => MARKS[standing]));
  const expectations = a.expectations.map(
    (result, index): ComparedRow => ({
      name: result.text,
      values: [formatMeasured(result), formatMeasured(b.expectations[index])],
      marks: [ours[index], theirs[index]],
    }),
  );
  const main: readonly ComparedRow[] = [
    { name: 'contract violation', values: [a.violation, b.violation] },
    ...expectations.filter(hasOtherVerdict),
    ...expectations.filter((row) => !hasOtherVerdict(row)),
    ...pairUp(a.named, b.named, NO_VALUE),
  ];
  const others = pairUp(a.others, b.others, NO_VALUE).filter(({ name }) => !a.named.has(name));
  const numbers = [...pairUp(a.verdicts, b.verdicts, '0'), ...others];
  const isPartial = !a.isFinal || !b.isFinal;
  // As in a report, an expectation that is still undecided at the end counts as failed.
  const failing = [ours, theirs].map(
    (marks) => marks.filter((mark) => (isPartial ? mark === '✗' : mark !== '✓')).length,
  );
  return { expected: ours.length, failing, isPartial, main: main.filter(differs), numbers: numbers.filter(differs) };
}

const hasOtherVerdict = ({ marks }: ComparedRow) => marks?.[0] !== marks?.[1];
const differs = (row: ComparedRow) => row.values[0] !== row.values[1] || hasOtherVerdict(row);

const formatMeasured = ({ measured, unit }: ExpectationResult) =>
  measured === null ? '' : formatValue(measured, unit, 3);

function pairUp(ours: ReadonlyMap<string, string>, theirs: ReadonlyMap<string, string>, missing: string) {
  return [...new Set([...ours.keys(), ...theirs.keys()])].map((name) => ({
    name,
    values: [ours.get(name) ?? missing, theirs.get(name) ?? missing] as const,
  }));
}
