/**
 * Rumor mongering, or complex epidemics (Demers et al. 1987, section 1.4). A peer that learns an
 * update becomes infective: the update is a hot rumor. In each cycle it contacts a random partner,
 * and they share hot rumors (push, pull or both). After some time it loses interest: it keeps the
 * update, but no longer spreads it (it is removed).
 *
 * A peer may lose interest in a rumor:
 * - feedback: after each contact that knew the rumor already;
 * - blind: after each cycle, whatever the partner knew;
 * - heard: each time that it hears the rumor again. The paper does not have this one, but courses
 *   do.
 * With a counter it does so after k such occasions in a row, with a coin with probability 1/k at
 * each.
 *
 * The paper's text leaves some rules open. These reproduce its tables:
 * - A contact that needed the rumor resets the counter.
 * - All contacts of a cycle count as one: it resets the counter if any of them needed the rumor
 *   (footnote of table 3).
 * - A contact needed the rumor if it did not know it when the cycle began. So two peers that send
 *   it the same rumor in one cycle were both useful.
 * - A peer that is infected in one cycle spreads the rumor from the next cycle on.
 */
import type { Address } from '../../../sim/protocol.ts';
import { find } from '../by-origin.ts';
import type { Feedback, GossipMessage } from '../messages.ts';
import { type AgedMetadata, isNewer, isSame, type Metadata } from '../metadata.ts';
import { drawPartners } from '../partners.ts';
import { carryOrigin, sendTo, sendToEach } from '../sending.ts';
import type { HotRumor, PeerState } from '../state.ts';
import type { GossipContext } from '../types.ts';
import { receiveEntries } from './anti-entropy.ts';
import { endCycle, hearAgain, recordContact } from './hot-rumors.ts';

type Rumors = Extract<GossipMessage, { kind: 'rumors' }>;

/** Ends the last cycle, which may end some rumors, and begins the next: contacts a partner. */
export function spreadRumors(state: PeerState, ctx: GossipContext, to: readonly Address[] | null = null): PeerState {
  const { rumor } = ctx.config;
  const next = withHot(state, endCycle(state.hot, ctx));
  if (rumor.direction === 'push' && next.hot.length === 0) return next;
  const message: GossipMessage =
    rumor.direction === 'pull' || next.hot.length === 0
      ? { kind: 'pull' }
      : { kind: 'rumors', carried: carryHot(next.hot, next, ctx), pull: rumor.direction === 'push-pull' };
  return sendToEach(next, to ?? drawPartners(next, ctx), message, ctx);
}

/** Rumors have arrived: learns them, replies which were new, and sends its own if asked. */
export function receiveRumors(state: PeerState, from: Address, rumors: Rumors, ctx: GossipContext): PeerState {
  let next = state;
  if (ctx.config.rumor.response === 'feedback') {
    const replies: Feedback[] = rumors.carried.map(({ metadata }) => ({
      origin: metadata.origin,
      incarnation: metadata.incarnation,
      version: metadata.version,
      needed: wasUnknown(state, metadata, ctx),
    }));
    next = sendTo(next, from, { kind: 'feedback', replies }, ctx);
  }
  if (ctx.config.rumor.response === 'heard') {
    for (const { metadata } of rumors.carried) next = withHot(next, hearAgain(next.hot, metadata, ctx));
  }
  next = receiveEntries(next, rumors.carried, ctx);
  return rumors.pull ? respondToPull(next, from, rumors.carried, ctx) : next;
}

/** Whether the peer did not know this metadata when the present cycle began. */
function wasUnknown(before: PeerState, metadata: Metadata, ctx: GossipContext): boolean {
  if (metadata.origin === ctx.self) return false;
  const entry = find(before.store, metadata.origin);
  if (entry !== undefined && !isNewer(metadata, entry.metadata)) {
    return isSame(metadata, entry.metadata) && entry.adoptedAtUs === ctx.nowUs;
  }
  const certificate = find(before.certificates, metadata.origin);
  return certificate === undefined || isNewer(metadata, certificate);
}

/**
 * A peer asks for hot rumors: sends those that were hot before this instant, except those just
 * received.
 */
export function respondToPull(
  state: PeerState,
  to: Address,
  received: readonly AgedMetadata[],
  ctx: GossipContext,
): PeerState {
  const spread = state.hot.filter(({ origin }) => knownSinceUs(state, origin, ctx) < ctx.nowUs);
  if (spread.length === 0) return state;
  let { hot } = state;
  const news: HotRumor[] = [];
  const byOrigin = Map.groupBy(received, ({ metadata }) => metadata.origin);
  for (const rumor of spread) {
    const isKnown = byOrigin.get(rumor.origin)?.some(({ metadata }) => isSame(metadata, rumor));
    if (isKnown) hot = recordContact(hot, rumor.origin, false);
    else news.push(rumor);
  }
  const carried = carryHot(news, state, ctx);
  const next = withHot(state, hot);
  return carried.length === 0 ? next : sendTo(next, to, { kind: 'rumors', carried, pull: false }, ctx);
}

/** Feedback on rumors that this peer sent. */
export function receiveFeedback(state: PeerState, replies: readonly Feedback[]): PeerState {
  const hot = replies.reduce((table, reply) => {
    const rumor = find(table, reply.origin);
    return rumor !== undefined && isSame(rumor, reply) ? recordContact(table, rumor.origin, reply.needed) : table;
  }, state.hot);
  return withHot(state, hot);
}

function carryHot(hot: readonly HotRumor[], state: PeerState, ctx: GossipContext): readonly AgedMetadata[] {
  const carried: AgedMetadata[] = [];
  for (const { origin } of hot) {
    const copy = carryOrigin(state, origin, ctx);
    if (copy !== null) carried.push(copy);
  }
  return carried;
}

function knownSinceUs(state: PeerState, origin: Address, ctx: GossipContext): number {
  return origin === ctx.self ? state.ownMadeAtUs : (find(state.store, origin)?.adoptedAtUs ?? ctx.nowUs);
}

function withHot(state: PeerState, hot: readonly HotRumor[]): PeerState {
  return hot === state.hot ? state : { ...state, hot };
}
