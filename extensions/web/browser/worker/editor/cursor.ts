/**
 * Finds the cursor's position in the structure of a scenario. While the user types, the text is
 * seldom valid YAML. So a marker replaces the word at the cursor, and the parser, which recovers
 * from errors, locates the marker.
 */
import { type Document, isMap, isPair, isScalar, isSeq, parseDocument, visit, type YAMLMap } from 'yaml';

export type Path = readonly (string | number)[];

export interface CursorContext {
  /** The value of `system:`, if there is one. */
  readonly system: unknown;
  /** Offsets of the word at the cursor. */
  readonly from: number;
  readonly to: number;
  /** The value that the word belongs to: the map of a key, the list of an item, or the value itself. */
  readonly path: Path;
  /** The other keys of the same map, with their scalar values; null if no key is allowed here. */
  readonly siblings: ReadonlyMap<string, unknown> | null;
  /** Whether a value is allowed here. */
  readonly isValue: boolean;
  /** Whether a colon follows, so that the word is the key of an existing entry. */
  readonly hasColon: boolean;
}

const MARKER = 'CURSOR-STANDS-HERE';

/** From the start of a line, a bracket, a comma or a colon to the cursor: words may have spaces between them. */
const BEFORE = /(?<start>^\s*(?:- +)*|[{[,]\s*|: +)(?<word>[^\s{}[\],:#'"-][^{}[\],:#'"]*)?$/;

export function cursorContextAt(text: string, cursor: number): CursorContext | null {
  const line = text.slice(text.lastIndexOf('\n', cursor - 1) + 1, cursor);
  const before = BEFORE.exec(line);
  if (before === null || /(^|\s)#/.test(line)) return null;
  const from = cursor - (before.groups?.word ?? '').length;
  const to = cursor + (/^[\w-]*/.exec(text.slice(cursor))?.[0].length ?? 0);
  const hasColon = /^ *:(\s|$)/.test(text.slice(to));
  // At the start of a line the word can be a key, and a bare scalar would invalidate the lines
  // below.
  const word = before.index === 0 && !hasColon ? `${MARKER}:` : MARKER;
  const document = parseDocument(text.slice(0, from) + word + text.slice(to), { prettyErrors: false });
  const context = findMarker(document);
  return context === null ? null : { ...context, system: declaredSystem(document), from, to, hasColon };
}

function findMarker(document: Document): Pick<CursorContext, 'path' | 'siblings' | 'isValue'> | null {
  let context: ReturnType<typeof findMarker> = null;
  visit(document, {
    Scalar(role, node, ancestors) {
      if (node.value !== MARKER) return undefined;
      const parent = ancestors.at(-1);
      const map = ancestors.at(-2);
      if (role === 'key' && isMap(map)) {
        const siblings = siblingEntries(map);
        // Alone on its line, the word can be the first key or the whole value.
        context = {
          path: yamlPath(ancestors.slice(0, -1)),
          siblings,
          isValue: siblings.size === 0 && map.flow !== true,
        };
      } else {
        const path = yamlPath([...ancestors, node]);
        context = { path, siblings: isSeq(parent) ? new Map() : null, isValue: true };
      }
      return visit.BREAK;
    },
  });
  return context;
}

function siblingEntries(map: YAMLMap): Map<string, unknown> {
  const pairs = map.items.filter(({ key }) => isScalar(key) && key.value !== MARKER);
  return new Map(pairs.map(({ key, value }) => [String(key), isScalar(value) ? value.value : undefined]));
}

/** The keys and indices that lead to the last of these nodes, each of which contains the next. */
export function yamlPath(nodes: readonly unknown[]): Path {
  return nodes.slice(0, -1).flatMap((node, at): Path => {
    if (isPair(node)) return [String(node.key)];
    return isSeq(node) ? [node.items.indexOf(nodes[at + 1])] : [];
  });
}

/** The value of `system:`, which decides what other keys are allowed. */
export function declaredSystem(document: Document): unknown {
  return isMap(document.contents) ? document.contents.get('system') : undefined;
}
