/** The scales and ticks of a study's plots. */
import * as Plot from '@observablehq/plot';
import { maxOf } from '../../../sim/base/collections.ts';
import { formatNumber } from '../../../sim/base/format.ts';
import type { Curve } from '../curves.ts';
import type { Panel } from '../panels.ts';
import { type Heights, valueRange } from './range.ts';

export interface VerticalAxis extends Plot.ScaleOptions {
  readonly domain: readonly [number, number];
}

const LINEAR_TICKS = 6;
/** Smaller ticks have an exponent. */
const MAX_DECIMALS = 6;

export function verticalAxis(
  points: readonly Heights[],
  isLogarithmic: boolean,
  isPercent: boolean,
  maxTicks?: number,
): VerticalAxis {
  const { type, domain } = valueRange(points, isLogarithmic, isPercent);
  if (type === 'log') return logarithmicAxis(...domain, maxTicks);
  // Zeros alone have no scale, and ticks would invent one.
  const hasSize = ({ value, low, high, published }: Heights) =>
    [value, low, high, published].some((y) => y && Number.isFinite(y));
  if (!points.some(hasSize)) return { type, domain, ticks: [0], tickFormat: formatTick };
  const ticks = (maxTicks ?? LINEAR_TICKS) - 1;
  return { type, domain, nice: ticks, ticks, ...formatSmallTicks(Math.max(-domain[0], domain[1])) };
}

/** The number of characters of the longest tick, or one more. Plot chooses linear ticks only when it draws them. */
export function measureTicks({ ticks, domain }: VerticalAxis): number {
  if (Array.isArray(ticks)) return maxOf(ticks.map((tick) => formatTick(tick).length));
  const step = (domain[1] - domain[0]) / Number(ticks);
  const decimals = Math.min(MAX_DECIMALS, -Math.floor(Math.log10(step)));
  const whole = maxOf(domain.map((end) => formatNumber(Math.trunc(end + Math.sign(end) * step)).length));
  return whole + (decimals > 0 ? decimals + 1 : 0);
}

/** Plot writes ticks without an exponent, and those of small numbers would not fit the margin. */
function formatSmallTicks(largest: number): Pick<Plot.ScaleOptions, 'tickFormat'> {
  return largest < 1e-3 ? { tickFormat: formatTick } : {};
}

function formatTick(tick: number): string {
  return tick !== 0 && (Math.abs(tick) < 1e-3 || tick >= 1e15)
    ? Number(tick.toPrecision(12)).toExponential()
    : formatNumber(tick);
}

const MAX_TICKS = 12;

/** With ticks at 1, 2, 5, 10, …; over a wide range, only at powers of ten. */
function logarithmicAxis(min: number, max: number, maxTicks = MAX_TICKS): VerticalAxis {
  const digits = max / min < (maxTicks < MAX_TICKS ? 20 : 2000) ? [1, 2, 5] : [1];
  const powers = Array.from({ length: 600 }, (_, index) => index - 300);
  const marks = powers.flatMap((power) => digits.map((digit) => Number(`${digit}e${power}`)));
  const within = marks.filter((mark) => mark >= min && mark <= max);
  const ticks = within.filter((_, index) => index % Math.ceil(within.length / maxTicks) === 0);
  return { type: 'log', domain: [min, max], ticks: ticks.length < 2 ? [min, max] : ticks, tickFormat: formatTick };
}

export function curveAxis({ rows, x, isXLogarithmic }: Curve): Plot.ScaleOptions {
  const positive = rows.filter((row) => isXLogarithmic && row.x > 0);
  const numbers = (positive.length > 0 ? positive : rows)
    .flatMap(({ levels, edges }) => edges ?? levels[x].number ?? [])
    .sort((a, b) => a - b);
  const max = numbers[numbers.length - 1];
  if (positive.length > 0) return logarithmicAxis(numbers[0], max, max < 1e5 ? MAX_TICKS : 6);
  const wholeBins = rows.every(({ levels, edges }) => edges !== undefined && edges[0] !== levels[x].number);
  const ticks = wholeBins &&
    max - numbers[0] <= MAX_TICKS && {
      ticks: [...new Set(rows.map(({ levels }) => levels[x].number))],
      tickFormat: formatTick,
    };
  return { type: 'linear', ...formatSmallTicks(Math.max(-numbers[0], max)), ...(max >= 1e5 && { ticks: 4 }), ...ticks };
}

/** A numeric axis if all levels are numbers, else a categorical one. */
export function horizontalAxis({ rows, x: factor, isXLogarithmic }: Panel, isSampled: boolean): Plot.ScaleOptions {
  const levels = [...new Set(rows.flatMap(({ levels }) => levels[factor] ?? []))];
  const numbers = levels.flatMap(({ number }) => number ?? []);
  const type = isXLogarithmic && numbers.every((number) => number > 0) ? 'log' : 'linear';
  if (isSampled) return { type };
  if (numbers.length === 0 || numbers.length < levels.length)
    return { type: 'point', domain: levels.length === 0 ? [''] : levels.map(({ label }) => label) };
  const labels = new Map(levels.map(({ number, label }) => [number, label]));
  const ticks = spaceTicks(numbers, labels, type === 'log' ? Math.log : Number);
  return { type, ticks, tickFormat: (number: number) => labels.get(number) };
}

/** So many characters fit along the narrowest horizontal axis. */
const AXIS_CHARACTERS = 46;

/** Leaves out the ticks whose labels would overlap. */
function spaceTicks(
  numbers: readonly number[],
  labels: ReadonlyMap<number | null, string>,
  place: (value: number) => number,
): readonly number[] {
  const [first, ...rest] = numbers.toSorted((a, b) => a - b);
  const character = (place(Math.max(...numbers)) - place(first)) / AXIS_CHARACTERS;
  const edge = (number: number, side: number) =>
    place(number) + (side * character * `${labels.get(number)} `.length) / 2;
  const ticks = [first];
  for (const number of rest) if (edge(number, -1) >= edge(ticks[ticks.length - 1], 1)) ticks.push(number);
  // The last level tells how far the sweep goes, so it takes the place of the ticks in its way.
  const last = rest.at(-1) ?? first;
  return [...ticks.filter((tick) => edge(tick, 1) <= edge(last, -1) && tick !== last), last];
}

/** On a logarithmic scale, Plot's own axis blanks the labels of ticks with a large first digit. */
export function labelAllTicks(direction: 'x' | 'y', scale: Plot.ScaleOptions): readonly Plot.Markish[] {
  const { type, ticks, tickFormat, label, labelAnchor, labelArrow, labelOffset } = scale;
  if (type !== 'log' || !Array.isArray(ticks)) return [];
  const options = {
    text: tickFormat,
    label,
    labelAnchor,
    labelArrow,
    labelOffset,
    fontVariant: 'tabular-nums',
  } as Plot.AxisOptions;
  return [direction === 'x' ? Plot.axisX(ticks, options) : Plot.axisY(ticks, options)];
}
