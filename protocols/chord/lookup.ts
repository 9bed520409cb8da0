/**
 * Lookups: find successor(key), iteratively or recursively (ToN, sections IV-D and V-A).
 *
 * Iterative. The initiator asks hop after hop "which peer is next?". All that it knows of the lookup travels as the tag
 * of its requests, so that the state holds nothing of it. A peer that does not answer is remembered in this lookup
 * (without that, half-dead rings cost a third more time-outs); it is dropped from the initiator's own tables if those
 * named it, or the peer that named it is told, and then asked for its next closest preceding entry. A peer that dies
 * between two questions is given up, and the one before it on the trail is asked again.
 *
 * Recursive. Each hop forwards the lookup as a datagram; the key's predecessor, or the successor itself, answers the
 * initiator directly. No peer on the way notices a dead hop: the initiator's one time-out does, and it tries again by
 * another first hop.
 *
 * Path length is the number of forwardings from the initiator to the key's immediate predecessor: neither the initiator
 * nor the final successor counts, nor do peers that did not answer.
 *
 * A lookup can end at once, in the middle of another activity. So what it was for waits in `ended` until that is done.
 */
import { type Address, NO_PROCESS } from '../../sim/protocol.ts';
import type { ChordConfig } from './config.ts';
import { between } from './identifiers.ts';
import type { NextHop } from './messages.ts';
import { closestPreceding, nearestFinger, ownerIn } from './routing.ts';
import { ask, PING } from './sending.ts';
import {
  type Found,
  type Goal,
  isKnown,
  isMember,
  isOther,
  type LaterGoal,
  type Lookup,
  NONE,
  type Peer,
  type PeerState,
  type PendingLookup,
  samePeer,
  type Trail,
  withFinger,
  withoutHead,
  withPredecessor,
  withSuccessors,
} from './state.ts';
import type { Answers, ChordContext, Datagrams, Requests, Route } from './types.ts';

/** Starts a lookup from this peer's own tables. */
export function lookUp(state: PeerState, goal: Goal, key: number, ctx: ChordContext): PeerState {
  return goOn(state, newLookup(goal, key, NONE), ctx);
}

/** Starts a lookup at another peer: a joiner has no tables. */
export function lookUpThrough(state: PeerState, goal: Goal, key: number, through: Peer, ctx: ChordContext): PeerState {
  if (ctx.config.recursive) return sendOut(state, newLookup(goal, key, NONE), through.address, ctx);
  // A peer that rejoins may still be in others' tables: it must not find itself.
  return askNext(state, newLookup(goal, key, [state.me.address]), through, NO_PROCESS, ctx);
}

function newLookup(goal: Goal, key: number, avoid: readonly Address[], timeouts = 0): Lookup {
  return { goal, key, trail: null, hops: 0, timeouts, deadAnswers: 0, avoid };
}

function foundBy(lookup: Lookup, owner: Peer | null, predecessor: Peer | null, candidates: readonly Peer[]): Found {
  const { goal, key, trail, hops, timeouts, deadAnswers, avoid } = lookup;
  return { goal, key, trail, hops, timeouts, deadAnswers, avoid, owner, predecessor, candidates };
}

/** The next step by this peer's own tables. */
function goOn(state: PeerState, lookup: Lookup, ctx: ChordContext): PeerState {
  const { config } = ctx;
  const { key, avoid } = lookup;
  const { me: predecessor, successors: candidates } = state;
  const owner = ownerIn(state, key, config, avoid);
  if (owner !== null) return settle(state, foundBy(lookup, owner, predecessor, candidates), ctx);
  const next = closestPreceding(state, key, config.ringSize, avoid);
  if (next === null) return fail(state, lookup, ctx);
  if (!config.recursive) return askNext(state, lookup, next, NO_PROCESS, ctx);
  return sendOut(state, newLookup(lookup.goal, key, appended(avoid, next.address), lookup.timeouts), next.address, ctx);
}

/** The list is nearly always empty, and `concat` is slow. */
function appended<T>(list: readonly T[], item: T): readonly T[] {
  return list.length === 0 ? [item] : [...list, item];
}

