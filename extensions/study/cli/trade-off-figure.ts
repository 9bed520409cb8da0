/** A plot of one measure against another as SVG: each cell is a labelled point, with an interval in each direction. */
import * as Plot from '@observablehq/plot';
import { heading, intervalText } from '../format.ts';
import type { Panel } from '../panels.ts';
import type { TradeOff } from '../trade-offs.ts';
import { measureTicks, type VerticalAxis, verticalAxis } from './axes.ts';
import {
  clampToAxis,
  drawFigure,
  ENDLESS,
  groupSeries,
  LINK,
  labelEndlessRow,
  measureLegend,
  type PlotStyle,
  type Point,
  type Series,
  toPoint,
  warningMarks,
} from './figure.ts';
import { listTradeOffNotes } from './plot-notes.ts';
import { type Pixel, placeLabels } from './point-labels.ts';
import { type Heights, toHeights } from './range.ts';

/** Its own heights are those of the vertical measure. Its `x` is the level that labels it, and orders its line. */
interface CellPoint extends Point {
  readonly across: Heights;
  readonly cell: number;
  readonly label: string;
}

/** The axis of a measure, and the conversion between its values and the pixels of the frame. */
interface Ruler {
  readonly axis: VerticalAxis;
  readonly toPixel: (value: number) => number;
  readonly toValue: (pixel: number) => number;
  /** Cuts an interval at the axis, and puts a time that never ended just beyond it. */
  readonly fit: <H extends Heights>(heights: H) => H;
}

/** Longer labels need fewer ticks on the horizontal axis, or they would touch each other. */
const MAX_TICK_CHARACTERS = 7;
/** The column of the times that never ended is this many pixels to the right of the axis. */
const ENDLESS_COLUMN = 60;

/** @param links the URL of a run for each cell. */
export function renderTradeOff(tradeOff: TradeOff, style: PlotStyle, links: readonly string[]): string {
  const { horizontal, vertical, factors } = tradeOff;
  const points = listPoints(tradeOff, links);
  const all = groupSeries(points, style);
  const height = Math.max(style.options.height ?? 0, measureLegend(all));
  const { width = 0, marginLeft = 0, marginRight = 0, marginTop = 0, marginBottom = 0, inset = 0 } = style.options;
  const room = { width: width - marginLeft - marginRight, height: height - marginTop - marginBottom };
  const hasEndlessColumn = points.some(({ across }) => across.high === Infinity);
  const insetRight = inset + (hasEndlessColumn ? ENDLESS_COLUMN : 0);
  const x = createRuler(horizontal, [inset, room.width - insetRight], room.width - inset, countTicks(horizontal));
  const y = createRuler(vertical, [room.height - inset, inset], ENDLESS.dy);
  const series = all.map((each) => ({
    ...each,
    points: each.points
      .map((point) => ({ ...y.fit(point), across: x.fit(point.across) }))
      .filter(({ value, across }) => Number.isFinite(value + across.value)),
  }));
  // Nothing lies between two names, and cells that differ in a sampled factor do not lie on one line.
  const isJoined = factors.every(({ levels }) => levels.length > 0) && hasNumericLevels(tradeOff);
  const labels = labelPoints(series, isJoined, { x, y }, room);
  const shown = new Set(series.flatMap(({ points }) => points.map(({ cell }) => cell)));
  const hidden = vertical.rows.filter(({ cell }) => !shown.has(cell)).map(({ result }) => result.cell.name);
  return drawFigure(style, {
    x: { label: heading(horizontal.name, horizontal.scale), grid: true, insetRight, ...x.axis },
    y: { label: heading(vertical.name, vertical.scale), ...y.axis },
    facets: null,
    height,
    notes: listTradeOffNotes(tradeOff, { x: x.axis, y: y.axis }, { hidden, unlabelled: shown.size - labels.length }),
    marks: [
      ...series.flatMap((each) => seriesMarks(each, isJoined)),
      Plot.text(labels, { x: 'x', y: 'y', text: 'text', fill: 'colour', fontSize: 12 }),
      points.some(({ high }) => high === Infinity) ? labelEndlessRow() : null,
      hasEndlessColumn
        ? Plot.text(['never'], {
            frameAnchor: 'bottom-right',
            textAnchor: 'middle',
            lineAnchor: 'top',
            dx: -inset,
            dy: 9,
          })
        : null,
      ...style.legend(series),
    ],
  });
}

/** Whether any cell has a place on both axes. A logarithmic axis has none for 0. */
export function hasPoints(tradeOff: TradeOff): boolean {
  const [x, y] = [chooseAxis(tradeOff.horizontal), chooseAxis(tradeOff.vertical)];
  const isOn = (heights: Heights, axis: VerticalAxis) =>
    heights.value === Infinity || !Number.isNaN(clampToAxis(heights, axis).value);
  return listPoints(tradeOff, []).some((point) => isOn(point, y) && isOn(point.across, x));
}

