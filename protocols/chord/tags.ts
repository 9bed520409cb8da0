/** The tags of requests. A tag holds the variables of the caller until the response comes, and is never sent. */
import type { Address, OfKind, RequestId } from '../../sim/protocol.ts';
import type { Request } from './messages.ts';
import type { DeferredGoal, Lookup, LookupResult, Peer, SharedFile } from './state.ts';

/**
 * What a peer attaches to its request, and gets back with the response. Each kind has a handler.
 */
export type Tag =
  /** An iterative lookup in progress. It is kept here, and not in the state. */
  | { readonly kind: 'search'; readonly lookup: Lookup; readonly asked: Peer }
  /** Is the peer that this lookup has found alive? */
  | { readonly kind: 'verify'; readonly found: LookupResult }
  /** @property round part of a periodic round, which goes on to the list; false: a single step. */
  | { readonly kind: 'stabilize'; readonly head: Peer; readonly round: boolean }
  /** Stabilize, second query (correct): is the candidate alive, and what is its list? */
  | { readonly kind: 'adopt'; readonly head: Peer; readonly candidate: Peer }
  /** A head that did not respond to a state query in time: is it dead, or only slow? */
  | { readonly kind: 'probe'; readonly head: Peer }
  /** refresh: one. The entry after `of` in the list. */
  | { readonly kind: 'entry'; readonly of: Peer }
  /**
   * @property round a head that does not respond is dropped, and the round goes on with the next.
   */
  | { readonly kind: 'reconcile'; readonly head: Peer; readonly round: boolean }
  | { readonly kind: 'update'; readonly head: Peer }
  | { readonly kind: 'checkPredecessor'; readonly predecessor: Peer }
  | { readonly kind: 'rectify'; readonly predecessor: Peer; readonly newcomer: Peer }
  | { readonly kind: 'copyFingers' }
  | { readonly kind: 'joinAt'; readonly predecessor: Peer; readonly attempt: number }
  | { readonly kind: 'insert'; readonly successor: Peer; readonly attempt: number }
  | { readonly kind: 'tell'; readonly to: Peer }
  | { readonly kind: 'pingSuccessor'; readonly successor: Peer }
  /** Looking for a live finger in place of a dead successor. */
  | { readonly kind: 'seekSuccessor'; readonly gone: Peer; readonly tried: Peer; readonly next: readonly Peer[] }
  | { readonly kind: 'takeKeys'; readonly from: Peer }
  | StoreTag
  | ({ readonly kind: 'fetch'; readonly from: Peer } & FetchProgress)
  /** @property drop copies that this peer can drop once their owner has them. */
  | { readonly kind: 'compare'; readonly to: Peer; readonly drop: readonly SharedFile[] }
  /** Is the peer alive that an isolated peer would take as its successor? */
  | { readonly kind: 'checkBootstrap'; readonly bootstrap: Peer; readonly attempt: number }
  /** Whether a peer that has been silent for long responds again. */
  | { readonly kind: 'checkSuspect'; readonly silent: Peer; readonly attempt: number }
  /** A leaver exits once it has notified its neighbours, one after the other. */
  | { readonly kind: 'farewell'; readonly next: readonly LeaveNotice[] };

/** The tags of `store` requests. @property transfer the number of a bulk transfer. */
export type StoreTag = StorePurpose & { readonly transfer?: number };

type StorePurpose =
  /** @property redirects how many more neighbours may be named in place of the peer `at`. */
  | { readonly kind: 'store'; readonly found: StoreLookup; readonly at: Peer; readonly redirects: number }
  | (Waiter & { readonly copying: Copying })
  | { readonly kind: 'restore'; readonly to: Peer; readonly drop: readonly SharedFile[] }
  /** @property next the peers to ask if none of the `tried` peers takes the files. */
  | { readonly kind: 'handOver'; readonly next: readonly Peer[]; readonly tried: readonly Address[] };

/** Who waits for the replicas of a file. */
export type Waiter =
  /** The peer's own upload, if it is the owner itself. */
  | { readonly kind: 'storeCopies'; readonly found: StoreLookup }
  /** The request of another peer. */
  | { readonly kind: 'chain'; readonly request: RequestId };

/** The progress of a peer that makes replicas. */
export type Copying = {
  readonly files: readonly SharedFile[];
  /** How many peers should have the files, and how many have them so far; both include this peer. */
  readonly copies: number;
  readonly holders: number;
  /** The peers that it has not asked yet, in order of preference. */
  readonly rest: readonly Peer[];
  /** The files came over a slow link, so the next one may be slow too. */
  readonly isSlow?: true;
} & (
  | /** One successor gets the files and passes them on. Only the owner has a `dueUs`. */
  { readonly kind: 'chain'; readonly first: Address; readonly dueUs: number | null }
  /** The peer sends each copy itself, and acknowledges at `dueUs` at the latest. */
  | { readonly kind: 'direct'; readonly dueUs: number }
);

/**
 * After a time-out of these requests, the peer notes that it declared the receiver failed. A dead
 * successor is noted where it is dropped.
 */
export const DECIDES_DEATH: ReadonlySet<Tag['kind']> = new Set([
  'search',
  'verify',
  'entry',
  'checkPredecessor',
  'rectify',
  'seekSuccessor',
  'store',
  'fetch',
  'handOver',
]);

/** The lookup result for a file that is to be stored, or fetched. */
export type StoreLookup = LookupResult<OfKind<DeferredGoal, 'upload' | 'publish'>>;

export type FetchLookup = LookupResult<OfKind<DeferredGoal, 'download'>>;

/** A download in progress. */
export interface FetchProgress {
  readonly found: FetchLookup;
  readonly tried: readonly Address[];
  readonly redirects: number;
  /** Whether a peer that was asked did not respond. */
  readonly silent: boolean;
}

export interface LeaveNotice {
  readonly to: Peer;
  readonly message: Request;
}
