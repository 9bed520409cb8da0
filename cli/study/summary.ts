/** What the table of a study says. The terminal and the page only lay it out. */
import { counted } from '../../sim/base/format.ts';
import type { Measure } from '../../sim/scenario/language/measures.ts';
import { displayEstimate, intervalText, type Scale } from '../../sim/tools/study/format.ts';
import { listTrialCounts } from '../../sim/tools/study/measures.ts';
import { buildPanels, type Panel, type PanelRow } from '../../sim/tools/study/panels.ts';
import type { Results } from '../../sim/tools/study/results.ts';
import type { Estimate } from '../../sim/tools/study/statistics.ts';
import { type Change, describeChange, isSignificant, selectDifferences, UNKNOWN } from './changes.ts';

/** One number of a table. A part that does not apply is empty. */
export interface Entry {
  readonly value: string;
  /** `± 8.0`, `[0.20, 0.49]` or `in each run`. */
  readonly interval: string;
  /** `(2 of 3 runs)`. */
  readonly caveat: string;
  readonly marks: readonly string[];
}

export interface Column extends Panel {
  /** One for each row. */
  readonly entries: readonly Entry[];
  /** The rows below those of the cells. */
  readonly changes: readonly Change[];
}

export interface Summary {
  /** The measures in which cells differ, and those with published values. */
  readonly columns: readonly Column[];
  /** The other measures. */
  readonly unchanged: readonly Column[];
  /** They have several rows for each cell, and so a table each. */
  readonly distributions: readonly Column[];
  /** How to read the columns; may be empty. */
  readonly legend: string;
  /** For the measures whose name does not say what they count, or per what. */
  readonly definitions: readonly string[];
}

/** Means that are further apart keep their column, even if the runs are too few to tell them apart. */
const NEGLIGIBLE = 0.01;

export function summarize(results: Results): Summary {
  const { factors, measures, cells } = results.study;
  const differences = factors.flatMap((_, factor) => results.differences(factor));
  const tested = differences.filter(({ estimates }) => estimates.some((estimate) => estimate?.low != null));
  const shown = selectDifferences(tested, factors);
  const panels = buildPanels(results);
  const all = panels.flatMap((panel) => {
    const index = measures.findIndex(({ name }) => name === panel.name);
    if (index < 0) return [];
    const column = {
      ...toColumn(panel, measures[index]),
      changes: shown.map((each) => describeChange(each, index, panel)),
    };
    // The main measure keeps its numbers unless they are equal.
    const paired = panel === panels[0] ? [] : differences.map(({ estimates }) => estimates[index]);
    return { ...column, isUnchanged: isUnchanged(column, paired), metric: measures[index].metric };
  });
  const columns = all.filter((column) => !column.isUnchanged);
  return {
    columns,
    unchanged: all.filter((column) => column.isUnchanged).map((column) => ({ ...column, changes: [] })),
    distributions: panels.filter((panel) => panel.factors.length > factors.length).map((panel) => toColumn(panel)),
    legend: legendText(columns.length > 0 ? columns : all, results, shown.length < tested.length),
    definitions: [...new Set((cells.length > 1 ? columns : all).flatMap(defineMetric))],
  };
}

/** A column without changes. */
export function toColumn(panel: Panel, measure?: Measure): Column {
  return { ...panel, entries: panel.rows.map((row) => toEntry(row, panel.scale, measure)), changes: [] };
}

/** The first sentence of its description, if it is a system's own. */
function defineMetric({ metric }: { readonly metric: Measure['metric'] }): readonly string[] {
  if (metric?.kind !== 'own' || metric.description === '') return [];
  return [`${metric.label ?? metric.name}: ${metric.description.split(/(?<=\.) (?=[A-Z])/)[0]}`];
}

/** The columns that name the rows, each with its heading first. They count the runs unless the method does. */
export function labelColumns({ factors, rows, changes }: Column): readonly (readonly string[])[] {
  const names = factors.map(({ name }, factor) => [
    name,
    ...rows.map(({ levels }) => levels[factor].label),
    ...changes.map(({ labels }) => labels[factor]),
  ]);
  const runs = ['runs', ...rows.map(({ result }) => String(result.runs.length)), ...changes.map(() => '')];
  const isEven = rows.every(
    ({ result: { runs, needed } }) => runs.length === needed && needed === rows[0].result.needed,
  );
  return isEven && names.length > 0 ? names : [...names, runs];
}

