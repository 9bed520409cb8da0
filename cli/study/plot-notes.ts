/** The lines below a plot that say which data it does not show. */
import { groupBy, sumOf } from '../../sim/base/collections.ts';
import { counted, formatShare } from '../../sim/base/format.ts';
import { PENDING } from '../../sim/scenario/language/expect.ts';
import { type Curve, isCurve } from '../../sim/tools/study/curves.ts';
import { displayEstimate } from '../../sim/tools/study/format.ts';
import type { Panel, PanelRow } from '../../sim/tools/study/panels.ts';

export const PROVISIONAL = 'Provisional: operations or updates were pending. Use a longer cool-down.';
/** Nearly every run ends with an operation in flight. */
const MIN_PENDING_SHARE = 0.01;

interface LogarithmicAxes {
  readonly x: boolean;
  readonly y: boolean;
}

export function listPlotNotes(panel: Panel, isLogarithmic: LogarithmicAxes): readonly string[] {
  const isSeries = isCurve(panel) && panel.form === 'over time';
  const isDistribution = isCurve(panel) && !isSeries;
  // The first point of a series is an instant, at which only gauges have a value.
  const rows = panel.rows.filter(
    (row, index, all) => !isSeries || row.estimate !== null || all[index - 1]?.cell === row.cell,
  );
  return [
    ...(isDistribution && isLogarithmic.x ? noteHiddenValues(panel) : []),
    ...(isDistribution ? [] : noteHiddenPoints({ ...panel, rows }, isLogarithmic)),
    ...noteMissingRuns(rows),
    ...(isSeries ? [] : notePendingOperations(panel)),
    ...(rows.some(({ isPending }) => isPending) ? [`○ ${PROVISIONAL}`] : []),
  ];
}

function noteHiddenValues({ rows, form }: Curve): readonly string[] {
  const shares = [...groupBy(rows, ({ cell }) => cell).values()].map((own) => {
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

/** For the shares and latencies of an operation, whose names begin with its plural. */
function notePendingOperations({ name, rows }: Panel): readonly string[] {
  const cells = [...new Set(rows.map(({ result }) => result.runs))];
  const values = cells[0]?.[0]?.values ?? {};
  const plural = Object.keys(values).find((key) => name.startsWith(`${key} `) && `${key} ${PENDING}` in values);
  if (plural === undefined) return [];
  const shares = cells.map((runs) => {
    const total = (key: string) => sumOf(runs, (run) => run.values[key] ?? 0);
    return total(`${plural} ${PENDING}`) / Math.max(1, total(plural));
  });
  if (shares.every((share) => share < MIN_PENDING_SHARE)) return [];
  return [`${formatShares(shares)} of the ${plural} had not ended. Use a longer cool-down.`];
}

/** `3%`, or `3% to 12.5%`. */
function formatShares(shares: readonly number[]): string {
  const sorted = shares.toSorted((a, b) => a - b);
  return [...new Set([sorted[0], sorted[sorted.length - 1]].map((share) => formatShare(share, 1)))].join(' to ');
}
