/**
 * Repair keeps the copies of each key where they should be.
 *
 * A peer compares its own keys with the members that should keep copies, and sends what they lack.
 * It also checks the copies that it keeps for others: it looks up their owners, and compares with
 * each one. An owner gets back what it lacks. A copy that the owner does not want here is dropped,
 * but only when the owner has the file. So no key is dropped without that confirmation.
 */

import { findSuccessor } from '../chord.ts';
import { arcLength, betweenOrLast } from '../identifiers.ts';
import { newLookup } from '../lookup.ts';
import { ask, reply } from '../sending.ts';
import {
  isKnown,
  isOther,
  isResponsible,
  NONE,
  type Peer,
  type PeerState,
  type SharedFile,
  samePeer,
} from '../state.ts';
import type { ChordContext, GoalHandlers, Requests, ResponseHandlers } from '../types.ts';
import { fileIn } from './files.ts';
import { dropFiles, replicaRequest, sendStore } from './storage.ts';

export function repair(state: PeerState, ctx: ChordContext): PeerState {
  const own = state.store.filter((file) => isResponsible(state, file.key) === true);
  if (own.length > 0) {
    for (const peer of copyHolders(state, ctx)) {
      ask(state, peer, { kind: 'compare', files: own }, { kind: 'compare', to: peer, drop: NONE }, ctx);
    }
  }
  const furthest = furthestForeign(state, ctx.config.ringSize);
  return furthest === null ? state : findSuccessor(state, newLookup({ kind: 'copies' }, furthest.key), ctx);
}

/** The members that should keep copies of this peer's keys. */
function copyHolders({ me, successors }: PeerState, { config }: ChordContext): readonly Peer[] {
  return successors.filter((peer) => isOther(me, peer)).slice(0, config.replicas - 1);
}

function furthestForeign(state: PeerState, size: number): SharedFile | null {
  const way = ({ key }: SharedFile) => arcLength(key, state.me.id, size);
  let furthest: SharedFile | null = null;
  for (const file of state.store) {
    if (isResponsible(state, file.key) !== false) continue;
    if (furthest === null || way(file) > way(furthest)) furthest = file;
  }
  return furthest;
}

/**
 * The owner of the furthest copy is known. Compares with it, and with each owner up to this peer.
 */
export const onOwnerFound: GoalHandlers['copies'] = (state, { owner, predecessor, candidates }, ctx) => {
  if (owner === null || predecessor === null) return state;
  const copies = state.store.filter(({ key }) => isResponsible(state, key) === false);
  let before = predecessor;
  for (const peer of candidates.slice(candidates.findIndex((one) => samePeer(one, owner)))) {
    if (peer.address === state.me.address) break;
    const foreign = copies.filter(({ key }) => betweenOrLast(before.id, key, peer.id));
    if (foreign.length > 0 && isKnown(peer)) {
      ask(state, peer, { kind: 'compare', files: foreign }, { kind: 'compare', to: peer, drop: foreign }, ctx);
    }
    before = peer;
  }
  return state;
};

export const requests = {
  compare(state, { id, from, message }, ctx) {
    const files = message.files.filter((file) => fileIn(state.store, file.key, file.name) === null);
    const keep = copyHolders(state, ctx).some((peer) => peer.address === from);
    return reply(state, id, { kind: 'missing', files, keep }, ctx);
  },
} satisfies Partial<Requests>;

export const responses = {
  compare(state, { to, drop: foreign }, answer, ctx) {
    if (answer.kind !== 'missing') return state;
    const drop = answer.keep ? NONE : foreign;
    const wanted = answer.files.filter((file) => fileIn(state.store, file.key, file.name) !== null);
    if (wanted.length === 0) return dropFiles(state, drop, ctx);
    return sendStore(state, to, replicaRequest(wanted, 1, to), { kind: 'restore', drop }, ctx);
  },
  restore: (state, { drop }, answer, ctx) => (answer.kind === 'stored' ? dropFiles(state, drop, ctx) : state),
} satisfies Partial<ResponseHandlers>;
