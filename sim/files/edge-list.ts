/** Tables with a link or a measured pair in each line: SNAP, Gephi, pandas, R, NetworkX, CAIDA. */
import { counted } from '../base/format.ts';
import { type Body, checkUnnamedColumns, checkWidths, findColumn, HEADER_SETTING, isUnnamed } from './columns.ts';
import { FROM_NAMES, findPairOfNames, splitEdgeList, TO_NAMES } from './edge-header.ts';
import { Attributes, DELAY_NAMES, type Edge, type Edges } from './edges.ts';
import { EXACT_NAMES } from './names.ts';
import { isNumber, isWord } from './numbers.ts';
import type { DelayOptions } from './options.ts';
import { type Notes, type Row, refuse } from './reading.ts';
import { type Table, widthOf } from './table.ts';

type Options = Pick<DelayOptions, 'header' | 'columns' | 'exact-names'>;

export function parseEdgeList(table: Table, options: Options, notes: Notes): Edges {
  const body = isKing(table) ? splitKing(table) : splitEdgeList(table, options);
  const { header, rows } = body;
  if (rows.length === 0) refuse({ row: header, found: 'no links', expected: 'two nodes in each line' });
  if (header !== undefined) notes.add(`header in line ${header.line}`);
  else if (rows[0].line > table.rows[0].line) notes.add(`from line ${rows[0].line}`);
  checkWidths(body);
  const ends = findEnds(body, options);
  const names = (header?.cells ?? []).map((name, index) => (ends.includes(index) || isUnnamed(name) ? '' : name));
  const edges = readEdges(table, rows, ends, names);
  if (!options['exact-names']) checkStrayLine(edges, ends);
  if (header === undefined && options.header === undefined) checkCounts(edges);
  const found = { format: 'an edge list', nodes: [], edges, attributes: names };
  if (rows.every(endsWithBraces)) return { ...found, ...readBraces(edges), list: { table, header, third: -1 } };
  if (header === undefined && options.columns === undefined) {
    if (isCaida(table)) return { ...found, format: 'AS relationships' };
    checkUnnamedRows(rows);
  }
  return { ...found, list: { table, header, third: findThirdColumn(body, ends), ends } };
}

/** @param ends the indices of the two nodes' columns. */
function readEdges(table: Table, rows: readonly Row[], ends: readonly number[], names: readonly string[]): Edge[] {
  // Gephi has the direction of each edge in this column.
  const type = names.findIndex((name) => /^type$/i.test(name));
  // SNAP has that of all edges in a comment.
  const [, ofAll = ''] = /^# (directed) graph/im.exec(table.lines.slice(0, rows[0].line).join('\n')) ?? [];
  return rows.map((row) => {
    const [from, to] = ends.map((cell) => readNode(row, cell));
    return { from, to, isDirected: IS_DIRECTED.get((row.cells[type] ?? ofAll).toLowerCase()), row };
  });
}

function checkUnnamedRows(rows: readonly Row[]): void {
  // Lines of different lengths may list neighbours, of which a choice of columns would keep only one.
  const haveSameLength = rows.every((row) => row.cells.length === rows[0].cells.length);
  const setting = haveSameLength ? { setting: COLUMNS } : {};
  for (const row of rows) checkUnnamedRow(row, setting);
}

/** The index of the only column beside the two nodes, or -1. */
function findThirdColumn({ header, rows }: Body, ends: readonly number[]): number {
  if (header === undefined && rows.some((row) => widthOf(row) > 3)) return -1;
  const columns = header?.cells.flatMap((name, index) => (isUnnamed(name) ? [] : [index])) ?? [0, 1, 2];
  const others = columns.filter((index) => !ends.includes(index));
  return others.length === 1 ? others[0] : -1;
}

/** @param delay the index of the column with the delays, if they are read. */
export function checkUnreadColumns({ list, edges }: Edges, delay: number | null, options: Options): void {
  if (list?.ends === undefined) return;
  const body = { header: list.header, rows: edges.map(({ row }) => row) };
  const isWeighted = delay === null && body.header === undefined && options.columns === undefined;
  if (isWeighted && !mayListNeighbours(body.rows)) return;
  const used = delay === null ? list.ends : [...list.ends, delay];
  checkUnnamedColumns(body, used, ['from', 'to', 'delay'].slice(0, used.length), options);
}

/**
 * `2 1 3` is a link with a weight, or a node with two neighbours. In a list of neighbours, each node
 * has one line, and the third numbers are nodes too: they occur as such, or continue their numbering.
 */
function mayListNeighbours(rows: readonly Row[]): boolean {
  const lines = rows.map(({ cells }) => cells.filter((cell) => cell !== ''));
  const isDistinct = (names: readonly string[]) => new Set(names).size === names.length;
  if (!isDistinct(lines.map(([node]) => node)) || !lines.every(isDistinct)) return false;
  const nodes = new Set(lines.flatMap((names) => names.slice(0, 2)));
  const all = [...new Set(lines.flat())];
  const numbers = all.map(Number).sort((a, b) => a - b);
  return all.length === nodes.size || numbers.every((number, index) => number === numbers[0] + index);
}

const IS_DIRECTED = new Map([
  ['directed', true],
  ['undirected', false],
]);

