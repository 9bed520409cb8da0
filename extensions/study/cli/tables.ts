/** The results of a study as tables for other programs. */
import { type ColumnSource, parquetWriteBuffer } from 'hyparquet-writer';
import { compareWithBand, compareWithPublished } from '../comparison.ts';
import type { Curve } from '../curves.ts';
import { toObservation } from '../measures.ts';
import type { PublishedValue } from '../published.ts';
import type { CellDifference, Results } from '../results.ts';
import type { Estimate } from '../statistics.ts';
import { listMarks } from '../warnings.ts';

type CsvRow = readonly (string | number | null)[];

/**
 * One row for each cell and measure. Percentiles in the name of a measure (`lookups latency p99`) are
 * of the values within one run; the columns `… of runs` tell how single runs differ.
 */
export function estimateRows(results: Results): readonly CsvRow[] {
  const { factors, measures } = results.study;
  const isCompared = compareWithPublished(results).length > 0;
  const rows = results
    .cells()
    .flatMap(({ cell, runs, estimates }) =>
      measures.map(({ name, unit }, index) => [
        ...cell.levels.map(({ label }) => label),
        name,
        unit,
        ...intervalCells(estimates[index]),
        ...spreadCells(estimates[index]),
        ...(isCompared ? publishedCells(cell.published[index], estimates[index]) : []),
        listMarks({ runs }, measures[index]).join('; '),
      ]),
    );
  const head = [...factors.map(({ name }) => name), 'measure', 'unit', ...INTERVAL, ...SPREAD];
  return [[...head, ...(isCompared ? PUBLISHED : []), 'warnings'], ...rows];
}

/** One row for each cell, measure, and factor that has its first level in the other cell. */
export function differenceRows(results: Results): readonly CsvRow[] {
  const { factors, measures } = results.study;
  const toRows = ({ factor, cell, against, estimates }: CellDifference) =>
    measures.map(({ name, unit }, index) => [
      ...cell.levels.map(({ label }) => label),
      factors[factor].name,
      against.levels[factor].label,
      name,
      unit,
      ...intervalCells(estimates[index]),
    ]);
  const head = [...factors.map(({ name }) => name), 'factor', 'instead of', 'measure', 'unit', ...INTERVAL];
  return [head, ...factors.flatMap((_, factor) => results.differences(factor).flatMap(toRows))];
}

/** One row for each point of a series, a histogram or a CDF. @param curves at least one. */
export function curveRows(curves: readonly Curve[]): readonly CsvRow[] {
  const hasPending = curves.some(({ rows }) => rows.some(({ isPending }) => isPending));
  const rows = curves.flatMap(({ measure, form, axes, rows }) =>
    rows.map(({ result, x, estimate, isPending, marks }) => [
      ...result.cell.levels.map(({ label }) => label),
      ...[measure.name, form, x, axes.x.unit, axes.y.unit],
      ...intervalCells(estimate),
      ...spreadCells(estimate),
      ...(hasPending ? [isPending ? 'yes' : 'no'] : []),
      marks.join('; '),
    ]),
  );
  const factors = curves[0].factors.slice(0, -1).map(({ name }) => name);
  return [
    [
      ...factors,
      'measure',
      'curve',
      'x',
      'unit of x',
      'unit',
      ...INTERVAL,
      ...SPREAD,
      ...(hasPending ? ['pending'] : []),
      'warnings',
    ],
    ...rows,
  ];
}

const INTERVAL = ['runs', 'mean', 'low (95 %)', 'high (95 %)'];
const SPREAD = [
  ...['deviation of runs', 'least of runs', 'median of runs', 'p90 of runs', 'greatest of runs'],
  ...['median low (95 %)', 'median high (95 %)', 'did not end'],
];

const PUBLISHED = ['published', 'band from', 'band to', 'within the band'];
const IS_WITHIN = { within: 'yes', inconclusive: 'inconclusive', outside: 'no' };

function publishedCells(published: PublishedValue | null, estimate: Estimate | null): CsvRow {
  if (published === null) return PUBLISHED.map(() => null);
  const { value, band } = published;
  const agreement = compareWithBand(estimate, published);
  return [value, band?.[0] ?? null, band?.[1] ?? null, agreement && IS_WITHIN[agreement]];
}

function intervalCells(estimate: Estimate | null): CsvRow {
  if (estimate === null) return [0, null, null, null];
  const { runs, mean, low, high } = estimate;
  return [runs, mean, low, high];
}

function spreadCells(estimate: Estimate | null): CsvRow {
  if (estimate === null) return SPREAD.map(() => null);
  const { deviation, min, p50, p90, max, p50Interval, unended } = estimate;
  return [deviation, min, p50, p90, max, ...(p50Interval ?? [null, null]), unended];
}

export function runsParquet(results: Results): Uint8Array {
  return new Uint8Array(parquetWriteBuffer({ columnData: [...runColumns(results)] }));
}

/** Each run is a row. */
export function runColumns(results: Results): readonly ColumnSource[] {
  const { factors, measures } = results.study;
  const runs = results.cells().flatMap(({ cell, runs }) => runs.map((run) => ({ cell, run })));
  const text = (name: string, data: readonly string[]) => ({ name, data: [...data], type: 'STRING' as const });
  const others = new Set(['seed', 'fingerprint', 'events', ...measures.map(({ name }) => name)]);
  return [
    ...factors.map((factor, index) => {
      // A system may count its `nodes`, too.
      const name = others.has(factor.name) ? `${factor.name} (varied)` : factor.name;
      const labels = runs.map(({ cell }) => cell.levels[index].label);
      // As numbers, the labels 1.1 and 1.10 would be one level.
      const isNumber = labels.every((label) => Number.isFinite(Number(label)) && String(Number(label)) === label);
      return isNumber ? { name, data: labels.map(Number), type: 'DOUBLE' as const } : text(name, labels);
    }),
    text(
      'seed',
      runs.map(({ run }) => run.seed),
    ),
    text(
      'fingerprint',
      runs.map(({ run }) => run.fingerprint),
    ),
    { name: 'events', data: runs.map(({ run }) => BigInt(run.events)), type: 'INT64' as const },
    ...measures.map((measure) => ({
      name: measure.name,
      data: runs.map(({ run }) => {
        const { value, isUnended } = toObservation(run, measure);
        return value ?? (isUnended ? Number.POSITIVE_INFINITY : null);
      }),
      type: 'DOUBLE' as const,
    })),
  ];
}
