/** The tables and files of a member of an ideal ring. `members` is always sorted by identifier. */

import { fingerStart, successorIndex } from '../identifiers.ts';
import { NONE, type Peer, type PeerState, type SharedFile } from '../state.ts';
import { byKey, filesInArc } from '../storage/files.ts';
import { replicaHolders } from '../storage/placement.ts';
import { withSuccessors } from '../tables.ts';
import type { Boot } from '../types.ts';
import type { ChordConfig } from './config.ts';

/** A member of the first ring. Its pointers are ideal, unless the scenario gives them. */
export function firstMember(blank: PeerState, boot: Boot, members: readonly Peer[], config: ChordConfig): PeerState {
  const { me, index, pointers } = boot;
  const store = idealStore(members, boot, config);
  if (pointers !== undefined) {
    const { predecessor, successors } = pointers;
    return withSuccessors({ ...blank, phase: 'member', predecessor, store }, successors, config);
  }
  const predecessor = members.length > 1 ? members[(index + members.length - 1) % members.length] : null;
  const successors = idealSuccessors(members, index, config.successors);
  const fingers = idealFingers(members, me.id, config.idBits, config.ringSize);
  return { ...blank, phase: 'member', predecessor, successors, fingers, store };
}

/** In a ring smaller than `length`, the list ends with the member itself. */
export function idealSuccessors(members: readonly Peer[], index: number, length: number): Peer[] {
  const list: Peer[] = [];
  for (let i = 1; i <= Math.min(length, members.length); i++) list.push(members[(index + i) % members.length]);
  // A copy has no spare room, so more peers fit into the processor's cache.
  return list.slice();
}

export function idealFingers(members: readonly Peer[], id: number, idBits: number, size: number): Peer[] {
  const fingers: Peer[] = [];
  for (let i = 0; i < idBits; i++) fingers.push(members[successorIndex(members, fingerStart(id, i, size))]);
  return fingers.slice();
}

/** The member at this index, and the members that keep replicas of its keys. */
export function idealHolders(members: readonly Peer[], index: number, config: ChordConfig): readonly Peer[] {
  const owner = members[index];
  return [owner, ...replicaHolders(owner, idealSuccessors(members, index, config.successors), config.replicas)];
}

/** The keys of the member's own arc, and of the arcs before it for which it keeps replicas. */
function idealStore(members: readonly Peer[], { me, index, placed }: Boot, config: ChordConfig): readonly SharedFile[] {
  if (placed.length === 0) return NONE;
  if (config.replicas >= members.length) return placed;
  const reach = config.replicas === 1 ? 1 : Math.min(config.successors + 1, members.length);
  const owners = Array.from({ length: reach }, (_, back) => (index + members.length - back) % members.length);
  return owners
    .filter((owner) => idealHolders(members, owner, config).some(({ address }) => address === me.address))
    .flatMap((owner) => filesInArc(placed, (members.at(owner - 1) as Peer).id, members[owner].id))
    .sort(byKey);
}
