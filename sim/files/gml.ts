/** GML: keys with values, and lists of them in brackets (Himsolt, 1997). */
import { decodeHTMLStrict } from 'entities/decode';
import { Attributes, createLocator, type Edges, MAX_NESTING } from './edges.ts';
import { type Row, refuse } from './reading.ts';

interface List {
  readonly key: string;
  readonly offset: number;
  readonly values: [key: string, value: string][];
  readonly lists: List[];
}

/** In quotes, the colour "#FF0000" is no comment, and "[" is no bracket. */
const TOKEN = /#.*|"[^"]*"|[[\]]|[^\s[\]"]+/g;

export function parseGml(text: string): Edges {
  const locate = createLocator(text);
  const graph =
    parseLists(text, locate).find(({ key }) => key === 'graph') ??
    refuse({ found: 'no graph', expected: '`graph [` outside all other brackets' });
  const required = (list: List, key: string) =>
    findValue(list, key) ??
    refuse({ row: locate(list.offset), found: `no ${key} in this ${list.key}`, expected: 'one' });
  const nodes = graph.lists.filter(({ key }) => key === 'node');
  const attributes = new Attributes();
  const isDirected = findValue(graph, 'directed') === '1';
  const edges = graph.lists
    .filter(({ key }) => key === 'edge')
    .map((edge) => {
      const cells = attributes.toCells(edge.values.filter(([key]) => key !== 'source' && key !== 'target'));
      return {
        from: required(edge, 'source'),
        to: required(edge, 'target'),
        isDirected,
        row: locate(edge.offset, cells),
      };
    });
  return {
    format: 'GML',
    nodes: nodes.map((node) => ({ id: required(node, 'id'), row: locate(node.offset) })),
    labels: nodes.map((node) => findValue(node, 'name') ?? findValue(node, 'label') ?? ''),
    edges,
    attributes: attributes.names,
    facts: new Map(graph.values),
  };
}

function parseLists(text: string, locate: (offset: number) => Row): readonly List[] {
  const open: List[] = [{ key: '', offset: 0, values: [], lists: [] }];
  let key: string | null = null;
  for (const { 0: token, index: offset } of text.matchAll(TOKEN)) {
    if (token[0] === '#') continue;
    const list = open[open.length - 1];
    if (token === '[') {
      if (open.length > MAX_NESTING)
        refuse({ row: locate(offset), found: 'deeply nested lists', expected: `at most ${MAX_NESTING} levels` });
      open.push({ key: key ?? '', offset, values: [], lists: [] });
      list.lists.push(open[open.length - 1]);
    } else if (token === ']') {
      if (open.length > 1) open.pop();
    } else if (key !== null) list.values.push([key, unquote(token)]);
    key = key === null && token !== '[' && token !== ']' ? token.toLowerCase() : null;
  }
  if (open.length > 1)
    refuse({
      row: locate(open[open.length - 1].offset),
      found: 'a "[" that is not closed',
      expected: 'a complete file',
    });
  return open[0].lists;
}

/** GML has the entities of HTML: `é` is `&eacute;`, or `&#233;` as NetworkX writes it. */
function unquote(token: string): string {
  return decodeHTMLStrict(token.replaceAll('"', '')).normalize('NFC');
}

function findValue({ values }: List, wanted: string): string | undefined {
  return values.find(([key]) => key === wanted)?.[1];
}
