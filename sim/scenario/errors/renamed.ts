/**
 * Keys that earlier versions had in scenarios, and what to write today. The error for the unknown
 * key gives it as a hint, so that each old file can be brought up to date.
 */
import { isRawMap } from '../syntax/raw.ts';
import type { Path, Tree } from '../syntax/tree.ts';
import { rawValueAt, treeAt } from '../syntax/tree.ts';

/** By system and path, without the indexes of lists. */
const REPLACEMENTS: Readonly<Record<string, string>> = {
  'supernode config.files':
    'instead of this and `nodes`, write participants: { node-1: { files: [a.txt] }, node-2: {} }',
  'supernode config.topology': 'leave it out: `participants` or `nodes` says who takes part',
  'superpeer config.files':
    'instead of this and `nodes`, write participants: { peer-1: { files: [a.txt] }, peer-2: {} }',
};

/** `hunt`, `study` and `fuzz` each have their own word for the number of runs. */
export const RUN_COUNTS = ['seeds', 'repeat', 'runs'];

/** What to write in place of this key; null if neither an earlier version nor a study has it. */
export function replacementHint(path: Path, root: Tree): string | null {
  const keys = path.filter((key) => typeof key === 'string').join('.');
  const options = treeAt(root, ['system']) && toStudyOptions(keys, rawValueAt(root, path));
  if (options) return `a scenario is one run: remove this key, and use the command study with ${options}`;
  return REPLACEMENTS[`${rawValueAt(root, ['system'])} ${keys}`] ?? null;
}

function toStudyOptions(key: string, value: unknown): string | null {
  if (RUN_COUNTS.includes(key) && typeof value === 'number') return `--repeat ${value}`;
  if (key !== 'sweep' || !isRawMap(value) || !Object.values(value).every(Array.isArray)) return null;
  return Object.entries(value)
    .map(([path, levels]) => `--vary "${path}=${String(levels)}"`)
    .join(' ');
}
