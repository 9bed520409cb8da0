/** What a peer keeps, and the values that state and messages are made of. */
import { type Address, NO_PROCESS, type OperationId, type RequestId } from '../../sim/protocol.ts';
import { between } from './identifiers.ts';

/**
 * A reference to a peer. One frozen object stands for a peer in all tables and messages of a run,
 * so a table entry costs one pointer. Padding entries of the correct variant have the address
 * NO_PROCESS: no peer is known there.
 */
export interface Peer {
  /** Its identifier on the ring. */
  readonly id: number;
  /** The address of its process. */
  readonly address: Address;
  /** Only if other peers may be on the same host, and files have replicas. */
  readonly host?: string;
}

/** A file by its name; the key is the name's identifier. One object for all copies of it. */
export interface SharedFile {
  /** Where it lies on the ring. */
  readonly key: number;
  /** The name that clients ask for. */
  readonly name: string;
  /** Its size. */
  readonly bytes: number;
  /** Orders the uploads of a name; at least 1. A file that no client has uploaded has none. */
  readonly version?: number;
  /** Stands for the contents: the client's operation that wrote them. Only the judge reads it. */
  readonly upload?: OperationId;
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
  | DeferredGoal;

/** Goals whose handlers run at the end of the step, after the current activity. */
export type DeferredGoal =
  | { readonly kind: 'join'; readonly attempt: number }
  | { readonly kind: 'upload'; readonly operation: OperationId; readonly file: SharedFile }
  | { readonly kind: 'publish'; readonly file: SharedFile }
  /** @property tried the holders that have failed, if the lookup is for further replicas. */
  | { readonly kind: 'download'; readonly operation: OperationId; readonly name: string; readonly tried?: AvoidList }
  /** Whether copies that this peer is not responsible for are still where they belong. */
  | { readonly kind: 'copies' }
  /** The successor of this peer's identifier in the ring of a peer that had timed out. */
  | { readonly kind: 'reunite'; readonly silent: Peer; readonly attempt: number };

/** Peers that a lookup does not try again. */
export type AvoidList = readonly Address[];

/**
 * The peers that a lookup went through, last first. For judges and pictures; it has no size on the
 * wire.
 */
export interface LookupTrace {
  /** The last peer so far. */
  readonly peer: Peer;
  /** The peers before it; null for none. */
  readonly before: LookupTrace | null;
}

/** A lookup, and how it has gone so far. */
export interface Lookup<G extends Goal = Goal> {
  /** What it is for. */
  readonly goal: G;
  /** The key whose owner it looks for. */
  readonly key: number;
  /** The peers that it went through; null for none. */
  readonly trail: LookupTrace | null;
  /** Peers that were asked and responded. The owner counts only with `resolve: owner`. */
  readonly hops: number;
  /**
   * Contacts that did not respond on the way (iterative), or attempts that were given up
   * (recursive).
   */
  readonly timeouts: number;
  /** Owners that turned out dead (verify). To fit the published results, they are not `timeouts`. */
  readonly deadAnswers: number;
  /** Peers that did not respond, or were the first hops of attempts that were given up. */
  readonly avoid: AvoidList;
}

/** What a peer needs of a lookup to choose its next hop. */
export type Target = Pick<Lookup, 'key' | 'avoid'>;

/** A lookup that has ended. */
export interface LookupResult<G extends Goal = Goal> extends Lookup<G> {
  /** successor(key), or null if the lookup failed. */
  readonly owner: Peer | null;
  /** The peer that named it. */
  readonly predecessor: Peer | null;
  /** Members from the owner on, as far as that peer knows them; the owner need not be the first. */
  readonly candidates: readonly Peer[];
}

/** A recursive lookup that waits for its response. Only its initiator keeps it. */
export interface PendingLookup {
  /** Counted by the initiator. The response repeats it. */
  readonly number: number;
  /** How it has gone so far. */
  readonly lookup: Lookup;
}

/** Where the lookup of a join has placed the newcomer. */
export interface JoinPosition {
  readonly predecessor: Peer;
  readonly successor: Peer;
  readonly attempt: number;
}

// The state

/** What a peer knows about files that are moving. */
export interface Transfers {
  /**
   * Its bulk transfers in progress, by ascending number. Repair does not send these files again to
   * the peer `to`; null stands for all peers.
   */
  readonly outgoing: readonly {
    readonly number: number;
    readonly to: Address | null;
    readonly files: readonly SharedFile[];
    /** A transfer that was expected to be short is a bulk transfer once it outlasts its idle timeout. */
    readonly bulkFromUs: number;
  }[];
  /** The uploads that it has acknowledged, although it is still making their replicas. */
  readonly answered: readonly RequestId[];
  /** It is a newcomer, and its keys are arriving in a bulk transfer. */
  readonly isTakingKeys: boolean;
  /** The last leaver whose files it has inherited. */
  readonly handOver: { readonly from: Address; readonly atUs: number } | null;
}

/**
 * - `waiting`: started, its time to join has not come.
 * - `joining`: looking for its place; it responds to no requests.
 * - `member`: it is on the ring.
 * - `leaving`: it hands its keys over, and still responds, but accepts no files.
 */
export type Phase = 'waiting' | 'joining' | 'member' | 'leaving';

export interface PeerState {
  /** Only a peer that is `member` or `leaving` is on the ring. */
  readonly phase: Phase;
  /** The peer itself. */
  readonly me: Peer;
  /** The peers that it joined through: it joins through them again if it ever knows no other. */
  readonly bootstraps: readonly Peer[];

