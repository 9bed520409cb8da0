/** GraphML: `<key>` names the attributes of nodes and edges, and `<data>` has their values. */
import { parseXml, type XmlElement } from '@rgrove/parse-xml';
import type { Edges } from './edges.ts';
import { parseNumberOrNull } from './table.ts';

/** @returns null if the text is not XML. */
export function parseGraphml(text: string): Edges | null {
  const root = parseRoot(text);
  if (root === null) return null;
  const all = (wanted: string) => findElements(root, wanted);
  const delays = all('key')
    .filter(({ attributes }) => DELAY.test(attributes['attr.name'] ?? ''))
    .map(({ attributes }) => attributes.id);
  return {
    nodes: all('node').map(({ attributes }) => attributes.id),
    edges: all('edge').map((edge) => {
      const data = findElements(edge, 'data').find(({ attributes }) => delays.includes(attributes.key));
      const delay = parseNumberOrNull(data?.text.trim() ?? '');
      const { source: from, target: to } = edge.attributes;
      return { from, to, delay };
    }),
  };
}

function parseRoot(text: string): XmlElement | null {
  try {
    return parseXml(text, { ignoreUndefinedEntities: true }).root;
  } catch {
    return null;
  }
}

const DELAY = /^(delay|latency|weight|value|length|distance|dist)$/i;

/** In the order of the text, at any depth. */
function findElements(parent: XmlElement, name: string): readonly XmlElement[] {
  return parent.children.flatMap((child) => {
    if (child.type !== 'element') return [];
    const element = child as XmlElement;
    return element.name === name ? [element] : findElements(element, name);
  });
}
