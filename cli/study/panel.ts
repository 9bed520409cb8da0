/** The tables of a study for a terminal: a row for each cell, and a column for each measure, or the reverse. */

import { groupBy, indices, maxOf } from '../../sim/base/collections.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { compareWithBand } from '../../sim/tools/study/comparison.ts';
import type { Curve } from '../../sim/tools/study/curves.ts';
import { heading, numberText, type Scale } from '../../sim/tools/study/format.ts';
import type { Panel, PanelRow } from '../../sim/tools/study/panels.ts';
import type { Palette } from '../shell/terminal.ts';
import { fillLines, pad, table, widthOf } from '../text/layout.ts';
import type { Change } from './changes.ts';
import { PROVISIONAL } from './plot-notes.ts';
import { toHeights, valueRange } from './range.ts';
import { type Column, type Entry, labelColumns, mergeEntries, toColumn } from './summary.ts';

/** Lines of text, which stand beside other blocks. */
type Block = readonly string[];

const INDENT = '  ';
const AXIS_WIDTH = { min: 14, max: 60 };
/** In a transposed table, a wider entry wraps. */
const ENTRY_WIDTHS = [Infinity, 22, 20, 18, 16, 14, 12, 10];
/** A denser layout is taken only if it fits better, or needs fewer tables. */
const DENSITIES = [
  { gap: '    ', headLines: 1, breaksPaths: false },
  { gap: '   ', headLines: 2, breaksPaths: false },
  { gap: '  ', headLines: 3, breaksPaths: false },
  { gap: '  ', headLines: 3, breaksPaths: true },
];

/** Measures that do not fit become rows, or else continue in a table below. A single measure has room for a plot. */
export function tableLines(columns: readonly Column[], palette: Palette, width: number): Block {
  if (columns.length < 2) return columns.flatMap((column) => plotLines(column, palette, width));
  const layOut = ({ gap, headLines, breaksPaths }: (typeof DENSITIES)[number]) => {
    const labels = beside(
      labelColumns(columns[0]).map(([name, ...texts]) => [...(breaksPaths ? name.split(/(?<=\.)/) : [name]), ...texts]),
    );
    const tables: Block[] = [];
    for (const column of columns) {
      const numbers = numberBlock(column, palette);
      const head = wrapHeading(column, blockWidth(numbers), headLines).map(palette.heading);
      const block = beside([[...head, ...numbers], publishedBlock(column, palette)]);
      const fits = blockWidth(tables.at(-1) ?? []) + blockWidth(block) <= width - INDENT.length - gap.length;
      tables.push(beside([(fits && tables.pop()) || labels, block], gap));
    }
    return tables;
  };
  const excess = (tables: readonly Block[]) => Math.max(0, INDENT.length + blockWidth(tables.flat()) - width);
  const [fewest] = DENSITIES.map(layOut).sort((a, b) => excess(a) - excess(b) || a.length - b.length);
  const isTransposable = fewest.length > 1 && columns.every((column) => publishedBlock(column, palette).length === 0);
  const [transposed] = (isTransposable ? ENTRY_WIDTHS : [])
    .map((most) => transposedLines(columns, most, palette, width))
    .filter((lines) => blockWidth(lines) <= width)
    .sort((a, b) => a.length - b.length);
  return transposed ?? fewest.flatMap((lines) => ['', ...addRules(lines, columns[0], palette)]).slice(1);
}

/** A row for each measure. A single change has a column; several stand below their numbers. */
function transposedLines(columns: readonly Column[], most: number, palette: Palette, width: number): Block {
  const [{ rows, changes, factors }] = columns;
  const labels = labelColumns(columns[0]);
  const isSingle = changes.length === 1;
  const at = (index: number, all: readonly Change[]) =>
    all.filter(({ row }) => index === (isSingle ? rows.length : row));
  const head = indices(rows.length + Number(isSingle)).map((index) => [
    ...labels.flatMap((texts) => fillLines(texts[1 + index].split(' '), ' ', most)),
    ...(isSingle || factors.length > 1 ? [] : at(index, changes).map(({ versus }) => versus)),
  ]);
  const body = columns.map(({ entries, changes }) =>
    head.map((_, index) => [
      ...fillLines(index < rows.length ? listParts(entries[index], palette) : [], ' ', most),
      ...at(index, changes).map((each) => changeText(each, palette) + (factors.length > 1 ? ` ${each.versus}` : '')),
    ]),
  );
  const room = width - INDENT.length * 2 - blockWidth(grid([head, ...body]).flat());
  const [top, ...rest] = grid([
    [labels.flatMap(([name]) => fillLines(name.split(/(?<=\.)/), '', room)), ...head],
    ...body.map((blocks, index) => [wrapHeading(columns[index], room, 3).map(palette.heading), ...blocks]),
  ]);
  return [...top, palette.dim('─'.repeat(blockWidth(top))), ...rest.flat()].map(indent);
}

