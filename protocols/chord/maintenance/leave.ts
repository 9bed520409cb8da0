/** Voluntary departure (ToN, section IV-E.4): the peer hands its files over, and tells its neighbours. */

import { wayTo } from '../identifiers.ts';
import type { Farewell, Leaving } from '../messages.ts';
import { ask } from '../sending.ts';
import { isOther, NONE, type Peer, type PeerState, samePeer } from '../state.ts';
import { copiesOf, sendStore } from '../storage/storage.ts';
import { isHead, orFallback, replaceFinger, setSuccessors, withPredecessor } from '../tables.ts';
import type { Answers, ChordContext } from '../types.ts';
import { eagerFarewells } from '../variants/described.ts';
import { stabilize } from '../variants/dispatch.ts';

// The leaver

export function onLeave(state: PeerState, ctx: ChordContext): PeerState {
  if (state.phase !== 'member') return farewell(state, NONE, ctx);
  return handOver({ ...state, phase: 'leaving' }, state.successors, ctx);
}

/** The files go to the first of these peers that answers. If none does, they are lost. */
function handOver(state: PeerState, to: readonly Peer[], ctx: ChordContext): PeerState {
  const [heir, ...next] = to.filter((peer) => isOther(state.me, peer));
  if (state.store.length === 0 || heir === undefined) return sayGoodbye(state, ctx);
  return sendStore(state, heir, copiesOf(state.store, 1, heir), { kind: 'handOver', next }, ctx);
}

function sayGoodbye(state: PeerState, ctx: ChordContext): PeerState {
  const { me, predecessor, successors, store } = state;
  const { eagerMembership, leaverIsBelieved } = ctx.config.traits;
  ctx.note({ kind: 'left', files: store.length });
  if (eagerMembership) return farewell(state, eagerFarewells(state), ctx);
  const message: Leaving = { kind: 'leaving', peer: me, predecessor, successors };
  // The predecessor first: after that, no lookup comes through this peer.
  const neighbours = samePeer(successors[0], predecessor) ? [predecessor] : [predecessor, successors[0]];
  const farewells = neighbours.filter((peer) => isOther(me, peer)).map((to) => ({ to, message }));
  if (leaverIsBelieved) return farewell(state, farewells, ctx);
  for (const { to } of farewells) ctx.send(to.address, message);
  return farewell(state, NONE, ctx);
}

/** Sends the next message, and waits for its answer or time-out. After the last one, the peer exits. */
function farewell(state: PeerState, [first, ...next]: readonly Farewell[], ctx: ChordContext): PeerState {
  if (first !== undefined) return ask(state, first.to, first.message, { kind: 'farewell', next }, ctx);
  ctx.exit();
  return state;
}

export const answers = {
  handOver: (state, { next }, answer, ctx) =>
    answer.kind === 'stored' ? sayGoodbye(state, ctx) : handOver(state, next, ctx),
  farewell: (state, { next }, _answer, ctx) => farewell(state, next, ctx),
} satisfies Partial<Answers>;

// Its neighbours

/** The leaver's successors and predecessor take its place. A peer that does not believe it only checks. */
export function onLeaving(state: PeerState, message: Leaving, ctx: ChordContext): PeerState {
  const { peer, predecessor } = message;
  if (!ctx.config.traits.leaverIsBelieved) return isHead(state, peer) ? stabilize(state, ctx) : state;
  const closed = closeGap(state, message, ctx);
  if (!samePeer(closed.predecessor, peer)) return closed;
  const now = samePeer(predecessor, state.me) ? null : predecessor;
  ctx.note({ kind: 'newPredecessor', before: peer, now });
  return withPredecessor(closed, now);
}

function closeGap(state: PeerState, { peer, successors }: Leaving, ctx: ChordContext): PeerState {
  const stays = (one: Peer) => !samePeer(one, peer);
  // A leaver that knows no other peer names itself, or padding.
  const next = replaceFinger(state, peer.address, successors.find((one) => isOther(peer, one)) ?? null);
  if (state.successors.every(stays)) return next;
  // The leaver's list may have a newcomer that this peer does not know yet.
  const others = state.successors.filter(stays);
  for (const one of successors) if (stays(one) && !others.some((known) => samePeer(known, one))) others.push(one);
  const way = ({ id }: Peer) => wayTo(state.me.id, id, ctx.config.ringSize);
  const list = others.sort((a, b) => way(a) - way(b)).slice(0, ctx.config.successors);
  return setSuccessors(next, orFallback(next, list, ctx.config), ctx);
}
