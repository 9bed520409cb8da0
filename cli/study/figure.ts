/**
 * A plot of one measure as SVG, by Observable Plot: each cell is a point with its interval, or a curve
 * with its band. How it looks is up to the caller: `report.ts` shows it on a page,
 * `plot-file.ts` writes it for a paper.
 */
import * as Plot from '@observablehq/plot';
import { parseHTML } from 'linkedom';
import { escapeText } from '../../sim/base/escape.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { type Curve, type CurveRow, isCurve } from '../../sim/tools/study/curves.ts';
import type { Factor, Level } from '../../sim/tools/study/factors.ts';
import { displayEstimate, heading, intervalText, numberText, withUnit } from '../../sim/tools/study/format.ts';
import type { Panel, PanelRow } from '../../sim/tools/study/panels.ts';

/** NaN stands for a missing value, which Plot leaves out. */
interface Point {
  readonly x: number | string;
  /** Of a histogram's bar. */
  readonly edges: CurveRow['edges'];
  readonly value: number;
  /** Whether the median is a time that never ended (censored). */
  readonly isEndless: boolean;
  readonly low: number;
  readonly high: number;
  readonly published: number;
  readonly series: string;
  readonly title: string;
  readonly href: string | undefined;
}

export interface PlotStyle {
  /** Of the SVG element. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly options: Plot.PlotOptions;
  readonly x: Plot.ScaleOptions;
  readonly y: Plot.ScaleOptions;
  /** For the first series, the second, … */
  readonly colours: readonly string[];
  readonly symbols: readonly Plot.SymbolType[];
  /** What explains the points: names at the ends of lines, or a legend. */
  readonly legend: (series: readonly Series[]) => readonly Plot.Markish[];
}

/** The cells of one line. */
export interface Series {
  /** `churn low`; empty if no factor is for lines. */
  readonly name: string;
  readonly colour: string;
  readonly symbol: Plot.SymbolType;
  readonly points: readonly Point[];
  /** Its horizontal offset, in pixels. */
  readonly dx: number;
}

/** Intervals at the same x value are drawn this many pixels apart. */
const SERIES_OFFSET = 7;
const LINK = { title: 'title', href: 'href', target: '_blank' } as const;

/** @param links the URL of a run for each cell; none for a plot without links. */
export function renderFigure(panel: Panel, style: PlotStyle, links: readonly string[] = []): string {
  const { name, scale, factors, rows } = panel;
  const factor = factors[panel.x] as Factor | undefined;
  const isSampled = factor?.levels.length === 0;
  const curve = isCurve(panel) ? panel : null;
  const across = curve === null ? horizontalAxis(panel, isSampled) : curveAxis(curve);
  const isRange = showsRange(panel);
  const all = rows
    .flatMap((row) => {
      const points = toPoint(row, panel, across.type === 'point', links[row.cell]);
      const { estimate } = row;
      if (!isRange || estimate === null) return points;
      return points.map((point) => ({ ...point, low: estimate.min * scale.factor, high: estimate.max * scale.factor }));
    })
    .filter(({ x }) => across.type !== 'log' || Number(x) > 0);
  const axis = verticalAxis(all, panel.isLogarithmic, curve !== null && curve.form !== 'over time');
  const series = groupSeries(
    all.map((point) => clampToAxis(point, axis)),
    style,
  );
  const marks = series.flatMap((each, index) => {
    if (curve === null) return seriesMarks(each, isSampled);
    return curve.form === 'histogram' ? barMarks(each, index, series.length, axis) : bandMarks(each, curve.form);
  });
  const { document } = parseHTML('<html><body></body></html>');
  const svg = Plot.plot({
    document,
    ...style.options,
    x: {
      label: factor === undefined ? null : withUnit(factor.name, factor),
      labelAnchor: 'center',
      ...across,
      ...style.x,
    },
    y: { label: heading(curve?.axes.y.name ?? name, scale), grid: true, ...axis, ...style.y },
    marks: [...marks, ...style.legend(series)],
  });
  const element = svg as unknown as SvgElement;
  // A content security policy would refuse Plot's own styles, and an SVG editor does not need them.
  element.removeAttribute('style');
  element.removeAttribute('class');
  for (const [key, value] of Object.entries(style.attributes)) element.setAttribute(key, value);
  // Names come from the user's file, and XML has no way to write most control characters.
  return escapeText(element.outerHTML.replace(/<style>[^<]*<\/style>/, ''));
}

/**
 * Whether a band is the range of the runs. A confidence interval of positive values may reach below
 * 0, and on a logarithmic axis its band would then fill the plot.
 */
export function showsRange(panel: Panel): boolean {
  const reachesZero = ({ estimate }: PanelRow) => estimate?.low != null && estimate.low <= 0 && estimate.min > 0;
  return isCurve(panel) && panel.isLogarithmic && panel.rows.some(reachesZero);
}