/** The blocks of a row begin on the same line. */
function grid(rows: readonly (readonly Block[])[]): readonly Block[] {
  const widths = rows[0].map((_, index) => blockWidth(rows.flatMap((row) => row[index])));
  return rows.map((row) =>
    indices(maxOf(row.map(({ length }) => length))).map((line) =>
      row.map((block, index) => pad(block[line] ?? '', widths[index], 'left')).join(INDENT),
    ),
  );
}

export function panelLines(panel: Panel, palette: Palette, width: number): Block {
  return plotLines(toColumn(panel), palette, width);
}

/** A line for each measure. */
export function unchangedLines(columns: readonly Column[], palette: Palette, width: number): Block {
  const rows = columns.map((each) => [
    heading(each.name, each.scale),
    listParts(mergeEntries(each), palette).join(' '),
  ]);
  return table(rows, ['left', 'left'], INDENT.length, width);
}

function plotLines(column: Column, palette: Palette, width: number): Block {
  const text = beside([...labelColumns(column), numberBlock(column, palette), publishedBlock(column, palette)]);
  const room = Math.min(AXIS_WIDTH.max, width - blockWidth(text) - 2 * INDENT.length);
  const plot = room < AXIS_WIDTH.min ? [] : [...drawIntervals(column, room), ...column.changes.map(() => '')];
  return [palette.heading(heading(column.name, column.scale)), ...addRules(beside([text, plot]), column, palette)];
}

/** It is wider than the numbers only if it would need more lines. A unit is not broken. */
function wrapHeading(column: Column, width: number, maxLines: number): Block {
  const lines = fillLines(heading(column.name, column.scale).split(/ (?![^(]*\))/), ' ', width);
  return lines.length <= maxLines ? lines : wrapHeading(column, width + 1, maxLines);
}

/** Above the cells, and above the changes. */
function addRules(lines: Block, { rows, changes }: Column, palette: Palette): Block {
  const rule = palette.dim('─'.repeat(blockWidth(lines)));
  const starts = [rows.length + changes.length, changes.length].map((count) => lines.length - count);
  return lines.flatMap((line, index) => (starts.includes(index) ? [rule, line] : line)).map(indent);
}

/** Values are aligned at their decimal points. */
function numberBlock({ rows, entries, changes }: Column, palette: Palette): Block {
  const wholeDigits = ({ value }: Entry) => value.split('.')[0].length;
  const most = maxOf(entries.map(wholeDigits));
  const parts = [
    rows.map(({ isPending }) => (isPending ? '*' : '')),
    entries.map((entry) => ' '.repeat(most - wholeDigits(entry)) + entry.value),
    entries.map((entry) => listParts(entry, palette).slice(1).join(' ')),
  ];
  return [...beside(parts, ' '), ...changes.map((change) => changeText(change, palette))];
}

const changeText = ({ verdict, text }: Change, palette: Palette) =>
  (verdict === 'change' ? palette.heading : verdict === 'unclear' ? palette.warning : palette.dim)(text);

function listParts({ value, interval, caveat, marks }: Entry, { warning }: Palette): readonly string[] {
  return [value, interval, caveat && warning(caveat), marks.length > 0 ? warning('!') : ''].filter(Boolean);
}

const blockWidth = (block: Block) => Math.max(0, maxOf(block.map(widthOf)));
const indent = (line: string) => (INDENT + line).trimEnd();

/** The blocks end on the same line. An empty one takes no room. */
function beside(blocks: readonly Block[], gap = INDENT): Block {
  const height = Math.max(0, ...blocks.map(({ length }) => length));
  const shown = blocks.filter((block) => blockWidth(block) > 0);
  const widths = shown.map(blockWidth);
  return indices(height).map((line) =>
    shown.map((block, index) => pad(block.at(line - height) ?? '', widths[index], 'left')).join(gap),
  );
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

function publishedBlock({ rows, changes, scale }: Column, palette: Palette): Block {
  if (rows.every(({ published }) => published === null)) return [];
  const block = ['published', ...rows.map((row) => publishedText(row, scale, palette)), ...changes.map(() => '')];
  const width = blockWidth(block);
  return block.map((text) => pad(text, width, 'right'));
}

function publishedText({ estimate, published }: PanelRow, scale: Scale, palette: Palette): string {
  if (published === null) return '';
  const text = numberText(published.value, scale);
  const agreement = compareWithBand(estimate, published);
  if (agreement === 'inconclusive') return palette.warning(`? ${text}`);
  return agreement === 'outside' ? palette.bad(`✗ ${text}`) : text;
}

/** The ends of the axis, and `  ├──●─○┤` for each row: our value with its interval, and the published one. */
function drawIntervals(panel: Panel, width: number): Block {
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
