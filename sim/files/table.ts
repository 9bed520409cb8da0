/**
 * Splits a text into rows of cells, as R, pandas, spreadsheets, databases and Markdown write them.
 * Comments, empty rows, rules and a row of totals are left out. What the cells mean is up to the
 * readers of matrices, links and sessions.
 */
// @ts-expect-error: the package has no types.
import { dsvFormat } from 'd3-dsv';
import { isMarked, sampleData, withoutComments } from './comments.ts';
import { isSummary } from './names.ts';
import { isNumber } from './numbers.ts';
import type { GraphOptions } from './options.ts';
import { type Notes, type Row, refuse } from './reading.ts';
import { detectSeparator, SEPARATORS, type Separator } from './separator.ts';
import { UNIT_PATTERN } from './units.ts';

export interface Table {
  /** At least one. */
  readonly rows: readonly Row[];
  /** The comments above the first row: archives name their columns there. */
  readonly comments: readonly Row[];
  /** Whether a rule below the first row marks it as the header, as in Markdown. */
  readonly hasRule: boolean;
  readonly separator: Separator;
  /** The whole text. */
  readonly lines: readonly string[];
}

/** Titles may precede the header. */
export const MAX_TITLE_ROWS = 20;

export function parseTable(text: string, options: Pick<GraphOptions, 'separator' | 'comments'>, notes: Notes): Table {
  const lines = text.split('\n');
  const visible = lines.map((line) => line.replace(/[\r\u200b\ufeff]/g, ''));
  // Excel writes and reads this line.
  const [, declared] = /^"?sep=([\t;|, ])/i.exec(lines[0]) ?? [];
  if (declared !== undefined) visible[0] = '';
  const stated = options.separator === undefined ? (declared as Separator) : SEPARATORS[options.separator];
  const detect = () => detectSeparator(sampleData(visible, options.comments).filter((line) => !isRule(line)));
  const separator = stated ?? (findRulesBelowCells(visible).length > 0 ? '|' : detect());
  const contents = withoutComments(visible, separator, options.comments, (line) => splitCells(line, separator));
  const hasRule = keepRuledTable(contents, lines);
  const rows = withoutTotals(withUnitsInHeader(withoutMargin(splitRows(contents, lines, separator))), notes);
  if (rows.length === 0) refuse({ found: 'no rows', expected: 'a table' });
  const comments = lines.slice(0, rows[0].line - 1).flatMap((line, index) => {
    if (!/^\s*[#%]/.test(line)) return [];
    const content = line.replace(/^[\s#%]+/, '').replaceAll('"', '');
    const cells = content.includes(separator)
      ? splitCells(content, separator)
      : splitCells(content.replace(/[,;|]/g, ' '), ' ');
    return [{ line: index + 1, text: line, cells }];
  });
  return { rows, comments, hasRule, separator, lines };
}

/** The number of cells up to the last one that is not empty: spreadsheets pad short rows. */
export function widthOf({ cells }: Row): number {
  return cells.findLastIndex((cell) => cell !== '') + 1;
}

export function countFilled({ cells }: Row): number {
  return cells.reduce((count, cell) => (cell === '' ? count : count + 1), 0);
}

/** The column of a cell in its line, from 1. */
export function columnOf({ text, cells }: Pick<Row, 'text' | 'cells'>, cell: number): number {
  let at = 0;
  for (const before of cells.slice(0, cell)) at = Math.max(at, text.indexOf(before, at) + before.length);
  return Math.max(text.indexOf(cells[cell] ?? '', at), 0) + 1;
}

// --- Lines ---

const isRule = (line: string) => /^[\s|+:=-]+$/.test(line) && /---|===|:-|-:|\|-+\|/.test(line);

function findRulesBelowCells(lines: readonly string[]): readonly number[] {
  const hasCells = (line = '') => line.includes('|') && !isMarked(line);
  return lines.flatMap((line, index) => (hasCells(lines[index - 1]) && isRule(line) ? [index] : []));
}

/**
 * Of Markdown, and of what database shells print, keeps the table and clears the text around it.
 * @returns whether there is such a table with a header.
 */
function keepRuledTable(contents: string[], lines: readonly string[]): boolean {
  const [first, ...others] = findRulesBelowCells(contents);
  const second = others.find((index) => !/^\s*\+/.test(contents[index]));
  if (second !== undefined)
    refuse({ row: { line: second, text: lines[second - 1], cells: [] }, found: 'a second table', expected: 'one' });
  for (const [index, line] of contents.entries()) if (isRule(line)) contents[index] = '';
  if (first === undefined) return false;
  for (const [index, line] of contents.entries()) {
    const inside = line.replace(/^\s*\|(.*)\|\s*$/, '$1');
    const isRow = index >= first - 1 && line.includes('|');
    contents[index] = isRow ? inside.replace(/\*\*|`/g, '').replace(/\[([^\][]*)\]\([^)[]*\)/g, '$1') : '';
  }
  return /[^\s|]/.test(contents[first - 1]);
}

function splitRows(contents: readonly string[], lines: readonly string[], separator: Separator): readonly Row[] {
  const rows: Row[] = [];
  const opening = new RegExp(`(?:^|[${separator}]) *"(?:[^"]|"")*("?)(?!")`, 'g');
  const isOpen = (record: string) => record.includes('"') && [...record.matchAll(opening)].at(-1)?.[1] === '';
  for (let index = 0; index < contents.length; index++) {
    const place = { line: index + 1, text: lines[index] };
    let record = contents[index];
    // A cell in quotes may have line breaks.
    while (isOpen(record)) {
      if (++index === contents.length || index - place.line > MAX_LINES_IN_CELL)
        refuse({ row: { ...place, cells: [] }, found: 'a quote that is not closed', expected: 'a second quote' });
      record += ` ${lines[index]}`;
    }
    const cells = splitCells(record, separator);
    if (FULL_WIDTH_DIGIT.test(record)) checkDigits({ ...place, cells });
    if (cells.some((cell) => cell !== '')) rows.push({ ...place, cells });
  }
  return rows;
}

const MAX_LINES_IN_CELL = 100;

const FULL_WIDTH_DIGIT = /[\uff10-\uff19]/;

/** Such a number would pass for a name, and its row for a header. */
function checkDigits(row: Row): void {
  const cell = row.cells.findIndex((text) => FULL_WIDTH_DIGIT.test(text) && isNumber(text.normalize('NFKC')));
  if (cell >= 0) refuse({ row, cell, expected: 'a number in ASCII digits, not in full-width ones' });
}

// --- Cells ---

/** Not `parse`: it needs `new Function`, which the web UI's content security policy forbids. */
const FORMATS: ReadonlyMap<Separator, { parseRows(text: string): string[][] }> = new Map(
  Object.values(SEPARATORS).map((separator) => [separator, dsvFormat(separator)]),
);

function splitCells(record: string, separator: Separator): readonly string[] {
  // Measurements have millions of cells, and need nothing of what follows.
  if (/^[\d\s.,;-]*$/.test(record))
    return separator === ' ' ? record.trim().split(/\s+/) : record.split(separator).map((cell) => cell.trim());
  // NetworkX ends a line with the attributes in braces, without quotes.
  const [, before = record, braces] = (record.includes('{') && /^([^"{]*)[\s,;|](\{.*\})\s*$/.exec(record)) || [];
  const tight =
    separator === ' '
      ? before.trim().replace(/("[^"]*")|\s+/g, (_, quoted) => quoted ?? ' ')
      : before.replace(/ *("[^"]*") *| +/g, (spaces, quoted) => quoted ?? spaces);
  const [cells = []] = FORMATS.get(separator)?.parseRows(tight.normalize('NFC')) ?? [];
  const trimmed = separator === ' ' ? joinUnits(cells) : cells.map((cell) => cell.trim());
  return braces === undefined ? trimmed : [...trimmed, braces];
}

const UNIT_IN_BRACKETS = /^[([]\S+[)\]]$/;
const UNIT_ALONE = new RegExp(`^(?:${UNIT_PATTERN})$`);

/** Between spaces, `delay (ms)` and `10 ms` are one cell. */
function joinUnits(words: readonly string[]): readonly string[] {
  const hasUnits = words.length > 2 && UNIT_ALONE.test(words[words.length - 1]);
  const cells: string[] = [];
  for (const word of words) {
    const isUnit = UNIT_IN_BRACKETS.test(word) || (hasUnits && UNIT_ALONE.test(word) && /\d$/.test(cells.at(-1) ?? ''));
    cells.push(isUnit && cells.length > 0 ? `${cells.pop()} ${word}` : word);
  }
  return cells;
}

// --- Rows that are no data ---

/** A table in a spreadsheet need not begin in the first column, although its title does. */
function withoutMargin(rows: readonly Row[]): readonly Row[] {
  const startOf = ({ cells }: Row) => cells.findIndex((cell) => cell !== '');
  const inTable = rows.filter((row) => countFilled(row) > 1);
  const margin = inTable.reduce((least, row) => Math.min(least, startOf(row)), inTable[0]?.cells.length ?? 0);
  if (margin === 0) return rows;
  return rows.map((row) => (startOf(row) < margin ? row : { ...row, cells: row.cells.slice(margin) }));
}

/** A row of units below the header becomes a part of it: `delay` above `ms` is `delay (ms)`. */
function withUnitsInHeader(rows: readonly Row[]): readonly Row[] {
  const bare = (cell = '') => cell.replace(/^[([](.*)[)\]]$/, '$1');
  const isUnits = ({ cells }: Row) =>
    cells[0] === '' && cells.every((cell) => /^-?$/.test(cell) || UNIT_ALONE.test(bare(cell)));
  const at = rows
    .slice(0, MAX_TITLE_ROWS)
    .findIndex(
      (row, index) =>
        index > 0 && isUnits(row) && countFilled(rows[index - 1]) > 1 && !rows[index - 1].cells.some(isNumber),
    );
  if (at < 0) return rows;
  const units = rows[at].cells;
  const cells = rows[at - 1].cells.map((name, cell) =>
    UNIT_ALONE.test(bare(units[cell])) ? `${name} (${bare(units[cell])})` : name,
  );
  return rows.toSpliced(at - 1, 2, { ...rows[at - 1], cells });
}

function withoutTotals(rows: readonly Row[], notes: Notes): readonly Row[] {
  const last = rows.at(-1);
  const label = last?.cells.find((cell) => cell !== '') ?? '';
  if (last === undefined || !isSummary(label)) return rows;
  const others = rows.slice(0, -1);
  const isNode = others.some(({ cells }) => cells[0] === label || cells[1] === label);
  if (isNode) return rows;
  notes.add(`without the row "${label}"`);
  return withoutTotals(others, notes);
}
