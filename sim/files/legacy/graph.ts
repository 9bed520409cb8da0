/**
 * Graphs in the forms in which people share them: lists of links (SNAP), GML and GraphML (Topology
 * Zoo), BRITE, and the relations of autonomous systems (CAIDA). Directions are ignored: a link
 * joins two nodes.
 */
import { counted } from '../../base/format.ts';
import type { Edge, Edges } from './edges.ts';
import { parseGml } from './gml.ts';
import { parseGraphml } from './graphml.ts';
import {
  isEmpty,
  normalizeColumnName,
  parseNumber,
  parseNumberOrNull,
  parseTable,
  type Table,
  type TableRow,
} from './table.ts';

export interface Graph {
  readonly nodes: readonly string[];
  /** Each pair of neighbours once, as numbers of nodes. */
  readonly links: readonly GraphLink[];
  /** For the report: `11 nodes with 14 links`. */
  readonly form: string;
}

export interface GraphLink {
  readonly ends: readonly [number, number];
  /** Its delay, in the unit of the file; null if the file has none. */
  readonly delay: number | null;
}

/** @returns null if the text has none of these forms. */
export function parseGraph(file: string, text: string): Graph | null {
  const found = parseEdges(file, text);
  return found === null ? null : buildGraph(found);
}

function parseEdges(file: string, text: string): Edges | null {
  if (/<graphml[\s>]/.test(text)) return parseGraphml(text);
  if (/^\s*graph\s*\[/m.test(text)) return parseGml(text);
  if (/^Topology:/m.test(text)) return parseBrite(text);
  const pairs = Array.from(text.matchAll(PAIR), ([, from, to, delay]) => ({
    from,
    to,
    delay: parseNumberOrNull(delay),
  }));
  return pairs.length > 0 ? { nodes: orderNodes(pairs), edges: pairs } : parseEdgeList(parseTable(file, text));
}

/** `1,2 53000`, as the King data set has it. */
const PAIR = /^(\d+),(\d+)[ \t]+(\S+)[ \t]*$/gm;

function buildGraph({ nodes, edges }: Edges): Graph {
  const numbers = new Map(nodes.map((name, index) => [name, index]));
  const numberOf = (name: string) => {
    const known = numbers.get(name) ?? numbers.size;
    numbers.set(name, known);
    return known;
  };
  const links = new Map<string, GraphLink>();
  for (const { from, to, delay } of edges) {
    const [a, b] = [numberOf(from), numberOf(to)].sort((one, other) => one - other);
    // Most files list an undirected link twice.
    if (a !== b && !links.has(`${a} ${b}`)) links.set(`${a} ${b}`, { ends: [a, b], delay });
  }
  const form = `${counted(numbers.size, 'node')} with ${counted(links.size, 'link')}`;
  return { nodes: [...numbers.keys()], links: [...links.values()], form };
}

/**
 * Two columns, or three with a delay. CAIDA's third column is a relation, and `|` is between the
 * columns.
 */
function parseEdgeList(table: Table): Edges | null {
  const { rows, separator } = table;
  const first = rows.findIndex(({ cells }) => cells.length > 1);
  const start = isHeader(rows[first]) ? first + 1 : first;
  const list = first < 0 ? [] : rows.slice(start);
  if (list.length === 0 || !list.every(({ cells }) => isLink(cells, separator))) return null;
  const edges = list.map(({ cells: [from, to, delay = ''] }) => ({
    from,
    to,
    delay: separator === '|' || isEmpty(delay) ? null : parseNumber(delay),
  }));
  if (edges.some(({ delay }) => Number.isNaN(delay))) return null;
  return { nodes: orderNodes(edges), edges };
}

/** CAIDA's newer lists also name the source. */
function isLink({ length }: readonly string[], separator: Table['separator']): boolean {
  return length === 2 || length === 3 || (separator === '|' && length === 4);
}

/** `FromNodeId ToNodeId` */
function isHeader(row: TableRow | undefined): boolean {
  const [from = '', to = ''] = row?.cells.map(normalizeColumnName) ?? [];
  return /^(from|source|src)/.test(from) && /^(to|target|dest|dst)/.test(to);
}

/**
 * Numeric names are sorted, so that the first process is the smallest node. Other names keep their
 * order.
 */
function orderNodes(edges: readonly Edge[]): readonly string[] {
  const names = [...new Set(edges.flatMap(({ from, to }) => [from, to]))];
  return names.every((name) => /^\d+$/.test(name)) ? names.sort((a, b) => Number(a) - Number(b)) : names;
}

/** After `Edges:`, each line has the edge's number, its ends, its length and its delay. */
function parseBrite(text: string): Edges {
  const [nodes, edges] = ['Nodes', 'Edges'].map((name) => {
    const [, lines = ''] = new RegExp(`^${name}:.*\\n((?:\\s*-?\\d.*\\n?)*)`, 'm').exec(text) ?? [];
    return lines.split('\n').flatMap((line) => (line.trim() === '' ? [] : [line.trim().split(/\s+/)]));
  });
  return {
    nodes: nodes.map(([name]) => name),
    edges: edges.map(([, from, to, , delay = '']) => ({
      from,
      to,
      delay: parseNumber(delay) > 0 ? parseNumber(delay) : null,
    })),
  };
}
