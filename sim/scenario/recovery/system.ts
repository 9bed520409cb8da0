/** The system of a scenario, or the one that its author probably meant. */
import type { System } from '../../contract/system.ts';
import { nearest } from '../errors/nearest.ts';
import { describeValue, type Problems } from '../errors/problem.ts';
import { type MapTree, rawValueAt, scalarTree, type Tree, withEntry } from '../syntax/tree.ts';
import { LIKELY, similarity } from './similarity.ts';

type Systems = ReadonlyMap<string, System>;

/** Null if a problem was added. */
export function findSystem(root: MapTree, systems: Systems, problems: Problems): System | null {
  const name = rawValueAt(root, ['system']);
  const system = typeof name === 'string' ? (systems.get(name) ?? systems.get(name.toLowerCase())) : undefined;
  if (system !== undefined) return system;
  const meant = guessSystem(root, systems);
  const hint = meant && `did you mean ${name === undefined ? `system: ${meant.name}` : `"${meant.name}"`}?`;
  const found = typeof name === 'string' ? `unknown system "${name}"` : describeValue(name);
  problems.value(['system'], found, `one of: ${[...systems.keys()].join(', ')}`, hint);
  return null;
}

/** By a similar name, by the words of its title, or by its name under another key: `protocol: chord`. */
export function guessSystem(root: MapTree, systems: Systems): System | null {
  const name = rawValueAt(root, ['system']);
  const all = [...systems.values()];
  if (typeof name !== 'string') return all.find((system) => isNamed(root, system)) ?? null;
  const described = all.filter((system) => similarity(name, system.name, system.title).score >= LIKELY);
  return systems.get(nearest(name, [...systems.keys()]) ?? '') ?? (described.length === 1 ? described[0] : null);
}

function isNamed(root: MapTree, { name }: System): boolean {
  return [...root.entries.values()].some(
    ({ tree }) => (tree.kind === 'scalar' ? tree.value : rawValueAt(tree, ['system'])) === name,
  );
}

/** Replaces a wrong name of the system. */
export function withSystem(root: MapTree, { name }: System): Tree {
  return root.entries.has('system') ? withEntry(root, 'system', scalarTree(root.source, name), root.source) : root;
}