/** Whether the lookup is part of maintenance: its messages have kinds of their own. */
function isMaintenance({ kind }: Goal): boolean {
  return kind === 'finger' || kind === 'copies' || kind === 'reunite';
}

// The end

/** The lookup has its answer; if wanted, it makes sure that the owner is alive. */
function settle(state: PeerState, found: Found, ctx: ChordContext): PeerState {
  const { owner, goal } = found;
  const matters = goal.kind === 'lookup' || goal.kind === 'join';
  if (!ctx.config.verifies || !matters || !isOther(state.me, owner)) return end(state, found, ctx);
  return ask(state, owner, PING, { kind: 'verify', found }, ctx);
}

function fail(state: PeerState, lookup: Lookup, ctx: ChordContext): PeerState {
  return end(state, foundBy(lookup, null, null, NONE), ctx);
}

function end(state: PeerState, found: Found, ctx: ChordContext): PeerState {
  const { goal, owner } = found;
  if (goal.kind === 'lookup') {
    const route = routeOf(found, ctx.config);
    ctx.complete(goal.operation, owner === null ? { kind: 'notFound', route } : { kind: 'found', owner, route });
    return state;
  }
  if (goal.kind === 'finger') {
    return owner === null || samePeer(state.fingers[goal.index], owner) ? state : withFinger(state, goal.index, owner);
  }
  return { ...state, ended: [...state.ended, found as Found<LaterGoal>] };
}

/** How a lookup went, for an outcome. */
export function routeOf({ key, hops, timeouts, deadAnswers, trail }: Found, { keepsPaths }: ChordConfig): Route {
  return { key, hops, timeouts, deadAnswers, path: keepsPaths ? pathOf(trail) : NONE };
}

/** The trail as a path: from the first peer asked to the key's predecessor. */
export function pathOf(trail: Trail | null): readonly Peer[] {
  if (trail === null) return NONE;
  const path: Peer[] = [];
  for (let at: Trail | null = trail; at !== null; at = at.before) path.push(at.peer);
  return path.reverse();
}

// Iterative: the initiator

/** @param dead a peer that this one named, and that did not answer; or NO_PROCESS. */
function askNext(state: PeerState, lookup: Lookup, asked: Peer, dead: Address, ctx: ChordContext): PeerState {
  const { goal, key, avoid, trail } = lookup;
  const kind = isMaintenance(goal) ? 'nextFingerHop' : 'nextHop';
  const message: NextHop = { kind, key, avoid, dead, initiator: state.me, trail };
  return ask(state, asked, message, { kind: 'search', lookup, asked }, ctx);
}

/** The last peer on the trail is of no more use: asks the one before it. */
function stepBack(state: PeerState, lookup: Lookup, dead: Address, ctx: ChordContext): PeerState {
  const { trail, hops } = lookup;
  return askNamer(state, trail === null ? lookup : { ...lookup, trail: trail.before, hops: hops - 1 }, dead, ctx);
}

/**
 * Tries the next closest preceding entry of the peer that named the last one: this peer itself, or the end of the
 * trail.
 */
function askNamer(state: PeerState, lookup: Lookup, dead: Address, ctx: ChordContext): PeerState {
  const told = ctx.config.dropsDeadEntries ? dead : NO_PROCESS;
  if (lookup.trail !== null) return askNext(state, lookup, lookup.trail.peer, told, ctx);
  return isMember(state) ? goOn(dropEntry(state, told, ctx.config), lookup, ctx) : fail(state, lookup, ctx);
}

// Iterative: the peer that is asked

const onNextHop: Requests['nextHop'] = (state, { id, message }, ctx) => {
  const { config } = ctx;
  const { kind, key, avoid, dead } = message;
  const after = dropEntry(state, dead, config);
  const owner = ownerIn(after, key, config, avoid);
  ctx.reply(id, {
    kind: kind === 'nextHop' ? 'nextHopIs' : 'nextFingerHopIs',
    final: owner !== null,
    peer: owner ?? closestPreceding(after, key, config.ringSize, avoid),
    candidates: owner === null ? NONE : after.successors,
  });
  return after;
};

/**
 * The tables without a peer that did not answer. The list stays as it is where only its own routine may change it: by
 * atomic steps (correct), or with an announcement to the whole ring (described). A list that ends here falls back on
 * the nearest finger.
 */
