/**
 * The failure detector. New versions are heartbeats: a peer suspects an origin when no newer
 * version of it arrived for the time `suspicion`, and trusts it again when one does.
 *
 * One timer serves all origins. It is set for the earliest deadline. A heartbeat does not move it:
 * when it fires, the peer looks up which deadlines have really passed, and sets it for the next
 * one. The timer is set as long as some origin in the store is not suspected.
 */
import type { Address } from '../../../sim/protocol.ts';
import { put, without } from '../by-origin.ts';
import type { PeerState, Suspicion } from '../state.ts';
import type { GossipContext } from '../types.ts';

const SUSPECT = { kind: 'suspect' } as const;

/** A newer version of this origin has arrived. @returns the suspicions that are left. */
export function onHeartbeat(state: PeerState, origin: Address, ctx: GossipContext): readonly Suspicion[] {
  const { suspicionUs } = ctx.config;
  if (suspicionUs === null) return state.suspects;
  const isTimerSet = state.store.length > state.suspects.length;
  if (!isTimerSet) ctx.setTimer(SUSPECT, suspicionUs);
  const suspects = without(state.suspects, origin);
  if (suspects !== state.suspects) ctx.note({ kind: 'trusted', origin });
  return suspects;
}

/** Suspects the origins whose deadline has passed, and sets the timer for the next one. */
export function suspectOverdue(state: PeerState, ctx: GossipContext): PeerState {
  const { suspicionUs } = ctx.config;
  if (suspicionUs === null) return state;
  let suspects = state.suspects;
  let nextUs = Number.POSITIVE_INFINITY;
  let i = 0;
  for (const { origin, adoptedAtUs } of state.store) {
    // Store and suspects are both sorted by origin.
    while (i < state.suspects.length && state.suspects[i].origin < origin) i++;
    if (state.suspects[i]?.origin === origin) continue;
    const leftUs = adoptedAtUs + suspicionUs - ctx.nowUs;
    if (leftUs > 0) {
      nextUs = Math.min(nextUs, leftUs);
      continue;
    }
    suspects = put(suspects, { origin, sinceUs: ctx.nowUs });
    ctx.note({ kind: 'suspected', origin });
  }
  if (nextUs !== Number.POSITIVE_INFINITY) ctx.setTimer(SUSPECT, nextUs);
  return suspects === state.suspects ? state : { ...state, suspects };
}
