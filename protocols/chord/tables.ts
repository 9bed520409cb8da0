/**
 * Changes to a peer's predecessor, successor list and fingers (ToN, section IV-E.3). The `head` of
 * the list is the successor. Each function returns the same state object if nothing changes.
 */

import type { Address } from '../../sim/protocol.ts';
import { arcLength, highestBit } from './identifiers.ts';
import type { ChordConfig } from './setup/config.ts';
import { isKnown, type Peer, type PeerState, sameList, samePeer } from './state.ts';
import type { ChordContext } from './types.ts';

// Predecessor

export function withPredecessor(state: PeerState, predecessor: Peer | null): PeerState {
  return samePeer(state.predecessor, predecessor) ? state : { ...state, predecessor };
}

// Successors

export function isHead({ successors }: PeerState, peer: Peer): boolean {
  return samePeer(successors[0], peer);
}

/** Also keeps the low fingers equal to the successor. */
export function withSuccessors(state: PeerState, successors: readonly Peer[], config: ChordConfig): PeerState {
  if (sameList(state.successors, successors)) return state;
  const next = { ...state, successors };
  const head = successors[0];
  if (head === undefined || head === state.successors[0] || !isKnown(head)) return next;
  const free = firstFreeFinger(next, config);
  const fingers = Array.from({ length: config.idBits }, (_, i) => (i < free ? head : (state.fingers[i] ?? null)));
  return { ...next, fingers };
}

/** The same, with a note if the successor changes. */
export function setSuccessors(state: PeerState, list: readonly Peer[], ctx: ChordContext): PeerState {
  const next = withSuccessors(state, list, ctx.config);
  const before = state.successors[0] ?? null;
  const now = list[0] ?? null;
  if (next !== state && !samePeer(before, now)) ctx.note({ kind: 'newSuccessor', before, now });
  return next;
}

export function replaceHead(state: PeerState, head: Peer, ctx: ChordContext): PeerState {
  return setSuccessors(state, [head, ...state.successors.slice(1)], ctx);
}

export function followHead(state: PeerState, head: Peer, list: readonly Peer[], ctx: ChordContext): PeerState {
  return setSuccessors(state, listBehind(state.me, head, list, ctx.config.successors), ctx);
}

/**
 * `head`, followed by its own list. In a ring smaller than the list, it ends with the peer itself.
 */
export function listBehind(me: Peer, head: Peer, list: readonly Peer[], length: number): Peer[] {
  const joined = [head];
  for (let i = 0; i < list.length && joined.length < length && joined[i].address !== me.address; i++) {
    joined.push(list[i]);
  }
  return joined;
}

// Fingers

/** The first finger that starts behind the successor; idBits if there is none, or no successor. */
export function firstFreeFinger({ me, successors }: PeerState, { idBits, ringSize }: ChordConfig): number {
  const head = successors[0];
  return head === undefined || !isKnown(head) ? idBits : highestBit(arcLength(me.id, head.id, ringSize)) + 1;
}

export function replaceFinger(state: PeerState, gone: Address, heir: Peer | null): PeerState {
  if (!state.fingers.some((finger) => finger?.address === gone)) return state;
  return { ...state, fingers: state.fingers.map((finger) => (finger?.address === gone ? heir : finger)) };
}
