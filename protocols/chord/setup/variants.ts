import type { Variant } from '../../../sim/protocol.ts';

export type ChordTraits = {
  /**
   * A join or leave changes neighbours and fingers at once, by an update that travels round the
   * ring. Flaw (described): right only for one change at a time; a gap in the ring stops the
   * update.
   */
  readonly eagerMembership: boolean;
  /**
   * A periodic ping finds a dead successor, and the nearest live finger replaces it.
   * Flaw (described): live peers between the two are cut off for ever.
   */
  readonly pingsSuccessor: boolean;
  /** Runs the periodic stabilize and fix_fingers (ToN, section IV-E.2). */
  readonly stabilizes: boolean;
  /** Keeps `successors` entries. With only one (described), adjacent failures can cut the ring. */
  readonly keepsSuccessorList: boolean;
  /** Keeps each key on `replicas` peers. Without it (described), a crash loses the peer's keys. */
  readonly replicates: boolean;
  /**
   * Stabilize takes the successor's predecessor without first asking it for its list. Flaw (paper;
   * Zave, CCR 2012, section 4): a dead peer displaces the last live entry, and the list skips
   * members.
   */
  readonly adoptsUnchecked: boolean;
  /**
   * A joiner starts with a predecessor and its whole list (Zave, TSE, section 4), not one
   * successor.
   */
  readonly joinsWithList: boolean;
  /**
   * A notified peer pings its predecessor, and takes the newcomer if there is no response. Without
   * it (paper), check_predecessor sets a dead predecessor to nil, and then any notify is believed.
   */
  readonly rectifies: boolean;
  /**
   * A list that lost its head is padded with last + 1, to keep its length (Zave, TSE, section 4).
   */
  readonly padsList: boolean;
  /**
   * A peer that waits for a response delays state queries, but not pings. Query and update are
   * atomic.
   */
  readonly delaysQueries: boolean;
  /** Refuses to start with fewer than `successors` + 1 members: the invariant would not hold. */
  readonly startsFromPrincipals: boolean;
  /**
   * With no successor left, takes the nearest finger (ToN, section IV-E.3: node 8 returns node 42).
   */
  readonly fallsBackOnFingers: boolean;
  /**
   * A peer whose list and fingers are all dead joins again. In the papers it is lost, with its
   * keys. Most often it is a newcomer whose only successor dies at once.
   */
  readonly rejoinsWhenIsolated: boolean;
  /**
   * Neighbours take a leaver's pointers (ToN, section IV-E.4). Without it, they only stabilize at
   * once.
   */
  readonly leaverIsBelieved: boolean;
};

const paper: ChordTraits = {
  eagerMembership: false,
  pingsSuccessor: false,
  stabilizes: true,
  keepsSuccessorList: true,
  replicates: true,
  adoptsUnchecked: true,
  joinsWithList: false,
  rectifies: false,
  padsList: false,
  delaysQueries: false,
  startsFromPrincipals: false,
  fallsBackOnFingers: true,
  rejoinsWhenIsolated: true,
  leaverIsBelieved: true,
};

const described: ChordTraits = {
  ...paper,
  eagerMembership: true,
  pingsSuccessor: true,
  stabilizes: false,
  keepsSuccessorList: false,
  replicates: false,
  rejoinsWhenIsolated: false,
};

const correct: ChordTraits = {
  ...paper,
  adoptsUnchecked: false,
  joinsWithList: true,
  rectifies: true,
  padsList: true,
  delaysQueries: true,
  startsFromPrincipals: true,
  fallsBackOnFingers: false,
  rejoinsWhenIsolated: false,
  leaverIsBelieved: false,
};

export const VARIANTS = {
  described: {
    description: 'One successor and a ping to it; joins, leaves and repairs fix neighbours and fingers at once.',
    traits: described,
  },
  paper: {
    description:
      'Stoica et al. 2003: stabilize, notify, fix_fingers, check_predecessor, successor list, replicas (Zave: original).',
    traits: paper,
    fitsTimeouts: true,
  },
  correct: {
    description:
      'Zave: corrected join, stabilize and rectify, from r + 1 members. The inductive invariant holds if failure detection is perfect (no false suspicions).',
    traits: correct,
    fitsTimeouts: true,
  },
} satisfies Record<string, Variant>;

/** What the system does if a trait is true, for a comparison of variants. */
export const TRAIT_TEXTS: Readonly<Record<keyof ChordTraits, string>> = {
  eagerMembership: 'joins and leaves update all tables at once',
  pingsSuccessor: 'nodes ping their successor',
  stabilizes: 'nodes stabilize periodically',
  keepsSuccessorList: 'nodes keep a successor list',
  replicates: 'files are replicated',
  adoptsUnchecked: 'a new successor is adopted without a check',
  joinsWithList: 'a node joins with a whole successor list',
  rectifies: 'a notified node pings its predecessor',
  padsList: 'a short successor list is padded',
  delaysQueries: 'a query and its update are atomic',
  startsFromPrincipals: 'the ring starts with more nodes than a successor list has',
  fallsBackOnFingers: 'a finger replaces the last successor',
  rejoinsWhenIsolated: 'an isolated node joins again',
  leaverIsBelieved: 'a leaving node hands over its pointers',
};
