/** Finds the header of a table, and columns by their names. */
import { nameKey } from './names.ts';
import { isNumber } from './numbers.ts';
import { listSome, type Row, refuse } from './reading.ts';
import { countFilled, MAX_TITLE_ROWS, type Table, widthOf } from './table.ts';

/** A table without its titles. */
export interface Body {
  readonly header: Row | undefined;
  readonly rows: readonly Row[];
}

/** The name of a column, or its number from 1, as a scenario gives it. */
export type ColumnChoice = string | number | undefined;

/** Tests for the name of a column, from the best to the weakest. */
export type NameTests = readonly ((name: string) => boolean)[];

export const HEADER_SETTING = '`header: true` or `header: false`';

/** Searches the first rows, then the comments above them. @returns null if no line fits. */
export function findHeader(table: Table, fits: (names: readonly string[]) => boolean): Body | null {
  const { rows, comments } = table;
  const at = rows.slice(0, MAX_TITLE_ROWS).findIndex(({ cells }) => fits(cells));
  if (at >= 0) return belowHeader(rows.slice(at), table);
  const header = comments.findLast((row) => widthOf(row) === rows[0].cells.length && fits(row.cells));
  return header === undefined ? null : { header, rows };
}

/** @param rows begin with the header. */
export function belowHeader([header, ...all]: readonly Row[], { separator }: Table): Body {
  // Files that were joined have their header several times.
  const rows = all.filter(({ cells }) => cells[0] !== header.cells[0] || cells.join() !== header.cells.join());
  // R writes no name above the row numbers.
  const lacksCorner = rows.every(
    ({ cells, text }) =>
      cells.length === header.cells.length + 1 &&
      cells[cells.length - 1] !== '' &&
      /^\d+$/.test(cells[0]) &&
      (separator !== ',' || text.startsWith('"')),
  );
  return { header: lacksCorner ? { ...header, cells: ['', ...header.cells] } : header, rows };
}

/** A title has one cell, and a table has more. */
export function withoutTitles(rows: readonly Row[]): readonly Row[] {
  const start = rows.findIndex((row) => countFilled(row) > 1 || isNumber(row.cells[0]));
  return rows.slice(Math.max(start, 0));
}

/** Whether these names have the column. A column that is chosen by its number needs no name. */
export function hasColumn(names: readonly string[], choice: ColumnChoice, tests: NameTests): boolean {
  if (typeof choice === 'string') return names.some((name) => nameKey(name) === nameKey(choice));
  return tests.some((test) => names.some(test));
}

/**
 * The index of the column that the scenario chooses, or else of the one with the best name.
 * @param role the key in `columns`. @returns -1 if no name fits.
 */
export function findColumn(
  { names, header }: { readonly names: readonly string[]; readonly header: Row | undefined },
  role: string,
  choice: ColumnChoice,
  tests: NameTests,
): number {
  if (typeof choice === 'number') return choice - 1;
  const chosen = [(name: string) => name === choice, (name: string) => nameKey(name) === nameKey(choice ?? '')];
  for (const test of choice === undefined ? tests : chosen) {
    const fitting = names.filter(test);
    if (fitting.length === 1) return names.indexOf(fitting[0]);
    if (fitting.length === 0) continue;
    const found = listSome(fitting.map((name) => `"${name}"`));
    const setting = `\`columns: { ${role}: ${fitting[0]} }\``;
    refuse({ row: header, cell: names.indexOf(fitting[0]), found, expected: `one column for \`${role}\``, setting });
  }
  if (choice === undefined) return -1;
  const known = names.filter((name) => name !== '');
  const expected = known.length === 0 ? 'a header that names it' : `one of: ${listSome(known, 20)}`;
  return refuse({ row: header, found: `no column "${choice}"`, expected });
}

/** A longer row has a separator in a cell, or a decimal comma, so its columns have moved. */
export function checkWidths({ header, rows }: Body): void {
  const width = header?.cells.length ?? Number.POSITIVE_INFINITY;
  const row = rows.find((each) => widthOf(each) > width);
  if (row === undefined) return;
  const expected = `at most ${width}, as in the header; a cell with the separator in it needs quotes`;
  refuse({ row, cell: width, found: `${widthOf(row)} cells`, expected });
}

/** The name that R and pandas give to a column without one, such as their row numbers. */
export const isUnnamed = (name = '') => /^(|Unnamed: \d+)$/.test(name);

/**
 * Nothing says that a column without a name is unimportant, so no reader skips one on its own.
 * @param used the indices of the columns that are read.
 * @param roles the keys of `columns` for them. A scenario that has them all skips the rest on purpose.
 */
export function checkUnnamedColumns(
  body: Body,
  used: readonly number[],
  roles: readonly string[],
  { columns = {} }: { readonly columns?: object | undefined },
): void {
  if (roles.every((role) => role in columns)) return;
  const first = hasRowNumbers(body) ? 1 : 0;
  const isSkipped = (text: string, cell: number) =>
    text !== '' && cell >= first && !used.includes(cell) && isUnnamed(body.header?.cells[cell]);
  const row = body.rows.find(({ cells }) => cells.some(isSkipped));
  if (row === undefined) return;
  const cell = row.cells.findIndex(isSkipped);
  const chosen = { ...Object.fromEntries(roles.map((role, index) => [role, used[index] + 1])), ...columns };
  const choices = Object.entries(chosen).map(([role, column]) => `${role}: ${column}`);
  refuse({
    row,
    cell,
    found: `"${row.cells[cell]}" in column ${cell + 1}, which has no name`,
    expected: 'to know which columns are read',
    setting: `\`columns: { ${choices.join(', ')} }\``,
    literal: { columns: chosen },
  });
}

/** Below a header that begins with a plain word, such as `from to`, the numbers may be data. */
function hasRowNumbers({ header, rows }: Body): boolean {
  if (header === undefined || (header.cells[0] === '' && /^\p{L}/u.test(header.text))) return false;
  return isUnnamed(header.cells[0]) && rows.every(({ cells }) => /^\d+$/.test(cells[0]));
}
