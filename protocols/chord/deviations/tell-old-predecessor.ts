/**
 * The setting `tellOldPredecessor` (ToN, section V-A). It wraps `takePredecessor`: the old
 * predecessor learns of its new successor at once, and not in its next round of `stabilize`.
 */

import { between } from '../identifiers.ts';
import { notifySuccessor } from '../stabilization.ts';
import type { Peer, PeerState } from '../state.ts';
import { followHead } from '../tables.ts';
import type { ChordContext, Deviation } from '../types.ts';

export const noticeToOldPredecessor: Deviation = (base) => ({
  takePredecessor(state, peer, ctx) {
    const old = state.predecessor;
    const next = base.takePredecessor(state, peer, ctx);
    if (old !== null && next !== state) ctx.send(old.address, { kind: 'newPredecessor', peer });
    return next;
  },
});

export function onNewPredecessor(state: PeerState, peer: Peer, ctx: ChordContext): PeerState {
  const head = state.successors[0];
  if (head === undefined || !between(state.me.id, peer.id, head.id)) return state;
  if (!ctx.config.traits.adoptsUnchecked) return ctx.config.rules.stabilize(state, ctx);
  return notifySuccessor(followHead(state, peer, state.successors, ctx), ctx);
}
