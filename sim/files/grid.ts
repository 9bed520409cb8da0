/** Separates the numbers of a matrix from the names around them, and tells a matrix from a list. */
import { HEADER_SETTING } from './columns.ts';
import { DELAY_NAMES } from './edges.ts';
import { findNames, isSummary } from './names.ts';
import { estimate, isNumber, isWord } from './numbers.ts';
import { type Row, refuse } from './reading.ts';
import { countFilled, type Table, widthOf } from './table.ts';
import { UNIT_PATTERN } from './units.ts';

export interface Grid {
  readonly header: Row | undefined;
  readonly rows: readonly Row[];
  /** The index of the first value in each row: 1 if the rows have names. */
  readonly start: 0 | 1;
  /** Both are empty if the file has no such names. */
  readonly rowNames: readonly string[];
  readonly columnNames: readonly string[];
  /** The cell above the names of the rows, which may have the unit. */
  readonly corner: string;
  /** The unit behind the name of a column, such as ` (ms)`; or ''. */
  readonly unitBehind: string;
}

/** @param hasHeader as the scenario says. */
export function findGrid(table: Table, hasHeader: boolean | undefined): Grid {
  const { header, rows: all } = splitHeader(table, hasHeader);
  // The last column may have the mean of each row.
  const isSummed = header !== undefined && isSummary(header.cells[widthOf(header) - 1]);
  const cut = (row: Row) => (isSummed ? { ...row, cells: row.cells.slice(0, Math.max(1, widthOf(row) - 1)) } : row);
  const rows = all.map(cut);
  const above = header === undefined ? [] : cut(header).cells.slice(0, widthOf(cut(header)));
  const start = hasRowNames(above, rows) ? 1 : 0;
  const rowNames = start === 0 ? [] : rows.map(({ cells }) => cells[0]);
  const cornerCells = start === 0 ? 0 : countCornerCells(above, rowNames, maxWidth(rows));
  const columnNames = above.slice(cornerCells).map((name) => name.replace(UNIT_BEHIND, ''));
  const [unitBehind = ''] = UNIT_BEHIND.exec(above.at(-1) ?? '') ?? [];
  return { header, rows, start, rowNames, columnNames, corner: above.slice(0, cornerCells).join(' '), unitBehind };
}

/** R writes no corner. Between spaces, a corner such as `from \ to` has several cells. */
function countCornerCells(above: readonly string[], rowNames: readonly string[], width: number): number {
  const rowOfCell = findNames(above, rowNames);
  const before = above.length - rowNames.length;
  if (before > 1 && rowOfCell.every((row, cell) => row < 0 === cell < before) && above.length > width) return before;
  return above[0] === '' || (above.length >= width && rowOfCell[0] < 0) ? 1 : 0;
}

const UNIT_BEHIND = new RegExp(` [([](?:${UNIT_PATTERN})[)\\]]$`);

const maxWidth = (rows: readonly Row[]) => rows.reduce((max, row) => Math.max(max, widthOf(row)), 0);
const most = <T>(items: readonly T[], test: (item: T) => boolean) => 2 * items.filter(test).length > items.length;

function splitHeader({ rows, hasRule }: Table, hasHeader: boolean | undefined): Pick<Grid, 'header' | 'rows'> {
  const below = (at: number) => ({ header: rows[at], rows: rows.slice(at + 1) });
  if (hasHeader === true || (hasRule && hasHeader !== false))
    return below(
      Math.max(
        0,
        rows.findIndex((row) => countFilled(row) > 1),
      ),
    );
  const first = rows.findIndex(hasValues);
  if (first < 0) return { header: undefined, rows: [] };
  const values = rows.slice(first);
  if (hasHeader === false) return { header: undefined, rows: values };
  if (isNumberedHeader(values)) return below(first);
  const at = rows.slice(0, first).findLastIndex((row) => countFilled(row) > 1);
  // Below the header, a row with only a name belongs to half a matrix; other text is a subtitle.
  const isSubtitle = (row: Row, index: number) => at + 1 + index < first && !rows[at].cells.includes(row.cells[0]);
  if (at < 0) return { header: undefined, rows: values };
  return { header: rows[at], rows: rows.slice(at + 1).filter((row, index) => !isSubtitle(row, index)) };
}

/** Not a title or a header. */
function hasValues({ cells: [first, ...others] }: Row): boolean {
  const [numbers, words] = [others.filter(isNumber).length, others.filter(isWord).length];
  return isWord(first) ? numbers > 0 && numbers >= words : numbers + Number(isNumber(first)) >= words;
}

