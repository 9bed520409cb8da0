/**
 * The order of the participants decides their addresses, but an object moves keys such as `50` to
 * the front and sorts them. Where that would change the order, each participant of a raw scenario
 * has its place in an additional key, which survives copies, threads and JSON.
 */
import {
  type MapEntry,
  type MapTree,
  mapTree,
  type Path,
  rawValueAt,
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
  if (all?.kind !== 'map' || rawValueAt(all, [PLACE]) !== 'ascending') return root;
  return withoutTree(withTree(root, PATH, mapTree(all.source, sortAsObject(all))), [...PATH, PLACE]);
}

/**
 * Prepares a scenario or a study for `toRawValue`. The levels of a factor may set participants too.
 * @param above the path of the tree.
 */
export function withPlaces(tree: Tree, above: Path = []): Tree {
  if (tree.kind === 'scalar') return tree;
  if (tree.kind === 'list')
    return { ...tree, items: tree.items.map((item, index) => withPlaces(item, [...above, index])) };
  // Directly below `vary`, a map has the levels of a factor, and a list has its values.
  const areParticipants = above.findLast((key) => typeof key === 'string') === PATH[0] && above.at(-2) !== 'vary';
  if (areParticipants && !losesOrder(tree)) return tree;
  const entries = [...tree.entries].map(([key, entry], index): readonly [string, MapEntry] => [
    key,
    areParticipants ? withPlace(entry, index) : { ...entry, tree: withPlaces(entry.tree, [...above, key]) },
  ]);
  return mapTree(tree.source, new Map(entries));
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
  return Number(/^#(\d+)$/.exec(String(rawValueAt(tree, [PLACE])))?.[1] ?? LAST);
}
