/** The keys of a study, which users also try in a scenario. */
import { isRawMap } from '../syntax/raw.ts';
import { type Path, rawValueAt, type Tree, treeAt } from '../syntax/tree.ts';

/** `hunt`, `study` and `fuzz` each have their own word for the number of runs. */
export const RUN_COUNTS = ['seeds', 'repeat', 'runs'];

/** What to do in place of this unknown key; null if it asks for no study. */
export function studyHint(path: Path, root: Tree): string | null {
  const keys = path.filter((key) => typeof key === 'string').join('.');
  const options = treeAt(root, ['system']) && toStudyOptions(keys, rawValueAt(root, path));
  return options ? `a scenario is one run: remove this key, and use the command study with ${options}` : null;
}

function toStudyOptions(key: string, value: unknown): string | null {
  if (RUN_COUNTS.includes(key) && typeof value === 'number') return `--repeat ${value}`;
  if (key !== 'sweep' || !isRawMap(value) || !Object.values(value).every(Array.isArray)) return null;
  return Object.entries(value)
    .map(([path, levels]) => `--vary "${path}=${String(levels)}"`)
    .join(' ');
}
