/**
 * Finds the two hosts of each number in a matrix: by the names of rows and columns if they share
 * some, otherwise by position. Half a matrix is enough, with or without its diagonal.
 */
import { indices } from '../base/collections.ts';
import { counted } from '../base/format.ts';
import { type Grid, sharesNames } from './grid.ts';
import { EXACT_NAMES, findNames } from './names.ts';
import { estimate } from './numbers.ts';
import type { DelayOptions } from './options.ts';
import { listSome, type Notes, type Row, refuse } from './reading.ts';
import type { Separator } from './separator.ts';
import { widthOf } from './table.ts';

export interface Layout {
  /** The number of hosts. */
  readonly size: number;
  /** The names of all hosts, in one list for each kind of name. */
  readonly names: readonly (readonly string[])[];
  readonly isHalf: boolean;
  /** The hosts of a value, by the indices of its row and of the value in the row. */
  hostsOf(row: number, value: number): readonly [from: number, to: number];
}

/** `upper` has its values in their columns; in `shifted`, each row begins at the diagonal. */
type Shape = 'square' | 'lower' | 'upper' | 'shifted';

export function layOutMatrix(grid: Grid, separator: Separator, options: DelayOptions, notes: Notes): Layout {
  if (grid.rows.length === 0) refuse({ row: grid.header, found: 'no numbers', expected: 'a row for each host' });
  const shape = detectShape(grid);
  if (sharesNames(grid)) return layOutByNames(grid, shape, separator, options, notes);
  const { rows, rowNames, columnNames } = grid;
  if (shape === 'square') checkLengths(grid, rows.length, separator, `the file has ${counted(rows.length, 'row')}`);
  const extra = shape === 'square' || (options.diagonal ?? hasDiagonal(grid, shape)) ? 0 : 1;
  const size = rows.length + extra;
  if (shape !== 'square') notes.add(extra === 0 ? 'with its diagonal' : 'without a diagonal');
  const padded = extra === 0 ? rowNames : padRowNames(rowNames, shape);
  const names = [padded, columnNames].filter(({ length }) => length === size && size > 1);
  const hasOtherNames = names.length === 2 && names.every((list) => !list.every((name) => /^V?\d+$/.test(name)));
  if (hasOtherNames && !options['rest-in-order'])
    refuse({
      row: grid.header,
      cell: grid.header?.cells.indexOf(columnNames[0]) ?? 0,
      found: 'columns that have other names than the rows',
      expected: 'the same hosts, unless the first row is the first column, and so on',
      setting: '`rest-in-order: true`',
      literal: { 'rest-in-order': true },
    });
  return {
    size,
    names,
    isHalf: shape !== 'square',
    hostsOf: (row, value) =>
      shape === 'lower' ? [row + extra, value] : [row, value + extra + (shape === 'shifted' ? row : 0)],
  };
}

/** Without a diagonal, the first or the last host has no row. */
function padRowNames(rowNames: readonly string[], shape: Shape): readonly string[] {
  return shape === 'lower' ? ['', ...rowNames] : [...rowNames, ''];
}

function detectShape({ rows, start }: Grid): Shape {
  const lengths = rows.map((row) => widthOf(row) - start);
  const gaps = rows.map(({ cells }) => cells.slice(start).findIndex((cell) => cell !== ''));
  const size = rows.length;
  if (size === 1) return 'square';
  if (lengths.every((length, row) => length === row + 1)) return 'lower';
  if (lengths.every((length, row) => length === size && gaps[row] === row)) return 'upper';
  return lengths.every((length, row) => length === size - row && gaps[row] === 0) ? 'shifted' : 'square';
}

/** A short row lacks a value somewhere, so the others may be in the wrong columns. */
function checkLengths({ rows, start }: Grid, size: number, separator: Separator, reason: string, isHalf = false): void {
  // Editors remove tabs at the end of a line.
  const mayBeShort = isHalf || separator === '\t' || rows.every((row, index) => widthOf(row) - start === index);
  const row = rows.find((each) => widthOf(each) - start > size || (each.cells.length - start < size && !mayBeShort));
  if (row === undefined) return;
  const found = counted(widthOf(row) - start, 'value');
  refuse({
    row,
    found,
    expected: `${size} in a matrix, because ${reason}`,
    setting: '`columns` (for a list of pairs)',
  });
}

