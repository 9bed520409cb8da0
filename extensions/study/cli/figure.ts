/**
 * A plot of one measure as SVG, by Observable Plot: each cell is a point with its interval, or a curve
 * with its band. How it looks is up to the caller: `report.ts` shows it on a page,
 * `plot-file.ts` writes it for a paper.
 */

import * as Plot from '@observablehq/plot';
import { parseHTML } from 'linkedom';
import { wrapText } from '../../../cli/text/layout.ts';
import { escapeText } from '../../../sim/base/escape.ts';
import { counted } from '../../../sim/base/format.ts';
import { type Factor, type Level, SCENARIO_FACTOR } from '../../../sim/scenario/vary/factors.ts';
import { type Curve, type CurveRow, isCurve } from '../curves.ts';
import { heading, intervalText, numberText, withUnit } from '../format.ts';
import type { Panel, PanelRow } from '../panels.ts';
import { curveAxis, horizontalAxis, labelAllTicks, measureTicks, type VerticalAxis, verticalAxis } from './axes.ts';
import { listPlotNotes, showsRange } from './plot-notes.ts';
import { type Heights, toHeights } from './range.ts';

export interface Point extends Heights {
  readonly x: number | string;
  /** Of a histogram's bar. */
  readonly edges: CurveRow['edges'];
  /** Whether the median is a time that never ended (censored). */
  readonly isEndless: boolean;
  readonly isPending: boolean;
  readonly isWarned: boolean;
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
  readonly legend: (series: readonly Series[]) => readonly Plot.Markish[];
}

/** The cells of one line. */
export interface Series<P = Point> {
  /** `churn low`; empty if no factor is for lines. */
  readonly name: string;
  readonly colour: string;
  readonly symbol: Plot.SymbolType;
  readonly points: readonly P[];
  /** Its horizontal offset, in pixels. */
  readonly dx: number;
}

/** Intervals at the same x value are drawn this many pixels apart. */
const SERIES_OFFSET = 7;
/** More would reach the labels of the axis, and the legend. */
const MAX_SPREAD = 28;
/** The height of an entry of the legend, in pixels. */
export const LEGEND_LINE = 20;
/** The average width of a character, in pixels. */
export const CHARACTER = 7;
/** A longer number needs a wider margin, or it would touch the title of the vertical axis. */
const TICK_CHARACTERS = 4;
/** The row of the times that never ended, above the axis. */
export const ENDLESS = { frameAnchor: 'top', dy: -10 } as const;
const FACET_HEIGHT = 100;
const FACET_TICKS = 4;
const NOTE_HEIGHT = 16;
/** The width of a character of a note, in pixels, with some to spare. */
const NOTE_CHARACTER = 6.5;
export const LINK = { title: 'title', href: 'href', target: '_blank' } as const;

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
  // Bars side by side would be too thin, so each cell's histogram has a row of its own.
  const names = [...new Set(rows.map((row) => seriesName(row, panel)))];
  const facets = curve?.form === 'histogram' && names.length > 1 ? names : null;
  const axis = verticalAxis(
    all,
    panel.isLogarithmic,
    scale.unit === '%' && (curve === null || curve.form === 'over time'),
    facets ? FACET_TICKS : undefined,
  );
  const series = groupSeries(
    all.map((point) => clampToAxis(point, axis)),
    style,
  );
  // Cells that differ in a sampled factor do not lie on one line.
  const hasSampled = factors.some(({ levels }) => levels.length === 0);
  // Nothing lies between two names. There, lines only help to tell several series apart.
  const isJoined = !hasSampled && (across.type !== 'point' || series.length > 1);
  const marks = series.flatMap((each) => {
    if (curve === null) return seriesMarks(each, isJoined);
    return curve.form === 'histogram' ? barMarks(each, axis, facets !== null) : bandMarks(each, curve.form);
  });
  const logarithmic = { x: across.type === 'log', y: axis.type === 'log' };
  return drawFigure(style, {
    x: { label: factor === undefined ? null : withUnit(factor.name, factor), ...across },
    y: { label: heading(curve?.axes.y.name ?? name, scale), ...axis },
    facets,
    height: facets ? (facets.length + 1) * FACET_HEIGHT : measureLegend(series),
    notes: listPlotNotes(panel, logarithmic, axis.domain[0]),
    marks: [
      ...marks,
      all.some(({ isEndless }) => isEndless) ? labelEndlessRow() : null,
      ...series.flatMap((each) => warningMarks(each, curve !== null, facets !== null)),
      ...style.legend(facets ? [] : series),
    ],
  });
}