  // The ring
  /** Null: not known (never notified, or flushed). */
  readonly predecessor: Peer | null;
  /**
   * Nearest first; `[0]` is the successor. At most config.successors entries; in a ring smaller
   * than that it ends with the peer itself. Empty only before a join, or when every known peer has
   * died.
   */
  readonly successors: readonly Peer[];
  /**
   * `[i]` is this peer's entry for successor(id + 2^i); null: not known, or dropped. Entries whose
   * start is not beyond the successor are the successor itself, at all times: routing and
   * fix_fingers rely on it.
   */
  readonly fingers: readonly (Peer | null)[];

  // Lookups
  /** Recursive lookups that wait for their response. */
  readonly pending: readonly PendingLookup[];
  /** The number of its next recursive lookup. */
  readonly nextLookup: number;
  /** Lookups that ended in this step. `peer.ts` runs their goal handlers; empty between steps. */
  readonly ended: readonly LookupResult<DeferredGoal>[];

  // Files
  /** All that it keeps, own keys and copies, sorted by key and name. */
  readonly store: readonly SharedFile[];
  /** Its own files, which are saved on disk. */
  readonly directory: Directory;
  /** The files that are moving to or from it. */
  readonly transfers: Transfers;

  // Atomic steps (correct)
  /** It waits for the response to a state query; state queries of others wait in `deferred`. */
  readonly busy: boolean;
  /** The state queries of others that wait while it is `busy`. */
  readonly deferred: readonly RequestId[];
}

/** One empty list for all, so that lists that stay empty stay the same object. */
export const NONE: readonly never[] = [];

export const EMPTY_DIRECTORY: Directory = { shared: NONE, downloaded: NONE };

const NO_TRANSFERS: Transfers = { outgoing: NONE, answered: NONE, isTakingKeys: false, handOver: null };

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
    transfers: NO_TRANSFERS,
    busy: false,
    deferred: NONE,
  };
}

/** This runs twice for each recursive lookup, and a spread takes ten times as long. */
export function withPending(state: PeerState, pending: PeerState['pending'], nextLookup: number): PeerState {
  const { phase, me, bootstraps, predecessor, successors, fingers, ended, store, directory, busy, deferred } = state;
  return {
    phase,
    me,
    bootstraps,
    predecessor,
    successors,
    fingers,
    pending,
    nextLookup,
    ended,
    store,
    directory,
    transfers: state.transfers,
    busy,
    deferred,
  };
}

/** Whether the peer is on the ring: it responds, and others may point at it. */
export function isMember(state: PeerState): boolean {
  return state.phase === 'member' || state.phase === 'leaving';
}

/** Whether this is a peer that can be asked: not a padding entry. */
export function isKnown(peer: Peer): boolean {
  return peer.address !== NO_PROCESS;
}

export function isUsable(peer: Peer, avoid: AvoidList): boolean {
  return isKnown(peer) && (avoid.length === 0 || !avoid.includes(peer.address));
}

export function firstUsable(peers: readonly Peer[], avoid: AvoidList): Peer | null {
  for (let i = 0; i < peers.length; i++) if (isUsable(peers[i], avoid)) return peers[i];
  return null;
}

/** Whether this entry is a peer that can be asked, and not `me`. */
export function isOther(me: Peer, peer: Peer | null | undefined): peer is Peer {
  return peer !== null && peer !== undefined && isKnown(peer) && peer.address !== me.address;
}

/** A peer that went through JSON is a copy, so the fields decide. Padding differs by identifier. */
export function samePeer(a: Peer | null | undefined, b: Peer | null): boolean {
  if (a === b) return true;
  return a !== null && a !== undefined && b !== null && a.address === b.address && a.id === b.id;
}

export function sameList(a: readonly Peer[], b: readonly Peer[]): boolean {
  return a.length === b.length && a.every((peer, i) => samePeer(peer, b[i]));
}

/** Whether the key lies in (predecessor, me]. Null if the predecessor is not known. */
export function isResponsible({ me, predecessor, successors }: PeerState, key: number): boolean | null {
  if (predecessor === null) return samePeer(successors[0], me) ? true : null;
  return key === me.id || between(predecessor.id, key, me.id);
}
