/** The record of a lookup: its hops, its result, and its route for the report. Nothing here sends. */

import type { ChordConfig } from './setup/config.ts';
import {
  type AvoidList,
  type Goal,
  type Lookup,
  type LookupResult,
  type LookupTrace,
  NONE,
  type Peer,
} from './state.ts';
import type { Route } from './types.ts';

export function newLookup(goal: Goal, key: number, avoid: AvoidList = NONE, timeouts = 0): Lookup {
  return { goal, key, trail: null, hops: 0, timeouts, deadAnswers: 0, avoid };
}

/** Lookups for maintenance have their own kinds of message. */
export function isMaintenance({ kind }: Goal): boolean {
  return kind === 'finger' || kind === 'copies' || kind === 'reunite';
}

/** The lookup after a response from this peer. A peer that was asked again counts once. */
export function withHop(lookup: Lookup, peer: Peer): Lookup {
  const { goal, key, trail, hops, timeouts, deadAnswers, avoid } = lookup;
  if (trail?.peer.address === peer.address) return lookup;
  return { goal, key, trail: { peer, before: trail }, hops: hops + 1, timeouts, deadAnswers, avoid };
}

/** The lookup does not try this peer again, and backtracks if the peer was its last hop. */
export function avoidHop(lookup: Lookup, { address }: Peer): Lookup {
  const { trail, hops, avoid } = lookup;
  const next = { ...lookup, avoid: [...avoid, address] };
  return trail?.peer.address === address ? { ...next, trail: trail.before, hops: hops - 1 } : next;
}

export function makeResult(
  lookup: Lookup,
  owner: Peer | null,
  by: Peer | null,
  candidates: readonly Peer[],
): LookupResult {
  const { goal, key, trail, hops, timeouts, deadAnswers, avoid } = lookup;
  return { goal, key, trail, hops, timeouts, deadAnswers, avoid, owner, predecessor: by, candidates };
}

export function toRoute({ key, hops, timeouts, deadAnswers, trail }: LookupResult, config: ChordConfig): Route {
  const route = { key, hops, timeouts, deadAnswers, path: config.keepsPaths ? toPath(trail) : NONE };
  return config.resolvesAtOwner ? { ...route, endsAtOwner: true } : route;
}

/** The trace as a path: from the first peer asked to the last one. */
function toPath(trail: LookupTrace | null): readonly Peer[] {
  if (trail === null) return NONE;
  const path: Peer[] = [];
  for (let at: LookupTrace | null = trail; at !== null; at = at.before) path.push(at.peer);
  return path.reverse();
}
