/**
 * Keys that earlier versions had in scenarios, and what to write today. The error for the unknown
 * key gives it as a hint, so that each old file can be brought up to date.
 */
import type { Path, Tree } from '../syntax/tree.ts';
import { rawValueAt } from '../syntax/tree.ts';

/** By system and path, without the indexes of lists. */
const REPLACEMENTS: Readonly<Record<string, string>> = {
  'supernode config.files':
    'instead of this and `nodes`, write participants: { node-1: { files: [a.txt] }, node-2: {} }',
  'supernode config.topology': 'leave it out: `participants` or `nodes` says who takes part',
  'superpeer config.files':
    'instead of this and `nodes`, write participants: { peer-1: { files: [a.txt] }, peer-2: {} }',
};

/** What to write in place of this key; null if no version had it. */
export function replacementHint(path: Path, root: Tree): string | null {
  const keys = path.filter((key) => typeof key === 'string').join('.');
  return REPLACEMENTS[`${rawValueAt(root, ['system'])} ${keys}`] ?? null;
}
