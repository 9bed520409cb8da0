/**
 * Turns the spellings of earlier releases in a scenario into today's, before the schema sees them.
 * Most scenarios name no release, so these migrations apply to all.
 */
import { dequal } from 'dequal';
import type { System } from '../contract/system.ts';
import type { RawMap } from '../scenario/syntax/raw.ts';
import {
  listTree,
  type MapTree,
  mapTree,
  rawValueAt,
  scalarTree,
  type Tree,
  toRawValue,
  treeAt,
  treeFromRaw,
  withoutTree,
  withTree,
} from '../scenario/syntax/tree.ts';

export function migrateScenario(root: MapTree, { name, variants }: Pick<System, 'name' | 'variants'>): MapTree {
  let tree: Tree = root;
  // A user's copy of a famous bug may still have the variant `cured`.
  if (rawValueAt(root, ['variant']) === 'cured' && !('cured' in variants) && 'fixed' in variants)
    tree = withTree(tree, ['variant'], scalarTree(root.source, 'fixed'));
  if (name === 'chord') tree = withoutTree(tree, ['config', 'filesUseLinks']);
  if (name === 'news') tree = withServiceControls(withServices(tree));
  return tree as MapTree;
}

/** The path of a setting, or an override that begins with it, as it is spelt today. */
export function migrateSettingPath(text: string): string {
  return text.replace(/^config\.commissions(?==|$)/, 'config.services');
}

/** By the key of a map in a scenario of `news`: a former key in that map, and today's. */
const NEWS_KEYS = new Map([
  ['config', ['commissions', 'services']],
  ['join', ['commission', 'service']],
]);

/** @param written a scenario of `news`. */
export function hasFormerNewsKey(written: RawMap): boolean {
  const tree = treeFromRaw(written);
  return !dequal(toRawValue(withServices(tree)), toRawValue(tree));
}

function withServices(root: Tree): Tree {
  return mapEach(root, (tree, key) => {
    const [former, todays] = NEWS_KEYS.get(key) ?? [];
    return former === undefined ? tree : renameKeys(tree, (name) => (name === former ? todays : name));
  });
}

/** A control of `play` names its settings by their paths: as a text, in a list, or as the keys of a map. */
function withServiceControls(root: Tree): Tree {
  const controls = treeAt(root, ['play', 'controls']);
  if (controls === undefined) return root;
  const migrated = mapEach(controls, (tree, key) => {
    if (key !== 'set') return tree;
    if (tree.kind !== 'scalar' || typeof tree.value !== 'string') return renameKeys(tree, migrateSettingPath);
    return scalarTree(tree.source, migrateSettingPath(tree.value));
  });
  return withTree(root, ['play', 'controls'], migrated);
}

/** Changes each part of a tree, from the leaves up. `change` also gets the nearest key above the part. */
function mapEach(tree: Tree, change: (tree: Tree, key: string) => Tree, key = ''): Tree {
  if (tree.kind === 'scalar') return change(tree, key);
  if (tree.kind === 'list') {
    const items = tree.items.map((item) => mapEach(item, change, key));
    return listTree(tree.source, items);
  }
  const entries = new Map(tree.entries);
  for (const [name, entry] of tree.entries) entries.set(name, { ...entry, tree: mapEach(entry.tree, change, name) });
  return change(mapTree(tree.source, entries), key);
}

/** If a map has both spellings of a key, today's counts. */
function renameKeys(tree: Tree, rename: (key: string) => string): Tree {
  if (tree.kind !== 'map') return tree;
  const entries = [...tree.entries].map(
    ([key, entry]) => [rename(key), tree.entries.get(rename(key)) ?? entry] as const,
  );
  return mapTree(tree.source, new Map(entries));
}
