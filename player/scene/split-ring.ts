/**
 * A ring under a partition. Each side has a circle of its own, on which its peers keep their identifiers.
 * The line of that circle is drawn only where a successor pointer leads along it. So the peers move once,
 * at the cut, and then the rings close as their pointers are repaired.
 */
import type { SceneCallout } from '../../sim/contract/callout.ts';
import type { Address } from '../../sim/index.ts';
import type { ShownNode, ShownScene } from './shown-scene.ts';
import type { Rings, ShownSplit } from './shown-split.ts';
import { listCycles, listMembers, type Member } from './side-rings.ts';
import { INVOLVED } from './weight.ts';

/** Those that point to the next member of their own circle. */
export const selectRight = (members: readonly Member[]) =>
  members.filter(({ successor }, index) => successor === members[(index + 1) % members.length].process);

/** A pointer that is right on its own side is not called wrong: nobody there can know better. */
export function markRings(scene: ShownScene, split: ShownSplit): ShownScene {
  const circles = split.regions.map(({ members }) => listMembers(scene, members));
  const members = new Map<Address | null, Member>(circles.flat().map((each) => [each.process, each]));
  if (members.size === 0) return scene;
  const cycles = circles.map((own) => listCycles(own).at(0) ?? []);
  const across = circles.flatMap((own, index) =>
    own.filter(({ successor }) => members.has(successor) && !split.regions[index].members.includes(successor ?? -1)),
  );
  const rings = {
    areClosed: cycles.map(({ length }) => length > 0),
    across: across.map(({ process }) => process),
    stranded: circles.flat().flatMap(({ process, successor }) => (successor === null ? process : [])),
    disputed: findDisputed(scene, cycles),
  };
  const right = new Set(circles.flatMap(selectRight).map(({ process }) => process));
  const linked = new Set<Address | undefined>([...right, ...cycles.flat().map(({ process }) => process)]);
  const cutOff = across.map(({ process, at, successor }): SceneCallout => {
    return { process, at, kind: 'wrong', pointsTo: members.get(successor)?.label ?? '', words: ['cut off'] };
  });
  const stillHolds = ({ kind, process }: SceneCallout) =>
    !rings.across.includes(process) &&
    !(kind === 'wrong' && right.has(process)) &&
    !(kind === 'apart' && linked.has(process));
  // The key that has a name needs no second symbol.
  const named = findNamedKey(scene);
  const marks = scene.marks.filter((node) => node === named || node.process !== undefined || node.at !== named?.at);
  const marked: ShownScene = {
    ...scene,
    split: { ...split, rings },
    marks: marks.map((node) => (node.state === 'apart' && linked.has(node.process) ? relink(node) : node)),
    links: scene.links?.filter(({ kind, from }) => kind !== 'wrong' || !right.has(from)) ?? [],
    callouts: scene.callouts && [...cutOff, ...scene.callouts.filter(stillHolds)],
  };
  return rings.disputed === null ? marked : markOwners(marked, rings.disputed);
}

const relink = (node: ShownNode): ShownNode => ({
  ...node,
  state: 'up',
  word: 'member',
  tone: node.tone === 'wrong' ? 'plain' : node.tone,
});

const findNamedKey = ({ marks }: ShownScene) => marks.find(({ process, isNamed }) => process === undefined && isNamed);

/** The key of the followed request. Without one, a key that stays the same while the rings do. */
function findDisputed(scene: ShownScene, cycles: readonly (readonly Member[])[]): Rings['disputed'] {
  const closed = cycles.filter(({ length }) => length > 0);
  if (scene.places === undefined || closed.length < 2) return null;
  const { count } = scene.places;
  const named = findNamedKey(scene);
  const before = (Math.round(closed[closed.length - 1][0].at * count) + count - 1) % count;
  const key = named === undefined ? before : Math.round(named.at * count);
  const findOwner = (cycle: readonly Member[]) => cycle.find(({ at }) => at >= key / count) ?? cycle[0];
  return { key, owners: closed.map((cycle) => findOwner(cycle).process) };
}

/** A request has its own words for the peers that own its key. */
function markOwners(scene: ShownScene, { key, owners }: NonNullable<Rings['disputed']>): ShownScene {
  if (findNamedKey(scene) !== undefined) return scene;
  const isOwner = ({ process = -1 }: { readonly process?: Address }) => owners.includes(process);
  const words = [`owns ${key}`, 'owns it', 'owns'];
  const sought = { tone: 'sought', weight: INVOLVED } as const;
  const marks = scene.marks.map((node): ShownNode => {
    const weight = Math.max(node.weight, INVOLVED);
    return isOwner(node) ? { ...node, ...sought, weight, callout: [' (owner)', 'sought'] } : node;
  });
  const said = marks.filter(isOwner).map(({ process = -1, at }) => ({ process, at, kind: 'missed', words }) as const);
  const at = key / (scene.places?.count ?? 1);
  return {
    ...scene,
    // The request in the background seeks another key, but its arrows would be read as leading to this one.
    ...(scene.isRequestDimmed && { arrows: [] }),
    marks: [
      ...marks,
      { ...sought, at, shape: 'diamond', state: 'up', word: 'key', label: `key ${key}`, isNamed: true },
    ],
    callouts: scene.callouts && [...scene.callouts.filter((each) => !isOwner(each)), ...said],
  };
}