/** `5 runs`, or `5 to 20 runs`. */
export function countRuns(counts: readonly number[]): string {
  const [most = 0, ...others] = [...new Set(counts)].sort((a, b) => b - a);
  return [...others.slice(-1), counted(most, 'run')].join(' to ');
}

function toEntry(row: PanelRow, scale: Scale, measure?: Measure): Entry {
  const [value, ...interval] = intervalText(row.estimate, scale).split(' ');
  return { value, interval: interval.join(' '), caveat: caveatText(row, measure), marks: row.marks };
}

function caveatText({ estimate, result }: PanelRow, measure?: Measure): string {
  if (estimate === null) return measure === undefined ? '' : '(no value)';
  const { all, unended, min, max, halfWidth } = estimate;
  if (unended > 0) return `(${all - unended} of ${all} ended)`;
  if (all < result.runs.length) return `(${all} of ${result.runs.length} runs)`;
  if (measure?.metric?.kind === 'settling' && max === 0) return '(held already)';
  const lacksTrials = measure?.metric?.countsTrials && listTrialCounts(measure, result.cell).length === 0;
  return lacksTrials && (min === 1 || max === 0) && halfWidth !== null ? `(n = ${all} runs)` : '';
}

const isCensored = ({ estimate }: PanelRow) => estimate !== null && estimate.unended > 0;

/** @param paired the differences between its cells. Without them, only equal values count. */
function isUnchanged({ rows, entries, scale }: Column, paired: readonly (Estimate | null)[]): boolean {
  if (rows.some(({ published }) => published !== null)) return false;
  // Censored times cannot be compared, nor can a main measure without values.
  if (rows.length > 1 && rows.some((row) => (row.estimate ? isCensored(row) : paired.length === 0))) return false;
  if (new Set(entries.map(({ caveat }) => caveat)).size > 1) return false;
  const values = rows.map(({ estimate }) => (estimate ? displayEstimate(estimate, scale).value : Number.NaN));
  if (new Set(values).size === 1) return true;
  const isNoise = paired.length > 0 && paired.every((estimate) => estimate?.low != null && !isSignificant(estimate));
  return isNoise && Math.min(...values) >= (1 - NEGLIGIBLE) * Math.max(...values);
}

/** One entry for all cells: the range of their values, or their common value with the widest interval. */
export function mergeEntries({ rows, entries }: Column): Entry {
  const greatest = (sizeOf: (estimate: Estimate) => number | null) => {
    const sizes = rows.map(({ estimate }) => (estimate && sizeOf(estimate)) ?? 0);
    return entries[sizes.indexOf(Math.max(...sizes))];
  };
  const [least, most] = [-1, 1].map((sign) => greatest(({ mean }) => sign * Number(mean)));
  const entry =
    least.value === most.value
      ? greatest(({ halfWidth }) => halfWidth)
      : { ...least, value: `${least.value} to ${most.value}`, interval: '' };
  return { ...entry, marks: [...new Set(rows.flatMap(({ marks }) => marks))] };
}

export const UNCHANGED = 'No change found';

function legendText(columns: readonly Column[], { study }: Results, hasMore: boolean): string {
  const changes = columns.flatMap((column) => column.changes.map(({ text }) => text));
  return [
    changes.some((text) => text !== UNKNOWN) && 'Changes are tested against noise (95 %, paired by seed).',
    hasMore && 'differences.csv compares more cells.',
    columns.some(({ rows }) => rows.some(isCensored)) && '"never" means not within the run.',
    changes.length > 0 && columns.some(({ scale }) => scale.isMedian) && 'Changes compare means, not medians.',
    study.repeat.atMost === 1 && study.cells.length > 1 && 'One run per cell cannot tell a change from noise.',
  ]
    .filter(Boolean)
    .join(' ');
}
