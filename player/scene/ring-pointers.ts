/**
 * The pointers of a ring, and where they are wrong. It reads only the scene, so it works for any ring:
 * a running node with a `successor` is a member, and a pointer is right if it leads to the nearest member.
 * If the scene is split, that is the nearest one in its region.
 */

import { SECOND } from '../../sim/base/time.ts';
import type { Address, World } from '../../sim/index.ts';
import type { ShownNode, ShownScene } from './shown-scene.ts';
import { findRegion } from './shown-split.ts';

const POINTER_KINDS = ['successor', 'predecessor'] as const;
/** A start or a stop counts as a change of the ring for this long. */
export const CHANGE_US = 30 * SECOND;

export interface RingState {
  readonly timeUs: number;
  /** In the order of the ring: the members, and the peers that are joining or have stopped. */
  readonly peers: readonly RingPeer[];
  /** The key of the followed request. */
  readonly key: ShownNode | undefined;
  /** The peer that the followed request has returned. It is known at least if that result is wrong. */
  readonly returned: Address | undefined;
}

export interface RingPeer extends Pick<ShownNode, 'at' | 'label' | 'state'> {
  readonly process: Address;
  /** Its identifier, or empty. */
  readonly note: string;
  readonly isMember: boolean;
  /** The name of its region, if the scene is split. */
  readonly side?: string | undefined;
  readonly hasRestarted: boolean;
  /** When it started or stopped, if that was within `CHANGE_US`. */
  readonly changedUs: number | null;
  /** Only a member has pointers. */
  readonly pointers: readonly Pointer[];
}

export interface Pointer {
  readonly kind: (typeof POINTER_KINDS)[number];
  /** Null if it is not set. */
  readonly to: Address | null;
  /** The nearest member, to which it should lead. */
  readonly right: Address;
}

export const isWrongPointer = ({ to, right }: Pointer) => to !== right;
const hasCrashed = ({ state }: Pick<ShownNode, 'state'>) => state === 'stopped' || state === 'stale';
export const hasStopped = (node: Pick<ShownNode, 'state'>) => hasCrashed(node) || node.state === 'gone';

type ProcessNode = ShownNode & { readonly process: Address };

export function readRing(scene: ShownScene, world: World): RingState {
  const { marks, isSample, split } = scene;
  const nodes = marks.filter((node): node is ProcessNode => node.process !== undefined).sort((a, b) => a.at - b.at);
  // In a sample, the nearest member may be missing.
  const members = isSample ? [] : nodes.filter((node) => node.successor !== undefined && !hasStopped(node));
  const circles = [...Map.groupBy(members, ({ process }) => findRegion(split, process)).values()];
  const pointers = new Map(circles.flatMap((own) => own.map((node, rank) => [node, listPointers(own, rank)])));
  const nameSide = ({ process }: ProcessNode) => split?.regions[findRegion(split, process)]?.name;
  return {
    timeUs: world.nowUs,
    peers: nodes.map((node) => toPeer(node, pointers.get(node) ?? [], nameSide(node), world)),
    key: marks.find(({ process, isNamed }) => process === undefined && isNamed),
    returned: findReturned(nodes, scene)?.process,
  };
}

function findReturned(nodes: readonly ProcessNode[], { callouts, showsAllTables }: ShownScene) {
  const marked =
    callouts?.find(({ kind }) => kind === 'misled') ?? nodes.find(({ highlight }) => highlight === 'wrong');
  // A peer has one callout, which may be about its crash or its wrong pointer. Chord also names the
  // returned peer, and names others only to explain its finger tables.
  return marked ?? (callouts === undefined || showsAllTables ? undefined : nodes.find(({ isNamed }) => isNamed));
}

function listPointers(members: readonly ProcessNode[], rank: number): readonly Pointer[] {
  return POINTER_KINDS.flatMap((kind) => {
    const to = members[rank][kind];
    const nearest = members[(rank + (kind === 'successor' ? 1 : members.length - 1)) % members.length];
    return to === undefined ? [] : { kind, to, right: nearest.process };
  });
}

function toPeer(node: ProcessNode, pointers: readonly Pointer[], side: string | undefined, world: World): RingPeer {
  const { process, at, state, note = '' } = node;
  const { name, incarnation, startedAtUs, stoppedAtUs } = world.process(process);
  const lastUs = Math.max(startedAtUs, stoppedAtUs ?? 0);
  const changedUs = lastUs > 0 && world.nowUs < lastUs + CHANGE_US ? lastUs : null;
  const [label, isMember, hasRestarted] = [node.label || name, pointers.length > 0, incarnation > 1];
  return { process, at, label, state, note, isMember, side, hasRestarted, changedUs, pointers };
}

/** The first member at or after that place. */
export function findOwner({ peers }: RingState, at: number): RingPeer | undefined {
  return peers.find((peer) => peer.isMember && peer.at >= at) ?? peers.find(({ isMember }) => isMember);
}

/** The peers in the middle of the places where a pointer is wrong. Crashes come first, and then the oldest. */
export function listDamage({ peers }: RingState): readonly RingPeer[] {
  const centres = [...Map.groupBy(peers, ({ side }) => side).values()].flatMap((own) =>
    own.flatMap(({ pointers }, index) =>
      pointers.filter(isWrongPointer).map((pointer) => findCentre(pointer, listGap(own, index, pointer))),
    ),
  );
  return [...new Set(centres)].sort((a, b) => Number(hasCrashed(b)) - Number(hasCrashed(a)) || byAge(a, b));
}

const byAge = (a: RingPeer, b: RingPeer) => (a.changedUs ?? 0) - (b.changedUs ?? 0);

/** From the peer that has the pointer to the one to which it should lead, with both. */
function listGap(peers: readonly RingPeer[], from: number, { kind, right }: Pointer): readonly RingPeer[] {
  const way = kind === 'successor' ? 1 : peers.length - 1;
  const gap = [peers[from]];
  do gap.push(peers[(from + way * gap.length) % peers.length]);
  while (gap[gap.length - 1].process !== right);
  return gap;
}

/** The peer that is no longer a member, or the one that is skipped. An unset pointer follows the latest change. */
function findCentre({ to }: Pointer, gap: readonly RingPeer[]): RingPeer {
  if (to === null) return gap.reduce((latest, peer) => (byAge(latest, peer) < 0 ? peer : latest));
  return gap.slice(1).find(({ process }) => process === to) ?? gap[gap.length - 1];
}
