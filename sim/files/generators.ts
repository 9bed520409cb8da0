/** The files of two generators of Internet topologies. Both list the nodes, and then the links. */
import type { Edges } from './edges.ts';
import { type Row, refuse } from './reading.ts';
import { type Table, widthOf } from './table.ts';

const toNode = (row: Row) => ({ id: row.cells[0], row });

/** After `Edges:`, each line has a number, two nodes, a length, a delay, and last `U` or `D`. */
export function parseBrite(text: string): Edges {
  const sections = { Nodes: [] as Row[], Edges: [] as Row[] };
  let section: Row[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    const [, name] = /^(Nodes|Edges):/.exec(line) ?? [];
    if (name !== undefined) section = sections[name as keyof typeof sections];
    else if (/^\s*\d/.test(line)) section.push({ line: index + 1, text: line, cells: line.trim().split(/\s+/) });
  }
  const edges = sections.Edges.map((row) => {
    const [, from, to, length = '', delay = ''] = row.cells;
    if (to === undefined) refuse({ row, cell: 2, expected: 'the second node of a link' });
    // BRITE writes 0 or -1 where its model has no delays.
    const cells = [length, Number(delay) > 0 ? delay : ''];
    return { from, to, isDirected: row.cells.at(-1) === 'D', row: { ...row, cells } };
  });
  return {
    format: 'BRITE',
    nodes: sections.Nodes.map(toNode),
    edges,
    attributes: ['length', 'delay'],
  };
}

/** Inet writes a space between its two counts, and tabs in all other lines. */
export function splitCounts(table: Table): Table {
  const [first] = table.rows;
  return { ...table, rows: table.rows.with(0, { ...first, cells: first.cells.flatMap((cell) => cell.split(/ +/)) }) };
}

/** Inet: the numbers of nodes and links, then `id x y` for each node from 0, then `id id weight`. */
export function isInet({ rows: [counts, ...rows] }: Table): boolean {
  const [size, links] = counts.cells.map(Number);
  const isCounts = widthOf(counts) === 2 && /^\d+ \d+$/.test(counts.cells.slice(0, 2).join(' '));
  const isNode = (row: Row, id: number) => widthOf(row) === 3 && row.cells[0] === String(id);
  return isCounts && size > 1 && rows.length > size && rows.length !== links && rows.slice(0, size).every(isNode);
}

export function parseInet({ rows: [counts, ...rows] }: Table): Edges {
  const [size, links] = counts.cells.map(Number);
  if (rows.length !== size + links) {
    const found = `${rows.length} lines below the counts of an Inet file`;
    refuse({ row: counts, found, expected: `${size} for nodes and ${links} for links`, setting: '`header: true`' });
  }
  return {
    format: 'Inet',
    nodes: rows.slice(0, size).map(toNode),
    edges: rows.slice(size).map((row) => {
      if (widthOf(row) < 2) refuse({ row, cell: 1, expected: 'the second node of a link' });
      return { from: row.cells[0], to: row.cells[1], isDirected: false, row };
    }),
    attributes: ['', '', 'weight'],
  };
}
