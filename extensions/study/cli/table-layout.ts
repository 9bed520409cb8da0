/**
 * The table of a study for a terminal. It has a row for each cell and a column for each measure. If
 * that is too wide, the measures become rows, or else stand one below the other.
 */

import type { Palette } from '../../../cli/shell/terminal.ts';
import { fillLines, type Layout, pad, widthOf, wrapText } from '../../../cli/text/layout.ts';
import { indices, maxOf } from '../../../sim/base/collections.ts';
import { compareWithBand } from '../comparison.ts';
import { heading, numberText, type Scale } from '../format.ts';
import type { PanelRow } from '../panels.ts';
import type { Change } from './changes.ts';
import { drawIntervals } from './range.ts';
import {
  type Column,
  describeListed,
  type Entry,
  labelColumns,
  mergeEntries,
  nameBaselines,
  type Summary,
} from './summary.ts';

/** Lines of text, which stand beside other blocks. */
type Block = readonly string[];
type Row = readonly Block[];

const INDENT = '  ';
const AXIS_WIDTH = { min: 14, max: 60 };
/** The widths at which labels and entries wrap, in the order in which they are tried. */
const WRAP_WIDTHS = [Infinity, 40, 30, 22, 18, 14, 12, 10];
/** A word up to this length is never broken. */
const WHOLE_WORD = 14;
const MAX_HEADING_LINES = 3;

/**
 * The table and the one-line measures in at most `height` lines, if that is possible. To get there it
 * leaves out the intervals, or gives only one line to the default measures that have changed least.
 * Shares of results always keep their column, since one line would not say which cell has wrong ones.
 */
export function fitTable(summary: Summary, mayShorten: boolean, { palette, width }: Layout, height: number) {
  const { all, subjects, columns, listed } = summary;
  const layOut = (kept: readonly Column[], edit = (column: Column) => column) => {
    const others = all.filter((each) => listed.includes(each) || (columns.includes(each) && !kept.includes(each)));
    const list = listLines(others.map(edit), palette, width);
    const room = height - (list.length > 0 ? list.length + 1 : 0);
    const table = tableLines(columns.filter((each) => kept.includes(each)).map(edit), palette, width, room);
    return [...table, ...(table.length > 0 && list.length > 0 ? [''] : []), ...list];
  };
  const whole = layOut(columns);
  if (whole.length <= height || columns.length < 2) return { lines: whole, isWhole: true };
  const ranked = [...new Set([...subjects, ...columns])].filter((each) => columns.includes(each));
  const keep = (count: number) => ranked.filter(({ ratesResults }, rank) => rank < count || ratesResults);
  const counts = mayShorten ? indices(ranked.length - 1).map((fewer) => ranked.length - 1 - fewer) : [];
  const drafts = [() => layOut(columns, withoutIntervals), ...counts.map((count) => () => layOut(keep(count)))];
  // No layout has room for so many cells.
  for (const draft of columns[0].rows.length < height ? drafts : []) {
    const lines = draft();
    if (lines.length <= height) return { lines, isWhole: false };
  }
  const isWhole = !mayShorten || keep(1).length === columns.length;
  return { lines: isWhole ? whole : layOut(keep(1)), isWhole };
}

function withoutIntervals(column: Column): Column {
  return { ...column, entries: column.entries.map((entry) => ({ ...entry, interval: '' })) };
}

/** @param height a layout with at most this many lines is preferred. */
export function tableLines(columns: readonly Column[], palette: Palette, width: number, height = Infinity): Block {
  if (columns.length === 0) return [];
  const transposed = (isInline: boolean) =>
    (columns.some(hasPublished) ? [] : WRAP_WIDTHS).map(
      (most) => () => transpose(columns, { most, isNarrow: !isInline }, palette, width),
    );
  const layouts = [
    ...indices(MAX_HEADING_LINES).map((extra) => () => sideBySide(columns, 1 + extra, palette)),
    ...transposed(true).slice(0, columns[0].rows.length > 2 ? 1 : undefined),
    ...transposed(false),
  ];
  const stacks = [false, true].flatMap((isNarrow) =>
    WRAP_WIDTHS.map((most) => () => stack(columns, { most, isNarrow }, palette, width)),
  );
  return chooseFitting(columns.length === 1 ? stacks : [...layouts, ...stacks], width, height);
}

