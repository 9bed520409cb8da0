/**
 * What the variant `correct` changes (Zave: "Reasoning about Identifier Spaces: How to Make Chord
 * Correct", TSE 43(12), 2017, section 4).
 *
 * - Join: the newcomer takes over the list of the member before it, and that member as predecessor.
 * - Stabilize: a closer successor is taken only after it has answered, together with its list.
 * - Rectify replaces notify and check_predecessor: a predecessor is checked when a rival notifies.
 *
 * A query and its update are one atomic step: a peer that waits for an answer delays the queries of
 * others. Two peers could wait for each other for ever. So a time-out ends the step, and a ping,
 * which is never delayed, decides whether the successor is dead.
 */

import { isCorrected, type RequestId } from '../../../sim/protocol.ts';
import * as paper from '../chord.ts';
import { between } from '../identifiers.ts';
import { ask, emitNote, GET_NEIGHBOURS, PING } from '../sending.ts';
import { isKnown, isOther, NONE, type Peer, type PeerState, samePeer } from '../state.ts';
import { dropHead, followHead, isHead, takePredecessor, withPredecessor } from '../tables.ts';
import type { ChordContext, ResponseHandlers } from '../types.ts';

// Join

export function joinAfter(state: PeerState, predecessor: Peer, attempt: number, ctx: ChordContext): PeerState {
  return ask(state, predecessor, GET_NEIGHBOURS, { kind: 'joinAt', predecessor, attempt }, ctx);
}

const onJoinResponse: ResponseHandlers['joinAt'] = (state, { predecessor, attempt }, answer, ctx) => {
  if (state.phase !== 'joining') return state;
  const list = answer.kind === 'neighbours' ? answer.successors : NONE;
  const isInArc = list.length > 0 && between(predecessor.id, state.me.id, list[0].id);
  if (isInArc) return paper.becomeMember(withPredecessor(state, predecessor), list, ctx);
  // With `resolve: list`, the lookup may have ended several peers before the predecessor.
  const goesOn = ctx.config.resolvesInList && isCorrected(ctx.config, 'listResolutionWorks');
  const closer = list.findLast((peer) => isKnown(peer) && between(predecessor.id, peer.id, state.me.id));
  return goesOn && closer !== undefined ? joinAfter(state, closer, attempt, ctx) : paper.joinLater(state, attempt, ctx);
};

// Stabilize

export function stabilize(state: PeerState, ctx: ChordContext, round = true): PeerState {
  if (state.busy) return state;
  const head = state.successors[0];
  if (!state.successors.some(isKnown)) return emitNote(state, { kind: 'isolated' }, ctx);
  if (!isKnown(head)) return stabilize(dropHead(state, ctx), ctx, round);
  const next = paper.stabilize(state, ctx, round);
  return isOther(state.me, head) ? beginStep(next, ctx) : next;
}

export const onStabilizeResponse: ResponseHandlers['stabilize'] = (state, tag, answer, ctx) => {
  const { head, round } = tag;
  const { adoptsUnchecked, delaysQueries } = ctx.config.traits;
  if (!isHead(state, head)) return endStep(state, ctx);
  if (answer.kind !== 'neighbours') {
    const free = endStep(state, ctx);
    if (delaysQueries && answer.kind === 'noAnswer') return ask(free, head, PING, { kind: 'probe', head }, ctx);
    return stabilize(dropHead(free, ctx), ctx, round);
  }
  if (adoptsUnchecked) return endStep(paper.onStabilizeResponse(state, tag, answer, ctx), ctx);
  const candidate = answer.predecessor;
  const updated = endStep(followHead(state, head, answer.successors, ctx), ctx);
  if (candidate !== null && between(state.me.id, candidate.id, head.id)) {
    return beginStep(ask(updated, candidate, GET_NEIGHBOURS, { kind: 'adopt', head, candidate }, ctx), ctx);
  }
  return samePeer(candidate, state.me) ? updated : paper.notifySuccessor(updated, ctx);
};

const onCandidateResponse: ResponseHandlers['adopt'] = (state, { head, candidate }, answer, ctx) => {
  const isTaken = answer.kind === 'neighbours' && isHead(state, head);
  const updated = isTaken ? followHead(state, candidate, answer.successors, ctx) : state;
  return paper.notifySuccessor(endStep(updated, ctx), ctx);
};

const onHeadProbed: ResponseHandlers['probe'] = (state, { head }, answer, ctx) =>
  answer.kind === 'pong' || state.busy || !isHead(state, head) ? state : stabilize(dropHead(state, ctx), ctx);

// Atomic steps

function beginStep(state: PeerState, ctx: ChordContext): PeerState {
  return ctx.config.traits.delaysQueries ? { ...state, busy: true } : state;
}

export function delayQuery(state: PeerState, id: RequestId): PeerState {
  return { ...state, deferred: [...state.deferred, id] };
}

/** The delayed queries see the state after the update. */
function endStep(state: PeerState, ctx: ChordContext): PeerState {
  if (!state.busy) return state;
  for (const id of state.deferred) paper.replyWithNeighbours(state, id, ctx);
  return { ...state, busy: false, deferred: NONE };
}

// Rectify

/** A newcomer from further back replaces the predecessor only if the predecessor is dead. */
export function rectify(state: PeerState, newcomer: Peer, ctx: ChordContext): PeerState {
  const next = paper.notify(state, newcomer, ctx);
  const { me, predecessor } = next;
  if (predecessor === null || !isOther(me, newcomer) || samePeer(predecessor, newcomer)) return next;
  return ask(next, predecessor, PING, { kind: 'rectify', predecessor, newcomer }, ctx);
}

const onRectifyResponse: ResponseHandlers['rectify'] = (state, { predecessor, newcomer }, answer, ctx) => {
  if (answer.kind === 'pong') return state;
  // Another peer may have replaced the dead one meanwhile.
  return samePeer(state.predecessor, predecessor)
    ? takePredecessor(state, newcomer, ctx)
    : rectify(state, newcomer, ctx);
};

export const responses = {
  joinAt: onJoinResponse,
  adopt: onCandidateResponse,
  probe: onHeadProbed,
  rectify: onRectifyResponse,
};
