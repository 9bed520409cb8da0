/**
 * The tree of a parsed scenario. Each value has its place in the file. Trees are immutable; an
 * alias shares the tree of its anchor.
 */
import { sumOf } from '../collections.ts';

/** A place in the file (from 1), or an option of the command (`--set config.stabilize`). */
export type SourceSpot =
  | { readonly kind: 'file'; readonly line: number; readonly column: number }
  | { readonly kind: 'option'; readonly option: string };

export type Scalar = string | number | boolean | null;

export type Tree = (
  | { readonly kind: 'scalar'; readonly value: Scalar }
  | { readonly kind: 'list'; readonly items: readonly Tree[] }
  | { readonly kind: 'map'; readonly entries: ReadonlyMap<string, MapEntry> }
) & {
  readonly spot: SourceSpot;
  /** The number of nodes. The nodes of an alias count each time. */
  readonly size: number;
  /** The depth of the tree; 1 for a scalar. */
  readonly height: number;
};

export type MapTree = Tree & { readonly kind: 'map' };

export interface MapEntry {
  readonly keySpot: SourceSpot;
  readonly tree: Tree;
}

export type Path = readonly PropertyKey[];

export function scalarTree(spot: SourceSpot, value: Scalar): Tree {
  return { kind: 'scalar', spot, value, size: 1, height: 1 };
}

export function listTree(spot: SourceSpot, items: readonly Tree[]): Tree {
  return { kind: 'list', spot, items, ...measured(items) };
}

export function mapTree(spot: SourceSpot, entries: ReadonlyMap<string, MapEntry>): MapTree {
  return { kind: 'map', spot, entries, ...measured([...entries.values()].map((entry) => entry.tree)) };
}

function measured(children: readonly Tree[]): Pick<Tree, 'size' | 'height'> {
  const highest = children.reduce((most, { height }) => Math.max(most, height), 0);
  return { size: 1 + sumOf(children, ({ size }) => size), height: 1 + highest };
}

/** The plain value, as JSON would have it. */
export function plainOf(tree: Tree): unknown {
  switch (tree.kind) {
    case 'scalar':
      return tree.value;
    case 'list':
      return tree.items.map(plainOf);
    case 'map':
      return Object.fromEntries([...tree.entries].map(([key, entry]) => [key, plainOf(entry.tree)]));
  }
}

/** A tree from a plain value, with one place for all of it. */
export function plainTree(value: unknown, spot: SourceSpot = NOWHERE): Tree {
  const below = (each: unknown) => plainTree(each, spot);
  if (Array.isArray(value)) return listTree(spot, value.map(below));
  if (typeof value !== 'object' || value === null) return scalarTree(spot, value as Scalar);
  const entries = Object.entries(value).filter(([, entry]) => entry !== undefined);
  return mapTree(spot, new Map(entries.map(([key, entry]) => [key, { keySpot: spot, tree: below(entry) }])));
}

const NOWHERE: SourceSpot = { kind: 'option', option: 'the scenario' };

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

/** The plain value at a path, or undefined. */
export function plainAt(root: Tree, path: Path): unknown {
  const tree = treeAt(root, path);
  return tree && plainOf(tree);
}

/** The map with this value at a key. @param spot the place of the key, if it is new. */
export function withEntry(map: MapTree, key: string, tree: Tree, spot: SourceSpot): MapTree {
  const keySpot = map.entries.get(key)?.keySpot ?? spot;
  return mapTree(map.spot, new Map([...map.entries, [key, { keySpot, tree }]]));
}

/** The tree with another value at a path that it has. */
export function withTree(root: Tree, [key, ...rest]: Path, value: Tree): Tree {
  if (key === undefined) return value;
  const child = childOf(root, key);
  if (child === undefined) return root;
  const below = withTree(child, rest, value);
  if (root.kind === 'list') return listTree(root.spot, root.items.with(Number(key), below));
  return root.kind === 'map' ? withEntry(root, String(key), below, below.spot) : root;
}

/** The place of the value at a path; if it does not exist, of the nearest value around it. */
export function spotOf(root: Tree, path: Path): SourceSpot {
  return treeAt(root, path)?.spot ?? spotOf(root, path.slice(0, -1));
}

/** The place of the last key of a path; like `spotOf` if it is not a key of a map. */
export function keySpotOf(root: Tree, path: Path): SourceSpot {
  const parent = treeAt(root, path.slice(0, -1));
  const entry = parent?.kind === 'map' ? parent.entries.get(String(path.at(-1))) : undefined;
  return entry === undefined ? spotOf(root, path) : entry.keySpot;
}

/** `workload.0.lookup.rate`, as in `--set`. */
export function pathText(path: Path): string {
  return path.map(String).join('.');
}
