/** A table of intervals for a terminal, which are also drawn on one axis. */

import { groupBy } from '../../sim/base/collections.ts';
import { compareWithBand } from '../../sim/tools/study/comparison.ts';
import type { Curve } from '../../sim/tools/study/curves.ts';
import {
  displayEstimate,
  finiteValues,
  heading,
  intervalText,
  numberText,
  type Scale,
} from '../../sim/tools/study/format.ts';
import type { Panel, PanelRow } from '../../sim/tools/study/panels.ts';
import type { Estimate } from '../../sim/tools/study/statistics.ts';
import type { Palette } from '../shell/terminal.ts';
import { type Align, paragraph, table, widthOf } from '../text/layout.ts';
import { PROVISIONAL } from './plot-notes.ts';

const CENSORED = '"runs" counts those in which the time ended; "never" means not within the run.';

/** The mean of each cell with its interval, and what is published. */
export function panelLines(
  { name, scale, factors, rows, isLogarithmic }: Panel,
  palette: Palette,
  width: number,
): readonly string[] {
  const isCompared = rows.some(({ published }) => published !== null);
  const aligns = [...factors.map((): Align => 'left'), ...LAST_COLUMNS.slice(isCompared ? 0 : 1)];
  const head = [...factors.map((factor) => factor.name), 'runs', ...(isCompared ? ['', 'published'] : [])];
  const noMark = rows.some(({ marks }) => marks.length > 0) ? '  ' : '';
  const texts = rows.map((row) => [
    ...row.levels.map(({ label }) => label),
    runsText(row.estimate),
    (row.isPending ? '* ' : '') +
      intervalText(row.estimate, scale) +
      (row.marks.length > 0 ? palette.warning(' !') : noMark),
    ...(isCompared ? [publishedText(row, scale, palette)] : []),
  ]);
  const lines = [head.map(palette.dim), ...texts];
  const used = Math.max(...table(lines, aligns, 2, width).map(widthOf));
  const axisWidth = Math.max(10, Math.min(60, width - used - 2));
  const place = isLogarithmic ? (value: number) => Math.log(Math.max(0, value)) : (value: number) => value;
  const ends = rows.flatMap((row) => axisValues(row, scale).map(place)).filter(Number.isFinite);
  // The left end of a logarithmic axis is kept free for 0.
  const axis = {
    low: Math.min(...ends) - (isLogarithmic ? Math.LN2 : 0),
    high: Math.max(...ends),
    width: axisWidth,
    place,
  };
  const drawn = lines.map((line, index) =>
    index === 0 ? line : [...line, drawInterval(rows[index - 1], scale, axis)],
  );
  const notes = rows.some(({ estimate }) => (estimate?.unended ?? 0) > 0) ? paragraph(CENSORED, 2, width) : [];
  return [palette.heading(heading(name, scale)), ...table(drawn, aligns, 2, width), ...notes.map(palette.dim)];
}

/** The rows that a terminal shows of each cell. A histogram has few bins, and needs them all. */
const MAX_ROWS = { 'over time': 15, cdf: 10, histogram: Infinity };

export function curveLines(curve: Curve, palette: Palette, width: number): readonly string[] {
  if (curve.rows.length === 0)
    return [palette.heading(curve.name), '  No run has values for single operations or processes.'];
  const rows = [...groupBy(curve.rows, ({ cell }) => cell).values()].flatMap((all) =>
    selectPoints(
      all.map(({ estimate }) => estimate?.mean ?? Number.NaN),
      MAX_ROWS[curve.form],
    ).map((index) => all[index]),
  );
  const note = `  ${rows.length} of ${curve.rows.length} points; curves.csv has all.`;
  const factors =
    curve.form === 'over time'
      ? curve.factors
      : curve.factors.with(curve.x, { ...curve.factors[curve.x], name: 'value' });
  return [
    ...panelLines({ ...curve, factors, rows }, palette, width),
    ...(rows.some(({ isPending }) => isPending) ? [palette.warning(`  * ${PROVISIONAL}`)] : []),
    ...(rows.length < curve.rows.length ? [palette.dim(note)] : []),
  ];
}

/** The share of a curve's range by which a point must stand out from the regular rows around it. */
const NOTABLE_DEVIATION = 0.2;

/**
 * The indices of regular points. A short outage may lie between two of them, so each gap also
 * gives the point that stands out most. A point without a value (NaN) stands out between two with one.
 */
export function selectPoints(means: readonly number[], maxRows: number): readonly number[] {
  const last = means.length - 1;
  const step = Math.ceil(last / maxRows) || 1;
  const finite = means.filter(Number.isFinite);
  const notable = NOTABLE_DEVIATION * (Math.max(...finite) - Math.min(...finite));
  const selected = [0];
  for (let from = 0; from < last; from += step) {
    const to = Math.min(from + step, last);
    const [low, high] = [Math.min(means[from], means[to]), Math.max(means[from], means[to])];
    const deviations = means
      .slice(from, to)
      .map((mean) => (Number.isNaN(mean) && !Number.isNaN(low) ? Infinity : Math.max(low - mean, mean - high) || 0));
    const greatest = Math.max(...deviations);
    if (greatest > Math.max(0, notable)) selected.push(from + deviations.indexOf(greatest));
    selected.push(to);
  }
  return selected;
}

/** Runs, means, published values, and the axis. */
const LAST_COLUMNS: readonly Align[] = ['right', 'right', 'right', 'left'];

function publishedText({ estimate, published }: PanelRow, scale: Scale, palette: Palette): string {
  if (published === null) return '';
  const text = numberText(published.value, scale);
  const agreement = compareWithBand(estimate, published);
  if (agreement === 'inconclusive') return palette.warning(`? ${text}`);
  return agreement === 'outside' ? palette.bad(`✗ ${text}`) : text;
}

/** The runs that have a value: `20`, or `17 of 20` if a time did not end in the others. */
export function runsText(estimate: Estimate | null): string {
  if (estimate === null) return '0';
  const { all, unended } = estimate;
  return unended === 0 ? String(all) : `${all - unended} of ${all}`;
}

/** The values that the axis must cover. */
function axisValues({ estimate, published }: PanelRow, scale: Scale): readonly number[] {
  return [
    ...(estimate === null ? [] : finiteValues(displayEstimate(estimate, scale))),
    ...(published === null ? [] : [published.value]),
  ];
}

interface Axis {
  /** Maps a value to the scale of `low` and `high`. */
  readonly place: (value: number) => number;
  readonly low: number;
  readonly high: number;
  readonly width: number;
}

/** `  ├──●─○┤`: our value with its interval, and the published one. */
function drawInterval({ estimate, published }: PanelRow, scale: Scale, { place, low, high, width }: Axis): string {
  // A time that never ended is beyond the axis.
  const columnOf = (value: number) =>
    place(value) > high ? width : Math.round((Math.max(0, place(value) - low) / (high - low || 1)) * (width - 1));
  const marks = Array.from({ length: width }, () => ' ');
  const shown = estimate === null ? null : displayEstimate(estimate, scale);
  if (shown?.interval != null) {
    const [from, to] = shown.interval.map(columnOf);
    marks.fill('─', from, to);
    marks[from] = '├';
    marks[to] = '┤';
  }
  if (published !== null) marks[columnOf(published.value)] = '○';
  if (shown !== null) marks[columnOf(shown.value)] = '●';
  return marks.slice(0, width).join('').trimEnd();
}
