/**
 * No screen can tell thousands of nodes apart, so the picture of a large network has a sample of
 * its nodes and links, and says so. Whether a node is in the sample depends on its address, so the
 * picture is steady while others join and leave.
 */

import { memoize } from '../../sim/base/collections.ts';
import { formatNumber } from '../../sim/base/format.ts';
import type { Address, ProcessView, RichText, Scene, SceneLink, SceneNode, World } from '../../sim/index.ts';

/** Up to these numbers, everything is drawn. */
export const MAX_NODES = 2048;
const MAX_LINKS = 4096;
const [SAMPLED_NODES, SAMPLED_LINKS] = [400, 2500];
/** The first ones of each role are in every sample, so a few servers are not lost among clients. */
const MIN_OF_ROLE = 16;

/** Multiples of the golden ratio are evenly spread, and follow no period of the addresses. */
const isInShare = (number: number, share: number) => Math.imul(number, 0x9e3779b1) >>> 0 < share * 2 ** 32;

/**
 * @param count how many processes are shown.
 * @param named these are always in the sample.
 * @returns a sample of all processes, shown or not; undefined if none is needed.
 */
export function sampleProcesses(world: World, count: number, named: readonly Address[]): ProcessView[] | undefined {
  if (count <= MAX_NODES) return undefined;
  const { size } = world;
  const chosen = new Set([...named, ...listFirstOfRoles(world)].filter((address) => address < size));
  for (let address = 0; address < size; address++) if (isInShare(address, SAMPLED_NODES / count)) chosen.add(address);
  return [...chosen].sort((a, b) => a - b).map((address) => world.process(address));
}

const rolesIn = memoize((_: World) => ({ next: 0, firstByRole: new Map<string, readonly Address[]>() }));

/** Reads only the processes that are new since the last frame. */
function listFirstOfRoles(world: World): readonly Address[] {
  const known = rolesIn(world);
  for (; known.next < world.size; known.next++) {
    const { role } = world.process(known.next);
    const first = known.firstByRole.get(role) ?? [];
    if (first.length < MIN_OF_ROLE) known.firstByRole.set(role, [...first, known.next]);
  }
  return [...known.firstByRole.values()].flat();
}

/** For a scene that has too many nodes although there is a sample. */
export function limitNodes(scene: Scene, sample: readonly ProcessView[], named: ReadonlySet<Address>): Scene {
  if (scene.marks.length <= MAX_NODES) return scene;
  const sampled = new Set(sample.map(({ address }) => address));
  const isKept = ({ process, isNamed, beside }: SceneNode, index: number) => {
    if (isNamed === true) return true;
    if (process === undefined) return isInShare(index, SAMPLED_NODES / scene.marks.length);
    // Scattered nodes have no links to each other. The first ones of a grid or a tree do.
    if (scene.form === 'graph' && beside === undefined) return index < MAX_NODES || named.has(process);
    return sampled.has(process);
  };
  const marks = scene.marks.filter(isKept);
  const kept = new Set(marks.map(({ process }) => process));
  return { ...scene, marks, links: scene.links?.filter(({ from, to }) => kept.has(from) && kept.has(to)) ?? [] };
}

/** The selected node keeps all its links. */
export function limitLinks(scene: Scene, selected: Address | null): Scene {
  const { links: all = [], facts = [] } = scene;
  if (all.length <= MAX_LINKS) return scene;
  const isKept = ({ from, to }: SceneLink) =>
    from === selected ||
    to === selected ||
    isInShare(65_537 * Math.min(from, to) + Math.max(from, to), SAMPLED_LINKS / all.length);
  const links = all.filter(isKept);
  return { ...scene, links, facts: [...facts, describeSample(links.length, all.length, 'links')] };
}

export function describeSample(drawn: number, total: number, plural: string): RichText {
  return [[`${formatNumber(drawn)} of ${formatNumber(total)} ${plural} drawn`, 'quiet']];
}
