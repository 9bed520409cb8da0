/** The tables and files of a member of an ideal ring. `members` is always sorted by identifier. */

import { fingerStart, successorIndex } from '../identifiers.ts';
import { NONE, type Peer, type PeerState, type SharedFile } from '../state.ts';
import { countBefore } from '../storage/files.ts';
import { withSuccessors } from '../tables.ts';
import type { Boot } from '../types.ts';
import type { ChordConfig } from './config.ts';

/** A member of the first ring. Its pointers are ideal, unless the scenario gives them. */
export function firstMember(blank: PeerState, boot: Boot, members: readonly Peer[], config: ChordConfig): PeerState {
  const { me, index, pointers } = boot;
  const store = idealStore(members, boot, config.replicas);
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

/** The keys of the member's own arc, and of the `replicas` − 1 arcs before it. */
function idealStore(members: readonly Peer[], { me, index, placed }: Boot, replicas: number): readonly SharedFile[] {
  if (placed.length === 0) return NONE;
  if (replicas >= members.length) return placed;
  const after = members[(index + members.length - replicas) % members.length].id;
  const from = countBefore(placed, after + 1, '');
  const to = countBefore(placed, me.id + 1, '');
  return after < me.id ? placed.slice(from, to) : [...placed.slice(0, to), ...placed.slice(from)];
}
