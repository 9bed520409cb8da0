/**
 * Delays between hosts, as measurements and graphs have them:
 *
 *     a square of numbers, with or without names; half of it is enough
 *     a pair in each line: `1,2 53000`, or three columns: from, to and delay
 *     a graph with delays, in any form of `graph.ts`
 *
 * A list that has each pair is a measurement. With fewer, the delays add up along the shortest path.
 */
import { counted } from '../../base/format.ts';
import { type Graph, parseGraph } from './graph.ts';
import { isEmpty, parseNumber, parseTable, type TableRow } from './table.ts';

export interface Delays {
  /** The number of hosts. */
  readonly size: number;
  /** In the unit of the file, row by row. */
  readonly values: Float64Array;
  /** For the report: `490 hosts; 3 pairs without data have the median of the row`. */
  readonly form: string;
}

/** A format error in the file. */
export interface FormatError {
  readonly found: string;
  readonly expected: string;
}

/** 16 million delays. */
const MAX_HOSTS = 4_000;

/** @param max the longest delay, in the unit of the file. */
export function parseDelays(file: string, text: string, max = Number.POSITIVE_INFINITY): Delays | FormatError {
  const table = /^\s*(graph\s*\[|<|Topology:|\d+,\d+[ \t]+\S+$)/m.test(text) ? null : parseTable(file, text);
  if (table !== null) {
    const square = parseSquare(table.rows, max);
    if (square !== null && !('found' in square)) return square;
    // Numbers may have different separators in one file.
    const rows = table.rows.map((row) => ({ ...row, cells: row.text.trim().split(/[\s,;]+/) }));
    const mixed = parseSquare(rows, max);
    if (mixed !== null && !('found' in mixed)) return mixed;
    if (square !== null) return square;
  }
  const graph = parseGraph(file, text);
  if (graph === null) return { found: 'no delays', expected: 'a square of numbers, or a pair of hosts in each line' };
  if (graph.nodes.length > MAX_HOSTS) return tooMany(graph.nodes.length);
  if (graph.links.every(({ delay }) => delay === null))
    return { found: 'no delay for any link', expected: 'a number for each link; without them it can be a `topology`' };
  const slow = graph.links.find(({ delay }) => delay !== null && delay > max);
  if (slow !== undefined) return { found: `a delay of ${slow.delay}`, expected: 'a delay from 0 to an hour' };
  return delaysFromGraph(graph);
}

function tooMany(hosts: number): FormatError {
  return { found: `${hosts} hosts`, expected: `at most ${MAX_HOSTS}` };
}

/** Missing delays are NaN until `complete` fills them in. */
class DelayMatrix {
  readonly values: Float64Array;
  readonly size: number;

  constructor(size: number) {
    this.size = size;
    this.values = new Float64Array(size * size).fill(Number.NaN);
    for (let host = 0; host < size; host++) this.set(host, host, 0);
  }

  get(from: number, to: number): number {
    return this.values[from * this.size + to];
  }

  set(from: number, to: number, value: number): void {
    this.values[from * this.size + to] = value;
  }

  /** A missing delay is that of the other direction, or else the median of the row. */
  complete(): Delays | FormatError {
    const { size, values } = this;
    const missing: (readonly [number, number])[] = [];
    for (let from = 0; from < size; from++) {
      for (let to = 0; to < from; to++) {
        const [there, back] = [this.get(from, to), this.get(to, from)];
        if (Number.isNaN(there)) this.set(from, to, back);
        else if (Number.isNaN(back)) this.set(to, from, there);
        if (Number.isNaN(there) && Number.isNaN(back)) missing.push([from, to]);
      }
    }
    const medians = new Map<number, number>();
    for (const host of new Set(missing.flat())) {
      const known = values.subarray(host * size, (host + 1) * size).filter((value, to) => to !== host && value >= 0);
      if (known.length === 0) return { found: `no delay for host ${host + 1}`, expected: 'at least one' };
      medians.set(host, known.sort()[known.length >> 1]);
    }
    for (const [a, b] of missing) {
      this.set(a, b, medians.get(a) as number);
      this.set(b, a, medians.get(b) as number);
    }
    const pairs = counted(missing.length, 'pair');
    const gaps = missing.length === 0 ? '' : `; ${pairs} without data: the median of the row`;
    return { size, values, form: `${counted(size, 'host')}${gaps}` };
  }
}

/** @returns null if the table is no square, nor half of one. */
function parseSquare(all: readonly TableRow[], max: number): Delays | FormatError | null {
  const rows = withoutNames(all);
  const shape = detectShape(rows);
  if (shape === null || 'found' in shape) return shape;
  if (shape.size > MAX_HOSTS) return tooMany(shape.size);
  const matrix = new DelayMatrix(shape.size);
  for (const [index, { line, cells }] of rows.entries()) {
    for (const [column, cell] of cells.entries()) {
      const delay = parseNumber(cell);
      if ((Number.isNaN(delay) && !isEmpty(cell)) || delay > max)
        return { found: `"${cell}" as value ${column + 1} in line ${line}`, expected: 'a delay from 0 to an hour' };
      const [from, to] = shape.pair(index, column);
      // Measurements write -1 where they have no data.
      if (delay >= 0) matrix.set(from, to, delay);
    }
  }
  return matrix.complete();
}

interface Shape {
  readonly size: number;
  /** The hosts that a number belongs to. */
  pair(row: number, cell: number): readonly [number, number];
}

/** A whole square, or the half below or above its diagonal, with the diagonal or without it. */
function detectShape(rows: readonly TableRow[]): Shape | FormatError | null {
  const size = rows.length;
  if (size === 0) return { found: 'no numbers', expected: 'a row for each host' };
  const lengths = rows.map(({ cells }) => cells.length);
  if (lengths.every((length) => length === size) && (size > 3 || isSymmetric(rows)))
    return { size, pair: (row, cell) => [row, cell] };
  if (lengths.every((length) => length === lengths[0] && length <= 3)) return null;
  const isLower = lengths.every((length, index) => length === index + 1);
  const isUpper = lengths.every((length, index) => length === size - index);
  if (!isLower && !isUpper) {
    const { line, cells } = rows.find((row) => row.cells.length !== size) as TableRow;
    const found = `${counted(cells.length, 'value')} in line ${line}`;
    return { found, expected: `${size}, because the file has ${size} rows` };
  }
  const [shortest] = rows[isLower ? 0 : size - 1].cells;
  const missing = parseNumber(shortest) > 0 ? 1 : 0; // The diagonal is zero.
  return {
    size: size + missing,
    pair: isLower ? (row, cell) => [row + missing, cell] : (row, cell) => [row, row + cell + missing],
  };
}

/** Three rows of three numbers may also be three links. */
function isSymmetric(rows: readonly TableRow[]): boolean {
  return (
    rows.every(({ cells }, index) => !(parseNumber(cells[index]) > 0)) ||
    rows.every(({ cells }, row) => cells.every((cell, column) => cell === rows[column].cells[row]))
  );
}

/** Leaves out a title, names above the columns, and names or numbers before the rows. */
function withoutNames(all: readonly TableRow[]): readonly TableRow[] {
  const isName = (cell = '') => Number.isNaN(parseNumber(cell)) && !isEmpty(cell);
  const start = all.findIndex(({ cells }) => cells.filter((cell) => cell !== '').length > 1 || !isName(cells[0]));
  const [head, ...body] = all.slice(Math.max(start, 0));
  if (head === undefined) return [];
  const isHead = head.cells.some(isName) || (head.cells[0] === '' && (body[0]?.cells[1] ?? '') !== '');
  const rows = isHead ? body : [head, ...body];
  const hasNames = rows.every(({ cells }) => isName(cells[0]) || cells.length === rows.length + 1);
  if (!hasNames || rows.some(({ cells }) => isName(cells[1]))) return rows;
  return rows.map((row) => ({ ...row, cells: row.cells.slice(1) }));
}

function delaysFromGraph({ nodes, links }: Graph): Delays | FormatError {
  const size = nodes.length;
  const matrix = new DelayMatrix(size);
  const isMeasured = size > 3 && links.length === (size * (size - 1)) / 2;
  const known = links.flatMap(({ ends, delay }) => (delay === null || delay < 0 ? [] : [{ ends, delay }]));
  if (isMeasured) {
    for (const { ends, delay } of known) matrix.set(ends[0], ends[1], delay);
    return matrix.complete();
  }
  const neighbours: (readonly [node: number, delay: number])[][] = nodes.map(() => []);
  for (const { ends, delay } of known) {
    neighbours[ends[0]].push([ends[1], delay]);
    neighbours[ends[1]].push([ends[0], delay]);
  }
  for (let from = 0; from < size; from++) {
    const delays = matrix.values.subarray(from * size, (from + 1) * size).fill(Number.POSITIVE_INFINITY);
    delays[from] = 0;
    // Relaxes the edges of each node whose distance has improved.
    const nearer = [from];
    for (const node of nearer) {
      for (const [next, delay] of neighbours[node]) {
        if (delays[node] + delay >= delays[next]) continue;
        delays[next] = delays[node] + delay;
        nearer.push(next);
      }
    }
    const apart = delays.indexOf(Number.POSITIVE_INFINITY);
    if (apart >= 0) return { found: `no path from ${nodes[from]} to ${nodes[apart]}`, expected: 'a connected graph' };
  }
  const form = `${counted(size, 'host')} and ${counted(links.length, 'link')}; delays add up along the shortest path`;
  return { size, values: matrix.values, form };
}
