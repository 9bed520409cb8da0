/** What the table of a study says. The terminal and the page only lay it out. */
import { counted } from '../../sim/base/format.ts';
import type { Measure } from '../../sim/scenario/language/measures.ts';
import { intervalText, type Scale } from '../../sim/tools/study/format.ts';
import { listTrialCounts } from '../../sim/tools/study/measures.ts';
import { buildPanels, type Panel, type PanelRow } from '../../sim/tools/study/panels.ts';
import type { Results } from '../../sim/tools/study/results.ts';
import type { Estimate } from '../../sim/tools/study/statistics.ts';
import { adviseRepeat, BOUND_TEXT, type Change, describeChange, judge, selectDifferences } from './changes.ts';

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
  /** The measures in which cells may differ, and those with published values. */
  readonly columns: readonly Column[];
  /** The other measures. */
  readonly unchanged: readonly Column[];
  /** They have several rows for each cell, and so a table each. */
  readonly distributions: readonly Column[];
  /** How many runs to try; empty if no change is unclear. */
  readonly advice: string;
  /** How to read the columns; may be empty. */
  readonly legend: string;
  /** For the measures whose name does not say what they count, or per what. */
  readonly definitions: readonly string[];
}

export function summarize(results: Results): Summary {
  const { factors, measures, cells } = results.study;
  const differences = factors.flatMap((_, factor) => results.differences(factor));
  const tested = differences.filter(({ estimates }) => estimates.some((estimate) => estimate?.low != null));
  const shown = selectDifferences(tested);
  const panels = buildPanels(results);
  const all = panels.flatMap((panel) => {
    const index = measures.findIndex(({ name }) => name === panel.name);
    if (index < 0) return [];
    const column = {
      ...toColumn(panel, measures[index]),
      changes: shown.map((each) => describeChange(each, index, panel)),
    };
    const verdicts = differences.map((each) => judge(each, index, panel).verdict);
    const { metric } = measures[index];
    return { ...column, isUnchanged: isUnchanged(column, verdicts, panel === panels[0]), metric };
  });
  const columns = all.filter((column) => !column.isUnchanged);
  const changes = all.flatMap((column) => column.changes);
  return {
    columns,
    unchanged: all.filter((column) => column.isUnchanged).map((column) => ({ ...column, changes: [] })),
    distributions: panels.filter((panel) => panel.factors.length > factors.length).map((panel) => toColumn(panel)),
    advice: adviseRepeat(changes, Math.max(...panels[0].rows.map(({ result }) => result.needed))),
    legend: legendText(all, results, shown.length < tested.length, cells.length > 1 && columns.length < all.length),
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

/** The main measure keeps its numbers unless they are equal. */
function isUnchanged({ rows, entries }: Column, verdicts: readonly Change['verdict'][], isMain: boolean): boolean {
  if (rows.some(({ published }) => published !== null)) return false;
  if (new Set(entries.map(({ caveat }) => caveat)).size > 1) return false;
  if (verdicts.length === 0) return rows.length === 1;
  return verdicts.every((verdict) => verdict === 'equal' || (verdict === 'negligible' && !isMain));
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

function legendText(columns: readonly Column[], { study }: Results, hasMore: boolean, hasList: boolean): string {
  const changes = columns.flatMap((column) => column.changes.map(({ verdict }) => verdict));
  return [
    changes.some((verdict) => verdict !== 'unknown') && 'Changes are tested against noise (95 %, paired by seed).',
    (hasList || changes.includes('negligible')) &&
      `No or negligible change: equal runs, or an interval within ${BOUND_TEXT}.`,
    hasMore && 'differences.csv compares more cells.',
    columns.some(({ rows }) => rows.some(isCensored)) && '"never" means not within the run.',
    changes.length > 0 && columns.some(({ scale }) => scale.isMedian) && 'Changes compare means, not medians.',
    study.repeat.atMost === 1 && study.cells.length > 1 && 'One run per cell cannot tell a change from noise.',
  ]
    .filter(Boolean)
    .join(' ');
}
