/** The state of a peer, and its messages. */
import type { Address, Context, MessageTable, OperationId, ProtocolTypes } from 'peerscope/protocol';

export interface KademliaTypes extends ProtocolTypes {
  Config: Config;
  /** The peer to join through; null for the first one. */
  Boot: { readonly bootstrap: Address | null };
  State: State;
  Message: Message;
  /** `refresh` of null looks for the peer's own identifier: this is how it joins. */
  Timer:
    | { readonly kind: 'refresh'; readonly bucket: number | null }
    | { readonly kind: 'republish'; readonly key: string };
  Operation: Store | Find;
  Outcome: Outcome;
  /** Tells the judge what it may expect from now on. */
  Note: StoredOutcome;
  Tag: Tag;
}

export type PeerContext = Context<KademliaTypes>;

export interface Config {
  readonly nodes: number;
  /** k in the paper: the size of a bucket, and the number of peers that store a value. */
  readonly copies: number;
  /** α in the paper: the requests that a lookup has under way. */
  readonly parallel: number;
  readonly timeout: number;
  readonly refresh: number;
  readonly republish: number;
  /** Whether a peer that does not answer stays in its bucket until another one needs the place. */
  readonly keepsSilent: boolean;
}

export interface State {
  readonly buckets: Buckets;
  readonly values: Readonly<Record<string, string>>;
  readonly lookups: readonly Lookup[];
  /** The number of the next lookup. */
  readonly next: number;
}

/** One list for each distance, least recently seen first. */
export type Buckets = readonly (readonly Contact[])[];

export interface Contact {
  readonly peer: Address;
  /** It did not answer the last request. */
  readonly silent: boolean;
}

export interface Lookup {
  readonly number: number;
  readonly goal: Goal;
  readonly target: number;
  /** Closest to the target first. */
  readonly candidates: readonly Candidate[];
}

export interface Candidate {
  readonly peer: Address;
  readonly status: 'new' | 'asked' | 'answered' | 'failed';
  /** The number of peers that had to answer, one after the other, before this one was known. */
  readonly hops: number;
}

/** What a lookup is for. A peer that republishes a value has no operation. */
export type Goal =
  | { readonly kind: 'refresh' }
  | (Store & { readonly operation: OperationId | null })
  | (Find & { readonly operation: OperationId });

export type Store = { readonly kind: 'store'; readonly key: string; readonly value: string };
export type Find = { readonly kind: 'find'; readonly key: string };

export type Message =
  | { readonly kind: 'ping' | 'pong' }
  | { readonly kind: 'findNode'; readonly target: number }
  | { readonly kind: 'findValue'; readonly key: string }
  | { readonly kind: 'closest'; readonly peers: readonly Address[] }
  | { readonly kind: 'value'; readonly value: string }
  | Store;

/** What a request is for. */
export type Tag =
  | { readonly kind: 'lookup'; readonly number: number }
  /** Is the oldest peer of a full bucket still there? If not, the newcomer gets its place. */
  | { readonly kind: 'ping'; readonly newcomer: Address }
  /** The closest peer confirms the client's operation. */
  | {
      readonly kind: 'store';
      readonly confirms: { readonly operation: OperationId; readonly outcome: StoredOutcome } | null;
    };

/** How many peers a lookup asked, and how many of them one after the other. */
export interface LookupCost {
  readonly hops: number;
  readonly asked: number;
}

export interface StoredOutcome extends LookupCost {
  readonly kind: 'stored';
  readonly key: string;
  readonly value: string;
  /** Closest first. */
  readonly holders: readonly Address[];
}

export type Outcome =
  | StoredOutcome
  | (LookupCost & { readonly kind: 'found'; readonly value: string })
  | (LookupCost & { readonly kind: 'notFound' })
  | { readonly kind: 'notStored' };

export const messages: MessageTable<Message> = {
  ping: { purpose: 'maintenance', bytes: 60 },
  pong: { purpose: 'maintenance', bytes: 60 },
  findNode: { purpose: 'lookups', bytes: 80, text: ({ target }) => `who is close to ${target.toString(16)}?` },
  findValue: { purpose: 'lookups', bytes: 80, text: ({ key }) => `where is ${key}?` },
  closest: {
    purpose: 'lookups',
    bytes: ({ peers }) => 60 + 26 * peers.length,
    text: ({ peers }, nameOf) => `closest: ${peers.map(nameOf).join(', ')}`,
  },
  value: { purpose: 'values', bytes: 100, text: ({ value }) => value },
  store: { purpose: 'values', bytes: 120, text: ({ key, value }) => `store ${key}: ${value}` },
};
