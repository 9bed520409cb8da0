import type { Variant } from '../../../sim/protocol.ts';

/** How the variants differ. Machines ask for traits, never for the variant's name. */
const DESCRIBED = {
  /**
   * Metadata carries its age, the time since its origin made it, and expires by this age. Without
   * it (the zombie) any receipt of the same version refreshes an entry. So two peers that
   * forward a dead peer's metadata to each other keep it for ever.
   */
  ageTravels: false,
  /**
   * A peer counts its starts in an incarnation number, which ranks above the version. Without it
   * (the mute restart) a peer that restarts counts its versions from 0 again, and the
   * others ignore it until it catches up.
   */
  incarnations: false,
  /**
   * A peer keeps a death certificate of what has expired (Demers et al. 1987, section 2), and for
   * some time refuses that version and older ones. Without it (the flicker) it learns
   * expired metadata again from a peer that has not deleted it yet.
   */
  deathCertificates: false,
  /**
   * A result shows the age of the metadata that it uses, and never uses metadata older than
   * `maxAge`. Without it (stale names) a peer behind a partition goes on giving results from old
   * metadata, and its clients cannot tell.
   */
  answersBoundAge: false,
  /**
   * The default strategy is push-pull anti-entropy, which exchanges all metadata at once. Without it
   * (slow forwarding) a peer forwards one entry at a time, so among more than about 20 peers metadata
   * expires faster than it spreads. The setting `strategy` overrides this trait.
   */
  exchangesDigests: false,
};

export type GossipTraits = Readonly<typeof DESCRIBED>;

export const VARIANTS = {
  described: {
    description: 'As described, with four design flaws: zombies, mute restarts, flickering, stale names.',
    traits: DESCRIBED,
  },
  hardened: {
    description:
      'Metadata spreads by push-pull and carries its age, incarnation numbers rank above versions, death certificates block expired metadata, and results have bounded staleness.',
    traits: {
      ageTravels: true,
      incarnations: true,
      deathCertificates: true,
      answersBoundAge: true,
      exchangesDigests: true,
    } satisfies GossipTraits,
  },
} satisfies Readonly<Record<string, Variant>>;

/** What the system does if a trait is true, for a comparison of variants. */
export const TRAIT_TEXTS: Readonly<Record<keyof GossipTraits, string>> = {
  ageTravels: 'metadata expires by its age at the origin',
  incarnations: 'peers have incarnation numbers',
  deathCertificates: 'expired metadata leaves a death certificate',
  answersBoundAge: 'results use no old metadata',
  exchangesDigests: 'the default strategy is push-pull',
};