/** Whether the first row has numbers as the names of the columns. */
function isNumberedHeader([first, ...rows]: readonly Row[]): boolean {
  const [corner, ...names] = first.cells.slice(0, widthOf(first));
  const countsFrom = (start: number, cells: readonly string[]) =>
    cells.every((cell, at) => cell === String(start + at));
  if (rows.length === 0 || !names.every((name) => /^\d+$/.test(name))) return false;
  // pandas without an index, or with spaces: `0,1,2` above three rows.
  if (rows.length === names.length + 1 && countsFrom(0, [corner, ...names]) && rows.length > 1)
    return rateDiagonal(rows, maxWidth(rows) > rows.length ? 1 : 0) === 'zero';
  if (isWord(corner)) return rows.every(({ cells }) => isNumber(cells[0])) && rows.length === names.length;
  if (corner !== '') return false;
  // An empty corner may also begin an empty diagonal. A symmetric matrix then looks the same.
  if (rows.some(({ cells }, index) => (cells[index + 1] ?? '') !== ''))
    return rows.every(({ cells }) => cells[0] !== '');
  if (names.length < 2 || !rows.every(({ cells }, index) => cells[0] === names[index])) return false;
  if (countsFrom(1, names))
    refuse({
      row: first,
      found: 'numbers that may be names or delays',
      expected: 'to know which',
      setting: HEADER_SETTING,
    });
  return countsFrom(0, names);
}

function hasRowNames(above: readonly string[], rows: readonly Row[]): boolean {
  const firsts = rows.map(({ cells }) => cells[0]);
  // `na` may be a region.
  if (firsts.some(isWord) && most(firsts, (cell) => cell !== '' && !isNumber(cell))) return true;
  if (above[0] === '') return true;
  const width = maxWidth(rows);
  if (width > rows.length && above.length > 0 && !findNames(firsts, above).includes(-1)) return true;
  if (width !== rows.length + 1 || rows.length < 2) return false;
  const diagonal = rateDiagonal(rows, 1);
  return diagonal === 'zero' || (diagonal !== 'other' && rows.length > 2);
}

/** What suggests that these rows are a square of delays, from the strongest sign to none. */
function rateDiagonal(rows: readonly Row[], start: number): 'zero' | 'symmetric' | 'smallest' | 'other' {
  const at = (row: number, column: number) => rows[row].cells[start + column];
  const everyPair = (test: (row: number, column: number) => boolean) =>
    rows.every((_, row) => rows.every((__, column) => row === column || test(row, column)));
  if (rows.every((_, row) => estimate(at(row, row)) <= 0)) return 'zero';
  if (everyPair((row, column) => at(row, column) === at(column, row))) return 'symmetric';
  return everyPair((row, column) => estimate(at(row, row)) < estimate(at(row, column))) ? 'smallest' : 'other';
}

/** Whether a name is that of a row and of a column. */
export function sharesNames({ rowNames, columnNames }: Grid): boolean {
  return findNames(columnNames, rowNames).some((index) => index >= 0);
}

/** Whether a table of delays is a matrix or half of one, and not a list of pairs. */
export function isMatrix(grid: Grid): boolean {
  const { rows, start, columnNames, rowNames, corner } = grid;
  if (rows.length === 0 || most(rows, ({ cells }) => isWord(cells[1]))) return false;
  const width = maxWidth(rows) - start;
  const isListOfNumbers = rowNames.length > new Set(rowNames).size && width <= 3;
  if (sharesNames(grid) && !isListOfNumbers && (rowNames.some(isWord) || width > 3 || corner !== '')) return true;
  if (
    columnNames.some((name) => DELAY_NAMES.some((test) => test(name))) &&
    rateDiagonal(rows.slice(0, width), start) !== 'zero'
  )
    return false;
  if (width > 3) return true;
  if (rows.length !== width) return rows.length === width + 1 && widthOf(rows[0]) === start;
  if (rows.some((row) => widthOf(row) - start < width) || (width === 3 && rowNames.some(isWord))) return true;
  // Three rows of three numbers may also be three links.
  const diagonal = rateDiagonal(rows, start);
  const hasNodes = rows.every(({ cells }) =>
    [0, 1].every((at) => isNumber(cells[start + at]) && Number.isInteger(estimate(cells[start + at]))),
  );
  if (diagonal === 'zero' || diagonal === 'symmetric' || !hasNodes) return true;
  if (diagonal === 'other') return false;
  const found = 'numbers that may be a matrix or links';
  return refuse({ row: rows[0], found, expected: 'to know which', setting: '`form: matrix` or `form: links`' });
}

/**
 * A square of 0 and 1, which as a list of links would have only these two nodes. Or a square of
 * weights with a diagonal of 0, if it is too wide for two nodes and a delay.
 */
export function isAdjacencyMatrix({ rows, start }: Grid): boolean {
  const isBinary = ({ cells }: Row) => cells.slice(start).every((cell) => /^[01](\.0)?$/.test(cell));
  if (rows.length <= 2 || maxWidth(rows) - start !== rows.length) return false;
  const hasNoLoop = ({ cells }: Row, index: number) => /^0(\.0+)?$/.test(cells[start + index] ?? '');
  return rows.every(isBinary) || (rows.length > 3 && rows.every(hasNoLoop));
}
