/** The view model of the ring: plain data, without colours or coordinates. */
import {
  type Address,
  allProcesses,
  type OperationId,
  type ProcessStatus,
  type SceneFocus,
  type ViewFocus,
} from '../../../sim/protocol.ts';
import { countBelow, fingerStart, successorIndex } from '../identifiers.ts';
import { captureRing, findRings } from '../judge/ground-truth.ts';
import type { JudgeState } from '../judge/state.ts';
import { isListed, type MembershipTimeline } from '../judge/timeline.ts';
import { toPath } from '../lookup.ts';
import { isResponsible, type Peer, type PeerState, type SharedFile } from '../state.ts';
import type { ChordWorld, Route } from '../types.ts';

export type { Outcome } from '../types.ts';

export interface ChordView {
  readonly idBits: number;
  readonly ringSize: number;
  /** Live members. */
  readonly members: number;
  /** Separate rings of best successors; more than one, or none, is a broken ring. */
  readonly rings: number;
  /** By identifier; processes that left permanently are left out. */
  readonly peers: readonly PeerView[];
  /** Lookups in progress, in order of arrival of their next message. */
  readonly lookups: readonly LookupView[];
  readonly selected: SelectedView | null;
  readonly followed: FollowedLookup | null;
}

export interface PeerView {
  readonly address: Address;
  readonly name: string;
  readonly id: number;
  readonly status: ProcessStatus;
  readonly phase: PeerState['phase'];
  /** On a ring of best successors; a member that is not is an appendage. */
  readonly onRing: boolean;
  /** The arcs to draw; null where there is none, or the process is not up. */
  readonly successor: PointerView | null;
  readonly predecessor: PointerView | null;
  /**
   * Keys that it is responsible for and holds: dots on the arc before it, at most MAX_KEYS of them.
   */
  readonly keys: readonly number[];
  /** Files that it holds, copies included. */
  readonly files: number;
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

export interface LookupView {
  /** The client's operation that it serves, or null for a peer's own. */
  readonly operation: OperationId | null;
  readonly key: number;
  /**
   * Identifiers: the initiator, the peers that have had it, and the receiver of the message in
   * flight.
   */
  readonly path: readonly number[];
  /** It refreshes a finger, or checks copies. */
  readonly isMaintenance: boolean;
}

export interface SelectedView {
  readonly address: Address;
  readonly name: string;
  readonly id: number;
  readonly predecessor: PointerView | null;
  readonly successors: readonly PointerView[];
  readonly fingers: readonly FingerView[];
  /** What it holds for the ring. `own`: it is responsible; otherwise a copy. */
  readonly files: readonly FileView[];
  /** Names of what it shares itself. */
  readonly shared: readonly string[];
  /** Names of what it has fetched. */
  readonly downloaded: readonly string[];
}

export interface FingerView {
  readonly index: number;
  readonly start: number;
  /** Null: not known. */
  readonly to: PointerView | null;
}

export interface FileView {
  readonly name: string;
  readonly key: number;
  readonly bytes: number;
  readonly own: boolean;
}

/** More dots on one arc would add no information. */
const MAX_KEYS = 32;

export function view(world: ChordWorld, judgeState: JudgeState, focus: ViewFocus): ChordView {
  const { selected, followed, ...ring } = viewRing(world, judgeState, focus);
  return { ...ring, lookups: lookupsIn(world), selected, followed };
}

export type RingView = Omit<ChordView, 'lookups'>;

/** The members, as the judge knows them. */
type Ring = MembershipTimeline & { readonly world: ChordWorld };

/** @param sample only these are read. That cannot tell the rings, so `rings` is NaN. */
export function viewRing(
  world: ChordWorld,
  { timeline }: JudgeState,
  focus: ViewFocus,
  sample?: SceneFocus['sample'],
): RingView {
  const ring = { ...timeline, world };
  const rings = sample ? undefined : findRings(captureRing(world, timeline.members)).rings;
  const onRing = rings && new Set(rings.flat().map(({ address }) => address));
  const peers = (sample ?? allProcesses(world))
    .filter(({ status }) => status !== 'gone')
    .map(({ address }) => peerView(ring, address, onRing?.has(address) ?? true));
  const { idBits, ringSize } = world.config;
  return {
    idBits,
    ringSize,
    members: ring.members.length,
    rings: rings?.length ?? Number.NaN,
    peers: peers.sort((a, b) => a.id - b.id),
    selected: focus.selected === null ? null : selectedView(ring, focus.selected),
    followed: followedLookup(world, focus),
  };
}

function peerView(ring: Ring, address: Address, onRing: boolean): PeerView {
  const { name, status, state, boot } = ring.world.process(address);
  const { me } = boot;
  const isMember = isListed(ring, me);
  const { phase, store, successors, predecessor } = state;
  return {
    address,
    name,
    id: me.id,
    status,
    phase,
    onRing,
    files: store.length,
    successor: isMember && successors.length > 0 ? pointer(ring, successors[0], memberAfter(ring, me, 0)) : null,
    predecessor: isMember && predecessor !== null ? pointer(ring, predecessor, memberBefore(ring, me)) : null,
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

// Lookups

function lookupsIn(world: ChordWorld): readonly LookupView[] {
  return world.inFlight().flatMap(({ message, to }) => {
    const isMaintenance = message.kind === 'findFinger' || message.kind === 'nextFingerHop';
    if (!isMaintenance && message.kind !== 'findSuccessor' && message.kind !== 'nextHop') return [];
    const { key, initiator, trail } = message;
    const path = [initiator, ...toPath(trail), world.process(to).boot.me].map(({ id }) => id);
    const operation = isMaintenance ? null : operationFor(world, initiator.address, key);
    return [{ operation, key, path, isMaintenance }];
  });
}

function operationFor(world: ChordWorld, issuer: Address, key: number): OperationId | null {
  for (const { id, issuer: asked, operation } of world.pending()) {
    if (asked !== issuer) continue;
    if ((operation.kind === 'lookup' || operation.kind === 'download') && operation.key === key) return id;
    if (operation.kind === 'upload' && operation.file.key === key) return id;
  }
  return null;
}

// The selected peer

function selectedView(ring: Ring, address: Address): SelectedView {
  const { world, members } = ring;
  const { name, state } = world.process(address);
  const { me, predecessor, successors, fingers, store, directory } = state;
  const { ringSize } = world.config;
  return {
    address,
    name,
    id: me.id,
    predecessor: predecessor === null ? null : pointer(ring, predecessor, memberBefore(ring, me)),
    successors: successors.map((peer, offset) => pointer(ring, peer, memberAfter(ring, me, offset))),
    fingers: fingers.map((peer, index) => {
      const start = fingerStart(me.id, index, ringSize);
      const right = members[successorIndex(members, start)] ?? me;
      return { index, start, to: peer === null ? null : pointer(ring, peer, right) };
    }),
    files: store.map(({ key, name, bytes }) => ({ key, name, bytes, own: isResponsible(state, key) === true })),
    shared: directory.shared.map((file) => file.name),
    downloaded: directory.downloaded.map((file) => file.name),
  };
}

// The lookup that a UI follows

export interface FollowedLookup {
  readonly key: number;
  /** Identifiers: the initiator, the peers that it went through, and the owner. */
  readonly way: readonly number[];
  /** Null while it is under way. */
  readonly verdict: string | null;
}

/** Null for an operation without a key. */
function followedLookup(world: ChordWorld, { followed = null, legs = [] }: ViewFocus): FollowedLookup | null {
  if (followed === null) return null;
  const { key, file } = followed.operation as { key?: number; file?: SharedFile };
  const sought = key ?? file?.key;
  if (sought === undefined) return null;
  const idOf = (address: Address) => world.process(address).boot.me.id;
  const result = followed.outcome as { owner?: Peer; route?: Route } | null;
  const asked =
    result?.route?.path.map(({ id }) => id) ??
    legs.filter(({ message }) => message === 'nextHop' || message === 'findSuccessor').map(({ to }) => idOf(to));
  const way = [idOf(followed.issuer), ...asked, ...(result?.owner === undefined ? [] : [result.owner.id])];
  return {
    key: sought,
    way: way.filter((id, index) => id !== way[index - 1]),
    verdict: followed.judgement?.verdict ?? null,
  };
}