export function dropEntry(state: PeerState, dead: Address, config: ChordConfig): PeerState {
  if (dead === NO_PROCESS) return state;
  const { traits } = config;
  const listStays = traits.padsList || traits.pingsSuccessor;
  // As long as the successor stands, the fingers before it stand too.
  if (listStays && state.successors[0]?.address === dead) return state;
  const next = withoutFinger(state, dead);
  if (listStays || !next.successors.some((peer) => peer.address === dead)) return next;
  const rest = next.successors.filter((peer) => peer.address !== dead);
  return withSuccessors(next, orNearestFinger(next, rest, config), config);
}

function withoutFinger(state: PeerState, dead: Address): PeerState {
  if (!state.fingers.some((finger) => finger?.address === dead)) return state;
  return { ...state, fingers: state.fingers.map((finger) => (finger?.address === dead ? null : finger)) };
}

/** The list without its dead head. */
export function dropHead(state: PeerState, ctx: ChordContext): PeerState {
  const { config } = ctx;
  const head = state.successors[0];
  ctx.note({ kind: 'successorDead', peer: head });
  const rest = withoutHead(state.successors, config.traits.padsList, config.ringSize);
  const cleaned = withoutPredecessor(withoutFinger(state, head.address), head, config);
  return withSuccessors(cleaned, orNearestFinger(cleaned, rest, config), config);
}

/** In a ring of two, the dead successor is the predecessor too, and would come back as the successor from there. */
function withoutPredecessor(state: PeerState, dead: Peer, { traits }: ChordConfig): PeerState {
  return traits.rejoinsWhenIsolated && samePeer(state.predecessor, dead) ? withPredecessor(state, null) : state;
}

/** The list, or if it has ended the nearest finger in its place. */
export function orNearestFinger(state: PeerState, rest: readonly Peer[], config: ChordConfig): readonly Peer[] {
  if (rest.length > 0 || !config.traits.fallsBackOnFingers) return rest;
  const finger = nearestFinger(state, config.ringSize, NONE);
  return finger === null ? rest : [finger];
}

// Recursive: on the way

/** Passes a lookup on, or answers it. Most events of a large run are this. */
const forward: Datagrams['findSuccessor'] = (state, { message }, ctx) => {
  const { config } = ctx;
  const { me, successors } = state;
  const { kind, key, initiator, lookup, hops, predecessor: namedBy, trail: before } = message;
  const isNamed = namedBy !== null;
  const trail = config.keepsPaths && !isNamed ? { peer: me, before } : before;
  const owner = isNamed ? me : ownerIn(state, key, config);
  const predecessor = namedBy ?? me;
  if (owner === null) {
    const to = closestPreceding(state, key, config.ringSize)?.address ?? NO_PROCESS;
    if (to !== NO_PROCESS) ctx.send(to, { kind, key, initiator, lookup, hops: hops + 1, predecessor: null, trail });
  } else if (config.answersFromSuccessor && !isNamed && owner.address !== initiator.address) {
    ctx.send(owner.address, { kind, key, initiator, lookup, hops, predecessor, trail });
  } else {
    const candidates = isNamed ? [me, ...successors] : successors;
    const found = kind === 'findSuccessor' ? 'successorFound' : 'fingerFound';
    ctx.send(initiator.address, { kind: found, lookup, owner, predecessor, candidates, hops, trail });
  }
  return state;
};

// Recursive: the initiator

function sendOut(state: PeerState, lookup: Lookup, to: Address, ctx: ChordContext): PeerState {
  const { goal, key } = lookup;
  const { me, nextLookup: number, pending } = state;
  const kind = isMaintenance(goal) ? 'findFinger' : 'findSuccessor';
  ctx.send(to, { kind, key, initiator: me, lookup: number, hops: 1, predecessor: null, trail: null });
  ctx.setTimer({ kind: 'lookupTimeout', lookup: number }, ctx.config.lookupTimeoutUs, number);
  return withPending(state, appended(pending, { number, lookup }), number + 1);
}

/**
 * The state with these lookups under way. Written out, since this runs twice for each lookup of a large run: a spread
 * takes ten times as long.
 */
