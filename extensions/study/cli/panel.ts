/** A single measure or a curve for a terminal, with its plot. */

import type { Palette } from '../../../cli/shell/terminal.ts';
import type { Curve } from '../curves.ts';
import type { Panel } from '../panels.ts';
import { PROVISIONAL } from './plot-notes.ts';
import { toColumn } from './summary.ts';
import { tableLines } from './table-layout.ts';

export function panelLines(panel: Panel, palette: Palette, width: number): readonly string[] {
  return tableLines([toColumn(panel)], palette, width);
}

/** The rows that a terminal shows of each cell. A histogram has few bins, and needs them all. */
const MAX_ROWS = { 'over time': 15, cdf: 10, histogram: Infinity };

export function curveLines(curve: Curve, palette: Palette, width: number): readonly string[] {
  if (curve.rows.length === 0)
    return [palette.heading(curve.name), '  No run has values for single operations or processes.'];
  const rows = [...Map.groupBy(curve.rows, ({ cell }) => cell).values()].flatMap((all) =>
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
