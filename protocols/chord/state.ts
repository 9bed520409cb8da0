/** What a peer keeps, and the values that state and messages are made of. */
import { type Address, NO_PROCESS, type OperationId, type RequestId } from '../../sim/protocol.ts';
import type { ChordConfig } from './config.ts';
import { between, clockwise, fingerStart, highestBit, successorIndex, wayTo } from './identifiers.ts';

/**
 * A reference to a peer. One frozen object stands for a peer in all tables and messages of a run, so a table entry
 * costs one pointer. Padding entries of the correct variant have the address NO_PROCESS: no peer is known there.
 */
export interface Peer {
  readonly id: number;
  readonly address: Address;
}

/** A file by its name; the key is the name's identifier. One object for all copies of it. */
export interface SharedFile {
  readonly key: number;
  readonly name: string;
  readonly bytes: number;
}

/** A peer's own directory, which survives a crash. All lists are sorted by key and name. */
export interface Directory {
  /** What it shares: it publishes these files whenever it joins. */
  readonly shared: readonly SharedFile[];
  /** What it has fetched from others. */
  readonly downloaded: readonly SharedFile[];
  /** What it has not shared yet. Only with the setting `files.shared: by upload`. */
  readonly unshared?: readonly SharedFile[];
}

// Lookups

/** What a lookup is for, and so what happens when it ends. */
export type Goal =
  | { readonly kind: 'lookup'; readonly operation: OperationId }
  | { readonly kind: 'finger'; readonly index: number }
  | LaterGoal;

/** What goes on in another activity. */
export type LaterGoal =
  | { readonly kind: 'join'; readonly attempt: number }
  | { readonly kind: 'upload'; readonly operation: OperationId; readonly file: SharedFile }
  | { readonly kind: 'publish'; readonly file: SharedFile }
  | { readonly kind: 'download'; readonly operation: OperationId; readonly name: string }
  /** Whether copies that this peer is not responsible for are still where they belong. */
  | { readonly kind: 'copies' }
  /** This peer's own place in the ring of a peer that had fallen silent. */
  | { readonly kind: 'reunite'; readonly silent: Peer; readonly attempt: number };

/** The peers that a lookup went through, last first. For judges and pictures; it has no size on the wire. */
export interface Trail {
  readonly peer: Peer;
  readonly before: Trail | null;
}

/** A lookup, and how it has gone so far. */
export interface Lookup<G extends Goal = Goal> {
  readonly goal: G;
  readonly key: number;
  readonly trail: Trail | null;
  /** Forwardings: neither the initiator nor the owner is counted, nor peers that did not answer. */
  readonly hops: number;
  /** Contacts that did not answer on the way (iterative), or attempts that were given up (recursive). */
  readonly timeouts: number;
  /** Answers that turned out dead (verify). */
  readonly deadAnswers: number;
  /** Peers that are not tried again: they did not answer, or were the first hops of attempts that were given up. */
  readonly avoid: readonly Address[];
}

/** A lookup that has ended. */
export interface Found<G extends Goal = Goal> extends Lookup<G> {
  /** successor(key), or null if the lookup failed. */
  readonly owner: Peer | null;
  /** The peer that named it. */
  readonly predecessor: Peer | null;
  /** Members from the owner on, as far as that peer knows them; the owner need not be the first. */
  readonly candidates: readonly Peer[];
}

/** A recursive lookup that waits for its answer. Only its initiator keeps it. */
export interface PendingLookup {
  readonly number: number;
  readonly lookup: Lookup;
}

// The state

/**
 * - `waiting`: started, its time to join has not come.
 * - `joining`: looking for its place; it answers no requests.
 * - `member`: it is on the ring.
 * - `leaving`: it hands its keys over, and still answers.
 */
export type Phase = 'waiting' | 'joining' | 'member' | 'leaving';

export interface PeerState {
  readonly phase: Phase;
  readonly me: Peer;
  /** The peers that it joined through: it joins through them again if it ever knows no other. */
  readonly bootstraps: readonly Peer[];

  // The ring
  /** Null: not known (never notified, or flushed). */
  readonly predecessor: Peer | null;
  /**
   * Nearest first; `[0]` is the successor. At most config.successors entries; in a ring smaller than that it ends with
   * the peer itself. Empty only before a join, or when every known peer has died.
   */
  readonly successors: readonly Peer[];
  /**
   * `[i]` is what this peer takes for successor(id + 2^i); null: not known, or dropped. Entries whose start is not
   * beyond the successor are the successor itself, at all times: routing and fix_fingers rely on it.
   */
  readonly fingers: readonly (Peer | null)[];

  // Lookups
  /** Recursive ones under way. */
  readonly pending: readonly PendingLookup[];
  readonly nextLookup: number;
  /** Lookups that ended in this step. `peer.ts` goes on with what they were for, so between steps there are none. */
  readonly ended: readonly Found<LaterGoal>[];

  // Files
  /** All that it keeps, own keys and copies, sorted by key and name. */
  readonly store: readonly SharedFile[];
  /** Saved. */
  readonly directory: Directory;

  // Atomic steps (correct)
  /** It waits for the answer to a state query; state queries of others wait in `deferred`. */
  readonly busy: boolean;
  readonly deferred: readonly RequestId[];
}

/** One empty list for all, so that lists that stay empty stay the same object. */
export const NONE: readonly never[] = [];

