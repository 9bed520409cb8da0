/**
 * Joins, stabilization and failures, as the paper has them (section IV-E). Read `chord.ts` first.
 *
 * Successors make lookups right, and fingers make them fast. A peer that joins learns only its
 * successor. Periodic routines do the rest: `stabilize` and `notify` correct successors and
 * predecessors, `fixFingers` the fingers, and `checkPredecessor` forgets a dead predecessor.
 *
 * What is subtle:
 * - A join is visible only after both neighbours have noticed it. Until then a lookup can be right
 *   by the pointers and wrong by the membership.
 * - A response may be stale when it arrives. Most published flaws come from taking a successor that
 *   has died meanwhile, or from lists that skip members. `deviations/correct.ts` fixes them.
 */

import type { RequestId } from '../../sim/protocol.ts';
import { orFallback } from './chord.ts';
import { between, fingerStart } from './identifiers.ts';
import { newLookup } from './lookup.ts';
import { ask, emitNote, GET_NEIGHBOURS, PING, reply } from './sending.ts';
import { type Goal, isOther, type JoinPosition, NONE, type Peer, type PeerState, samePeer } from './state.ts';
import {
  firstFreeFinger,
  followHead,
  isHead,
  replaceFinger,
  replaceHead,
  setSuccessors,
  withPredecessor,
  withSuccessors,
} from './tables.ts';
import type { ChordContext, GoalHandlers, ResponseHandlers } from './types.ts';

// Joins (section IV-E.1, figure 6)

/** create: a new ring, in which the peer is its own successor. */
export function create(state: PeerState, ctx: ChordContext): PeerState {
  return becomeMember(state, [state.me], ctx);
}

/** join: asks a peer of the ring for the successor of this peer's own identifier. */
export function join(state: PeerState, attempt: number, ctx: ChordContext): PeerState {
  const { bootstraps, phase } = state;
  const { rules } = ctx.config;
  if (bootstraps.length === 0) return rules.create(state, ctx);
  const joining: PeerState = phase === 'waiting' ? { ...state, phase: 'joining' } : state;
  return rules.lookUpOwnId(joining, { kind: 'join', attempt }, bootstraps[attempt % bootstraps.length], ctx);
}

/** "n'.find_successor(n)". After a restart, others may still name this peer, so it avoids itself. */
export function lookUpOwnId(state: PeerState, goal: Goal, through: Peer, ctx: ChordContext): PeerState {
  return ctx.config.rules.askNext(state, newLookup(goal, state.me.id, [state.me.address]), through, ctx);
}

export const onJoinResult: GoalHandlers['join'] = (state, { owner, predecessor, goal: { attempt } }, ctx) => {
  if (state.phase !== 'joining') return state;
  if (owner === null || predecessor === null || owner.address === state.me.address)
    return joinLater(state, attempt, ctx);
  return ctx.config.rules.enterRing(state, { predecessor, successor: owner, attempt }, ctx);
};

/** The newcomer takes only its successor. Its predecessor stays nil until a peer notifies it. */
export function enterRing(state: PeerState, { successor }: JoinPosition, ctx: ChordContext): PeerState {
  return becomeMember(state, [successor], ctx);
}

export function becomeMember(state: PeerState, successors: readonly Peer[], ctx: ChordContext): PeerState {
  return { ...setSuccessors(state, successors, ctx), phase: 'member' };
}

/** A failed join is retried, through the next bootstrap peer. */
export function joinLater(state: PeerState, failed: number, ctx: ChordContext): PeerState {
  const attempt = failed + 1;
  ctx.note({ kind: 'joinFailed', attempt });
  ctx.setTimer({ kind: 'join', attempt }, ctx.config.joinRetryUs);
  return state;
}

// Stabilization (section IV-E.1, figure 6)

/**
 * stabilize: asks the successor, the `head` of the successor list, for its predecessor. `round`
 * marks a request of the periodic routine, as opposed to a single step of a script.
 */
export function stabilize(state: PeerState, ctx: ChordContext): PeerState {
  const { me, predecessor } = state;
  const head = state.successors[0];
  if (head === undefined) return emitNote(state, { kind: 'isolated' }, ctx);
  if (head.address !== me.address)
    return ask(state, head, GET_NEIGHBOURS, { kind: 'stabilize', head, round: true }, ctx);
  // The peer is its own successor, so it needs no request.
  return isOther(me, predecessor) ? notifySuccessor(replaceHead(state, predecessor, ctx), ctx) : state;
}

/** The successor's side of `stabilize`. */
export function replyWithNeighbours(state: PeerState, id: RequestId, ctx: ChordContext): PeerState {
  return reply(state, id, { kind: 'neighbours', predecessor: state.predecessor, successors: state.successors }, ctx);
}

