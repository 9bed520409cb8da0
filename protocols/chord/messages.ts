/**
 * What Chord peers send each other. Lookups for maintenance have their own kinds (`findFinger`,
 * `nextFingerHop`) with the same fields, so that reports can count them separately.
 *
 * To add a message, add it to `Datagram`, `Request` or `Reply` and to `MESSAGES`, and write its
 * handler. A request also needs a `Tag` in `tags.ts`, which selects the handler of its response. The
 * compiler names what is missing.
 */
import {
  type Address,
  counted,
  type Kinded,
  type MessageKind,
  type MessageTable,
  type NameOf,
  type OfKind,
} from '../../sim/protocol.ts';
import type { JudgeState } from './judge/state.ts';
import { nameCopy, nameFiles } from './judge/versions.ts';
import { isKnown, type LookupTrace, type Peer, type SharedFile } from './state.ts';

/** Recursive lookup: pass it on towards the key. */
export interface FindSuccessor {
  readonly kind: 'findSuccessor' | 'findFinger';
  readonly key: number;
  /** The peer that gets the response. */
  readonly initiator: Peer;
  /** The initiator's number for this lookup. */
  readonly lookup: number;
  /** Forwardings so far, this one included. */
  readonly hops: number;
  /**
   * The key's predecessor, which found that the receiver is the result (answerFrom: successor);
   * else null.
   */
  readonly predecessor: Peer | null;
  readonly trail: LookupTrace | null;
}

/** The response to a recursive lookup, straight to the initiator; see `Found`. */
export interface SuccessorFound {
  readonly kind: 'successorFound' | 'fingerFound';
  readonly lookup: number;
  readonly owner: Peer;
  readonly predecessor: Peer;
  readonly candidates: readonly Peer[];
  readonly hops: number;
  readonly trail: LookupTrace | null;
}

/**
 * "I am leaving", to both neighbours. A request with the trait leaverIsBelieved, else a datagram.
 */
export interface LeaveMessage {
  readonly kind: 'leaving';
  readonly peer: Peer;
  readonly predecessor: Peer | null;
  readonly successors: readonly Peer[];
}

export type Datagram =
  | FindSuccessor
  | SuccessorFound
  /** "I might be your predecessor." */
  | { readonly kind: 'notify'; readonly peer: Peer }
  /** "My predecessor is another one now; it might be your successor" (ToN, section V-A). */
  | { readonly kind: 'newPredecessor'; readonly peer: Peer }
  | LeaveMessage
  /** A newcomer has taken these over. */
  | { readonly kind: 'keysTaken'; readonly peer: Peer; readonly files: readonly SharedFile[] };

/** Iterative lookup: which peer is next? */
export interface NextHop {
  readonly kind: 'nextHop' | 'nextFingerHop';
  readonly key: number;
  /** Peers that did not respond in this lookup. */
  readonly avoid: readonly Address[];
  /** One of them that the receiver named and should drop from its tables, or NO_PROCESS. */
  readonly dead: Address;
  readonly initiator: Peer;
  readonly trail: LookupTrace | null;
}

/**
 * Travels round the ring, so that every peer corrects its fingers. Acknowledged before it is passed on.
 */
export interface RingUpdate {
  readonly kind: 'ringUpdate';
  /** Where it began and ends. */
  readonly origin: Peer;
  readonly joined: Peer | null;
  readonly gone: Peer | null;
  /** The peer that replaces the one that is gone. */
  readonly heir: Peer | null;
}

/** Part of each message that carries whole files, and not only their names. */
export interface WithContents {
  /** The size of their contents, which `withContents` adds when the message is sent. */
  readonly contentBytes?: number;
}

/** Keep these files. Acknowledged when they have arrived and the copies behind are made. */
export interface Store extends WithContents {
  readonly kind: 'store';
  readonly files: readonly SharedFile[];
  /** On how many peers, this one included, going on from successor to successor. */
  readonly copies: number;
  /** The peer that holds the first of them; a chain that comes back to it ends. */
  readonly first: Address;
  /**
   * True: a receiver that is not responsible names a peer that might be. False (copies,
   * hand-overs): it takes them.
   */
  readonly forOwner: boolean;
  /** The receiver has the contents already, which came slowly. The sender now waits `transferTimeout` for each copy. */
  readonly wasSent?: true;
  /** A client's upload: it replaces any version that the receiver has. */
  readonly replaces?: boolean;
  /** The sender is leaving. */
  readonly isHandOver?: boolean;
}

