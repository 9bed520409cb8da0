/** The peers of the start: which of them are on the ring at once, and how the others join. */

import type { Participant, PopulateSetup, ProcessSpec } from '../../../sim/protocol.ts';
import { parseHost } from '../../common/endpoints.ts';
import type { Peer } from '../state.ts';
import { byKey } from '../storage/files.ts';
import type { Boot, ChordTypes } from '../types.ts';
import { type ChordConfig, DEFAULT_NODES } from './config.ts';
import {
  BOOTSTRAPS,
  defaultName,
  distinct,
  freeIdentifier,
  JOINER,
  makeDirectory,
  makePeer,
  type PeerIdentity,
  textToHash,
} from './identities.ts';
import { namedPeers } from './participants.ts';

/** All first members know the same few of them, to join through if they ever lose the ring. */
const WELL_KNOWN = 8;

export function populate(config: ChordConfig, setup: PopulateSetup): readonly ProcessSpec<ChordTypes>[] {
  const identities = assignIdentities(config, setup);
  const boots = makeBoots(config, identities, setup);
  return identities.map(({ name, host }, i) => ({ role: 'peer', name, host, boot: boots[i] }));
}

/**
 * Names and identifiers of all processes of the start; each host has `virtualNodes` identifiers.
 */
function assignIdentities(config: ChordConfig, { nodes, participants, seed }: PopulateSetup): readonly PeerIdentity[] {
  const { ids, virtualNodes } = config;
  const named = namedPeers(participants, virtualNodes);
  const count = ids?.length ?? (named.length || (nodes ?? DEFAULT_NODES) * virtualNodes);
  const taken = new Set<number>(ids ?? named.flatMap(([, { id }]) => id ?? []));
  const identities: PeerIdentity[] = [];
  for (let address = 0; address < count; address++) {
    const defaults = defaultName(config, address);
    const name = named[address]?.[0] ?? defaults.name;
    const id =
      ids?.[address] ?? named[address]?.[1].id ?? freeIdentifier(textToHash(name, config, seed), config, taken);
    taken.add(id);
    const host = named.length === 0 ? defaults.host : hostOf(participants[Math.floor(address / virtualNodes)], config);
    identities.push({ name: ids === null ? name : String(id), host, peer: makePeer(id, address, host, config) });
  }
  return identities;
}

/** With virtual nodes, a peer's own name stands for its host and all its virtual nodes. */
function hostOf({ name, host }: Participant, { virtualNodes, participants }: ChordConfig): string | null {
  return host ?? (virtualNodes === 1 ? parseHost(participants[name]?.address) : name);
}

/** All peers. A staggered start begins with one, or with as many as the invariant needs. */
function defaultInitialMembers(
  independent: readonly PeerIdentity[],
  { start, successors, traits }: ChordConfig,
): readonly PeerIdentity[] {
  if (start === 'ideal') return independent;
  return independent.slice(0, traits.startsFromPrincipals ? successors + 1 : 1);
}

function makeBoots(
  config: ChordConfig,
  identities: readonly PeerIdentity[],
  { random, absent }: PopulateSetup,
): readonly Boot[] {
  const bootstrapOf = ({ name }: PeerIdentity) => config.participants[name]?.via ?? null;
  const pointersOf = ({ name }: PeerIdentity) => config.participants[name]?.pointers ?? null;
  const independent = identities.filter(
    (identity) => bootstrapOf(identity) === null && !absent.has(identity.peer.address),
  );
  const withPointers = identities.filter((identity) => pointersOf(identity) !== null);
  const initialMembers = withPointers.length > 0 ? withPointers : defaultInitialMembers(independent, config);
  const members = initialMembers.map(({ peer }) => peer).sort((a, b) => a.id - b.id);
  const index: number[] = [];
  for (const [i, { address }] of members.entries()) index[address] = i;
  const directories = identities.map(({ name }) => makeDirectory(config, name));
  const wellKnown = random.shuffle(members).slice(0, WELL_KNOWN);
  const placed = distinct(initialMembers.flatMap(({ peer }) => directories[peer.address].shared).sort(byKey));
  const named = new Map(
    identities.filter(({ name }) => name in config.participants).map(({ name, peer }) => [name, peer]),
  );
  const peerNamed = (name: string) => named.get(name) as Peer;
  let joins = 0;
  return identities.map((identity, i) => {
    const { peer: me } = identity;
    const directory = directories[i];
    if (absent.has(me.address)) return { ...JOINER, me, joinAfterUs: null, directory };
    const via = named.get(bootstrapOf(identity) ?? '');
    if (index[i] !== undefined) {
      const given = pointersOf(identity);
      const boot = { ...JOINER, me, members, index: index[i], bootstraps: wellKnown, directory, placed };
      if (given === null) return boot;
      const predecessor = given.predecessor === null ? null : peerNamed(given.predecessor);
      return { ...boot, pointers: { successors: given.successors.map(peerNamed), predecessor } };
    }
    if (via === undefined && (config.start === 'manual' || withPointers.length > 0))
      return { ...JOINER, me, joinAfterUs: null, directory };
    const bootstraps =
      via === undefined ? Array.from({ length: BOOTSTRAPS }, () => identities[random.int(i)].peer) : [via];
    joins++;
    return { ...JOINER, me, bootstraps, joinAfterUs: joins * config.joinEveryUs, directory };
  });
}
