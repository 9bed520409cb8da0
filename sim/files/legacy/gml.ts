/** GML: keys with values, and lists of them in brackets (Himsolt, 1997). */
import type { Edges } from './edges.ts';
import { parseNumberOrNull } from './table.ts';

type Value = string | List;
type List = readonly (readonly [key: string, value: Value])[];

const TOKEN = /#.*|"[^"]*"|[[\]]|[^\s[\]"]+/g;

export function parseGml(text: string): Edges {
  // Texts keep their quotes here: the colour "#FF0000" is no comment, and "[" is no bracket.
  const tokens = Array.from(text.matchAll(TOKEN), ([token]) => token).filter((token) => token[0] !== '#');
  const graph = parseList(tokens.values()).find(([key, value]) => key === 'graph' && typeof value !== 'string')?.[1];
  const all = (wanted: string) =>
    ((graph ?? []) as List).flatMap(([key, value]) => (key === wanted && typeof value !== 'string' ? [value] : []));
  return {
    nodes: all('node').map((node) => firstText(node, 'id')),
    edges: all('edge').map((edge) => {
      const delay = parseNumberOrNull(
        firstText(edge, 'delay', 'latency', 'weight', 'value', 'length', 'distance', 'dist'),
      );
      return { from: firstText(edge, 'source'), to: firstText(edge, 'target'), delay };
    }),
  };
}

function parseList(tokens: Iterator<string>): List {
  const list: [string, Value][] = [];
  for (;;) {
    const key = tokens.next();
    if (key.done === true || key.value === ']') return list;
    const value = tokens.next();
    if (value.done === true) return list;
    list.push([key.value, value.value === '[' ? parseList(tokens) : value.value.replaceAll('"', '')]);
  }
}

/** The first of these keys that the list has; '' if it has none. */
function firstText(list: List, ...keys: readonly string[]): string {
  for (const key of keys) {
    const found = list.find(([name]) => name.toLowerCase() === key)?.[1];
    if (typeof found === 'string') return found;
  }
  return '';
}
