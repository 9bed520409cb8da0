/** The values that a plot covers, in a terminal and in a figure. */
import { displayEstimate, type Scale } from '../../sim/tools/study/format.ts';
import type { PanelRow } from '../../sim/tools/study/panels.ts';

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
  if (isLogarithmic && max > 0) {
    const minPositive = numbers.find((number) => number > 0) ?? max;
    // On an axis with a single value, Plot draws each interval over the whole height.
    return { type: 'log', domain: [min > 0 && min < max ? min : minPositive / 2, max] };
  }
  const isNearlyAll = isPercent && min > 50 && min < 100 && max <= 100;
  return { type: 'linear', domain: isNearlyAll ? [min, 100] : [Math.min(0, min), Math.max(0, max)] };
}