/** The first layout that fits, or else the first that is narrow enough, or else the last. */
function chooseFitting(layouts: readonly (() => Block)[], width: number, height = Infinity): Block {
  const narrow: Block[] = [];
  for (const layOut of layouts) {
    const lines = layOut();
    if (blockWidth(lines) > width) continue;
    if (lines.length <= height) return lines;
    narrow.push(lines);
  }
  return narrow[0] ?? layouts[layouts.length - 1]();
}

/** A line for each measure. In a study of one cell, it also names the lowest and the highest run. */
function listLines(columns: readonly Column[], palette: Palette, width: number): Block {
  if (columns.length === 0) return [];
  const names = columns.some(({ extremes }) => extremes.length > 0) ? [['lowest run'], ['highest run']] : [];
  const layOut = (most: number) => () => {
    const rows = columns.map((each) => [
      wrapHeading(each, most, Infinity),
      fillLines(listParts(mergeEntries(each), palette), ' ', most),
      ...names.map((_, index) => fillLines(each.extremes[index]?.text.split(/ (?=\()/) ?? [], ' ', most)),
      [describeListed(each)],
    ]);
    return grid([[[], [], ...names, []], ...rows])
      .flat()
      .map(indent);
  };
  return chooseFitting(WRAP_WIDTHS.map(layOut), width);
}

function sideBySide(columns: readonly Column[], headingLines: number, palette: Palette): Block {
  const measures = columns.map((column) => {
    const lines = grid(measureRows(column, false, palette)).flat();
    return [...wrapHeading(column, blockWidth(lines), headingLines).map(palette.heading), ...lines];
  });
  const lines = beside([beside(labelColumns(columns[0])), ...measures], '   ');
  return lines.toSpliced(-columns[0].rows.length, 0, rule(lines, palette)).map(indent);
}

/** A row for each measure. */
function transpose(columns: readonly Column[], { most, isNarrow }: Wrapping, palette: Palette, width: number): Block {
  const [names, ...cells] = labelRows(columns[0], most);
  const baselines = nameBaselines(columns[0]);
  const listInline = ({ changes }: Entry) => changes.filter(({ factor }) => !isNarrow && baselines.has(factor));
  const head = columns[0].entries.flatMap((entry, cell) => [
    cells[cell].flat(),
    ...listInline(entry).map(({ factor }) => [String(baselines.get(factor))]),
  ]);
  const body = columns.map(({ entries }) =>
    entries.flatMap((entry) => [
      [...fillLines(listParts(entry, palette), ' ', most), ...(isNarrow ? changeLines(entry, baselines, palette) : [])],
      ...listInline(entry).map((change) => [changeText(change, palette)]),
    ]),
  );
  const room = width - INDENT.length * 2 - blockWidth(grid([head, ...body]).flat());
  const headings = columns.map((each) => wrapHeading(each, Math.max(0, room), MAX_HEADING_LINES).map(palette.heading));
  const [top, ...rest] = grid([[names.flat(), ...head], ...body.map((row, index) => [headings[index], ...row])]);
  return [...top, rule(top, palette), ...rest.flat()].map(indent);
}

interface Wrapping {
  /** The width of a label. */
  readonly most: number;
  /** Whether changes stand below their number. */
  readonly isNarrow: boolean;
}

/** The cells once for each measure. A single measure has room for a plot. */
function stack(columns: readonly Column[], { most, isNarrow }: Wrapping, palette: Palette, width: number): Block {
  const labels = labelRows(columns[0], most);
  const groups = columns.map((column) =>
    measureRows(column, isNarrow, palette).map((row, index) => [...labels[index], ...row]),
  );
  const [head] = groups[Math.max(0, columns.findIndex(hasPublished))];
  const rows = [head, ...groups.flatMap((group) => group.slice(1))];
  const room = Math.min(AXIS_WIDTH.max, width - blockWidth(grid(rows).flat()) - 2 * INDENT.length);
  const plot = columns.length === 1 && room >= AXIS_WIDTH.min ? drawIntervals(columns[0], room) : [];
  const [top, ...body] = grid(rows.map((row, index) => [...row, plot.slice(index, index + 1)]));
  const header = [...top, rule(top, palette)].map(indent);
  return columns.flatMap(({ name, scale, rows: { length } }, index) => {
    const title = wrapText(heading(name, scale), width).map(palette.heading);
    const lines = body
      .slice(index * length, (index + 1) * length)
      .flat()
      .map(indent);
    if (columns.length === 1) return [...title, ...header, ...lines];
    return [...(index === 0 ? header : []), ...title, ...lines];
  });
}

/** The names of the factors, and then the levels of each cell. A long word breaks after punctuation, if it can. */
function labelRows(column: Column, most: number): readonly Row[] {
  const labels = labelColumns(column);
  const split = (text: string) => text.match(RegExp(`[^ .,]{1,${Math.max(most, WHOLE_WORD)}}[ .,]*|.`, 'gu')) ?? [];
  const wrap = (text: string): Block => (text.length <= most ? [text] : fillLines(split(text), '', most));
  return labels[0].map((_, row) => labels.map((texts) => wrap(texts[row]).map((line) => line.trimEnd())));
}

/** A row of headings, and then for each cell its number, its published value and its changes. */
function measureRows(column: Column, isNarrow: boolean, palette: Palette): readonly Row[] {
  const baselines = nameBaselines(column);
  const compared = isNarrow ? [] : [...baselines];
  const numbers = numberBlock(column, palette);
  return [
    [[], hasPublished(column) ? ['published'] : [], ...compared.map(([, name]) => wrapText(name, 12))],
    ...column.entries.map((entry, row) => [
      [numbers[row], ...(isNarrow ? changeLines(entry, baselines, palette) : [])],
      [publishedText(column.rows[row], column.scale, palette)],
      ...compared.map(([own]) =>
        entry.changes.flatMap((each) => (each.factor === own ? changeText(each, palette) : [])),
      ),
    ]),
  ];
}

/** Values are aligned at their decimal points. */
function numberBlock({ rows, entries }: Column, palette: Palette): Block {
  const wholeDigits = ({ value }: Entry) => value.split('.')[0].length;
  const most = maxOf(entries.map(wholeDigits));
  const parts = [
    rows.map(({ isPending }) => (isPending ? '*' : '')),
    entries.map((entry) => ' '.repeat(most - wholeDigits(entry)) + entry.value),
    entries.map((entry) => listParts(entry, palette).slice(1).join(' ')),
  ];
  return beside(parts, ' ');
}

function listParts({ value, interval, caveat, marks }: Entry, { warning }: Palette): readonly string[] {
  return [value, interval, caveat && warning(`(${caveat})`), marks.length > 0 ? warning('!') : ''].filter(Boolean);
}

const changeText = ({ verdict, text }: Change, { heading, warning, dim }: Palette) =>
  ({ change: heading, unclear: warning, negligible: dim })[verdict](text);

/** `+42% vs 8`, for changes that have no column. */
function changeLines({ changes }: Entry, baselines: ReadonlyMap<number, string>, palette: Palette): Block {
  return changes.flatMap((change) => {
    const name = baselines.get(change.factor);
    return name === undefined ? [] : `${changeText(change, palette)} ${palette.dim(name)}`;
  });
}

const hasPublished = ({ rows }: Column) => rows.some(({ published }) => published !== null);

function publishedText({ estimate, published }: PanelRow, scale: Scale, palette: Palette): string {
  if (published === null) return '';
  const text = numberText(published.value, scale);
  const marked = { within: text, inconclusive: palette.warning(`? ${text}`), outside: palette.bad(`✗ ${text}`) };
  return pad(marked[compareWithBand(estimate, published) ?? 'within'], 'published'.length, 'right');
}

/** It is wider than `width` only if it would need more lines. A short unit is not broken. */
function wrapHeading(column: Column, width: number, maxLines: number): Block {
  const lines = fillLines(heading(column.name, column.scale).split(/ (?![^( ]*\))/), ' ', width);
  return lines.length <= maxLines ? lines : wrapHeading(column, width + 1, maxLines);
}

const blockWidth = (block: Block) => Math.max(0, maxOf(block.map(widthOf)));
const indent = (line: string) => (INDENT + line).trimEnd();
const rule = (block: Block, palette: Palette) => palette.dim('─'.repeat(blockWidth(block)));

/** The blocks of a row begin on the same line. An empty column takes no room. */
function grid(rows: readonly Row[], gap = INDENT): readonly Block[] {
  const widths = rows[0].map((_, index) => blockWidth(rows.flatMap((row) => row[index])));
  return rows.map((row) =>
    indices(maxOf(row.map(({ length }) => length))).map((line) =>
      row.flatMap((block, index) => pad(block[line] ?? '', widths[index], 'left') || []).join(gap),
    ),
  );
}

/** The blocks end on the same line. */
function beside(blocks: Row, gap = INDENT): Block {
  const height = maxOf(blocks.map(({ length }) => length));
  return grid([blocks.map((block) => indices(height).map((line) => block.at(line - height) ?? ''))], gap)[0];
}
