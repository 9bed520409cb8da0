/** How a peer sends: it counts its traffic, and adds the age to metadata (trait `ageTravels`). */
import { type Address, bytesOf } from '../../sim/protocol.ts';
import { find } from './by-origin.ts';
import { type GossipMessage, MESSAGES } from './messages.ts';
import type { AgedMetadata } from './metadata.ts';
import { type DatedMetadata, findOwn, type PeerState } from './state.ts';
import type { GossipContext } from './types.ts';

export function sendTo(state: PeerState, to: Address, message: GossipMessage, ctx: GossipContext): PeerState {
  ctx.send(to, message);
  return countBytes(state, message);
}

export function countBytes(state: PeerState, message: GossipMessage): PeerState {
  return { ...state, bytesSent: state.bytesSent + bytesOf(MESSAGES, message) };
}

export function countReceipt(state: PeerState): PeerState {
  return { ...state, receipts: state.receipts + 1 };
}

export function sendToEach(
  state: PeerState,
  peers: readonly Address[],
  message: GossipMessage,
  ctx: GossipContext,
): PeerState {
  return peers.reduce((next, peer) => sendTo(next, peer, message, ctx), state);
}

export function carry({ metadata, bornAtUs }: DatedMetadata, ctx: GossipContext): AgedMetadata {
  return { metadata, ageUs: ageUs(bornAtUs, ctx) };
}

export function carryOwn({ own, ownMadeAtUs }: PeerState, ctx: GossipContext): AgedMetadata {
  return { metadata: own, ageUs: ageUs(ownMadeAtUs, ctx) };
}

/** What the peer holds of this origin, which may be itself; null for nothing. */
export function carryOrigin(state: PeerState, origin: Address, ctx: GossipContext): AgedMetadata | null {
  const entry = origin === ctx.self ? findOwn(state) : find(state.store, origin);
  return entry === undefined ? null : carry(entry, ctx);
}

/** Never negative, even if the clock was set back. */
function ageUs(bornAtUs: number, ctx: GossipContext): number | null {
  return ctx.config.traits.ageTravels ? Math.max(0, ctx.nowUs - bornAtUs) : null;
}
