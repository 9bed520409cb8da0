/** The caption of a plot: what it shows, and which data is missing or doubtful. */
import { sumOf } from '../../../sim/base/collections.ts';
import { counted, formatShare } from '../../../sim/base/format.ts';
import { type Curve, isCurve } from '../curves.ts';
import { displayEstimate } from '../format.ts';
import type { Panel, PanelRow } from '../panels.ts';
import type { TradeOff } from '../trade-offs.ts';
import type { VerticalAxis } from './axes.ts';
import { isCutAtZero } from './range.ts';
import { countRuns } from './summary.ts';

export const PROVISIONAL = 'Provisional: operations or updates were pending. Use a longer cool-down.';

interface LogarithmicAxes {
  readonly x: boolean;
  readonly y: boolean;
}

/**
 * Whether a band is the range of the runs. A confidence interval of positive values may reach below
 * 0, and on a logarithmic axis its band would then fill the plot.
 */
export function showsRange(panel: Panel): boolean {
  const reachesZero = ({ estimate }: PanelRow) => estimate?.low != null && estimate.low <= 0 && estimate.min > 0;
  return isCurve(panel) && panel.isLogarithmic && panel.rows.some(reachesZero);
}

/** @param bottom where the vertical axis begins. */
export function listPlotNotes(panel: Panel, isLogarithmic: LogarithmicAxes, bottom: number): readonly string[] {
  const isSeries = isCurve(panel) && panel.form === 'over time';
  const isDistribution = isCurve(panel) && !isSeries;
  // The first point of a series is an instant, at which only gauges have a value.
  const rows = panel.rows.filter(
    (row, index, all) => !isSeries || row.estimate !== null || all[index - 1]?.cell === row.cell,
  );
  return [
    panel.description,
    describeMarks(panel),
    ...noteStart('vertical', isLogarithmic.y, bottom),
    ...(isLogarithmic.x ? ['The horizontal axis is logarithmic.'] : []),
    ...(isDistribution && isLogarithmic.x ? noteHiddenValues(panel) : []),
    ...(isDistribution ? [] : noteHiddenPoints({ ...panel, rows }, isLogarithmic)),
    ...noteMissingRuns(rows),
    ...noteCensoredRuns(rows),
    ...noteWarnings(rows),
    ...(rows.some(({ isPending }) => isPending) ? [`○ ${PROVISIONAL}`] : []),
  ];
}

function noteStart(axis: 'vertical' | 'horizontal', isLogarithmic: boolean, start: number): readonly string[] {
  return start > 0 ? [`The ${axis} axis ${isLogarithmic ? 'is logarithmic, and ' : ''}does not begin at 0.`] : [];
}

/** What a plot of two measures could not draw. */
interface Omissions {
  /** The names of the cells without a point. */
  readonly hidden: readonly string[];
  /** The number of points without a label. */
  readonly unlabelled: number;
}

const MAX_NAMED_CELLS = 4;

export function listTradeOffNotes(
  { horizontal, vertical, factors, x }: TradeOff,
  axes: Readonly<Record<'x' | 'y', VerticalAxis>>,
  { hidden, unlabelled }: Omissions,
): readonly string[] {
  const panels = [vertical, horizontal];
  // A note that is the same for both measures needs no names.
  const forEach = (note: (panel: Panel) => readonly string[]) => {
    const notes = panels.map(note);
    if (String(notes[0]) === String(notes[1])) return notes[0];
    return notes.flatMap((texts, index) => texts.map((text) => `${panels[index].name}: ${text}`));
  };
  const more = hidden.length > MAX_NAMED_CELLS ? [`and ${hidden.length - MAX_NAMED_CELLS} more`] : [];
  const names = [...hidden.slice(0, MAX_NAMED_CELLS), ...more].join('; ');
  const why = axes.x.type === 'log' || axes.y.type === 'log' ? 'missing, or not on the logarithmic axis' : 'missing';
  return [
    `Each point is one setting. Its label is the value of "${factors[x].name}".`,
    ...(unlabelled > 0 ? [`There is no room for ${counted(unlabelled, 'label')}. A point's tooltip names it.`] : []),
    ...(hidden.length > 0 ? [`Not shown, because a value is ${why}: ${names}.`] : []),
    ...forEach((panel) => [describeMarks(panel)]),
    ...noteStart('vertical', axes.y.type === 'log', axes.y.domain[0]),
    ...noteStart('horizontal', axes.x.type === 'log', axes.x.domain[0]),
    ...forEach(({ rows }) => noteMissingRuns(rows)),
    ...forEach(({ rows }) => noteCensoredRuns(rows)),
    ...noteWarnings(panels.flatMap(({ rows }) => rows)),
  ];
}