export const EMPTY_DIRECTORY: Directory = { shared: NONE, downloaded: NONE };

/** A peer that has nothing yet. */
export function blankState(
  { me, bootstraps }: Pick<PeerState, 'me' | 'bootstraps'>,
  directory = EMPTY_DIRECTORY,
): PeerState {
  return {
    phase: 'waiting',
    me,
    bootstraps,
    predecessor: null,
    successors: NONE,
    fingers: NONE,
    pending: NONE,
    nextLookup: 0,
    ended: NONE,
    store: NONE,
    directory,
    busy: false,
    deferred: NONE,
  };
}

/** Whether the peer is on the ring: it answers, and others may point at it. */
export function isMember(state: PeerState): boolean {
  return state.phase === 'member' || state.phase === 'leaving';
}

/** Whether this is a peer that can be asked: not a padding entry. */
export function isKnown(peer: Peer): boolean {
  return peer.address !== NO_PROCESS;
}

/** Whether there is a peer at this entry that can be asked, and it is not this one. */
export function isOther(me: Peer, peer: Peer | null | undefined): peer is Peer {
  return peer !== null && peer !== undefined && isKnown(peer) && peer.address !== me.address;
}

/**
 * Peers are one object each, but a value that went through JSON is a copy: the address decides. Padding is told apart
 * by identifier.
 */
export function samePeer(a: Peer | null | undefined, b: Peer | null): boolean {
  if (a === b) return true;
  return a !== null && a !== undefined && b !== null && a.address === b.address && a.id === b.id;
}

export function sameList(a: readonly Peer[], b: readonly Peer[]): boolean {
  return a === b || (a.length === b.length && a.every((peer, i) => samePeer(peer, b[i])));
}

/**
 * Whether the peer is responsible for the key: it lies in (predecessor, me]. Null: not known, because the predecessor
 * is not.
 */
export function isResponsible({ me, predecessor, successors }: PeerState, key: number): boolean | null {
  if (predecessor === null) return samePeer(successors[0], me) ? true : null;
  return key === me.id || between(predecessor.id, key, me.id);
}

// Tables

/**
 * The first `length` successors of the member at this position of a sorted ring; a smaller ring ends with the member
 * itself.
 */
export function idealSuccessors(members: readonly Peer[], index: number, length: number): Peer[] {
  const list: Peer[] = [];
  for (let i = 1; i <= Math.min(length, members.length); i++) list.push(members[(index + i) % members.length]);
  // A copy has no spare room, so more peers fit into the processor's cache.
  return list.slice();
}

/** Every finger as the membership says. */
export function idealFingers(members: readonly Peer[], id: number, idBits: number, size: number): Peer[] {
  const fingers: Peer[] = [];
  for (let i = 0; i < idBits; i++) fingers.push(members[successorIndex(members, fingerStart(id, i, size))]);
  return fingers.slice();
}

/**
 * The index of the first finger that is not the successor for certain: those below start between the peer and its
 * successor. Equals idBits if all do.
 */
export function firstFreeFinger(id: number, successor: Peer, size: number): number {
  return highestBit(wayTo(id, successor.id, size)) + 1;
}

/** The state with this successor list; the same object if nothing differs. Keeps the low fingers equal to the successor. */
export function withSuccessors(state: PeerState, successors: readonly Peer[], config: ChordConfig): PeerState {
  if (sameList(state.successors, successors)) return state;
  const head = successors[0];
  const keepsFingers = head === undefined || head === state.successors[0] || !isKnown(head);
  return { ...state, successors, fingers: keepsFingers ? state.fingers : withLowFingers(state, head, config) };
}

function withLowFingers(
  { me, fingers }: PeerState,
  head: Peer,
  { idBits, ringSize }: ChordConfig,
): PeerState['fingers'] {
  const free = firstFreeFinger(me.id, head, ringSize);
  return Array.from({ length: idBits }, (_, i) => (i < free ? head : (fingers[i] ?? null)));
}

/** The state with this finger; the same object if it is there already. */
export function withFinger(state: PeerState, index: number, peer: Peer | null): PeerState {
  return state.fingers[index] === peer ? state : { ...state, fingers: state.fingers.with(index, peer) };
}

export function withPredecessor(state: PeerState, predecessor: Peer | null): PeerState {
  return samePeer(state.predecessor, predecessor) ? state : { ...state, predecessor };
}

/**
 * `head`, then the head's own list without its last: how a list follows its successor's (ToN, section IV-E.3). In a
 * ring smaller than the list it ends with the peer itself: a second round would say nothing new.
 */
export function listBehind(me: Peer, head: Peer, list: readonly Peer[], length: number): Peer[] {
  const joined = [head];
  for (let i = 0; i < list.length && joined.length < length && joined[i].address !== me.address; i++) {
    joined.push(list[i]);
  }
  return joined;
}

/**
 * The list without its head. With padding the end is filled with last + 1, an identifier behind which no peer is known,
 * so that the list keeps its length (Zave, TSE, section 4).
 */
export function withoutHead(list: readonly Peer[], padded: boolean, size: number): readonly Peer[] {
  const rest = list.slice(1);
  if (!padded || list.length === 0) return rest;
  return [...rest, { id: clockwise(list[list.length - 1].id, 1, size), address: NO_PROCESS }];
}