export type Request =
  | NextHop
  /** State query: who are your predecessor and your successors? */
  | { readonly kind: 'getNeighbours' }
  /** A newcomer to its successor: what are your fingers? */
  | { readonly kind: 'getFingers' }
  /** Are you alive? */
  | { readonly kind: 'ping' }
  | LeaveMessage
  /** Eager: a newcomer asks its successor to be put before it. */
  | { readonly kind: 'insert'; readonly peer: Peer }
  /** Eager: "this is your successor (predecessor) now." */
  | { readonly kind: 'setSuccessor' | 'setPredecessor'; readonly peer: Peer }
  | RingUpdate
  /** A newcomer to its successor: hand over the keys that are no longer yours. */
  | { readonly kind: 'takeKeys'; readonly peer: Peer; readonly bytes?: number }
  | Store
  /** Give me that file. */
  | { readonly kind: 'fetch'; readonly key: number; readonly name: string; readonly bytes?: number }
  /** Which of these do you lack? Between an owner and the peers that keep its copies. */
  | { readonly kind: 'compare'; readonly files: readonly SharedFile[] };

export interface Neighbours {
  readonly kind: 'neighbours';
  readonly predecessor: Peer | null;
  readonly successors: readonly Peer[];
}

/** Responses with files: they take time to send. */
export type Transfer =
  | ({ readonly kind: 'keys'; readonly files: readonly SharedFile[] } & WithContents)
  | ({ readonly kind: 'file'; readonly file: SharedFile } & WithContents);

export type Reply =
  | {
      readonly kind: 'nextHopIs' | 'nextFingerHopIs';
      /**
       * True: `peer` is the key's successor. False: it is the closest preceding peer that the
       * responder knows.
       */
      readonly final: boolean;
      /** Null: the responder knows no (other) peer. */
      readonly peer: Peer | null;
      /** If final: the responder's successor list, for the peers that come after the owner. */
      readonly candidates: readonly Peer[];
    }
  | Neighbours
  | { readonly kind: 'fingers'; readonly fingers: readonly (Peer | null)[] }
  | { readonly kind: 'pong' }
  | { readonly kind: 'acknowledged' }
  /** The response of a process that is no member (any more, or yet): the asker treats it as dead. */
  | { readonly kind: 'notMember' }
  /** @property predecessor the newcomer's. */
  | { readonly kind: 'inserted'; readonly predecessor: Peer }
  | Transfer
  /** @property holders how many peers have it now, the responder included. */
  | { readonly kind: 'stored'; readonly holders: number }
  | { readonly kind: 'noFile' }
  /** "The transfer will take long: ask again with these `bytes`." */
  | { readonly kind: 'size'; readonly bytes: number }
  /** "I accept no more files: try my successors." */
  | { readonly kind: 'isLeaving'; readonly successors: readonly Peer[] }
  /** "Not with me: the key lies before my predecessor." */
  | { readonly kind: 'elsewhere'; readonly peer: Peer }
  /**
   * @property keep whether the asker is one of those that should keep copies of the responder's
   * keys.
   */
  | { readonly kind: 'missing'; readonly files: readonly SharedFile[]; readonly keep: boolean };

export type Message = Datagram | Request | Reply;

// Texts

/** `ana (187)`; only the identifier if that is the name too. */
export function peerText(peer: Peer | null, nameOf: NameOf): string {
  if (peer === null) return 'nil';
  const id = String(peer.id);
  const name = isKnown(peer) ? nameOf(peer.address) : id;
  return name === id ? id : `${name} (${id})`;
}

export function listText(peers: readonly Peer[], nameOf: NameOf, separator = ' '): string {
  return peers.map((peer) => peerText(peer, nameOf)).join(separator);
}

// Sizes on the wire, in bytes.

/** Addresses, ports and lengths of a packet, and the message's kind. */
const HEADER = 28 + 1;
/** Identifier (20, a whole SHA-1), address (4) and port (2). */
const PEER = 26;
const KEY = 20;
/** A file's key, name and size. */
const FILE = 64;
const NUMBER = 4;

// Entries that several messages share

type Purpose = 'lookups' | 'maintenance' | 'files';

/** Nothing but the kind, which is also the text. */
const plain = (purpose: Purpose): MessageKind<Kinded> => ({ purpose, bytes: HEADER + NUMBER });

const peerMessage = (purpose: Purpose): MessageKind<Kinded & { readonly peer: Peer }> => ({
  purpose,
  bytes: HEADER + PEER,
  text: ({ kind, peer }, nameOf) => `${kind} ${peerText(peer, nameOf)}`,
});

const filesMessage = (
  purpose: Purpose,
): MessageKind<Kinded & WithContents & { readonly files: readonly SharedFile[] }> => ({
  purpose,
  bytes: ({ files, contentBytes = 0 }) => HEADER + FILE * files.length + 8 + contentBytes,
  text: ({ kind, files }, _nameOf, judged?: JudgeState) => `${kind} ${nameFiles(files, judged)}`,
});

const findMessage = (purpose: Purpose): MessageKind<FindSuccessor> => ({
  purpose,
  bytes: HEADER + KEY + PEER + 8,
  text: ({ kind, key, initiator, hops, predecessor }, nameOf) =>
    `${kind} ${key} for ${peerText(initiator, nameOf)}${predecessor === null ? `, hop ${hops}` : ': you are the successor'}`,
});

