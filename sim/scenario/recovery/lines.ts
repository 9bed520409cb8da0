/** Corrected lines for hints. */
import { stringify } from 'yaml';
import { LISTS } from '../syntax/raw.ts';
import { type Tree, toRawValue, type ValueSource } from '../syntax/tree.ts';
import { listKeys } from './edits.ts';

/** YAML with only the values from these sources, and the keys above them. An entry of a list is complete. */
export function formatLine(root: Tree, sources: readonly ValueSource[]): string {
  const lines = listKeys(root).flatMap(([key, tree]) => {
    const part = select(tree, sources, LISTS.has(key));
    return part === undefined ? [] : [`${key}: ${formatFlow(part)}`];
  });
  return lines.join(' and ');
}

function select(tree: Tree, sources: readonly ValueSource[], isEntry: boolean): unknown {
  if (sources.includes(tree.source)) return toRawValue(tree);
  if (tree.kind === 'list') {
    const items = tree.items.map((item) => select(item, sources, true)).filter((item) => item !== undefined);
    return items.length === 0 ? undefined : items;
  }
  const parts = listKeys(tree)
    .map(([key, child]) => [key, select(child, sources, false)])
    .filter(([, part]) => part !== undefined);
  if (parts.length === 0) return undefined;
  return isEntry ? toRawValue(tree) : Object.fromEntries(parts);
}

function formatFlow(value: unknown): string {
  return stringify(value, { collectionStyle: 'flow', lineWidth: 0, singleQuote: true, blockQuote: false })
    .trim()
    .replace(/\n\s*/g, ' ');
}