function withPending(state: PeerState, pending: PeerState['pending'], nextLookup: number): PeerState {
  const { phase, me, bootstraps, predecessor, successors, fingers, ended, store, directory, busy, deferred } = state;
  return {
    phase,
    me,
    bootstraps,
    predecessor,
    successors,
    fingers,
    pending,
    nextLookup,
    ended,
    store,
    directory,
    busy,
    deferred,
  };
}

const onSuccessorFound: Datagrams['successorFound'] = (state, { message }, ctx) => {
  const { lookup: number, hops, trail, predecessor, owner, candidates } = message;
  const asked = state.pending.find((one) => one.number === number);
  if (asked === undefined) return state;
  ctx.cancelTimer('lookupTimeout', number);
  const { goal, key, timeouts, deadAnswers, avoid } = asked.lookup;
  const found = { goal, key, trail, hops, timeouts, deadAnswers, avoid, owner, predecessor, candidates };
  return settle(without(state, asked), found, ctx);
};

function without(state: PeerState, asked: PendingLookup): PeerState {
  const { pending, nextLookup } = state;
  return withPending(state, pending.length === 1 ? NONE : pending.filter((one) => one !== asked), nextLookup);
}

export function onLookupTimeout(state: PeerState, number: number, ctx: ChordContext): PeerState {
  const asked = state.pending.find((one) => one.number === number);
  if (asked === undefined) return state;
  const rest = without(state, asked);
  const lookup = { ...asked.lookup, timeouts: asked.lookup.timeouts + 1 };
  return lookup.timeouts <= ctx.config.lookupRetries && isMember(state)
    ? goOn(rest, lookup, ctx)
    : fail(rest, lookup, ctx);
}

// What it handles

export const datagrams = {
  findSuccessor: forward,
  findFinger: forward,
  successorFound: onSuccessorFound,
  fingerFound: onSuccessorFound,
} satisfies Partial<Datagrams>;

export const requests = { nextHop: onNextHop, nextFingerHop: onNextHop } satisfies Partial<Requests>;

export const answers = {
  search(state, { lookup, asked }, answer, ctx) {
    const { goal, key, trail, hops, timeouts, deadAnswers, avoid } = lookup;
    const isAgain = trail?.peer.address === asked.address;
    if (answer.kind !== 'nextHopIs' && answer.kind !== 'nextFingerHopIs') {
      // It is dead, or no member: for this lookup that is the same.
      const next = { ...lookup, timeouts: timeouts + 1, avoid: [...avoid, asked.address] };
      return isAgain ? stepBack(state, next, asked.address, ctx) : askNamer(state, next, asked.address, ctx);
    }
    const { peer, final, candidates } = answer;
    const reached = isAgain
      ? lookup
      : { goal, key, trail: { peer: asked, before: trail }, hops: hops + 1, timeouts, deadAnswers, avoid };
    if (peer !== null && final) return settle(state, foundBy(reached, peer, asked, candidates), ctx);
    if (peer !== null && between(asked.id, peer.id, key) && !avoid.includes(peer.address)) {
      return askNext(state, reached, peer, NO_PROCESS, ctx);
    }
    return stepBack(state, { ...reached, avoid: [...avoid, asked.address] }, NO_PROCESS, ctx);
  },

  /**
   * If the answer is dead, the next one is the peer that follows it in the list of the peer that gave it, and when that
   * list ends, the one that that peer names instead. These contacts are counted apart from the time-outs on the way.
   */
  verify(state, { found }, answer, ctx) {
    if (answer.kind === 'pong') return end(state, found, ctx);
    const { candidates, owner: dead, deadAnswers } = found;
    const gone = dead?.address ?? NO_PROCESS;
    const avoid = [...found.avoid, gone];
    const next = { ...found, deadAnswers: deadAnswers + 1, avoid };
    const owner = candidates[candidates.findIndex((peer) => peer.address === gone) + 1] ?? null;
    if (owner !== null && isKnown(owner) && !avoid.includes(owner.address)) {
      return settle(state, { ...next, owner }, ctx);
    }
    return ctx.config.recursive ? end(state, { ...next, owner: null }, ctx) : askNamer(state, next, gone, ctx);
  },
} satisfies Partial<Answers>;