const hasNumericLevels = ({ rows, x }: Panel) => rows.every(({ levels }) => levels[x].number !== null);

/** The cells that have a value of both measures. */
function listPoints({ horizontal, vertical }: TradeOff, links: readonly string[]): readonly CellPoint[] {
  const hasWords = !hasNumericLevels(vertical);
  return vertical.rows.flatMap((row, cell) => {
    const other = horizontal.rows[cell];
    if (other.estimate === null) return [];
    const marks = [...new Set([...row.marks, ...other.marks])];
    const values = [vertical, horizontal].map(
      ({ name, scale, rows }) => `${heading(name, scale)} ${intervalText(rows[cell].estimate, scale)}`,
    );
    return toPoint({ ...row, marks }, vertical, hasWords, links[cell]).map((point) => ({
      ...point,
      across: toHeights(other, horizontal.scale),
      cell,
      label: row.levels[vertical.x].label,
      title: `${row.result.cell.name}: ${[...values, ...marks.map((kind) => `warning: ${kind}`)].join(', ')}`,
    }));
  });
}

/** A measure has the same range here as in its own plot. */
function chooseAxis({ rows, scale, isLogarithmic }: Panel, maxTicks?: number): VerticalAxis {
  const all = rows.map((row) => toHeights(row, scale));
  return verticalAxis(all, isLogarithmic, scale.unit === '%', maxTicks);
}

const countTicks = (horizontal: Panel) => (measureTicks(chooseAxis(horizontal)) > MAX_TICK_CHARACTERS ? 3 : 5);

function createRuler(panel: Panel, range: readonly number[], endlessPixel: number, maxTicks?: number): Ruler {
  const axis = chooseAxis(panel, maxTicks);
  const { apply: toPixel, invert } = Plot.scale({ x: { ...axis, range } });
  const toValue = (pixel: number): number => invert?.(pixel);
  return {
    axis,
    toPixel,
    toValue,
    fit(heights) {
      const clamped = clampToAxis(heights, axis);
      const place = (end: 'value' | 'low' | 'high') =>
        heights[end] === Infinity ? toValue(endlessPixel) : clamped[end];
      return { ...clamped, value: place('value'), low: place('low'), high: place('high') };
    },
  };
}

function seriesMarks(series: Series<CellPoint>, isJoined: boolean): readonly Plot.Markish[] {
  const { colour: stroke, symbol } = series;
  const points = series.points.map(({ across, ...point }) => ({
    ...point,
    x: across.value,
    left: across.low,
    right: across.high,
  }));
  return [
    isJoined ? Plot.line(points, { x: 'x', y: 'value', stroke, strokeWidth: 1, strokeDasharray: '3 3' }) : null,
    Plot.ruleX(points, { x: 'x', y1: 'low', y2: 'high', stroke, strokeWidth: 2 }),
    Plot.ruleY(points, { y: 'value', x1: 'left', x2: 'right', stroke, strokeWidth: 2 }),
    Plot.dot(points, { x: 'x', y: 'value', fill: stroke, symbol, r: 4, ...LINK }),
    ...warningMarks({ ...series, points, dx: 0 }, false, false),
  ];
}

/** The ends of each line get their labels first, because they tell its direction. */
function labelPoints(
  series: readonly Series<CellPoint>[],
  isJoined: boolean,
  { x, y }: Readonly<Record<'x' | 'y', Ruler>>,
  room: { readonly width: number; readonly height: number },
) {
  const at = (across: number, up: number): Pixel => ({ x: x.toPixel(across), y: y.toPixel(up) });
  const lines = series.flatMap(({ points }) =>
    points.flatMap(({ across, value, low, high }, index) => {
      const before = points[isJoined ? Math.max(0, index - 1) : index];
      return [
        [at(across.low, value), at(across.high, value)],
        [at(across.value, low), at(across.value, high)],
        [at(before.across.value, before.value), at(across.value, value)],
      ] as const;
    }),
  );
  const labelled = series
    .flatMap(({ points, colour }) =>
      points.map(({ across, value, label, isWarned }, index) => {
        const isEnd = index === 0 || index === points.length - 1;
        return { ...at(across.value, value), label, isWarned, colour, isEnd };
      }),
    )
    .sort((a, b) => Number(b.isEnd) - Number(a.isEnd));
  return Array.from(placeLabels(labelled, lines, room), ([{ label, colour }, centre]) => ({
    x: x.toValue(centre.x),
    y: y.toValue(centre.y),
    text: label,
    colour,
  }));
}
