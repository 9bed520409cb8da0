/** What settings add to maintenance: `copyFingers`, `tellOldPredecessor` and `refresh: one`. */

import { isCorrected } from '../../../sim/protocol.ts';
import { findFinger, notifySuccessor } from '../chord.ts';
import { between, betweenOrLast, distance, fingerStart } from '../identifiers.ts';
import { ask, GET_NEIGHBOURS } from '../sending.ts';
import { isKnown, isOther, NONE, type Peer, type PeerState, samePeer } from '../state.ts';
import { dropEntry, firstFreeFinger, followHead, setSuccessors } from '../tables.ts';
import type { ChordContext, ResponseHandlers } from '../types.ts';
import { stabilize } from '../variants/dispatch.ts';

/**
 * The successor has nearly the same fingers. A newcomer uses them until it has looked up its own.
 */
export function copyFingers(state: PeerState, ctx: ChordContext): PeerState {
  const head = state.successors[0];
  if (!ctx.config.copiesFingers || !isKnown(head)) return state;
  return ask(state, head, { kind: 'getFingers' }, { kind: 'copyFingers' }, ctx);
}

/** Each unknown finger becomes the nearest known peer at or after its start. */
const onFingers: ResponseHandlers['copyFingers'] = (state, _tag, answer, ctx) => {
  if (answer.kind !== 'fingers') return state;
  const { me, successors } = state;
  const { ringSize } = ctx.config;
  const known = [...answer.fingers, ...successors, me].filter((peer) => peer !== null).filter(isKnown);
  const fingers = state.fingers.map((finger, i) => {
    const way = ({ id }: Peer) => distance(fingerStart(me.id, i, ringSize), id, ringSize);
    return finger ?? known.reduce((nearest, peer) => (way(peer) < way(nearest) ? peer : nearest));
  });
  return { ...state, fingers };
};

/** The successor has a new predecessor, which may be this peer's successor (ToN, section V-A). */
export function onNewPredecessor(state: PeerState, peer: Peer, ctx: ChordContext): PeerState {
  const head = state.successors[0];
  if (head === undefined || !between(state.me.id, peer.id, head.id)) return state;
  if (!ctx.config.traits.adoptsUnchecked) return stabilize(state, ctx);
  return notifySuccessor(followHead(state, peer, state.successors, ctx), ctx);
}

/**
 * Refreshes one entry of the list or one finger, and returns the cursor for the next round. A list
 * entry is the successor of the entry before it; a finger is looked up.
 */
export function refreshOne(state: PeerState, cursor: number, ctx: ChordContext): { state: PeerState; next: number } {
  const { me, successors } = state;
  if (successors.length === 0 || !isKnown(successors[0])) return { state, next: cursor };
  const free = firstFreeFinger(state, ctx.config);
  const entries = Math.min(ctx.config.successors - 1, successors.length);
  const fingers = Math.max(0, ctx.config.idBits - free);
  if (entries + fingers === 0) return { state, next: 0 };
  const at = cursor % (entries + fingers);
  if (at >= entries) return { state: findFinger(state, free + at - entries, ctx), next: at + 1 };
  const of = successors[at];
  if (isOther(me, of)) ask(state, of, GET_NEIGHBOURS, { kind: 'entry', of }, ctx);
  return { state, next: at + 1 };
}

const onEntry: ResponseHandlers['entry'] = (state, { of }, answer, ctx) => {
  const { me, successors } = state;
  const length = ctx.config.successors;
  if (answer.kind !== 'neighbours') return dropEntry(state, of.address, ctx.config);
  const at = successors.findIndex((peer) => samePeer(peer, of));
  const next = answer.successors[0];
  if (at < 0 || next === undefined || at + 1 >= length) return state;
  // The list ends where it would go past this peer.
  const isEnd = next.address === me.address;
  if (!isEnd && !between(of.id, next.id, me.id)) return state;
  const follows = isCorrected(ctx.config, 'shortListsKeepTheirEnd') ? betweenOrLast : between;
  const behind = isEnd ? NONE : successors.slice(at + 1).filter((peer) => follows(next.id, peer.id, me.id));
  return setSuccessors(state, [...successors.slice(0, at + 1), next, ...behind].slice(0, length), ctx);
};

export const responses = { copyFingers: onFingers, entry: onEntry };
