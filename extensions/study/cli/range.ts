/** The values that a plot covers, in a terminal and in a figure, and the terminal's plot itself. */
import { formatNumber } from '../../../sim/base/format.ts';
import { displayEstimate, type Scale } from '../format.ts';
import type { Panel, PanelRow } from '../panels.ts';

/** In the unit of the axis. NaN stands for a missing value. */
export type Heights = Readonly<Record<'value' | 'low' | 'high' | 'published', number>>;

export interface ValueRange {
  readonly type: 'linear' | 'log';
  readonly domain: readonly [number, number];
}

/** Student's interval is symmetric, and so may reach below 0 although no run does. */
export function isCutAtZero({ estimate }: PanelRow, scale: Scale): boolean {
  return estimate !== null && estimate.min >= 0 && (displayEstimate(estimate, scale).interval?.[0] ?? 0) < 0;
}

export function toHeights(row: PanelRow, scale: Scale): Heights {
  const { value, interval } = row.estimate
    ? displayEstimate(row.estimate, scale)
    : { value: Number.NaN, interval: null };
  const [low, high] = interval ?? [value, value];
  return {
    value: value * scale.factor,
    low: isCutAtZero(row, scale) ? 0 : low * scale.factor,
    high: high * scale.factor,
    published: (row.published?.value ?? Number.NaN) * scale.factor,
  };
}

/**
 * A linear axis includes 0, so that heights are in proportion. Of percentages near 100, what is
 * missing matters, so their axis includes 100 instead.
 */
export function valueRange(points: readonly Heights[], isLogarithmic: boolean, isPercent: boolean): ValueRange {
  const numbers = points
    .flatMap(({ value, low, high, published }) => [value, low, high, published])
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  if (numbers.every((number) => number === 0)) return { type: 'linear', domain: [0, 1] };
  const [min, max] = [numbers[0], numbers[numbers.length - 1]];
  if (isLogarithmic && points.some(({ value, published }) => value > 0 || published > 0)) {
    const minPositive = numbers.find((number) => number > 0) ?? max;
    // On an axis with a single value, Plot draws each interval over the whole height.
    return { type: 'log', domain: [min > 0 && min < max ? min : minPositive / 2, max] };
  }
  const isNearlyAll = isPercent && min > 50 && min < 100 && max <= 100;
  return { type: 'linear', domain: isNearlyAll ? [min, 100] : [Math.min(0, min), Math.max(0, max)] };
}

/** The ends of the axis, and `  ├──●─○┤` for each row: our value with its interval, and the published one. */
export function drawIntervals(panel: Panel, width: number): readonly string[] {
  const points = panel.rows.map((row) => toHeights(row, panel.scale));
  const { type, domain } = valueRange(points, panel.isLogarithmic, panel.scale.unit === '%');
  const place = type === 'log' ? Math.log : Number;
  const [start, end] = domain.map(place);
  // A time that never ended is beyond the axis.
  const columnOf = (value: number) =>
    value > domain[1] ? width : Math.round(((place(Math.max(domain[0], value)) - start) / (end - start)) * (width - 1));
  const lines = points.map(({ value, low, high, published }) => {
    const marks = Array.from({ length: width }, () => ' ');
    if (low < high) {
      marks.fill('─', columnOf(low), columnOf(high));
      marks[columnOf(low)] = '├';
      marks[columnOf(high)] = '┤';
    }
    if (!Number.isNaN(published)) marks[columnOf(published)] = '○';
    if (!Number.isNaN(value)) marks[columnOf(value)] = '●';
    return marks.slice(0, width).join('');
  });
  const [from, to] = domain.map((value) => formatNumber(value, domain[0] > domain[1] / 2 ? 5 : 3));
  return [`${from} ${type === 'log' ? '(log) ' : ''}`.padEnd(width - to.length) + to, ...lines];
}
