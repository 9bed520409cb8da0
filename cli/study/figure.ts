/**
 * A plot of one measure as SVG, by Observable Plot: each cell is a point with its interval. How it looks
 * is up to the caller: `report.ts` shows it on a page, `plot-file.ts` writes it for a paper.
 */
import * as Plot from '@observablehq/plot';
import { parseHTML } from 'linkedom';
import { escapeText } from '../../sim/base/escape.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import type { Factor, Level } from '../../sim/study/factors.ts';
import { displayEstimate, heading, intervalText, numberText, withUnit } from '../../sim/study/format.ts';
import type { Panel, PanelRow } from '../../sim/study/panels.ts';

/** NaN stands for a missing value, which Plot leaves out. */
interface Point {
  readonly x: number | string;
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
/** From this ratio on, an axis is logarithmic. */
const LOG_AXIS_RATIO = 20;

/** @param links the URL of a run for each cell; none for a plot without links. */
export function renderFigure(panel: Panel, style: PlotStyle, links: readonly string[] = []): string {
  const { name, scale, factors, rows } = panel;
  const factor = factors[panel.x] as Factor | undefined;
  const isSampled = factor?.levels.length === 0;
  const across = horizontalAxis(rows, panel.x, isSampled);
  const all = rows.flatMap((row) => toPoint(row, panel, across.type === 'point', links[row.cell]));
  const axis = verticalAxis(all, panel.isLogarithmic);
  const series = groupSeries(
    all.map((point) => clampToAxis(point, axis)),
    style,
  );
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
    y: { label: heading(name, scale), grid: true, ...axis, ...style.y },
    marks: [...series.flatMap((each) => seriesMarks(each, isSampled)), ...style.legend(series)],
  });
  const element = svg as unknown as SvgElement;
  // A content security policy would refuse Plot's own styles, and an SVG editor does not need them.
  element.removeAttribute('style');
  element.removeAttribute('class');
  for (const [key, value] of Object.entries(style.attributes)) element.setAttribute(key, value);
  // Names come from the user's file, and XML has no way to write most control characters.
  return escapeText(element.outerHTML.replace(/<style>[^<]*<\/style>/, ''));
}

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
      ...{ title: 'title', href: 'href', target: '_blank' },
    }),
    Plot.text(
      points.filter(({ isEndless }) => isEndless),
      { x: 'x', frameAnchor: 'top', dy: -10, dx, text: () => '∞', fontSize: 14, fill: stroke, title: 'title' },
    ),
  ];
}

/** `churn low`. */
export function seriesName({ levels }: PanelRow, { factors, x, lines }: Panel): string {
  // Sampled factors have a different value in each cell, so only the point's title shows them.
  const shown = levels.flatMap(({ label }, index) =>
    index === x || factors[index].levels.length === 0 ? [] : [{ index, label }],
  );
  return [
    ...shown.filter(({ index }) => index === lines).map(({ label, index }) => `${factors[index].name} ${label}`),
    ...shown.filter(({ index }) => index !== lines).map(({ label }) => label),
  ].join(', ');
}

/** @param hasWords the horizontal axis is categorical, so numeric levels go by their labels too. */
function toPoint(row: PanelRow, panel: Panel, hasWords: boolean, href: string | undefined): readonly Point[] {
  const { result, levels, estimate, published } = row;
  const { scale } = panel;
  if (estimate === null) return [];
  const { value, interval } = displayEstimate(estimate, scale);
  const [low, high] = interval ?? [value, value];
  const level = levels[panel.x] as Level | undefined;
  return [
    {
      x: (hasWords ? level?.label : level?.number) ?? '',
      value: value * scale.factor,
      isEndless: value === Number.POSITIVE_INFINITY,
      low: low * scale.factor,
      high: high * scale.factor,
      published: published === null ? Number.NaN : published.value * scale.factor,
      series: seriesName(row, panel),
      title: [
        `${result.cell.name}: ${intervalText(estimate, scale)} (${counted(estimate.all, 'run')})`,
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
function verticalAxis(points: readonly Point[], isLogarithmic: boolean): VerticalAxis {
  const numbers = points
    .flatMap(({ value, low, high, published }) => [value, low, high, published])
    .filter(Number.isFinite);
  if (numbers.length === 0) return { type: 'linear', domain: [0, 1] };
  const [min, max] = [Math.min(...numbers), Math.max(...numbers)];
  if (isLogarithmic && max > 0) {
    const minPositive = Math.min(...numbers.filter((number) => number > 0));
    return logarithmicAxis(min > 0 ? min : minPositive / 2, max);
  }
  // Values that are all alike would look the same on an axis from 0.
  return { type: 'linear', domain: [min < max / 2 ? Math.min(0, min) : min, max], nice: true };
}

/** With ticks at 1, 2, 5, 10, …; over a wide range, only at powers of ten. */
function logarithmicAxis(min: number, max: number): VerticalAxis {
  const digits = max / min < 2000 ? [1, 2, 5] : [1];
  const powers = Array.from({ length: 30 }, (_, index) => index - 15);
  const marks = powers.flatMap((power) => digits.map((digit) => Number(`${digit}e${power}`)));
  const ticks = marks.filter((mark) => mark >= min && mark <= max);
  return { type: 'log', domain: [min, max], ticks, tickFormat: (mark: number) => formatNumber(mark) };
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

/** A numeric axis if all levels are numbers, else a categorical one. */
function horizontalAxis(rows: readonly PanelRow[], factor: number, isSampled: boolean): Plot.ScaleOptions {
  if (isSampled) return { type: 'linear' };
  const levels = [...new Set(rows.flatMap(({ levels }) => levels[factor] ?? []))];
  const numbers = levels.flatMap(({ number }) => number ?? []);
  if (numbers.length === 0 || numbers.length < levels.length)
    return { type: 'point', domain: levels.length === 0 ? [''] : levels.map(({ label }) => label) };
  const isWide = Math.min(...numbers) > 0 && Math.max(...numbers) / Math.min(...numbers) >= LOG_AXIS_RATIO;
  const labels = new Map(levels.map(({ number, label }) => [number, label]));
  return {
    type: isWide ? 'log' : 'linear',
    ...(levels.length > 12 ? {} : { ticks: numbers, tickFormat: (number: number) => labels.get(number) }),
  };
}
