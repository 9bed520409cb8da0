/**
 * Changes to a peer's predecessor, successor list and fingers (ToN, section IV-E.3). The `head` of
 * the list is the successor. Each function returns the same state object if nothing changes.
 */
import { type Address, isCorrected, NO_PROCESS } from '../../sim/protocol.ts';
import { arcLength, clockwise, highestBit } from './identifiers.ts';
import type { ChordConfig } from './setup/config.ts';
import { type AvoidList, isKnown, NONE, type Peer, type PeerState, sameList, samePeer } from './state.ts';
import type { ChordContext } from './types.ts';

// Predecessor

export function withPredecessor(state: PeerState, predecessor: Peer | null): PeerState {
  return samePeer(state.predecessor, predecessor) ? state : { ...state, predecessor };
}

export function takePredecessor(state: PeerState, peer: Peer, ctx: ChordContext): PeerState {
  const before = state.predecessor;
  if (samePeer(before, peer)) return state;
  ctx.note({ kind: 'newPredecessor', before, now: peer });
  if (ctx.config.tellsOldPredecessor && before !== null) ctx.send(before.address, { kind: 'newPredecessor', peer });
  return { ...state, predecessor: peer };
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

/** The nearest finger: it is the successor of a peer whose whole list is dead. */
export function fallbackFinger({ me, fingers }: PeerState, config: ChordConfig, avoid: AvoidList = NONE): Peer | null {
  if (!config.traits.fallsBackOnFingers) return null;
  const way = ({ id }: Peer) => arcLength(me.id, id, config.ringSize);
  let nearest: Peer | null = null;
  for (const finger of fingers) {
    if (finger !== null && !avoid.includes(finger.address) && (nearest === null || way(finger) < way(nearest)))
      nearest = finger;
  }
  return nearest;
}

/** The list, or the nearest finger if the list is empty. */
export function orFallback(state: PeerState, list: readonly Peer[], config: ChordConfig): readonly Peer[] {
  const finger = list.length === 0 ? fallbackFinger(state, config) : null;
  return finger === null ? list : [finger];
}

// Dead peers

/** Drops the dead successor. */
export function dropHead(state: PeerState, ctx: ChordContext): PeerState {
  const { config } = ctx;
  const [head, ...rest] = state.successors;
  ctx.note({ kind: 'successorDead', peer: head });
  // Padding is last + 1: an identifier behind which no peer is known (Zave, TSE, section 4).
  if (config.traits.padsList)
    rest.push({ id: clockwise((rest.at(-1) ?? head).id, 1, config.ringSize), address: NO_PROCESS });
  // In a ring of two it is the predecessor too, and `stabilize` would take it back from there.
  const isBoth = config.traits.rejoinsWhenIsolated && samePeer(state.predecessor, head);
  const cleaned = replaceFinger(isBoth ? withPredecessor(state, null) : state, head.address, null);
  // The next entry may be the same peer. It counts as a new successor, and gets the low fingers.
  const emptied = isCorrected(config, 'keepsLowFingers') ? { ...cleaned, successors: NONE } : cleaned;
  return withSuccessors(emptied, orFallback(cleaned, rest, config), config);
}

/**
 * Drops a peer that did not answer a lookup. Some variants change the list only in their own
 * routine.
 */
export function dropEntry(state: PeerState, dead: Address, config: ChordConfig): PeerState {
  if (dead === NO_PROCESS) return state;
  const listStays = config.traits.padsList || config.traits.pingsSuccessor;
  // While the successor stays, the low fingers must stay too.
  if (listStays && state.successors[0]?.address === dead) return state;
  const next = replaceFinger(state, dead, null);
  if (listStays || !next.successors.some((peer) => peer.address === dead)) return next;
  const rest = next.successors.filter((peer) => peer.address !== dead);
  return withSuccessors(next, orFallback(next, rest, config), config);
}