/** The height of a figure that has room for this legend. */
export const measureLegend = (series: readonly Series[]) => (series.length + 3) * LEGEND_LINE;

export const labelEndlessRow = () =>
  Plot.text(['never'], { ...ENDLESS, frameAnchor: 'top-left', textAnchor: 'end', lineAnchor: 'middle', dx: -9 });

interface Figure {
  readonly x: Plot.ScaleOptions;
  readonly y: VerticalAxis;
  /** The names of its rows, if it has several. */
  readonly facets: readonly string[] | null;
  /** The least height, without the notes. */
  readonly height: number;
  readonly notes: readonly string[];
  readonly marks: readonly Plot.Markish[];
}

/** Draws the marks with their axes, and the notes below them. */
export function drawFigure(style: PlotStyle, figure: Figure): string {
  const { facets, marks } = figure;
  const { width = 640, height = 400, marginLeft = 40, marginBottom = 30 } = style.options;
  const extraLeft = Math.max(0, measureTicks(figure.y) - TICK_CHARACTERS) * CHARACTER;
  const labelOffset = (style.y.labelOffset ?? marginLeft) + extraLeft;
  const x: Plot.ScaleOptions = { labelAnchor: 'center', labelOffset: marginBottom - 3, ...figure.x, ...style.x };
  const y = { grid: true, ...figure.y, ...style.y, labelOffset };
  const notes = figure.notes.flatMap((note) => wrapText(note, width / NOTE_CHARACTER));
  const notesHeight = (notes.length + 1) * NOTE_HEIGHT;
  return toSvg(style, {
    width: width + extraLeft,
    marginLeft: marginLeft + extraLeft,
    height: Math.max(height, figure.height) + notesHeight,
    marginBottom: marginBottom + notesHeight,
    x,
    y,
    ...(facets && {
      fy: { domain: facets, axis: 'right', label: null, paddingInner: style.options.inset ? 0.1 : 0.25 },
    }),
    marks: [
      ...labelAllTicks('x', x),
      ...labelAllTicks('y', y),
      Plot.frame({ anchor: 'left' }),
      Plot.frame({ anchor: 'bottom' }),
      ...marks,
      ...notes.map((note, line) =>
        Plot.text([note], { ...NOTE, dx: 10 - marginLeft - extraLeft, dy: marginBottom + line * NOTE_HEIGHT + 6 }),
      ),
    ],
  });
}

const NOTE = {
  facet: 'super',
  frameAnchor: 'bottom-left',
  textAnchor: 'start',
  lineAnchor: 'top',
  fontSize: 12,
} as const;

