/**
 * Voluntary departure (ToN, section IV-E.4): the peer hands its files over, and tells its
 * neighbours.
 */

import { type Address, isCorrected } from '../../../sim/protocol.ts';
import { arcLength } from '../identifiers.ts';
import type { LeaveMessage, LeaveNotice } from '../messages.ts';
import { ask } from '../sending.ts';
import { isOther, NONE, type Peer, type PeerState, samePeer } from '../state.ts';
import { refusesFiles } from '../storage/storage.ts';
import { replicaRequest, sendStore } from '../storage/transfers.ts';
import { isHead, orFallback, replaceFinger, setSuccessors, withPredecessor } from '../tables.ts';
import type { ChordContext, ResponseHandlers } from '../types.ts';
import { eagerLeaveNotices } from '../variants/described.ts';
import { stabilize } from '../variants/dispatch.ts';

// The leaver

export function onLeave(state: PeerState, ctx: ChordContext): PeerState {
  // A second request to leave must not cut the hand-over short.
  if (refusesFiles(state, ctx)) return state;
  if (state.phase !== 'member') return sendLeaveNotices(state, NONE, ctx);
  return handOver({ ...state, phase: 'leaving' }, state.successors, NONE, ctx);
}

/**
 * The files go to the first of these peers that accepts them. If all are dead or leaving, any known
 * peer will do, because repair brings files to their owners. Without any heir, the files are lost.
 */
function handOver(state: PeerState, heirs: readonly Peer[], tried: readonly Address[], ctx: ChordContext): PeerState {
  const { me, successors, fingers, predecessor, bootstraps, store } = state;
  const isHandOver = isCorrected(ctx.config, 'leavesKeepFiles');
  const isUntried = (peer: Peer | null): peer is Peer =>
    isOther(me, peer) && !(isHandOver && tried.includes(peer.address));
  const lastResort = isHandOver ? [...successors, ...fingers, predecessor, ...bootstraps].find(isUntried) : undefined;
  const [heir = lastResort, ...next] = heirs.filter(isUntried);
  if (store.length === 0 || heir === undefined) return announceLeave(state, ctx);
  const order = { ...replicaRequest(store, 1, heir), ...(isHandOver ? { isHandOver } : {}) };
  return sendStore(state, heir, order, { kind: 'handOver', next, tried: [...tried, heir.address] }, ctx);
}

function announceLeave(state: PeerState, ctx: ChordContext): PeerState {
  const { me, predecessor, successors, store } = state;
  const { eagerMembership, leaverIsBelieved } = ctx.config.traits;
  ctx.note({ kind: 'left', files: store.length });
  if (eagerMembership) return sendLeaveNotices(state, eagerLeaveNotices(state), ctx);
  const message: LeaveMessage = { kind: 'leaving', peer: me, predecessor, successors };
  // The predecessor first: after that, no lookup comes through this peer.
  const neighbours = samePeer(successors[0], predecessor) ? [predecessor] : [predecessor, successors[0]];
  const farewells = neighbours.filter((peer) => isOther(me, peer)).map((to) => ({ to, message }));
  if (leaverIsBelieved) return sendLeaveNotices(state, farewells, ctx);
  for (const { to } of farewells) ctx.send(to.address, message);
  return sendLeaveNotices(state, NONE, ctx);
}

/**
 * Sends the next message, and waits for its answer or time-out. After the last one, the peer exits.
 */
function sendLeaveNotices(state: PeerState, [first, ...next]: readonly LeaveNotice[], ctx: ChordContext): PeerState {
  if (first !== undefined) return ask(state, first.to, first.message, { kind: 'farewell', next }, ctx);
  ctx.exit();
  return state;
}

export const responses = {
  handOver(state, { next, tried }, answer, ctx) {
    if (answer.kind === 'stored') return announceLeave(state, ctx);
    return handOver(state, answer.kind === 'isLeaving' ? [...next, ...answer.successors] : next, tried, ctx);
  },
  farewell: (state, { next }, _answer, ctx) => sendLeaveNotices(state, next, ctx),
} satisfies Partial<ResponseHandlers>;

// Its neighbours

/**
 * The leaver's successors and predecessor replace it in the tables. Without the trait
 * `leaverIsBelieved`, the peer only stabilizes.
 */
export function onLeaving(state: PeerState, message: LeaveMessage, ctx: ChordContext): PeerState {
  const { peer, predecessor } = message;
  if (!ctx.config.traits.leaverIsBelieved) return isHead(state, peer) ? stabilize(state, ctx) : state;
  const closed = closeGap(state, message, ctx);
  if (!samePeer(closed.predecessor, peer)) return closed;
  const now = samePeer(predecessor, state.me) ? null : predecessor;
  ctx.note({ kind: 'newPredecessor', before: peer, now });
  return withPredecessor(closed, now);
}

function closeGap(state: PeerState, { peer, successors }: LeaveMessage, ctx: ChordContext): PeerState {
  const stays = (one: Peer) => !samePeer(one, peer);
  // A leaver that knows no other peer names itself, or padding.
  const next = replaceFinger(state, peer.address, successors.find((one) => isOther(peer, one)) ?? null);
  if (state.successors.every(stays)) return next;
  // The leaver's list may have a newcomer that this peer does not know yet.
  const others = state.successors.filter(stays);
  for (const one of successors) if (stays(one) && !others.some((known) => samePeer(known, one))) others.push(one);
  const way = ({ id }: Peer) => arcLength(state.me.id, id, ctx.config.ringSize);
  const list = others.sort((a, b) => way(a) - way(b)).slice(0, ctx.config.successors);
  return setSuccessors(next, orFallback(next, list, ctx.config), ctx);
}
