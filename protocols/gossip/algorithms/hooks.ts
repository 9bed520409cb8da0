/**
 * The hooks by which the five activities call the algorithms in this folder. `gossip.ts` knows
 * them only through this file. `peer.ts` gives them their own messages, timers and operations.
 */
import type { Address } from '../../../sim/protocol.ts';
import { find, type Keyed, retain } from '../by-origin.ts';
import type { Metadata } from '../metadata.ts';
import type { PeerState } from '../state.ts';
import { CYCLE, startPeriodic } from '../timers.ts';
import type { GossipContext } from '../types.ts';
import { onHeartbeat } from './failure-detector.ts';
import { becomeInfective, pushesRumors } from './hot-rumors.ts';

/** A peer starts with a strategy that replaces activities 2 and 3 by a cycle. */
export function startStrategy(ctx: GossipContext): void {
  if (ctx.config.strategy !== 'none' && !pushesRumors(ctx.config)) startPeriodic(CYCLE, ctx.config.t2Us, ctx);
}

/** The peer has published its next version. */
export function onPublished(state: PeerState, ctx: GossipContext): PeerState {
  return becomeInfective(state, state.own, ctx);
}

/** The peer has stored a newer version of another peer. */
export function onAdopted(before: PeerState, after: PeerState, metadata: Metadata, ctx: GossipContext): PeerState {
  const suspects = onHeartbeat(before, metadata.origin, ctx);
  return becomeInfective(suspects === after.suspects ? after : { ...after, suspects }, metadata, ctx);
}

/** The peer has deleted some entries: it forgets their suspicions and rumors. */
export function onExpired(state: PeerState, self: Address): PeerState {
  const isStored = ({ origin }: Keyed) => find(state.store, origin) !== undefined;
  const hot = retain(state.hot, (rumor) => rumor.origin === self || isStored(rumor));
  return { ...state, suspects: retain(state.suspects, isStored), hot };
}
