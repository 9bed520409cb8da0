/** The YAML parser for any text that a user or a stranger has written. Its time is linear, and bounded by `limits.ts`. */
import { type Document, isScalar, parseDocument, visit, YAMLParseError } from 'yaml';
import { firstIndex } from '../../base/collections.ts';
import { findExcess, TOO_DEEP } from './limits.ts';

export const TWICE = 'duplicate key in this map';

/** A text beyond the limits gives an empty document with one error. */
export function parseYaml(text: string): Document.Parsed {
  const excess = findExcess(text);
  // The parser's own search for duplicate keys takes square time.
  const options = { prettyErrors: false, version: '1.2', merge: false, uniqueKeys: false } as const;
  const document = parseDocument(excess === null ? text : '', options);
  const { errors } = document;
  const overflow = errors.find(({ code }) => code === 'RESOURCE_EXHAUSTION');
  const refusal = overflow ? { offset: overflow.pos[0], what: TOO_DEEP } : excess;
  if (refusal === null) addDuplicateKeys(document);
  else document.errors = [new YAMLParseError([refusal.offset, refusal.offset], 'RESOURCE_EXHAUSTION', refusal.what)];
  return document;
}

function addDuplicateKeys(document: Document.Parsed): void {
  visit(document, {
    Map(_, { items }) {
      const seen = new Set<unknown>();
      for (const key of items.map(({ key }) => key).filter((key) => isScalar(key))) {
        // `0010` and `10` may be two names.
        const value = typeof key.value === 'number' ? `number ${key.source}` : key.value;
        const { range } = key;
        if (seen.has(value) && range)
          document.errors.push(new YAMLParseError([range[0], range[1]], 'DUPLICATE_KEY', TWICE));
        seen.add(value);
      }
    },
  });
}

/** Finds the line and column of an offset. The parser's own line counter misses line breaks in some unclosed quotes. */
export function createLocator(text: string): (offset: number) => { readonly line: number; readonly column: number } {
  const starts = [0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return (offset) => {
    const line = firstIndex(starts.length, (index) => starts[index] > offset);
    return { line, column: offset - starts[line - 1] + 1 };
  };
}