function toSvg(style: PlotStyle, options: Plot.PlotOptions): string {
  const { document } = parseHTML('<html><body></body></html>');
  const svg = Plot.plot({ document, ...style.options, ...options });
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

/** Levels may be written in any order. Words keep theirs. */
const leftToRight = ({ x: a }: Point, { x: b }: Point) => (typeof a === 'number' ? a - Number(b) : 0);

export function groupSeries<P extends Point>(
  points: readonly P[],
  { colours, symbols }: PlotStyle,
): readonly Series<P>[] {
  const names = [...new Set(points.map(({ series }) => series))];
  return names.map((name, index) => ({
    name,
    colour: colours[index % colours.length],
    // A colour that is used again gets another symbol.
    symbol: symbols[(index + Math.floor(index / colours.length)) % symbols.length],
    points: points.filter(({ series }) => series === name).sort(leftToRight),
    dx: (index - (names.length - 1) / 2) * Math.min(SERIES_OFFSET, MAX_SPREAD / (names.length - 1)),
  }));
}

function seriesMarks({ points, colour: stroke, symbol, dx }: Series, isJoined: boolean): readonly Plot.Markish[] {
  return [
    ...(isJoined ? [Plot.line(points, { x: 'x', y: 'value', stroke, strokeWidth: 1.5, dx })] : []),
    Plot.ruleX(points, { x: 'x', y1: 'low', y2: 'high', stroke, strokeWidth: 2, dx }),
    Plot.dot(points, { x: 'x', y: 'published', stroke, r: 8, symbol: 'diamond', dx, title: 'title' }),
    Plot.dot(points, {
      ...{ x: 'x', y: 'value', fill: stroke, symbol, r: 4, dx },
      ...LINK,
    }),
    Plot.dot(
      points.filter(({ isEndless }) => isEndless),
      { x: 'x', ...ENDLESS, fill: stroke, symbol, r: 4, dx, ...LINK },
    ),
  ];
}

/** A `!` beside each point whose runs have warnings. A curve is one cell, so only its highest point has one. */
export function warningMarks(
  { points, colour, dx }: Series,
  isOneCell: boolean,
  isFaceted: boolean,
): readonly Plot.Markish[] {
  const warned = points.filter(({ isWarned, value }) => isWarned && Number.isFinite(value));
  if (warned.length === 0) return [];
  const marked = isOneCell ? warned.toSorted((a, b) => a.value - b.value).slice(-1) : warned;
  const position = { x: 'x', y: 'value', dx: dx + 8, dy: -11, ...(isFaceted && { fy: 'series' }) };
  return [Plot.text(marked, { ...position, text: () => '!', fontSize: 18, fontWeight: 'bold', fill: colour })];
}

/** About this many points of a curve have a symbol, with a tooltip and a link. */
const MARKED_POINTS = 20;

function bandMarks({ points, colour, symbol }: Series, form: Curve['form']): readonly Plot.Markish[] {
  const curve = form === 'cdf' ? 'step-after' : 'linear';
  const isIsolated = (index: number) => [-1, 1].every((side) => !Number.isFinite(points[index + side]?.value));
  const marked = points.filter(
    (_, index) => index % Math.ceil(points.length / MARKED_POINTS) === 0 || isIsolated(index),
  );
  const pending = points.filter(({ isPending }) => isPending);
  return [
    Plot.areaY(points, { x: 'x', y1: 'low', y2: 'high', curve, fill: colour, fillOpacity: 0.2 }),
    Plot.line(points, { x: 'x', y: 'value', curve, stroke: colour, strokeWidth: 2 }),
    Plot.dot(marked, { x: 'x', y: 'value', fill: colour, symbol, r: 3, ...LINK }),
    ...(pending.length === 0
      ? []
      : [Plot.dot(pending, { x: 'x', y: 'value', stroke: colour, fill: 'white', r: 5, ...LINK })]),
  ];
}

function barMarks({ points, colour }: Series, axis: VerticalAxis, isFaceted: boolean): readonly Plot.Markish[] {
  const facet = isFaceted ? { fy: 'series' } : {};
  const across =
    (part: number) =>
    ({ edges: [from, to] = [0, 0] }: Point) =>
      from + (to - from) * part;
  return [
    Plot.rect(points, {
      ...facet,
      x1: across(0.05),
      x2: across(0.95),
      y1: axis.domain[0],
      y2: 'value',
      fill: colour,
      fillOpacity: 0.6,
      ...LINK,
    }),
    Plot.ruleX(points, { ...facet, x: across(0.5), y1: 'low', y2: 'high', stroke: colour, strokeWidth: 2 }),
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
    ...shown
      .filter(({ index }) => index === lines)
      .map(({ label, index }) => (factors[index].name === SCENARIO_FACTOR ? label : `${factors[index].name} ${label}`)),
    ...shown.filter(({ index }) => index !== lines).map(({ label }) => label),
  ].join(', ');
}

/** @param hasWords the horizontal axis is categorical, so numeric levels go by their labels too. */
export function toPoint(
  row: PanelRow & Pick<CurveRow, 'edges'>,
  panel: Panel,
  hasWords: boolean,
  href: string | undefined,
): readonly Point[] {
  const { result, levels, estimate, published } = row;
  const { scale } = panel;
  // A curve has a gap where no run has a value.
  if (estimate === null && !isCurve(panel)) return [];
  const heights = toHeights(row, scale);
  const level = levels[panel.x] as Level | undefined;
  return [
    {
      x: (hasWords ? level?.label : level?.number) ?? '',
      edges: row.edges,
      ...heights,
      isEndless: heights.value === Number.POSITIVE_INFINITY,
      isPending: row.isPending === true,
      isWarned: row.marks.length > 0,
      series: seriesName(row, panel),
      title: [
        `${result.cell.name}${isCurve(panel) ? `, at ${level?.label}` : ''}: ${intervalText(estimate, scale)} (${counted(estimate?.all ?? 0, 'run')})`,
        ...(row.isPending ? ['provisional'] : []),
        ...row.marks.map((kind) => `warning: ${kind}`),
        ...(published === null ? [] : [`published ${numberText(published.value, scale)}`]),
      ].join(', '),
      href,
    },
  ];
}

/** An interval may go beyond the axis: up to a time that never ended, or on a logarithmic one down to 0. */
export function clampToAxis<P extends Heights>(point: P, { domain: [min, max] }: VerticalAxis): P {
  const { value, low, high } = point;
  return {
    ...point,
    value: value >= min && value <= max ? value : Number.NaN,
    low: Math.min(max, Math.max(min, low)),
    high: Math.min(max, high),
  };
}
