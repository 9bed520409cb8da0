/** The judge's state: an immutable value. */

import type { Address } from '../../../sim/protocol.ts';
import { NO_RESTARTS } from '../../common/durability.ts';
import { NO_DURATIONS } from '../../common/durations.ts';
import { NO_SEARCHES } from '../../common/searches.ts';
import { EMPTY_TIMELINE } from '../../common/timeline.ts';
import type { Trie } from '../../common/trie.ts';
import { NO_STRANDINGS } from '../../common/victims.ts';

export type JudgeState = Readonly<typeof EMPTY_JUDGE_STATE>;

export const EMPTY_JUDGE_STATE = {
  ...NO_RESTARTS,
  ...NO_SEARCHES,
  ...NO_STRANDINGS,
  /** Sources are locations, keys are resource ids, holders are nodes. */
  timeline: EMPTY_TIMELINE,
  /** By node: its supernode. */
  homes: null as Trie<Home>,
  /** By dead node: when it died. */
  deadSinceUs: null as Trie<number>,
  /** Dead nodes that a live supernode still has registered, the oldest first. */
  ghosts: [] as readonly Ghost[],
  /** Times from a node's death to its removal from an index. */
  detection: NO_DURATIONS,
  /** Live nodes that were removed as dead. */
  falseRemovals: 0,
  /** Nodes that were removed before they had missed `strikes` checks in a row. */
  earlyRemovals: [] as readonly Address[],
  /** By supernode and node: the health checks that have failed in a row. */
  misses: null as Trie<Trie<number>>,
  /** Searches that found a resource through the multicast group. */
  foundByGroup: 0,
  /** The last datagrams that supernodes sent to the group, the newest last. */
  datagrams: [] as readonly SentDatagram[],
};

export interface Home {
  readonly supernode: Address;
  /** Since when it is live and registered, even if forgotten there; null for never. */
  readonly sinceUs: number | null;
}

export interface Ghost {
  readonly node: Address;
  readonly supernode: Address;
  readonly sinceUs: number;
}

export interface SentDatagram {
  readonly atUs: number;
  readonly from: Address;
  readonly text: string;
}

/** The operations that search for resources. */
export const SEARCHES: readonly string[] = ['find', 'findMany', 'search', 'searchMany'];
