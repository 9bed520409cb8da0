import type { Variant } from '../../../sim/protocol.ts';

/** How the variants differ. Machines ask for traits, never for the variant's name. */
const DESCRIBED = {
  /** The response "found" (21) has the resource id. Without it (flaw 1) two responses may cross. */
  answersEchoId: false,
  /** A query without a response is sent again. Without this (flaw 2) one loss is a "not found". */
  retriesQueries: false,
  /**
   * A node tries a location before it responds to its client. If the location does not serve the
   * file, the node reports it and tries the next one; supernodes respond with several locations.
   * Without this (flaw 3) clients get locations of nodes that have crashed.
   */
  verifiesLocations: false,
  /**
   * A node registers again when its supernode has forgotten it. It notices that by missing health
   * checks, or by the response "unknown node". Without this (flaw 4) the index of a supernode stays
   * empty after a restart.
   */
  reregisters: false,
  /** A node changes to another supernode when its own one does not respond (flaw 5). */
  failsOver: false,
  /**
   * The index has all locations of a resource. Without this (flaw 6) it has one: that of the node
   * that registered last. When this node dies, the resource is lost, although other live nodes have
   * it.
   */
  keepsAllLocations: true,
  /**
   * A registration has a version, and a supernode ignores an older one that arrives late. Without
   * this a slow registration undoes a newer one. (Not a flaw of the original.)
   */
  ordersRegistrations: false,
  /**
   * A search ends before its deadline when all other supernodes have sent a 22. But a 22 does not
   * say which search it is for: it may belong to an earlier search for the same id, and be
   * outdated. So the hardened variant waits for the deadline. (Not a flaw of the original.)
   */
  trustsDenials: true,
};

export type SupernodeTraits = Readonly<typeof DESCRIBED>;

export const VARIANTS = {
  described: {
    description:
      'As described, with five design flaws: crossed responses, lost datagrams, dead locations, forgotten nodes, no failover.',
    traits: DESCRIBED,
  },
  hardened: {
    description:
      'Responses carry the request id, queries are retransmitted, and nodes verify locations, register again, and fail over to another supernode.',
    traits: {
      answersEchoId: true,
      retriesQueries: true,
      verifiesLocations: true,
      reregisters: true,
      failsOver: true,
      keepsAllLocations: true,
      ordersRegistrations: true,
      trustsDenials: false,
    } satisfies SupernodeTraits,
    fitsTimeouts: true,
  },
} satisfies Record<string, Variant>;

/** What the system does if a trait is true, for a comparison of variants. */
export const TRAIT_TEXTS: Readonly<Record<keyof SupernodeTraits, string>> = {
  answersEchoId: 'responses name their file',
  retriesQueries: 'queries are retransmitted',
  verifiesLocations: 'nodes verify a location',
  reregisters: 'forgotten nodes register again',
  failsOver: 'nodes fail over to another supernode',
  keepsAllLocations: 'the index has all locations of a file',
  ordersRegistrations: 'outdated registrations are ignored',
  trustsDenials: 'a search ends when all supernodes say "not found"',
};
