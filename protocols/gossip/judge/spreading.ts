/** Whether the versions of each live peer reach the others: the checks of "all up to date" and "convergence". */

import type { Address, Violation } from '../../../sim/protocol.ts';
import { forEach } from '../../common/trie.ts';
import { nameOf, violation } from '../../common/world.ts';
import { find } from '../by-origin.ts';
import { sameNames, versionText } from '../metadata.ts';
import { currentConfig } from '../setup/grown-config.ts';
import type { GossipWorld } from '../types.ts';
import { describeIncarnations } from './explain.ts';
import { findVersionIndex, firstMadeSince, type OriginHistory } from './ground-truth.ts';
import { NEVER, OriginSearch } from './origin-search.ts';
import { at } from './sequence.ts';
import type { JudgeState } from './state.ts';
import { ago, firstPeer } from './violations.ts';

// Each search says from when an origin needs a closer look. Its check below decides.

const unknownNames = new OriginSearch(({ made, ownIndex, firstWithNames }, live) =>
  ownIndex < 0 || at(made, firstWithNames).reached === live ? NEVER : 0,
);

/** When the first version of this incarnation was made that some live peer lacks. */
const spreading = new OriginSearch(({ made, ownIndex, firstOfLife }, live) => {
  if (ownIndex < 0) return NEVER;
  // A restarted peer lacks all versions, and the loop would visit each of them.
  let index = at(made, firstOfLife).reached < live ? firstOfLife : made.length;
  while (index > firstOfLife && at(made, index - 1).reached !== live) index--;
  return index === made.length ? NEVER : at(made, index).madeAtUs;
});

export function checkUpToDate(world: GossipWorld, judgeState: JudgeState): Violation | null {
  return checkKnown(world, judgeState, ({ firstWithNames }) => firstWithNames);
}

/** @param findRequired the index of the version of an origin that each peer must have; −1 for none. */
export function checkKnown(
  world: GossipWorld,
  judgeState: JudgeState,
  findRequired: (truth: OriginHistory, origin: Address) => number,
): Violation | null {
  const unknown = unknownNames.findFirst(judgeState, 0, (truth, origin) => {
    const index = Math.min(truth.firstWithNames, findRequired(truth, origin));
    return index < 0 ? null : lacksVersion(truth, origin, index, world, judgeState);
  });
  return unknown ?? checkPublished(world, judgeState, 0);
}

/** A peer has two scans of its folder, and `moreUs`, to publish a change. It need not while it cannot save. */
function checkPublished(world: GossipWorld, { lastChanges }: JudgeState, moreUs: number): Violation | null {
  const { t1Us, slackUs } = world.config;
  if (t1Us === null) return null;
  const dueUs = world.nowUs - 2 * t1Us - slackUs - moreUs;
  let found: Violation | null = null;
  forEach(lastChanges, ({ atUs }, peer) => {
    if (found !== null || atUs >= dueUs) return;
    const process = world.process(Number(peer));
    const { name, address, status, startedAtUs, boot, state } = process;
    if (status !== 'up' || startedAtUs >= dueUs || !boot.publishes || sameNames(state.own.files, state.folder)) return;
    // These two fields are mostly absent, so reading them earlier would raise the warning about missing fields.
    if (process.isSaving || state.isUnsaved) return;
    found = violation(`${name} has not published its folder, which changed ${ago(world, atUs)}`, [address]);
  });
  return found;
}

export function checkConvergence(world: GossipWorld, judgeState: JudgeState): Violation | null {
  const sinceUs = world.nowUs - currentConfig(world).spreadBoundUs;
  const late = spreading.findFirst(judgeState, sinceUs, (truth, origin) => {
    // The newest version that had enough time. Those of an earlier incarnation need not spread.
    const index = firstMadeSince(truth, sinceUs) - 1;
    return index < truth.firstOfLife ? null : lacksVersion(truth, origin, index, world, judgeState, sinceUs);
  });
  return late ?? checkPublished(world, judgeState, currentConfig(world).spreadBoundUs);
}

/** A live peer, started by `sinceUs`, that has neither this version nor a newer one. */
function lacksVersion(
  truth: OriginHistory,
  origin: Address,
  index: number,
  world: GossipWorld,
  judgeState: JudgeState,
  sinceUs = Number.POSITIVE_INFINITY,
): Violation | null {
  // The origin is dead, or has published nothing in this incarnation.
  if (truth.ownIndex < 0) return null;
  const required = at(truth.made, index);
  if (required.reached === judgeState.live) return null;
  return firstPeer(world, (peer) => {
    if (peer.address === origin || peer.startedAtUs > sinceUs) return null;
    const entry = find(peer.state.store, origin);
    const held = entry === undefined ? -1 : findVersionIndex(truth, entry.metadata);
    if (held >= index) return null;
    const [then, now] = describeIncarnations(held < 0 ? required.life : at(truth.made, held).life, required.life);
    const has = held < 0 ? 'no version' : `version ${versionText(at(truth.made, held).metadata)}${then}`;
    const made = `version ${versionText(required.metadata)}${now} ${ago(world, required.madeAtUs)}`;
    return violation(`${peer.name} has ${has} of ${nameOf(origin, world)}, which made ${made}`, [peer.address, origin]);
  });
}
