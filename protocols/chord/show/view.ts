/** The view model of the ring: plain data, without colours or coordinates. */
import { type Address, allProcesses, type ProcessStatus, type SceneFocus } from '../../../sim/protocol.ts';
import { countBelow } from '../identifiers.ts';
import { captureRing, findRings } from '../judge/ground-truth.ts';
import type { JudgeState } from '../judge/state.ts';
import { isListed, type MembershipTimeline } from '../judge/timeline.ts';
import { isResponsible, type Peer, type PeerState } from '../state.ts';
import type { ChordWorld } from '../types.ts';

export interface RingView {
  readonly ringSize: number;
  /** Live members. */
  readonly members: number;
  /** Separate rings of best successors; more than one, or none, is a broken ring. */
  readonly rings: number;
  /** By identifier; processes that left permanently are left out. */
  readonly peers: readonly PeerView[];
  readonly selected: SelectedView | null;
}

export interface PeerView {
  readonly address: Address;
  readonly id: number;
  readonly status: ProcessStatus;
  readonly phase: PeerState['phase'];
  /** On a ring of best successors; a member that is not is an appendage. */
  readonly onRing: boolean;
  /** Null if it has none, or is no member. */
  readonly successor: PointerView | null;
  /**
   * Keys that it is responsible for and holds: dots on the arc before it, at most MAX_KEYS of them.
   */
  readonly keys: readonly number[];
}

/**
 * - `right`: the peer that the membership says.
 * - `stale`: a live member, but another one.
 * - `broken`: no live member.
 */
export type PointerState = 'right' | 'stale' | 'broken';

export interface PointerView {
  readonly id: number;
  readonly state: PointerState;
}

export interface SelectedView {
  readonly address: Address;
  readonly id: number;
  readonly predecessor: PointerView | null;
  readonly successors: readonly PointerView[];
}

/** More dots on one arc would add no information. */
const MAX_KEYS = 32;

/** The members, as the judge knows them. */
type Ring = MembershipTimeline & { readonly world: ChordWorld };

/** With a sample, only its peers are read. That cannot tell the rings, so `rings` is NaN. */
export function viewRing(
  world: ChordWorld,
  { timeline }: JudgeState,
  { selected, sample }: Pick<SceneFocus, 'selected' | 'sample'>,
): RingView {
  const ring = { ...timeline, world };
  const rings = sample ? undefined : findRings(captureRing(world, timeline.members)).rings;
  const onRing = rings && new Set(rings.flat().map(({ address }) => address));
  const peers = (sample ?? allProcesses(world))
    .filter(({ status }) => status !== 'gone')
    .map(({ address }) => peerView(ring, address, onRing?.has(address) ?? true));
  return {
    ringSize: world.config.ringSize,
    members: ring.members.length,
    rings: rings?.length ?? Number.NaN,
    peers: peers.sort((a, b) => a.id - b.id),
    selected: selected === null ? null : selectedView(ring, selected),
  };
}

function peerView(ring: Ring, address: Address, onRing: boolean): PeerView {
  const { status, state, boot } = ring.world.process(address);
  const { me } = boot;
  const isMember = isListed(ring, me);
  const { phase, successors } = state;
  return {
    address,
    id: me.id,
    status,
    phase,
    onRing,
    successor: isMember && successors.length > 0 ? pointer(ring, successors[0], memberAfter(ring, me, 0)) : null,
    keys: isMember ? keysOn(state) : [],
  };
}

/** @param right the peer that the membership says. */
function pointer(ring: Ring, to: Peer, right: Peer): PointerView {
  if (!isListed(ring, to)) return { id: to.id, state: 'broken' };
  return { id: to.id, state: to.address === right.address ? 'right' : 'stale' };
}

/** The peer itself need not be a member: it may have crashed, or still be joining. */
function memberBefore({ members }: Ring, peer: Peer): Peer {
  return members.at(countBelow(members, peer.id) - 1) ?? peer;
}

/** The next member behind a peer; `offset` skips that many further members. */
function memberAfter({ members }: Ring, peer: Peer, offset: number): Peer {
  return members.length === 0 ? peer : members[(countBelow(members, peer.id + 1) + offset) % members.length];
}

function keysOn(state: PeerState): readonly number[] {
  const keys: number[] = [];
  for (const file of state.store) {
    if (keys.length === MAX_KEYS) break;
    if (isResponsible(state, file.key) === true) keys.push(file.key);
  }
  return keys;
}

function selectedView(ring: Ring, address: Address): SelectedView {
  const { me, predecessor, successors } = ring.world.process(address).state;
  return {
    address,
    id: me.id,
    predecessor: predecessor === null ? null : pointer(ring, predecessor, memberBefore(ring, me)),
    successors: successors.map((peer, offset) => pointer(ring, peer, memberAfter(ring, me, offset))),
  };
}
