/** `--set path=value`: the same as editing the file at that path. */
import { describeValue, type Problems } from '../errors/problem.ts';
import { childOf, listTree, mapTree, type Tree, type ValueSource, withEntry } from './tree.ts';
import { treeFromOverride } from './yaml.ts';

/** Applies the overrides in order. Invalid ones are added to the problems. */
export function withOverrides(root: Tree, overrides: readonly string[], problems: Problems): Tree {
  return overrides.reduce((tree, text) => withOverride(tree, text, problems), root);
}

function withOverride(root: Tree, text: string, problems: Problems): Tree {
  const equals = text.indexOf('=');
  const path = (equals < 0 ? text : text.slice(0, equals)).trim();
  const source: ValueSource = { kind: 'option', option: `--set ${path}` };
  const keys = path.split('.').map((key) => key.trim());
  if (equals < 0 || keys.some((key) => key === '' || key === '__proto__')) {
    problems.at(source, [], `"${text}"`, 'path=value, such as config.stabilize=2s or workload.0.lookup.rate=10/s');
    return root;
  }
  const value = treeFromOverride(text.slice(equals + 1), path, problems);
  return value === null ? root : (setAtPath(root, keys, 0, value, source, problems) ?? root);
}

/** The tree with `value` at the rest of the path; null if the path is not possible. */
function setAtPath(
  tree: Tree | undefined,
  keys: readonly string[],
  depth: number,
  value: Tree,
  source: ValueSource,
  problems: Problems,
): Tree | null {
  if (depth === keys.length) return value;
  const key = keys[depth];
  const below = (parent: Tree | undefined) =>
    setAtPath(parent && childOf(parent, key), keys, depth + 1, value, source, problems);
  // A key without a value (`faults:`) counts as missing.
  if (tree === undefined || (tree.kind === 'scalar' && tree.value === null)) {
    const child = below(undefined);
    return child && mapTree(source, new Map([[key, { keySource: source, tree: child }]]));
  }
  switch (tree.kind) {
    case 'scalar': {
      const expected = `a map or a list with "${key}" in it`;
      problems.at(source, keys.slice(0, depth), describeValue(tree.value), expected, 'replace the complete value');
      return null;
    }
    case 'list': {
      const index = /^\d{1,6}$/.test(key) ? Number(key) : -1;
      if (index < 0 || index > tree.items.length) {
        problems.at(
          source,
          keys.slice(0, depth),
          `"${key}"`,
          `an index from 0 to ${tree.items.length} (which appends)`,
        );
        return null;
      }
      const child = below(tree);
      return child && listTree(tree.source, tree.items.toSpliced(index, 1, child));
    }
    case 'map': {
      const child = below(tree);
      return child && withEntry(tree, key, child, source);
    }
  }
}
