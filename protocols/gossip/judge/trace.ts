/**
 * For the pictures: one version of each origin is traced, with who got it from whom. In a large
 * network the next version comes before the last one has reached all peers. A peer then has the
 * traced version if it holds that or a newer one.
 */
import { type Address, SECOND } from '../../../sim/protocol.ts';
import { get, set } from '../../common/trie.ts';
import type { GossipWorld } from '../types.ts';
import { type AllFields, type Delivery, type OriginHistory, type Reaction, reachedAfterUs } from './ground-truth.ts';
import { at } from './sequence.ts';
import type { JudgeState } from './state.ts';

/** In a larger network, no deliveries are recorded. */
export const MAX_TRACED_PEERS = 256;
/** Up to this many peers each get a box with their lists. More show who has one update. */
const MAX_PEERS_WITH_LISTS = 6;
/** A change of files that has reached all peers stays in the picture at least this long. */
const HOLD_US = 30 * SECOND;

export function choosePicture({ config, size }: GossipWorld): 'epidemic' | 'lists' | 'spread' {
  const { strategy, topology, publishers } = config;
  if (strategy === 'rumor' || topology !== 'full' || (publishers === 1 && strategy !== 'described')) return 'epidemic';
  return size <= MAX_PEERS_WITH_LISTS ? 'lists' : 'spread';
}

/** Traces the version that was just made, unless it is only a heartbeat and the traced one still spreads. */
export function advanceTrace(truth: OriginHistory, world: GossipWorld): OriginHistory {
  const { made, traced, firstOfLife, firstWithNames, ownIndex } = truth;
  const version = at(made, traced);
  const holdUs = traced === firstWithNames && traced > firstOfLife ? HOLD_US : 0;
  const isOver = world.nowUs >= version.madeAtUs + (reachedAfterUs(version, 100) ?? Infinity) + holdUs;
  const isHeartbeat = ownIndex > Math.max(firstOfLife, firstWithNames);
  if (isHeartbeat && !isOver && choosePicture(world) === 'spread') return truth;
  return { ...truth, traced: ownIndex, lastDelivery: undefined };
}

/** Without a spread for speed: this runs for most receipts. */
export function recordDelivery(truth: OriginHistory, from: Address, to: Address, world: GossipWorld): OriginHistory {
  if (world.size > MAX_TRACED_PEERS) return truth;
  const { made, ownIndex, firstOfLife, firstWithNames, traced, lastDelivery: previous, lastReaction } = truth;
  const lastDelivery = { from, to, atUs: world.nowUs, previous };
  return { made, ownIndex, firstOfLife, firstWithNames, traced, lastDelivery, lastReaction } satisfies AllFields;
}

export function recordReaction(
  judgeState: JudgeState,
  peer: Address,
  kind: Reaction['kind'],
  origin: Address,
  world: GossipWorld,
): JudgeState {
  const truth = get(judgeState.origins, origin);
  if (truth === undefined || world.size > MAX_TRACED_PEERS || world.alive(origin)) return judgeState;
  const lastReaction = { peer, kind, atUs: world.nowUs, previous: truth.lastReaction };
  return { ...judgeState, origins: set(judgeState.origins, origin, { ...truth, lastReaction }) };
}

/** In the order of time. A peer that has restarted, or has dropped the version, can get it again. */
export const listDeliveries = ({ lastDelivery }: OriginHistory): readonly Delivery[] => unwind(lastDelivery);
export const listReactions = ({ lastReaction }: OriginHistory): readonly Reaction[] => unwind(lastReaction);

function unwind<T extends { readonly previous: T | undefined }>(last: T | undefined): readonly T[] {
  const all: T[] = [];
  for (let each = last; each !== undefined; each = each.previous) all.push(each);
  return all.reverse();
}
