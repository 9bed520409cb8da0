/**
 * The order of the participants decides their addresses, but an object moves keys such as `50` to
 * the front and sorts them. Where that would change the order, each participant of a raw scenario
 * has its place in an additional key, which survives copies, threads and JSON.
 */
import {
  type MapEntry,
  type MapTree,
  mapTree,
  scalarTree,
  type Tree,
  treeAt,
  withEntry,
  withoutTree,
  withTree,
} from './tree.ts';

/** Its values are `#0`, `#1` and so on, which no tool can take for a name or a count. */
export const PLACE = '#';

const PATH = ['participants'];

/** With this override, whole numbers come first, in ascending order. Stored runs need it. */
export const ASCENDING = `participants.${PLACE}=ascending`;

const sortAsObject = ({ entries }: MapTree) => new Map(Object.entries(Object.fromEntries(entries)));

function losesOrder(map: MapTree): boolean {
  const keys = [...map.entries.keys()];
  return [...sortAsObject(map).keys()].some((key, index) => key !== keys[index]);
}

/** Carries out `ASCENDING`. */
export function withAscendingNumbers(root: Tree): Tree {
  const all = treeAt(root, PATH);
  if (all?.kind !== 'map' || !all.entries.has(PLACE)) return root;
  return withoutTree(withTree(root, PATH, mapTree(all.source, sortAsObject(all))), [...PATH, PLACE]);
}

/** Prepares a scenario for `toRawValue`. */
export function withPlaces(root: Tree): Tree {
  const all = treeAt(root, PATH);
  if (all?.kind !== 'map' || !losesOrder(all)) return root;
  const entries = [...all.entries].map(([name, entry], index) => [name, withPlace(entry, index)] as const);
  return withTree(root, PATH, mapTree(all.source, new Map(entries)));
}

function withPlace(entry: MapEntry, index: number): MapEntry {
  const { tree } = entry;
  const keys = tree.kind === 'scalar' && tree.value === null ? mapTree(tree.source, new Map()) : tree;
  if (keys.kind !== 'map') return entry;
  return { ...entry, tree: withEntry(keys, PLACE, scalarTree(tree.source, `${PLACE}${index}`), tree.source) };
}

/** The reverse of `withPlaces`. A participant that was added since comes last. */
export function withoutPlaces(root: Tree): Tree {
  const all = treeAt(root, PATH);
  if (all?.kind !== 'map' || [...all.entries.values()].every((entry) => placeOf(entry) === LAST)) return root;
  const entries = [...all.entries]
    .sort(([, a], [, b]) => placeOf(a) - placeOf(b))
    .map(([name, entry]) => [name, { ...entry, tree: withoutTree(entry.tree, [PLACE]) }] as const);
  return withTree(root, PATH, mapTree(all.source, new Map(entries)));
}

const LAST = Number.MAX_SAFE_INTEGER;

function placeOf({ tree }: MapEntry): number {
  const place = treeAt(tree, [PLACE]);
  return place?.kind === 'scalar' ? Number(String(place.value).slice(PLACE.length)) : LAST;
}