export const RANGE_CAPTION = 'means, with a band from the least to the greatest run';

/** The part of `SVGElement` that linkedom implements. */
interface SvgElement {
  readonly outerHTML: string;
  setAttribute(key: string, value: string): void;
  removeAttribute(key: string): void;
}

function groupSeries(points: readonly Point[], { colours, symbols }: PlotStyle): readonly Series[] {
  const names = [...new Set(points.map(({ series }) => series))];
  return names.map((name, index) => ({
    name,
    colour: colours[index % colours.length],
    symbol: symbols[index % symbols.length],
    points: points.filter(({ series }) => series === name),
    dx: names.length > 12 ? 0 : (index - (names.length - 1) / 2) * SERIES_OFFSET,
  }));
}

function seriesMarks({ points, colour: stroke, symbol, dx }: Series, isSampled: boolean): readonly Plot.Markish[] {
  return [
    ...(isSampled ? [] : [Plot.line(points, { x: 'x', y: 'value', stroke, strokeOpacity: 0.5, dx })]),
    Plot.ruleX(points, { x: 'x', y1: 'low', y2: 'high', stroke, strokeWidth: 2, dx }),
    Plot.dot(points, { x: 'x', y: 'published', stroke, r: 8, symbol: 'diamond', dx, title: 'title' }),
    Plot.dot(points, {
      ...{ x: 'x', y: 'value', fill: stroke, symbol, r: 5, dx },
      ...LINK,
    }),
    Plot.text(
      points.filter(({ isEndless }) => isEndless),
      { x: 'x', frameAnchor: 'top', dy: -10, dx, text: () => '∞', fontSize: 14, fill: stroke, title: 'title' },
    ),
  ];
}

/** About this many points of a curve have a symbol, with a tooltip and a link. */
const MARKED_POINTS = 20;

function bandMarks({ points, colour, symbol }: Series, form: Curve['form']): readonly Plot.Markish[] {
  const curve = form === 'cdf' ? 'step-after' : 'linear';
  const isIsolated = (index: number) => [-1, 1].every((side) => !Number.isFinite(points[index + side]?.value));
  const marked = points.filter(
    (_, index) => index % Math.ceil(points.length / MARKED_POINTS) === 0 || isIsolated(index),
  );
  return [
    Plot.areaY(points, { x: 'x', y1: 'low', y2: 'high', curve, fill: colour, fillOpacity: 0.2 }),
    Plot.line(points, { x: 'x', y: 'value', curve, stroke: colour, strokeWidth: 2 }),
    Plot.dot(marked, { x: 'x', y: 'value', fill: colour, symbol, r: 3, ...LINK }),
  ];
}

/** The bars of all `count` series share the width of each bin. */
function barMarks(
  { points, colour }: Series,
  index: number,
  count: number,
  axis: VerticalAxis,
): readonly Plot.Markish[] {
  const across =
    (part: number) =>
    ({ edges: [from, to] = [0, 0] }: Point) =>
      from + (to - from) * (0.05 + (0.9 * (index + part)) / count);
  return [
    Plot.rect(points, {
      x1: across(0),
      x2: across(1),
      y1: axis.domain[0],
      y2: 'value',
      fill: colour,
      fillOpacity: 0.6,
      ...LINK,
    }),
    Plot.ruleX(points, { x: across(0.5), y1: 'low', y2: 'high', stroke: colour, strokeWidth: 2 }),
  ];
}

/** `churn low`. */
export function seriesName({ levels }: PanelRow, panel: Panel): string {
  const { factors, x, lines } = panel;
  // Sampled factors have a different value in each cell, so only the point's title shows them.
  const shown = levels.flatMap(({ label }, index) =>
    index === x || (factors[index].levels.length === 0 && !isCurve(panel)) ? [] : [{ index, label }],
  );
  return [
    ...shown.filter(({ index }) => index === lines).map(({ label, index }) => `${factors[index].name} ${label}`),
    ...shown.filter(({ index }) => index !== lines).map(({ label }) => label),
  ].join(', ');
}

/** @param hasWords the horizontal axis is categorical, so numeric levels go by their labels too. */
function toPoint(
  row: PanelRow & Pick<CurveRow, 'edges'>,
  panel: Panel,
  hasWords: boolean,
  href: string | undefined,
): readonly Point[] {
  const { result, levels, estimate, published } = row;
  const { scale } = panel;
  // A curve has a gap where no run has a value.
  if (estimate === null && !isCurve(panel)) return [];
  const { value, interval } =
    estimate === null ? { value: Number.NaN, interval: null } : displayEstimate(estimate, scale);
  const [low, high] = interval ?? [value, value];
  const level = levels[panel.x] as Level | undefined;
  return [
    {
      x: (hasWords ? level?.label : level?.number) ?? '',
      edges: row.edges,
      value: value * scale.factor,
      isEndless: value === Number.POSITIVE_INFINITY,
      low: low * scale.factor,
      high: high * scale.factor,
      published: published === null ? Number.NaN : published.value * scale.factor,
      series: seriesName(row, panel),
      title: [
        `${result.cell.name}${isCurve(panel) ? `, at ${level?.label}` : ''}: ${intervalText(estimate, scale)} (${counted(estimate?.all ?? 0, 'run')})`,
        ...(published === null ? [] : [`published ${numberText(published.value, scale)}`]),
      ].join(', '),
      href,
    },
  ];
}