const COLUMNS = '`columns: { from: …, to: … }`';

function findEnds({ header }: Body, { columns }: Options): readonly number[] {
  const names = header?.cells ?? [];
  const from = findColumn({ names, header }, 'from', columns?.from, FROM_NAMES);
  const to = findColumn({ names, header }, 'to', columns?.to, TO_NAMES);
  if (from >= 0 && to >= 0) return [from, to];
  if (header === undefined) return [from < 0 ? Number(to === 0) : from, to < 0 ? Number(from !== 1) : to];
  const pair = findPairOfNames(names);
  if (pair >= 0 && from < 0 && to < 0) return [pair, pair + 1];
  const named = names.flatMap((name, index) => (isUnnamed(name) ? [] : [index]));
  const free = named.filter(
    (index) => index !== from && index !== to && !DELAY_NAMES.some((test) => test(names[index])),
  );
  const ends = [from, to].map((index) => (index >= 0 ? index : (free.shift() ?? -1)));
  const mayBeRowNumber = named.length > 2 && /^(id|index|edge|link|no|nr|row|#)\.?$/i.test(names[ends[0]] ?? '');
  if (ends.includes(-1) || mayBeRowNumber || (named.length > 3 && free.length > 0))
    refuse({
      row: header,
      found: 'no columns `from` and `to`',
      expected: 'names that show the two nodes',
      setting: COLUMNS,
    });
  return ends;
}

function readNode(row: Row, cell: number): string {
  const name = row.cells[cell] ?? '';
  if (name === '')
    refuse({ row, cell, found: 'a line without two nodes', expected: 'a link, or `#` before a comment' });
  // NumPy and pandas write the node 1 as 1.0 or 1.000e+00 if its table has fractions.
  return /^\d+(\.0+|(\.\d+)?e\+\d+)$/i.test(name) ? String(Number(name)) : name;
}

function checkUnnamedRow(row: Row, hint: { readonly setting?: string }): void {
  const found = `${counted(widthOf(row), 'column')} without names`;
  if (widthOf(row) > 3) refuse({ row, cell: 3, found, expected: 'two nodes, and at most a delay', ...hint });
  if (isWord(row.cells[2])) refuse({ row, cell: 2, expected: 'a delay after two nodes', setting: COLUMNS });
}

/** One word among numbered nodes may be a footer, or a missing value. */
function checkStrayLine(edges: Edges['edges'], ends: readonly number[]): void {
  const [stray, other] = edges.filter(({ from, to }) => !isNumber(from) || !isNumber(to));
  if (stray === undefined || other !== undefined || edges.length <= 2) return;
  const cell = ends[isNumber(stray.from) ? 1 : 0];
  refuse({ row: stray.row, cell, expected: 'a number, as for the nodes of all other links', ...EXACT_NAMES });
}

/** Many files begin with the numbers of their nodes and links, which look like a link. */
function checkCounts([first, ...others]: Edges['edges']): void {
  if (widthOf(first.row) !== 2 || others.length < 2 || Number(first.to) !== others.length) return;
  if (!(new Set(others.flatMap(({ from, to }) => [from, to])).size <= Number(first.from))) return;
  const found = 'a line that may be a link, or count the nodes and links';
  refuse({ row: first.row, found, expected: 'to know which', setting: HEADER_SETTING, literal: { header: false } });
}

/** `provider|customer|-1`: the third column is a relationship, not a delay. */
function isCaida({ separator, rows }: Table): boolean {
  return separator === '|' && rows.every(({ cells }) => /^(-1|0|1)$/.test(cells[2] ?? ''));
}

// --- The King data set: `1,2 53000`, below a line for each node ---

const PAIR = /^\s*(\d+),(\d+)[ \t]+([^\s,]+)\s*(?:#.*)?$/;

const withNumbers = (rows: readonly Row[]) => rows.filter(({ text }) => /^\s*\d/.test(text));

export function isKing(table: Table): boolean {
  const sample = withNumbers(table.rows).slice(0, 50);
  return 2 * sample.filter(({ text }) => PAIR.test(text)).length > sample.length;
}

function splitKing(table: Table): Body {
  const rows = withNumbers(table.rows).map((row) => {
    const [, ...cells] =
      PAIR.exec(row.text) ?? refuse({ row, found: 'another form', expected: 'a pair such as 1,2 53000' });
    return { line: row.line, text: row.text, cells };
  });
  return { header: undefined, rows };
}

// --- NetworkX: `1 2 {'delay': 5}` ---

export function endsWithBraces({ cells }: Row): boolean {
  return cells.length === 3 && cells[2].startsWith('{');
}

const ENTRY = /['"]([^'"]+)['"]:\s*(?:np\.\w+\()?(?:['"]([^'"]*)['"]|([^,})]+))/g;

function readBraces(all: Edges['edges']): Pick<Edges, 'edges' | 'attributes'> {
  const attributes = new Attributes();
  const edges = all.map((edge) => {
    const entries = Array.from(
      edge.row.cells[2].matchAll(ENTRY),
      ([, name, text, other]) => [name, text ?? other.trim()] as const,
    );
    return { ...edge, row: { ...edge.row, cells: attributes.toCells(entries) } };
  });
  return { edges, attributes: attributes.names };
}
