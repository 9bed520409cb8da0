/**
 * The tree of a parsed scenario. Each value knows its source. Trees are immutable; an alias shares
 * the tree of its anchor.
 */
import { sumOf } from '../../base/collections.ts';

/** A location in the file (from 1), or an option of the command (`--set config.stabilize`). */
export type ValueSource = (
  | { readonly kind: 'file'; readonly line: number; readonly column: number }
  | { readonly kind: 'option'; readonly option: string }
) & {
  /** The path at which the user wrote it, in a tree whose parts error recovery may move. */
  readonly written?: Path;
};

export type Scalar = string | number | boolean | null;

export type Tree = (
  | {
      readonly kind: 'scalar';
      readonly value: Scalar;
      /** How a number was typed, if it has another text as a number: `1E3`, `1.10`. It may be a name. */
      readonly typed?: string;
    }
  | { readonly kind: 'list'; readonly items: readonly Tree[] }
  | { readonly kind: 'map'; readonly entries: ReadonlyMap<string, MapEntry> }
) & {
  readonly source: ValueSource;
  /** The number of nodes. The nodes of an alias count each time. */
  readonly size: number;
  /** The depth of the tree; 1 for a scalar. */
  readonly height: number;
};

export type MapTree = Tree & { readonly kind: 'map' };

export interface MapEntry {
  readonly keySource: ValueSource;
  readonly tree: Tree;
}

export type Path = readonly PropertyKey[];

export function scalarTree(source: ValueSource, value: Scalar, typed?: string): Tree {
  const tree = { kind: 'scalar', source, value, size: 1, height: 1 } as const;
  return typed === undefined ? tree : { ...tree, typed };
}

export function listTree(source: ValueSource, items: readonly Tree[]): Tree {
  return { kind: 'list', source, items, ...measureChildren(items) };
}

export function mapTree(source: ValueSource, entries: ReadonlyMap<string, MapEntry>): MapTree {
  return { kind: 'map', source, entries, ...measureChildren([...entries.values()].map((entry) => entry.tree)) };
}

function measureChildren(children: readonly Tree[]): Pick<Tree, 'size' | 'height'> {
  const highest = children.reduce((max, { height }) => Math.max(max, height), 0);
  return { size: 1 + sumOf(children, ({ size }) => size), height: 1 + highest };
}

/** The raw value, as JSON would have it. */
export function toRawValue(tree: Tree): unknown {
  switch (tree.kind) {
    case 'scalar':
      return tree.value;
    case 'list':
      return tree.items.map(toRawValue);
    case 'map':
      return Object.fromEntries([...tree.entries].map(([key, entry]) => [key, toRawValue(entry.tree)]));
  }
}

/** The same with a `Map` for each map, because an object moves keys such as `3` to the front. */
export function toOrderedValue(tree: Tree): unknown {
  if (tree.kind !== 'map') return tree.kind === 'list' ? tree.items.map(toOrderedValue) : tree.value;
  return new Map([...tree.entries].map(([key, entry]) => [key, toOrderedValue(entry.tree)]));
}

/** The entries of the raw value at a path, in the order in which they are written. */
export function listInOrder<T>(
  value: Readonly<Record<string, T>>,
  root: Tree | null,
  path: Path,
): readonly [string, T][] {
  const tree = root === null ? undefined : treeAt(root, path);
  const written = tree?.kind === 'map' ? [...tree.entries.keys()].filter((key) => Object.hasOwn(value, key)) : [];
  return [...new Set([...written, ...Object.keys(value)])].map((key) => [key, value[key]]);
}

/** A tree from a raw or an ordered value, with one source for all of it. */
export function treeFromRaw(value: unknown, source: ValueSource = NOWHERE): Tree {
  const below = (each: unknown) => treeFromRaw(each, source);
  if (Array.isArray(value)) return listTree(source, value.map(below));
  if (typeof value !== 'object' || value === null) return scalarTree(source, value as Scalar);
  const entries = (value instanceof Map ? [...value] : Object.entries(value)).filter(
    ([, entry]) => entry !== undefined,
  );
  return mapTree(source, new Map(entries.map(([key, entry]) => [key, { keySource: source, tree: below(entry) }])));
}

const NOWHERE: ValueSource = { kind: 'option', option: 'the scenario' };

/** The tree at a key or an index, or undefined. */
export function childOf(tree: Tree, key: PropertyKey): Tree | undefined {
  if (tree.kind === 'list') return tree.items[Number(key)];
  if (tree.kind === 'map') return tree.entries.get(String(key))?.tree;
  return undefined;
}

/** The tree at a path, or undefined. */
export function treeAt(root: Tree, path: Path): Tree | undefined {
  return path.reduce<Tree | undefined>((tree, key) => tree && childOf(tree, key), root);
}

/** The raw value at a path, or undefined. */
export function rawValueAt(root: Tree, path: Path): unknown {
  const tree = treeAt(root, path);
  return tree && toRawValue(tree);
}

/** The map with this value at a key. @param source the source of the key, if it is new. */
export function withEntry(map: MapTree, key: string, tree: Tree, source: ValueSource): MapTree {
  const keySource = map.entries.get(key)?.keySource ?? source;
  return mapTree(map.source, new Map([...map.entries, [key, { keySource, tree }]]));
}

/** The tree with another value at a path that it has. */
export function withTree(root: Tree, [key, ...rest]: Path, value: Tree): Tree {
  if (key === undefined) return value;
  const child = childOf(root, key);
  if (child === undefined) return root;
  const below = withTree(child, rest, value);
  if (root.kind === 'list') return listTree(root.source, root.items.with(Number(key), below));
  return root.kind === 'map' ? withEntry(root, String(key), below, below.source) : root;
}

/** The tree without the key or the item at a path. */
export function withoutTree(root: Tree, path: Path): Tree {
  const [above, key] = [path.slice(0, -1), String(path.at(-1))];
  const parent = treeAt(root, above);
  if (parent === undefined || parent.kind === 'scalar' || childOf(parent, key) === undefined) return root;
  const rest =
    parent.kind === 'list'
      ? listTree(parent.source, parent.items.toSpliced(Number(key), 1))
      : mapTree(parent.source, new Map([...parent.entries].filter(([other]) => other !== key)));
  return withTree(root, above, rest);
}

/** The path at which the user wrote what is now at this path. */
export function writtenPath(root: Tree, path: Path): Path {
  if (root.source.written === undefined) return path;
  return treeAt(root, path)?.source.written ?? [...writtenPath(root, path.slice(0, -1)), ...path.slice(-1)];
}

export function startsWith(path: Path, prefix: Path): boolean {
  return prefix.every((key, index) => key === path[index]);
}

/** The source of the value at a path; if it does not exist, that of its nearest ancestor. */
export function sourceOf(root: Tree, path: Path): ValueSource {
  return treeAt(root, path)?.source ?? sourceOf(root, path.slice(0, -1));
}

/** The source of the last key of a path; like `sourceOf` if it is not a key of a map. */
export function keySourceOf(root: Tree, path: Path): ValueSource {
  const parent = treeAt(root, path.slice(0, -1));
  const entry = parent?.kind === 'map' ? parent.entries.get(String(path.at(-1))) : undefined;
  return entry === undefined ? sourceOf(root, path) : entry.keySource;
}

/** `workload.0.lookup.rate`, as in `--set`. */
export function pathText(path: Path): string {
  return path.map(String).join('.');
}