const foundMessage = (purpose: Purpose): MessageKind<SuccessorFound> => ({
  purpose,
  bytes: ({ candidates }) => HEADER + 8 + PEER * (2 + candidates.length),
  text: ({ kind, owner, hops }, nameOf) => `${kind} ${peerText(owner, nameOf)}, ${counted(hops, 'hop')}`,
});

const nextHop = (purpose: Purpose): MessageKind<NextHop> => ({
  purpose,
  bytes: ({ avoid }) => HEADER + KEY + 6 * avoid.length + 6,
  text: ({ kind, key, avoid }) => `${kind} to ${key}?${avoid.length === 0 ? '' : ` (${avoid.length} to avoid)`}`,
});

const nextHopIs = (purpose: Purpose): MessageKind<OfKind<Reply, 'nextHopIs'>> => ({
  purpose,
  bytes: ({ candidates }) => HEADER + 1 + PEER * (1 + candidates.length),
  text: ({ final, peer }, nameOf) =>
    peer === null ? 'knows no next hop' : `${final ? 'the successor is' : 'next is'} ${peerText(peer, nameOf)}`,
});

/** `maintenance` keeps ring, fingers and copies right; the others serve clients. */
export const MESSAGES: MessageTable<Message> = {
  findSuccessor: findMessage('lookups'),
  successorFound: foundMessage('lookups'),
  nextHop: nextHop('lookups'),
  nextHopIs: nextHopIs('lookups'),
  notMember: { ...plain('lookups'), isRefusal: true },

  findFinger: findMessage('maintenance'),
  fingerFound: foundMessage('maintenance'),
  nextFingerHop: nextHop('maintenance'),
  nextFingerHopIs: nextHopIs('maintenance'),
  getNeighbours: plain('maintenance'),
  neighbours: {
    purpose: 'maintenance',
    bytes: ({ successors }) => HEADER + PEER * (1 + successors.length),
    text: ({ predecessor, successors }, nameOf) =>
      `neighbours: predecessor ${peerText(predecessor, nameOf)}, successors [${listText(successors, nameOf)}]`,
  },
  getFingers: plain('maintenance'),
  fingers: { purpose: 'maintenance', bytes: ({ fingers }) => HEADER + PEER * fingers.length, text: () => 'fingers' },
  notify: peerMessage('maintenance'),
  newPredecessor: peerMessage('maintenance'),
  ping: plain('maintenance'),
  pong: plain('maintenance'),
  leaving: { ...peerMessage('maintenance'), bytes: ({ successors }) => HEADER + PEER * (2 + successors.length) },
  insert: peerMessage('maintenance'),
  inserted: {
    purpose: 'maintenance',
    bytes: HEADER + PEER,
    text: ({ predecessor }, nameOf) => `inserted after ${peerText(predecessor, nameOf)}`,
  },
  setSuccessor: peerMessage('maintenance'),
  setPredecessor: peerMessage('maintenance'),
  ringUpdate: {
    purpose: 'maintenance',
    bytes: HEADER + 4 * PEER,
    text: ({ joined, gone, heir }, nameOf) =>
      `ringUpdate ${joined === null ? `${peerText(gone, nameOf)} → ${peerText(heir, nameOf)}` : `+ ${peerText(joined, nameOf)}`}`,
  },
  acknowledged: plain('maintenance'),
  takeKeys: peerMessage('maintenance'),
  keys: filesMessage('maintenance'),
  keysTaken: filesMessage('maintenance'),
  compare: filesMessage('maintenance'),
  missing: filesMessage('maintenance'),

  store: {
    ...filesMessage('files'),
    text: ({ files, copies }, _nameOf, judged?: JudgeState) =>
      `store ${nameFiles(files, judged)}, ${counted(copies, 'copy', 'copies')}`,
  },
  stored: { purpose: 'files', bytes: HEADER + NUMBER, text: ({ holders }) => `stored on ${counted(holders, 'peer')}` },
  fetch: { purpose: 'files', bytes: HEADER + FILE, text: ({ name }) => `fetch ${name}` },
  file: {
    purpose: 'files',
    bytes: ({ contentBytes = 0 }) => HEADER + FILE + contentBytes,
    text: ({ file }, _nameOf, judged?: JudgeState) => `file ${nameCopy(file, judged)}`,
  },
  noFile: { ...plain('files'), isRefusal: true },
  size: { purpose: 'files', bytes: HEADER + 8, text: ({ bytes }) => `size: ${counted(bytes, 'byte')}` },
  isLeaving: {
    purpose: 'files',
    isRefusal: true,
    bytes: ({ successors }) => HEADER + PEER * successors.length,
    text: () => 'is leaving',
  },
  elsewhere: { ...peerMessage('files'), isRefusal: true },
};
