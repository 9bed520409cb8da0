import type { Variant } from '../../../sim/protocol.ts';

/** How the variants differ. Machines ask for traits, never for the variant's name. */
const DESCRIBED = {
  /**
   * A peer whose superpeer is gone registers with another one. Without this it shuts down: one
   * crash of a superpeer takes all its peers and their files along.
   */
  rehomes: false,
  /** Superpeers ping their peers too. Without this a crashed peer stays in the index for ever. */
  pingsPeers: false,
  /**
   * A superpeer asks all others at once. Without this searches are slow: it asks one after the
   * other, and waits a full time-out for each that has just died. The setting `forward` overrides
   * this trait.
   */
  asksAtOnce: false,
  /** A search ends at a deadline, even if some superpeers have not responded. */
  keepsDeadline: false,
  /**
   * The response "not found" says whether all superpeers have responded. Without this a partition
   * looks like a file that does not exist.
   */
  marksIncomplete: false,
  /**
   * A search that a superpeer passes on has a mark: its number, and how often it may still be
   * passed on (`ttl`). Without this the other superpeer takes it for a new search and passes it on
   * too, so the superpeers ask each other for ever for a file that no peer has.
   */
  marksSearches: true,
  /** Superpeers ignore older registrations that arrive late. (Not a flaw of the original.) */
  ordersRegistrations: false,
  /**
   * A peer changes to another superpeer only when the old one cannot have it registered any more:
   * it refuses connections, or it has had enough time to remove the peer. After a restart a peer
   * returns to its old superpeer. Without this a peer may be registered with two superpeers after a
   * partition or a crash. (Not a flaw of the original.)
   */
  waitsOutRegistration: false,
  /**
   * A download uses a random holder, concurrent uploads go to different peers, and both try another
   * peer after a failure. Without this one peer gets all transfers, even if it fails them.
   */
  spreadsTransfers: false,
};

export type SuperpeerTraits = Readonly<typeof DESCRIBED>;

export const VARIANTS = {
  described: {
    description:
      'As described, with four design flaws: peers shut down with their superpeer, dead peers stay in the index, slow searches, undetected partitions.',
    traits: DESCRIBED,
  },
  hardened: {
    description:
      'Peers fail over to another superpeer, and superpeers ping their peers. Searches are parallel, have a deadline, and report partial results as incomplete.',
    traits: {
      rehomes: true,
      pingsPeers: true,
      asksAtOnce: true,
      keepsDeadline: true,
      marksIncomplete: true,
      marksSearches: true,
      ordersRegistrations: true,
      waitsOutRegistration: true,
      spreadsTransfers: true,
    } satisfies SuperpeerTraits,
    fitsTimeouts: true,
  },
} satisfies Record<string, Variant>;

/** What the system does if a trait is true, for a comparison of variants. */
export const TRAIT_TEXTS: Readonly<Record<keyof SuperpeerTraits, string>> = {
  rehomes: 'a client whose superpeer dies moves to another, and does not shut down',
  pingsPeers: 'superpeers ping their peers',
  asksAtOnce: 'searches are parallel',
  keepsDeadline: 'searches have a deadline',
  marksIncomplete: 'an incomplete search says so',
  marksSearches: 'forwarded searches do not loop',
  ordersRegistrations: 'outdated registrations are ignored',
  waitsOutRegistration: 'no peer registers with two superpeers',
  spreadsTransfers: 'a failed transfer tries another peer',
};