/** "x = successor.predecessor; if x ∈ (n, successor) successor = x; successor.notify(n)" */
export const onStabilizeResponse: ResponseHandlers['stabilize'] = (state, { head }, response, ctx) => {
  const { rules } = ctx.config;
  if (!isHead(state, head)) return state;
  // Any other response means that the successor has failed.
  if (response.kind !== 'neighbours') return rules.stabilize(rules.dropHead(state, ctx), ctx);
  const x = response.predecessor;
  if (x !== null && between(state.me.id, x.id, head.id)) {
    // The old successor stays in the list until x has sent its own list.
    const adopted = followHead(state, x, state.successors, ctx);
    notifySuccessor(adopted, ctx);
    return reconcile(adopted, ctx);
  }
  // A successor that knows this peer already would ignore the message.
  if (!samePeer(x, state.me)) notifySuccessor(state, ctx);
  return followHead(state, head, response.successors, ctx);
};

export function notifySuccessor(state: PeerState, ctx: ChordContext): PeerState {
  return sendNotify(state, state.successors[0], ctx);
}

/** A leaver offers itself to nobody: a successor that has closed the gap behind it would take it back. */
export function sendNotify(state: PeerState, to: Peer | undefined, ctx: ChordContext): PeerState {
  const { me, phase } = state;
  if (phase !== 'leaving' && isOther(me, to)) ctx.send(to.address, { kind: 'notify', peer: me });
  return state;
}

/** notify: the other peer thinks that it might be this peer's predecessor. */
export function notify(state: PeerState, other: Peer, ctx: ChordContext): PeerState {
  const { me, predecessor } = state;
  const isCloser = predecessor === null || between(predecessor.id, other.id, me.id);
  return isCloser && isOther(me, other) ? ctx.config.rules.takePredecessor(state, other, ctx) : state;
}

export function takePredecessor(state: PeerState, peer: Peer, ctx: ChordContext): PeerState {
  const before = state.predecessor;
  if (samePeer(before, peer)) return state;
  ctx.note({ kind: 'newPredecessor', before, now: peer });
  return { ...state, predecessor: peer };
}

/**
 * fix_fingers: refreshes finger `next`, and returns the index for the next round. It skips the
 * fingers that start before the successor, because they are the successor.
 */
export function fixFingers(state: PeerState, next: number, ctx: ChordContext): { state: PeerState; next: number } {
  const { idBits } = ctx.config;
  const first = firstFreeFinger(state, ctx.config);
  if (first >= idBits) return { state, next };
  const index = next < first || next >= idBits ? first : next;
  return { state: findFinger(state, index, ctx), next: index + 1 };
}

/** "finger[next] = find_successor(n + 2^(next − 1))". Here fingers are counted from 0. */
export function findFinger(state: PeerState, index: number, ctx: ChordContext): PeerState {
  const start = fingerStart(state.me.id, index, ctx.config.ringSize);
  return ctx.config.rules.findSuccessor(state, newLookup({ kind: 'finger', index }, start), ctx);
}

/** The result of `findFinger`. After a failed lookup, the old entry stays. */
export function setFinger(state: PeerState, index: number, owner: Peer | null): PeerState {
  if (owner === null || samePeer(state.fingers[index], owner)) return state;
  return { ...state, fingers: state.fingers.with(index, owner) };
}

/** check_predecessor: asks whether the predecessor has failed. */
export function checkPredecessor(state: PeerState, ctx: ChordContext): PeerState {
  const { me, predecessor } = state;
  if (!isOther(me, predecessor)) return state;
  return ask(state, predecessor, PING, { kind: 'checkPredecessor', predecessor }, ctx);
}

/** "if (predecessor has failed) predecessor = nil" */
export const onPredecessorChecked: ResponseHandlers['checkPredecessor'] = (state, { predecessor }, response, ctx) => {
  if (response.kind === 'pong' || !samePeer(state.predecessor, predecessor)) return state;
  ctx.note({ kind: 'newPredecessor', before: predecessor, now: null });
  return withPredecessor(state, null);
};

// Failures (section IV-E.3)

/**
 * Asks the successor for its list. This peer's list is then the successor, followed by that list.
 */
function reconcile(state: PeerState, ctx: ChordContext): PeerState {
  const head = state.successors[0];
  if (!isOther(state.me, head)) return state;
  return ask(state, head, GET_NEIGHBOURS, { kind: 'reconcile', head, round: true }, ctx);
}

export const onSuccessorList: ResponseHandlers['reconcile'] = (state, { head }, response, ctx) => {
  if (!isHead(state, head)) return state;
  if (response.kind === 'neighbours') return followHead(state, head, response.successors, ctx);
  // The peer does not stabilize again now: the next successor would still name the dead peer.
  return ctx.config.rules.dropHead(state, ctx);
};

/** Replaces a dead successor by the next entry of the list. */
export function dropHead(state: PeerState, ctx: ChordContext): PeerState {
  const [head, ...rest] = state.successors;
  ctx.note({ kind: 'successorDead', peer: head });
  // The list is emptied first, so that the next entry gets the low fingers even if it is the same peer.
  const cleaned = { ...replaceFinger(state, head.address, null), successors: NONE };
  return withSuccessors(cleaned, orFallback(cleaned, rest, ctx), ctx.config);
}
