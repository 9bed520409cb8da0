/** The table of a response. If it is too wide, hashes are shortened, then cells wrap, then it moves left. */

import { maxOf, sumOf } from '../../sim/base/collections.ts';
import type { ResponseTable } from '../../sim/contract/describe.ts';
import { type Layout, pad, widthOf, wrapText } from './layout.ts';

type Rows = ResponseTable['rows'];

const GAP = '  ';
/** A cell that is a hash: at least 32 hexadecimal digits, and no decimal number. */
const HASH = /^(?!\d+$)([0-9a-f]{8})[0-9a-f]{24,}$/;

export function responseTableLines({ columns, rows }: ResponseTable, indent: number, { palette, width }: Layout) {
  const whole = [columns, ...rows];
  const room = width - indent - GAP.length * (columns.length - 1);
  const fits = sumOf(measureColumns(whole, widthOf), Number) <= room;
  const cells = fits ? whole : whole.map((row) => row.map((cell) => cell.replace(HASH, '$1…')));
  const widths = fitColumns(cells, room);
  const excess = Math.max(0, sumOf(widths, Number) - room);
  const margin = ' '.repeat(Math.max(GAP.length, indent - excess));
  return cells.flatMap((row, index) =>
    wrapRow(row, widths).map((line) => margin + (index === 0 ? palette.dim(line) : line)),
  );
}

function measureColumns(rows: Rows, measure: (cell: string) => number): number[] {
  return rows[0].map((_, column) => maxOf(rows.map((row) => measure(row[column] ?? ''))));
}

/** Narrows the columns until they fit, but none below its longest word. */
function fitColumns(rows: Rows, room: number): readonly number[] {
  const widths = measureColumns(rows, widthOf);
  const least = measureColumns(rows, (cell) => maxOf(cell.split(' ').map(widthOf)));
  for (let excess = sumOf(widths, Number) - Math.max(room, sumOf(least, Number)); excess > 0; excess--) {
    const slack = widths.map((each, column) => each - least[column]);
    widths[slack.indexOf(maxOf(slack))]--;
  }
  return widths;
}

function wrapRow(row: readonly string[], widths: readonly number[]): readonly string[] {
  const cells = widths.map((width, column) => wrapText(row[column] ?? '', width));
  const joinLine = (line: number) =>
    cells.map((cell, column) => pad(cell[line] ?? '', widths[column], 'left')).join(GAP);
  return Array.from({ length: maxOf(cells.map(({ length }) => length)) }, (_, line) => joinLine(line).trimEnd());
}