function describeMarks(panel: Panel): string {
  const { rows, scale } = panel;
  const shown = rows.flatMap(({ estimate }) => (estimate ? displayEstimate(estimate, scale) : []));
  const counts = rows.map(({ result }) => result.runs.length).filter((count) => count > 0);
  const what = counts.every((count) => count === 1)
    ? '1 run for each point'
    : `${scale.isMedian ? 'Medians' : 'Means'} of ${countRuns(counts)}`;
  const cut = rows.some((row) => isCutAtZero(row, scale)) ? ', cut off at 0' : '';
  const hasBars = shown.some(({ interval }) => interval !== null && interval[0] < interval[1]);
  const intervals = hasBars ? `, with 95 % confidence intervals${cut}` : '';
  return [
    `${what}${showsRange(panel) ? ', with a band from the least to the greatest run' : intervals}.`,
    ...(rows.some(({ published }) => published !== null) ? ['◇ published.'] : []),
  ].join(' ');
}

function noteHiddenValues({ rows, form }: Curve): readonly string[] {
  const shares = [...Map.groupBy(rows, ({ cell }) => cell).values()].map((own) => {
    const hidden = own.filter(({ x }) => x <= 0);
    return sumOf(form === 'cdf' ? hidden.slice(-1) : hidden, ({ estimate }) => estimate?.mean ?? 0);
  });
  if (shares.every((share) => share === 0)) return [];
  return [`Not on the logarithmic axis: ${formatShares(shares)} of the values, which are 0 or less.`];
}

function noteHiddenPoints({ rows, scale, x }: Panel, isLogarithmic: LogarithmicAxes): readonly string[] {
  const hidden = rows.filter(
    ({ estimate, levels }) =>
      estimate !== null &&
      ((isLogarithmic.y && displayEstimate(estimate, scale).value <= 0) || (isLogarithmic.x && levels[x].number === 0)),
  );
  if (hidden.length === 0) return [];
  return [`Not on the logarithmic axis: ${hidden.length} of ${counted(rows.length, 'point')}, at 0 or less.`];
}

function noteMissingRuns(rows: readonly PanelRow[]): readonly string[] {
  const shares = rows
    .map(({ estimate, result }) => 1 - (estimate?.all ?? 0) / result.runs.length)
    .filter((share) => share > 0);
  if (shares.length === 0) return [];
  return [
    `At ${shares.length} of ${counted(rows.length, 'point')}, ${formatShares(shares)} of the runs have no value.`,
  ];
}

function noteCensoredRuns(rows: readonly PanelRow[]): readonly string[] {
  const shares = rows.flatMap(({ estimate }) => (estimate?.unended ? estimate.unended / estimate.all : []));
  if (shares.length === 0) return [];
  const where = `${shares.length} of ${counted(rows.length, 'point')}`;
  return [`At ${where}, ${formatShares(shares)} of the runs ended before the event, and count as "never".`];
}

function noteWarnings(rows: readonly PanelRow[]): readonly string[] {
  const kinds = [...new Set(rows.flatMap(({ marks }) => marks))];
  return kinds.length === 0 ? [] : [`! Runs with warnings: ${kinds.join(', ')}.`];
}

/** `3%`, or `3% to 12.5%`. */
function formatShares(shares: readonly number[]): string {
  const sorted = shares.toSorted((a, b) => a - b);
  return [...new Set([sorted[0], sorted[sorted.length - 1]].map((share) => formatShare(share, 1)))].join(' to ');
}
