/**
 * Push-sum (Kempe, Dobra and Gehrke 2003, section 2): peers find the mean of their values, and no
 * peer sees them all. Each peer starts with its value as sum, and with the weight 1. In each round
 * it keeps a part of both, and sends an equal part to a random partner. Its estimate of the mean is
 * the sum divided by the weight.
 *
 * Mass is conserved: the sums of all peers and messages have the same total for ever, and so have
 * the weights. A datagram that is lost takes its part along, and the estimates then agree on a mean
 * that is a little wrong.
 *
 * The paper's peers go on for ever. Courses let a peer stop when its estimate has hardly changed in
 * three rounds in a row. It still adds what arrives, but it sends nothing on.
 */

import { drawPartners } from '../partners.ts';
import { sendToEach } from '../sending.ts';
import type { GossipConfig } from '../setup/config.ts';
import type { PeerState, PushSum } from '../state.ts';
import { SHARE, startPeriodic } from '../timers.ts';
import type { GossipContext } from '../types.ts';

/** An estimate that changes by less than this in a round counts as unchanged. */
const MIN_CHANGE = 1e-10;
const ROUNDS_UNCHANGED = 3;
/** Numbers near the smallest one lose digits, and then the mean would change. */
const MIN_WEIGHT = 1e-250;

/** A peer takes part with this value, if push-sum is on. */
export function startPushSum(state: PeerState, value: number, ctx: GossipContext): PeerState {
  const { everyUs } = ctx.config.pushSum;
  if (everyUs === null) return state;
  startPeriodic(SHARE, everyUs, ctx);
  return { ...state, pushSum: { sum: value, weight: 1, before: value, hasNews: false, unchanged: 0, rounds: 0 } };
}

export function onRound(state: PeerState, ctx: GossipContext): PeerState {
  const next = share(state, ctx);
  if (next.pushSum !== null && !hasStopped(next.pushSum)) ctx.setTimer(SHARE, ctx.config.pushSum.everyUs ?? 0);
  return next;
}

export function estimateOf({ sum, weight }: PushSum): number {
  return sum / weight;
}

export function hasStopped({ unchanged }: PushSum): boolean {
  return unchanged === ROUNDS_UNCHANGED;
}

/** Ends a round and begins the next: shares sum and weight with the partners, unless it stops. */
export function share(state: PeerState, ctx: GossipContext, to = drawPartners(state, ctx)): PeerState {
  if (state.pushSum === null || hasStopped(state.pushSum)) return state;
  const pushSum = endRound(state.pushSum, ctx.config);
  if (hasStopped(pushSum)) {
    ctx.note({ kind: 'stopped', estimate: estimateOf(pushSum), rounds: pushSum.rounds });
    return { ...state, pushSum };
  }
  if (pushSum.weight < MIN_WEIGHT) return { ...state, pushSum };
  const parts = to.length + 1;
  const part = { sum: pushSum.sum / parts, weight: pushSum.weight / parts };
  const next = { ...state, pushSum: { ...pushSum, ...part, rounds: pushSum.rounds + 1 } };
  return sendToEach(next, to, { kind: 'share', ...part }, ctx);
}

function endRound(pushSum: PushSum, { pushSum: { stop } }: GossipConfig): PushSum {
  const before = estimateOf(pushSum);
  const counts = pushSum.rounds > 0 && (stop === 'rounds' || (stop === 'arrivals' && pushSum.hasNews));
  if (!counts) return { ...pushSum, before, hasNews: false };
  const isUnchanged = Math.abs(before - pushSum.before) < MIN_CHANGE;
  return { ...pushSum, before, hasNews: false, unchanged: isUnchanged ? pushSum.unchanged + 1 : 0 };
}

/** Adds a part that another peer has sent. */
export function receiveShare(state: PeerState, { sum, weight }: Pick<PushSum, 'sum' | 'weight'>): PeerState {
  const { pushSum } = state;
  if (pushSum === null) return state;
  return { ...state, pushSum: { ...pushSum, sum: pushSum.sum + sum, weight: pushSum.weight + weight, hasNews: true } };
}
