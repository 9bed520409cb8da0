import type { Address, OperationId } from '../../sim/protocol.ts';
import { find } from './by-origin.ts';
import { type Metadata, type Stamp, UNPUBLISHED } from './metadata.ts';

/** What a peer stores of another one. Times are in microseconds, by the holder's clock. */
export interface StoreEntry {
  /** The origin of the metadata. In the store, it is never the holder itself. */
  readonly origin: Address;
  /** The newest version that the holder has. */
  readonly metadata: Metadata;
  /** When the origin made it. Without the trait `ageTravels` as `adoptedAtUs`. */
  readonly bornAtUs: number;
  /** When this version first arrived. The failure detector uses it as the last heartbeat. */
  readonly adoptedAtUs: number;
  /** When this version last arrived. It counts for expiry without `ageTravels` (the zombie). */
  readonly heardAtUs: number;
}

export type DatedMetadata = Pick<StoreEntry, 'metadata' | 'bornAtUs'>;

/** The peer refuses this version of the origin, and older ones. */
export interface DeathCertificate extends Stamp {
  /** By the holder's clock. */
  readonly writtenAtUs: number;
}

export interface Suspicion {
  /** The suspected peer. */
  readonly origin: Address;
  /** When the suspicion began, by the holder's clock. */
  readonly sinceUs: number;
}

/** An update that the peer still spreads: it is infective (Demers et al. 1987, section 1.4). */
export interface HotRumor extends Stamp {
  /** Occasions to lose interest, in a row. Always below k. */
  readonly count: number;
  /** Whether a contact of this cycle needed the rumor. */
  readonly needed: boolean;
  /** Whether a contact of this cycle knew the rumor already. */
  readonly unneeded: boolean;
  /** Whether the peer has spread it for a whole cycle (only for `blind`). */
  readonly spread: boolean;
}

/** A peer's part in push-sum, and what it needs to know when to stop. */
export interface PushSum {
  /** Its share of the sum of all values. The estimate is `sum / weight`. */
  readonly sum: number;
  /** Its share of the sum of all weights; above 0. */
  readonly weight: number;
  /** The estimate at the end of the last round. */
  readonly before: number;
  /** Whether something has arrived since then. */
  readonly hasNews: boolean;
  /** Rounds in a row that did not change the estimate. */
  readonly unchanged: number;
  /** Rounds that it has begun. */
  readonly rounds: number;
}

/** An operation of a client that waits for other peers. */
export interface Quorum {
  /** The client's operation. */
  readonly operation: OperationId;
  /** The peer whose metadata is read or written. */
  readonly about: Address;
  /** The version that is written; null for a read. */
  readonly written: DatedMetadata | null;
  /** Responses that are still missing; at least 1. */
  readonly missing: number;
  /** The peers that have got a request. */
  readonly asked: readonly Address[];
  /** Requests that have neither a response nor a failure yet; at least `missing`. */
  readonly inFlight: number;
}

/**
 * The volatile state of a peer. All lists are sorted by origin, with at most one element for each.
 */
export interface PeerState {
  /** Its own metadata, which no message can change; version −1 until it publishes. */
  readonly own: Metadata;
  /** When it made that version, by its own clock. */
  readonly ownMadeAtUs: number;
  /** True while a full disk keeps it from saving its incarnation. */
  readonly isUnsaved?: boolean;
  /** The files in its folder now, sorted. The next version will name them. */
  readonly folder: readonly string[];
  /** The peers that it may contact; null for all. */
  readonly neighbours: readonly Address[] | null;
  /** How many peers its configuration file lists. Missing until a join has added one. */
  readonly listed?: number;

  /** What it knows of the other peers. */
  readonly store: readonly StoreEntry[];
  /** Empty without the trait `deathCertificates`. */
  readonly certificates: readonly DeathCertificate[];

  /** Origins in the store of which no new version arrived in time. */
  readonly suspects: readonly Suspicion[];
  /** Empty unless the strategy is `rumor`. */
  readonly hot: readonly HotRumor[];
  /** Null if push-sum is off. */
  readonly pushSum: PushSum | null;
  /** The quorum reads and writes that wait for other peers. */
  readonly quorums: readonly Quorum[];
  /** The last quorum write of each origin that it has saved, its own included. Missing if none. */
  readonly copies?: readonly StoreEntry[];

  /** Bytes sent since its start, headers included. Only for the metrics. */
  readonly bytesSent: number;
  /** Messages with metadata received since its start. Only for the metrics. */
  readonly receipts: number;
}

/** What survives a crash: the disk. */
export interface PeerDurable extends Pick<PeerState, 'folder' | 'copies'> {
  readonly incarnation: number;
}

export function toDurable({ folder, own: { incarnation }, copies }: PeerState): PeerDurable {
  return copies === undefined ? { folder, incarnation } : { folder, incarnation, copies };
}

/** The peer's newest version. After a restart that is its last quorum write, until it publishes. */
export function findOwn({ own, ownMadeAtUs, copies = NOTHING }: PeerState): DatedMetadata | undefined {
  return own.version === UNPUBLISHED ? find(copies, own.origin) : { metadata: own, bornAtUs: ownMadeAtUs };
}

export const NOTHING: readonly never[] = [];

/** A peer that knows nothing of the others yet. */
export function firstState(
  own: Metadata,
  folder: readonly string[],
  neighbours: PeerState['neighbours'],
  nowUs: number,
): PeerState {
  return {
    own,
    ownMadeAtUs: nowUs,
    folder,
    neighbours,
    store: NOTHING,
    certificates: NOTHING,
    suspects: NOTHING,
    hot: NOTHING,
    pushSum: null,
    quorums: NOTHING,
    bytesSent: 0,
    receipts: 0,
  };
}
