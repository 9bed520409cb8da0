/** Which peers may fail without breaking the assumptions of Zave's proof. */

import type { Address, ProcessView } from '../../../sim/protocol.ts';
import { liveProcesses } from '../../common/world.ts';
import { extendedList, findPrincipals, liveMembers } from '../judge/ground-truth.ts';
import type { Peer } from '../state.ts';
import { listBehind } from '../tables.ts';
import type { ChordTypes, ChordWorld } from '../types.ts';

/**
 * The environment's failure guard (Zave, TSE, section 5): without this peer every other member must
 * still have a live entry, and there must be more than r principals. A peer that is no member may
 * always fail.
 *
 * In the proof a query and the update that follows it are one step. Here a response takes time, so
 * a list that is in flight counts like one that a peer has: the peer will adopt it as it is.
 */
export function mayFail(world: ChordWorld, address: Address): boolean {
  const members = liveMembers(world);
  const others = members.filter((peer) => peer.address !== address);
  if (others.length === members.length) return true;
  const staying = others.filter((peer) => !isLeaving(world.process(peer.address)));
  const live = new Set(staying.map((peer) => peer.address));
  if (strandsNewcomer(address, live, world)) return false;
  const held = others.map((peer) => extendedList(world.process(peer.address).state));
  const lists = [...held, ...listsInFlight(world, address)];
  const haveLiveEntry = lists.every(([, ...successors]) => successors.some((peer) => live.has(peer.address)));
  return haveLiveEntry && findPrincipals(staying, lists).length > world.config.successors;
}

/** The proof lets a peer join through any member. Here it knows only its bootstrap peers, and needs one of them. */
function strandsNewcomer(failing: Address, live: ReadonlySet<Address>, world: ChordWorld) {
  const contacts = liveProcesses(world).flatMap(({ state, boot }) =>
    state.phase === 'joining' ? [boot.bootstraps] : [],
  );
  return contacts.some(
    (peers) => peers.some(({ address }) => address === failing) && !peers.some(({ address }) => live.has(address)),
  );
}

/** A leaver remains a member while it is paused, or hands over its files. */
function isLeaving(process: ProcessView<ChordTypes>): boolean {
  return process.isLeaving === true || process.state.phase === 'leaving';
}

/** The extended lists that other peers will have when the responses in flight arrive. */
function listsInFlight(world: ChordWorld, failing: Address): readonly (readonly Peer[])[] {
  return world.inFlight().flatMap(({ from, to, message }) => {
    if (message.kind !== 'neighbours' || to === failing || !world.alive(to)) return [];
    const { me } = world.process(to).state;
    const head = world.process(from).state.me;
    return [[me, ...listBehind(me, head, message.successors, world.config.successors)]];
  });
}
