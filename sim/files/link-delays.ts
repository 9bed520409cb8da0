/**
 * Delays from pairs of hosts. A list of all pairs is a measurement, whose delays stay as they are.
 * With fewer pairs, each is a link, and delays add up along the shortest path.
 */
import { groupBy } from '../base/collections.ts';
import { counted } from '../base/format.ts';
import { findColumn } from './columns.ts';
import { DelayCells, MAX_DELAY_US } from './delay-cells.ts';
import { DelayMatrix } from './delay-matrix.ts';
import { DELAY_NAMES, type Edges, LENGTH_NAMES } from './edges.ts';
import { type Graph, numberNodes } from './graph.ts';
import { NumberParser } from './numbers.ts';
import type { DelayOptions } from './options.ts';
import { listSome, type Notes, type Row, refuse } from './reading.ts';

interface Link {
  readonly ends: readonly [from: number, to: number];
  readonly isDirected: boolean | undefined;
  readonly us: number;
  readonly row: Row;
}

/** A list with this share of all pairs may be a measurement with gaps. */
const NEARLY_ALL = 0.75;

const FORMS = '`form: pairs` (measured delays) or `form: links` (shortest paths)';

export function readLinkDelays(source: Edges, options: DelayOptions, notes: Notes) {
  const graph = numberNodes(source);
  const { nodes, names } = graph;
  const size = nodes.length;
  const matrix = new DelayMatrix(size);
  const links = readLinks(source, graph, options, notes);
  const pairs = new Set<number>();
  for (const {
    ends: [a, b],
  } of graph.edges)
    if (a !== b) pairs.add(Math.min(a, b) * size + Math.max(a, b));
  const share = pairs.size / ((size * (size - 1)) / 2);
  const isMeasured = options.form === undefined ? size > 3 && share === 1 : options.form === 'pairs';
  /** Formats for graphs have links. A list may have either. */
  const isOpen = options.form === undefined && source.list !== undefined;
  if (isMeasured) {
    if (source.list === undefined) setFastest(matrix, links);
    else setMeasured(matrix, links, isOpen, notes);
    matrix.fillWithMedians((host) => nodes[host], notes);
    return { matrix, names, summary: `${counted(size, 'host')}; measured pairs from ${source.format}` };
  }
  setFastest(matrix, links);
  const direct = links.map(({ ends: [from, to] }) => matrix.get(from, to));
  matrix.addUpPaths();
  const bypassed = links.find(
    ({ ends: [from, to] }, index) => from !== to && matrix.get(from, to) < direct[index] - 0.5,
  );
  if (bypassed !== undefined && isOpen) {
    const { row } = bypassed;
    const found = `${pairs.size} of ${(size * (size - 1)) / 2} pairs, and a path that is faster than this one`;
    if (size > 3 && share >= NEARLY_ALL) refuse({ row, found, expected: 'to know what they are', setting: FORMS });
    notes.warn(`The delay in line ${row.line} is not used, because a path is faster. \`form: pairs\` keeps it.`);
  }
  completePaths(matrix, nodes, links, notes);
  const summary = `${counted(size, 'host')} and ${counted(pairs.size, 'link')}; delays add up along the shortest path`;
  return { matrix, names, summary: `${summary}; ${source.format}` };
}

/** The edges that have a delay. */
function readLinks(source: Edges, { edges }: Graph, options: DelayOptions, notes: Notes): readonly Link[] {
  const { attributes, facts, list } = source;
  const cell = findDelayColumn(source, options);
  const attribute = attributes[cell] ?? '';
  // FNSS has the units among the attributes of the graph.
  const unit = facts?.get(`${attribute === 'length' ? 'distance' : attribute}_unit`);
  const column = {
    name: unit === undefined ? attribute : `${attribute} (${unit})`,
    header: list?.header,
    cell,
    above: list?.table.lines.slice(0, (list.header ?? edges[0].row).line - 1) ?? [],
  };
  const allCells = () => edges.map(({ row }) => row.cells[cell] ?? '');
  const numbers = new NumberParser(allCells, list?.table.separator ?? ' ', options.decimal);
  const cells = new DelayCells(numbers, column, options, notes);
  const links = edges
    .map(({ ends, isDirected, row }) => ({
      ends,
      isDirected: options.directed ?? isDirected,
      us: cells.readUs(row, cell),
      row,
    }))
    .filter(({ us }) => us >= 0);
  if (links.length === 0) refuseWithoutDelays(source);
  notes.add(attribute === '' ? cells.describe() : `"${attribute}", ${cells.describe()}`);
  if (links.some(({ isDirected }) => isDirected)) notes.add('directed');
  if (links.length < edges.length)
    notes.add(`${counted(edges.length - links.length, 'entry', 'entries')} without a delay`);
  return links;
}

