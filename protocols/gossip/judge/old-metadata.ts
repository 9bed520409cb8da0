/** Whether peers hold metadata for too long: that of a dead peer, of an earlier incarnation, or beyond an age. */

import { type Address, formatDuration, type Violation } from '../../../sim/protocol.ts';
import { get } from '../../common/trie.ts';
import { violation } from '../../common/world.ts';
import { find } from '../by-origin.ts';
import { isUsable } from '../queries.ts';
import { currentConfig } from '../setup/grown-config.ts';
import type { StoreEntry } from '../state.ts';
import type { GossipWorld } from '../types.ts';
import { describeVersion } from './explain.ts';
import { countOlderHolders, EMPTY_HISTORY, findVersionIndex, firstMadeSince } from './ground-truth.ts';
import { NEVER, OriginSearch } from './origin-search.ts';
import { at } from './sequence.ts';
import type { JudgeState } from './state.ts';
import { deletionBoundUs } from './time-limits.ts';
import { ago, firstDead, firstPeer } from './violations.ts';

// Each search says from when an origin needs a closer look. Its check below decides.

/** When the oldest version was made that another peer holds. */
export const oldVersions = new OriginSearch((truth) => {
  let index = truth.made.length;
  while (countOlderHolders(truth, index) !== 0) index--;
  return index === truth.made.length ? NEVER : at(truth.made, index).madeAtUs;
});

/** When the origin first published after its restart, if some peer has not learned of that. */
const unheardRestarts = new OriginSearch((truth) =>
  truth.ownIndex < 0 || countOlderHolders(truth, truth.firstOfLife) === 0
    ? NEVER
    : at(truth.made, truth.firstOfLife).madeAtUs,
);

export function checkDead(
  world: GossipWorld,
  judgeState: JudgeState,
  boundUs = deletionBoundUs(currentConfig(world)),
): Violation | null {
  if (world.config.expiryUs === null) return null;
  return firstDead(judgeState, (dead, endedAtUs) => {
    const { made } = get(judgeState.origins, dead) ?? EMPTY_HISTORY;
    const isOverdue = world.nowUs - endedAtUs > boundUs;
    if (!isOverdue || made.length === 0 || at(made, 0).reached === 0) return null;
    const what = () => `died ${ago(world, endedAtUs)}`;
    return findHolder(world, dead, () => true, what);
  });
}

/**
 * A peer holds metadata that is older than `boundUs`. @param inResults whether only usable entries
 * count.
 */
export function checkAge(
  world: GossipWorld,
  judgeState: JudgeState,
  boundUs: number | null,
  inResults = false,
): Violation | null {
  if (boundUs === null) return null;
  const use = inResults ? 'it uses in answers, and which ' : '';
  const what = () => `${use}was made more than ${formatDuration(boundUs)} ago`;
  return oldVersions.findFirst(judgeState, world.nowUs - boundUs, (truth, origin) => {
    const firstRecent = firstMadeSince(truth, world.nowUs - boundUs);
    if (countOlderHolders(truth, firstRecent) === 0) return null;
    const isOld = (entry: StoreEntry) =>
      findVersionIndex(truth, entry.metadata) < firstRecent &&
      (!inResults || isUsable(entry, world.nowUs, world.config));
    return findHolder(world, origin, isOld, what);
  });
}

/** Peers that bound the age of their results can use older metadata only if they underestimate its age. */
export function checkStaleNames(world: GossipWorld, judgeState: JudgeState): Violation | null {
  const { traits, maxAgeUs, slackUs } = world.config;
  if (traits.answersBoundAge && !judgeState.wasAgeUnderestimated) return null;
  return checkAge(world, judgeState, maxAgeUs + slackUs, true);
}

export function checkRestarts(
  world: GossipWorld,
  judgeState: JudgeState,
  boundUs = currentConfig(world).spreadBoundUs,
): Violation | null {
  const sinceUs = world.nowUs - boundUs;
  return unheardRestarts.findFirst(judgeState, sinceUs, (truth, origin) => {
    const isOld = ({ metadata }: StoreEntry) => findVersionIndex(truth, metadata) < truth.firstOfLife;
    return findHolder(world, origin, isOld, () => 'is from before its restart', sinceUs);
  });
}

/** The first peer that holds such metadata. Paused peers cannot delete it, and do not count. */
export function findHolder(
  world: GossipWorld,
  origin: Address,
  matches: (entry: StoreEntry) => boolean,
  what: () => string,
  sinceUs = Number.POSITIVE_INFINITY,
): Violation | null {
  return firstPeer(world, (peer) => {
    if (peer.status !== 'up' || peer.startedAtUs > sinceUs) return null;
    const entry = find(peer.state.store, origin);
    if (entry === undefined || !matches(entry)) return null;
    return violation(`${peer.name} holds ${describeVersion(entry.metadata, world)}, which ${what()}`, [
      peer.address,
      origin,
    ]);
  });
}