interface VerticalAxis extends Plot.ScaleOptions {
  readonly domain: readonly [number, number];
}

/** From the least to the greatest of all that is shown. */
function verticalAxis(points: readonly Point[], isLogarithmic: boolean, startsAtZero: boolean): VerticalAxis {
  const numbers = points
    .flatMap(({ value, low, high, published }) => [value, low, high, published])
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  if (numbers.length === 0) return { type: 'linear', domain: [0, 1] };
  const [min, max] = [numbers[0], numbers[numbers.length - 1]];
  if (isLogarithmic && max > 0) {
    const minPositive = numbers.find((number) => number > 0) ?? max;
    return logarithmicAxis(min > 0 ? min : minPositive / 2, max);
  }
  // Values that are all alike would look the same on an axis from 0.
  const from = startsAtZero || min < max / 2 ? Math.min(0, min) : min;
  return { type: 'linear', domain: [from, max], nice: true, ...formatSmallTicks(Math.max(-min, max)) };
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
function logarithmicAxis(min: number, max: number): VerticalAxis {
  const digits = max / min < 2000 ? [1, 2, 5] : [1];
  const powers = Array.from({ length: 600 }, (_, index) => index - 300);
  const marks = powers.flatMap((power) => digits.map((digit) => Number(`${digit}e${power}`)));
  const within = marks.filter((mark) => mark >= min && mark <= max);
  const ticks = within.filter((_, index) => index % Math.ceil(within.length / MAX_TICKS) === 0);
  return { type: 'log', domain: [min, max], ticks: ticks.length < 2 ? [min, max] : ticks, tickFormat: formatTick };
}

/** An interval may go beyond the axis: up to a time that never ended, or on a logarithmic one down to 0. */
function clampToAxis(point: Point, { domain: [min, max] }: VerticalAxis): Point {
  const { value, low, high } = point;
  return {
    ...point,
    value: value >= min && value <= max ? value : Number.NaN,
    low: Math.min(max, Math.max(min, low)),
    high: Math.min(max, high),
  };
}

function curveAxis({ rows, x, isXLogarithmic }: Curve): Plot.ScaleOptions {
  const numbers = rows.flatMap(({ levels, edges }) => edges ?? levels[x].number ?? []).sort((a, b) => a - b);
  const minPositive = numbers.find((number) => number > 0);
  const max = numbers[numbers.length - 1];
  if (isXLogarithmic && minPositive !== undefined) return logarithmicAxis(minPositive, max);
  const wholeBins = rows.every(({ levels, edges }) => edges !== undefined && edges[0] !== levels[x].number);
  const ticks = wholeBins &&
    max - numbers[0] <= MAX_TICKS && {
      ticks: [...new Set(rows.map(({ levels }) => levels[x].number))],
      tickFormat: formatTick,
    };
  return { type: 'linear', ...formatSmallTicks(Math.max(-numbers[0], max)), ...ticks };
}

/** A numeric axis if all levels are numbers, else a categorical one. */
function horizontalAxis({ rows, x: factor, isXLogarithmic }: Panel, isSampled: boolean): Plot.ScaleOptions {
  const levels = [...new Set(rows.flatMap(({ levels }) => levels[factor] ?? []))];
  const numbers = levels.flatMap(({ number }) => number ?? []);
  const type = isXLogarithmic && numbers.every((number) => number > 0) ? 'log' : 'linear';
  if (isSampled) return { type };
  if (numbers.length === 0 || numbers.length < levels.length)
    return { type: 'point', domain: levels.length === 0 ? [''] : levels.map(({ label }) => label) };
  const labels = new Map(levels.map(({ number, label }) => [number, label]));
  return {
    type,
    ...(levels.length > MAX_TICKS
      ? {}
      : { ticks: type === 'log' ? numbers : spaceTicks(numbers), tickFormat: (number: number) => labels.get(number) }),
  };
}

/** Leaves out the ticks of a linear axis whose labels would overlap. */
function spaceTicks(numbers: readonly number[]): readonly number[] {
  const [first, ...rest] = numbers.toSorted((a, b) => a - b);
  const gap = (Math.max(...numbers) - first) / 20;
  const ticks = [first];
  for (const number of rest) if (number - ticks[ticks.length - 1] >= gap) ticks.push(number);
  return ticks;
}