const NO_DELAY = /bandwidth|capacity|speed|throughput|loss|hops|jitter|timestamp|date|^(id|key|type|label)$/i;

function findDelayColumn(source: Edges, { columns, unit }: DelayOptions): number {
  const { attributes: names, list, edges } = source;
  const tests = unit === 'km' ? LENGTH_NAMES : DELAY_NAMES;
  const named = findColumn({ names, header: list?.header }, 'delay', columns?.delay, tests);
  const third = list === undefined || NO_DELAY.test(names[list.third] ?? '') ? -1 : list.third;
  return edges.length === 0 || (named < 0 && third < 0) ? refuseWithoutDelays(source) : named < 0 ? third : named;
}

function refuseWithoutDelays({ attributes, list, edges }: Edges): never {
  const names = attributes.filter((name) => name !== '');
  return refuse({
    row: list?.header ?? edges[0]?.row,
    found: names.length === 0 ? 'no delay for any link' : `no delay among ${listSome(names, 10)}`,
    expected: 'a number for each link; without them it can be a `topology`',
    setting: '`columns: { delay: … }`',
  });
}

/**
 * Of parallel links, packets take the fastest. A line of a list is for its own direction, and for
 * the other one too unless that has a line of its own.
 */
function setFastest(matrix: DelayMatrix, links: readonly Link[]): void {
  const lower = (from: number, to: number, us: number) => {
    if (!(matrix.get(from, to) <= us)) matrix.set(from, to, us);
  };
  for (const {
    ends: [from, to],
    us,
  } of links)
    lower(from, to, us);
  const backwards = links.filter(({ ends: [from, to], isDirected }) =>
    isDirected === undefined ? !matrix.has(to, from) : !isDirected,
  );
  for (const {
    ends: [from, to],
    us,
  } of backwards)
    lower(to, from, us);
}

/** A pair that was measured several times gets the median. */
function setMeasured(matrix: DelayMatrix, links: readonly Link[], isOpen: boolean, notes: Notes): void {
  const keyOf = ({ ends: [a, b], isDirected }: Link) =>
    isDirected === false && b < a ? b * matrix.size + a : a * matrix.size + b;
  let repeated = 0;
  for (const same of groupBy(links, keyOf).values()) {
    const other = same.find(({ us }) => us !== same[0].us);
    if (other !== undefined && isOpen) {
      const found = `another delay than in line ${same[0].row.line} for the same pair`;
      refuse({
        row: other.row,
        found,
        expected: 'one',
        setting: '`form: pairs` (the median) or `form: links` (the fastest)',
      });
    }
    if (other !== undefined) repeated++;
    matrix.set(...same[0].ends, same.map(({ us }) => us).sort((a, b) => a - b)[same.length >> 1]);
  }
  if (repeated > 0) notes.add(`${counted(repeated, 'pair')} with several delays: their median`);
}

/** Between directed links there may be a path in one direction only. */
function completePaths(matrix: DelayMatrix, nodes: readonly string[], links: readonly Link[], notes: Notes): void {
  const { mirrored, missing } = matrix.mirror();
  if (missing.length > 0) {
    const [from, to] = missing[0];
    const setting = links.some(({ isDirected }) => isDirected) ? '`directed: false`' : '`form`';
    refuse({ found: `no path from ${nodes[from]} to ${nodes[to]}`, expected: 'a connected graph', setting });
  }
  if (mirrored > 0) notes.warn(`${counted(mirrored, 'pair')} with a path in one direction only: both have its delay.`);
  if (matrix.valuesUs.some((us) => us > MAX_DELAY_US))
    refuse({ found: 'a path of more than an hour', expected: 'shorter delays', setting: '`unit`' });
}
