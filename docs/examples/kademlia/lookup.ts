/**
 * A lookup finds the k closest peers to an identifier (section 2.3). It asks the closest ones that
 * it knows for closer ones, α at a time, until the k closest have answered.
 */
import type { Address } from 'peerscope/protocol';
import { closestKnown } from './buckets.ts';
import { byDistance } from './identifiers.ts';
import type { Candidate, Goal, Lookup, LookupCost, Message, PeerContext, State, StoredOutcome } from './types.ts';

export function startLookup(state: State, target: number, goal: Goal, ctx: PeerContext): State {
  // Only maintenance asks silent peers again: a client should not wait for them.
  const known = closestKnown(state, target, ctx, goal.kind === 'refresh');
  const itself: Candidate = { peer: ctx.self, status: 'answered', hops: 0 };
  const lookup = { number: state.next, goal, target, candidates: [itself] };
  return proceed({ ...state, next: state.next + 1 }, withPeers(lookup, known, 1), ctx);
}

/** A peer has answered with closer ones, or with the value. */
export function onLookupReply(state: State, number: number, from: Address, message: Message, ctx: PeerContext): State {
  const lookup = state.lookups.find((each) => each.number === number);
  if (lookup === undefined) return state;
  const answered = withStatus(lookup, from, 'answered');
  if (message.kind === 'value' && lookup.goal.kind === 'find') {
    ctx.complete(lookup.goal.operation, { kind: 'found', value: message.value, ...measureCost(answered) });
    return withoutLookup(state, number);
  }
  const hops = 1 + (lookup.candidates.find(({ peer }) => peer === from)?.hops ?? 0);
  return proceed(state, message.kind === 'closest' ? withPeers(answered, message.peers, hops) : answered, ctx);
}

export function onLookupFailure(state: State, number: number, from: Address, ctx: PeerContext): State {
  const lookup = state.lookups.find((each) => each.number === number);
  return lookup === undefined ? state : proceed(state, withStatus(lookup, from, 'failed'), ctx);
}

/** Asks the next peers, or ends the lookup. */
function proceed(state: State, lookup: Lookup, ctx: PeerContext): State {
  const { copies, parallel, timeout } = ctx.config;
  const { number, goal, target, candidates } = lookup;
  const closest = candidates.filter(({ status }) => status !== 'failed').slice(0, copies);
  if (closest.every(({ status }) => status === 'answered')) {
    finish(lookup, closest, ctx);
    return withoutLookup(state, number);
  }
  const underWay = candidates.filter(({ status }) => status === 'asked').length;
  const next = closest.filter(({ status }) => status === 'new').slice(0, Math.max(0, parallel - underWay));
  const question: Message = goal.kind === 'find' ? { kind: 'findValue', key: goal.key } : { kind: 'findNode', target };
  for (const { peer } of next) ctx.request(peer, question, { kind: 'lookup', number }, timeout);
  const asked = next.reduce((each, { peer }) => withStatus(each, peer, 'asked'), lookup);
  return { ...state, lookups: [...withoutLookup(state, number).lookups, asked] };
}

function finish(lookup: Lookup, closest: readonly Candidate[], ctx: PeerContext): void {
  const { goal } = lookup;
  if (goal.kind === 'refresh') return;
  const effort = measureCost(lookup);
  if (goal.kind === 'find') {
    ctx.complete(goal.operation, { kind: 'notFound', ...effort });
    return;
  }
  const { operation, key, value } = goal;
  const holders = closest.map(({ peer }) => peer);
  const outcome: StoredOutcome = { kind: 'stored', key, value, holders, ...effort };
  holders.forEach((peer, index) => {
    const confirms = index === 0 && operation !== null ? { operation, outcome } : null;
    ctx.request(peer, { kind: 'store', key, value }, { kind: 'store', confirms }, ctx.config.timeout);
  });
}

function measureCost({ candidates }: Lookup): LookupCost {
  const asked = candidates.filter(({ status, hops }) => status !== 'new' && hops > 0);
  const answered = asked.filter(({ status }) => status === 'answered');
  return { hops: Math.max(0, ...answered.map(({ hops }) => hops)), asked: asked.length };
}

function withPeers(lookup: Lookup, peers: readonly Address[], hops: number): Lookup {
  const all = new Map(lookup.candidates.map((candidate) => [candidate.peer, candidate]));
  for (const peer of peers) if (!all.has(peer)) all.set(peer, { peer, status: 'new', hops });
  return {
    ...lookup,
    candidates: byDistance([...all.keys()], lookup.target).map((peer) => all.get(peer) as Candidate),
  };
}

function withStatus(lookup: Lookup, peer: Address, status: Candidate['status']): Lookup {
  return { ...lookup, candidates: lookup.candidates.map((each) => (each.peer === peer ? { ...each, status } : each)) };
}

function withoutLookup(state: State, number: number): State {
  return { ...state, lookups: state.lookups.filter((each) => each.number !== number) };
}