/** A host is much closer to itself than to any other host. */
function hasDiagonal({ rows, start, columnNames }: Grid, shape: Shape): boolean {
  const edgeOf = (row: number) => (shape === 'shifted' ? 0 : row);
  const valuesOf = (row: Row) => row.cells.slice(start, widthOf(row)).map((cell) => (cell === '' ? 0 : estimate(cell)));
  const edge = rows.map((row, index) => valuesOf(row)[edgeOf(index)]);
  if (edge.every((value) => value <= 0)) return true;
  if (columnNames.length === rows.length + 1) return false;
  /** Whether each value at the edge, times this factor, is less than the others in its row. */
  const isSmaller = (factor: number) =>
    rows.every((row, index) =>
      valuesOf(row).every((value, at) => at === edgeOf(index) || value <= 0 || factor * edge[index] < value),
    );
  const isNamed = columnNames.length === rows.length;
  if (isNamed && isSmaller(1)) return true;
  const alone = shape === 'lower' ? 0 : rows.length - 1;
  const neighbour = valuesOf(rows[shape === 'lower' ? 1 : alone - 1]).filter((value) => value > 0);
  const isLikeDiagonal = isSmaller(2) && 2 * edge[alone] < Math.max(...neighbour);
  const isDoubtful = isLikeDiagonal || edge.includes(0) || edge[alone] <= 0 || (isSmaller(1) && rows.length > 2);
  if (!isDoubtful) return false;
  return refuse({
    row: rows[alone],
    cell: start + edgeOf(alone),
    found: `half a matrix of ${rows.length} hosts with its diagonal, or of ${rows.length + 1} without it`,
    expected: 'to know which',
    setting: '`diagonal: true` or `diagonal: false`',
    literal: { diagonal: false },
  });
}

function layOutByNames(grid: Grid, shape: Shape, separator: Separator, options: DelayOptions, notes: Notes): Layout {
  const { rows, start, header, rowNames, columnNames } = grid;
  checkNames(rowNames, (index) => ({ row: rows[index], cell: 0 }));
  checkNames(columnNames, (index) => ({ row: header, cell: header?.cells.lastIndexOf(columnNames[index]) ?? 0 }));
  const lengths = rows.map((row) => widthOf(row) - start);
  // Half a matrix without its diagonal may have a row without values.
  const isShifted =
    shape === 'shifted' || (rows.length > 2 && lengths.every((length, row) => length === rows.length - 1 - row));
  const isHalf = shape !== 'square' || isShifted;
  checkLengths(
    grid,
    columnNames.length,
    separator,
    `the header names ${counted(columnNames.length, 'column')}`,
    isHalf,
  );
  const rowOfColumn = findNames(columnNames, rowNames);
  const onlyColumns = columnNames.filter((_, column) => rowOfColumn[column] < 0);
  const onlyRows = indices(rows.length).flatMap((row) => (rowOfColumn.includes(row) ? [] : [rowNames[row]]));
  // The first host of a lower half has only a column.
  const names = rowOfColumn[0] < 0 && isHalf ? [...onlyColumns, ...rowNames] : [...rowNames, ...onlyColumns];
  // Only if both sides have a name of their own, one may be a typo of the other.
  if (!isHalf && onlyRows.length > 0 && onlyColumns.length > 0 && !options['exact-names'])
    refuse({
      row: rows[rowNames.indexOf(onlyRows[0])],
      cell: 0,
      found: `no column for ${listSome(onlyRows)}, and no row for ${listSome(onlyColumns)}`,
      expected: 'the same names, unless these are different hosts',
      ...EXACT_NAMES,
    });
  if (!isHalf && onlyRows.length > 0) notes.add(`no column for ${listSome(onlyRows)}`);
  if (!isHalf && onlyColumns.length > 0) notes.add(`no row for ${listSome(onlyColumns)}`);
  const [fromHosts, toHosts] = [findNames(rowNames, names), findNames(columnNames, names)];
  return {
    size: names.length,
    names: [names],
    isHalf,
    hostsOf: (row, value) => [fromHosts[row], toHosts[isShifted ? value + columnNames.length - lengths[row] : value]],
  };
}

function checkNames(
  names: readonly string[],
  placeOf: (index: number) => { row: Row | undefined; cell: number },
): void {
  const wrong = names.findIndex((name, index) => name === '' || names.indexOf(name) < index);
  if (wrong < 0) return;
  const found = names[wrong] === '' ? 'no name' : `"${names[wrong]}" a second time`;
  refuse({ ...placeOf(wrong), found, expected: 'a name of its own for each host' });
}
