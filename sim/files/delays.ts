/** Delays between hosts, from a matrix (`matrix.ts`) or from pairs and graphs (`link-delays.ts`). */
import { counted } from '../base/format.ts';
import { DelayCells } from './delay-cells.ts';
import { DelayMatrix } from './delay-matrix.ts';
import { findNamedHeader } from './edge-header.ts';
import { endsWithBraces, isKing, parseEdgeList } from './edge-list.ts';
import { parseGraphOrTable } from './graph.ts';
import { findGrid, type Grid, isMatrix } from './grid.ts';
import { readLinkDelays } from './link-delays.ts';
import { layOutMatrix } from './matrix.ts';
import { isWord, NumberParser } from './numbers.ts';
import type { DelayOptions } from './options.ts';
import { Notes, type Row, refuse } from './reading.ts';
import { type Table, widthOf } from './table.ts';

export interface Delays {
  /** The number of hosts. */
  readonly size: number;
  /** One way, row by row. */
  readonly delaysUs: Uint32Array;
  /** The names of all hosts, in one list for each kind of name; none if the file has no names. */
  readonly names: readonly (readonly string[])[];
  /** For the report: `490 hosts; a matrix; one way in ms`. */
  readonly form: string;
}

/** @throws DataFileError */
export function parseDelays(text: string, options: DelayOptions = {}): Delays {
  const notes = new Notes();
  const { matrix, names, summary } = readAnyForm(text, options, notes);
  const delaysUs = new Uint32Array(matrix.valuesUs.map(Math.round));
  return { size: matrix.size, delaysUs, names, form: notes.after(summary) };
}

function readAnyForm(text: string, options: DelayOptions, notes: Notes) {
  const found = parseGraphOrTable(text, options, notes);
  if (!('rows' in found)) {
    if (options.form === 'matrix') refuse({ found: found.format, expected: 'a matrix', setting: '`form`' });
    return readLinkDelays(found, options, notes);
  }
  if (options.form === 'matrix' || !isList(found, options)) {
    const table = withMixedSeparators(found);
    const grid = findGrid(table, options.header);
    if (options.form === 'matrix' || isMatrix(grid)) return readMatrix(table, grid, options, notes);
  }
  return readLinkDelays(parseEdgeList(found, options, notes), options, notes);
}

/** Whether the scenario or the file says that each line has a pair. */
function isList(table: Table, options: DelayOptions): boolean {
  if (options.form !== undefined || options.columns !== undefined) return true;
  const { header, rows = [] } = (options.header === false ? null : findNamedHeader(table, options)) ?? {};
  // The hosts of a matrix may have names such as `source` and `target` too.
  const hosts = new Set(rows.slice(0, 9).map(({ cells }) => cells[0]));
  const isAboveList = header !== undefined && header.cells.filter((name) => isWord(name) && hosts.has(name)).length < 2;
  return isAboveList || isKing(table) || table.rows.every(endsWithBraces);
}

/** A square that was typed by hand may have several separators, or several tabs in a row. */
function withMixedSeparators(table: Table): Table {
  const size = table.rows.length;
  if (table.rows.every((row) => row.cells.length === table.rows[0].cells.length && !isWord(row.cells.at(-1))))
    return table;
  const rows = table.rows.map((row) => ({ ...row, cells: row.text.trim().split(/[\s,;]+/) }));
  const isSquare = rows.every(({ cells }) => cells.length === size && !cells.some(isWord));
  return isSquare ? { ...table, rows, separator: ' ' } : table;
}

function readMatrix(table: Table, grid: Grid, options: DelayOptions, notes: Notes) {
  const { header, rows, start, corner, unitBehind } = grid;
  const { size, names, isHalf, hostsOf } = layOutMatrix(grid, table.separator, options, notes);
  const matrix = new DelayMatrix(size);
  const numbers = new NumberParser(
    () => rows.flatMap(({ cells }) => cells.slice(start)),
    table.separator,
    options.decimal,
  );
  // `Region(s)` is a plural.
  const name = corner.replace(/(?<=(host|node|region|site|zone))\(s\)/i, '') + unitBehind;
  const cells = new DelayCells(
    numbers,
    { name, header, cell: 0, above: table.lines.slice(0, rows[0].line - 1) },
    options,
  );
  for (const [index, row] of rows.entries()) {
    for (let cell = start, end = widthOf(row); cell < end; cell++) {
      const [from, to] = hostsOf(index, cell - start);
      const us = from === to && /^x$/i.test(row.cells[cell]) ? 0 : cells.readUs(row, cell, from === to);
      if (us >= 0) matrix.set(from, to, us);
    }
  }
  cells.checkZeros();
  if (header !== undefined) notes.add(`header in line ${header.line}`);
  notes.add(cells.describe());
  matrix.fillWithMedians((host) => names[0]?.[host] || `host ${host + 1}`, notes);
  if (options.form === undefined) checkDiagonal(matrix, rows[0]);
  return { matrix, names, summary: `${counted(size, 'host')}; ${isHalf ? 'half a matrix' : 'a matrix'}` };
}

function checkDiagonal(matrix: DelayMatrix, row: Row): void {
  const hosts = Array.from({ length: matrix.size }, (_, host) => host);
  const isFarFromItself = (host: number) => matrix.rowOf(host).some((us) => us < matrix.get(host, host));
  if (2 * hosts.filter(isFarFromItself).length <= hosts.length) return;
  refuse({
    row,
    found: 'a matrix in which most hosts are closer to another host than to themselves',
    expected: 'delays, whose diagonal is small',
    setting: '`form: matrix` or `form: links`',
    literal: { form: 'matrix' },
  });
}
