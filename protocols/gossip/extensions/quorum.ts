/**
 * Quorums (Attiya, Bar-Noy and Dolev 1995). The metadata of a peer is a register that only this
 * peer writes, and each peer can hold a copy. A write waits until a quorum of peers has the new
 * version. A read asks a quorum, and uses the newest version of all answers. If both quorums
 * together are more than all peers, they have a peer in common. So the read finds the last write,
 * without waiting for gossip.
 *
 * The peer that begins is a member of its quorum. It draws the others at random, and asks them all
 * at the same time. If one does not answer, the operation fails.
 */
import {
  type Address,
  byMessage,
  type Handlers,
  type OperationId,
  type RequestHandlers,
} from '../../../sim/protocol.ts';
import { complete } from '../../common/replies.ts';
import { look, receive } from '../gossip.ts';
import type { QuorumRequest } from '../messages.ts';
import { drawPartners } from '../partners.ts';
import { filesOf } from '../queries.ts';
import { carryOrigin, carryOwn, countBytes, countReceipt } from '../sending.ts';
import type { PeerState } from '../state.ts';
import type { GossipContext, GossipOutcome, GossipTypes } from '../types.ts';

/** A round trip takes much less. */
const TIMEOUT_US = 5_000_000;

export function read(state: PeerState, id: OperationId, origin: Address, quorum: number, ctx: GossipContext) {
  return askQuorum(state, id, origin, quorum, { kind: 'read', origin }, ctx);
}

/** Publishes the next version at once. */
export function write(state: PeerState, id: OperationId, quorum: number, ctx: GossipContext): PeerState {
  const next = look(state, ctx);
  if (next.isUnsaved === true) return complete(next, id, { kind: 'diskFull' }, ctx);
  return askQuorum(next, id, ctx.self, quorum, { kind: 'write', carried: carryOwn(next, ctx) }, ctx);
}

function askQuorum(
  state: PeerState,
  operation: OperationId,
  about: Address,
  quorum: number,
  request: QuorumRequest,
  ctx: GossipContext,
): PeerState {
  const others = drawPartners(state, ctx, { count: quorum - 1 });
  if (others.length < quorum - 1) return complete(state, operation, { kind: 'noQuorum' }, ctx);
  if (others.length === 0) return complete(state, operation, filesOf(state, about, ctx), ctx);
  for (const to of others) ctx.request(to, request, operation, TIMEOUT_US);
  const next = others.reduce((counted) => countBytes(counted, request), state);
  return { ...next, quorums: [...next.quorums, { operation, about, missing: others.length }] };
}

/** What another member does. */
const REQUESTS: RequestHandlers<GossipTypes, QuorumRequest> = {
  read(state, { id, message: { origin } }, ctx) {
    const answer = { kind: 'copy', carried: carryOrigin(state, origin, ctx) } as const;
    ctx.reply(id, answer);
    return countBytes(state, answer);
  },
  write(state, { id, message: { carried } }, ctx) {
    const answer = { kind: 'written' } as const;
    ctx.reply(id, answer);
    return countBytes(countReceipt(receive(state, carried, ctx)), answer);
  },
};

/** Only quorums use requests. */
export const QUORUMS: Pick<Handlers<GossipTypes>, 'onRequest' | 'onReply' | 'onFailure'> = {
  onRequest: byMessage(REQUESTS),

  /** The last answer completes the operation. */
  onReply(state, { tag, message }, ctx) {
    const carried = message.kind === 'copy' ? message.carried : null;
    const next = carried === null ? state : countReceipt(receive(state, carried, ctx));
    const quorum = next.quorums.find(({ operation }) => operation === tag);
    if (quorum === undefined) return next;
    const missing = quorum.missing - 1;
    if (missing === 0) return end(next, tag, filesOf(next, quorum.about, ctx), ctx);
    return { ...next, quorums: next.quorums.map((each) => (each === quorum ? { ...quorum, missing } : each)) };
  },

  onFailure: (state, { tag }, ctx) =>
    state.quorums.some(({ operation }) => operation === tag) ? end(state, tag, { kind: 'noQuorum' }, ctx) : state,
};

function end(state: PeerState, id: OperationId, outcome: GossipOutcome, ctx: GossipContext): PeerState {
  ctx.complete(id, outcome);
  return { ...state, quorums: state.quorums.filter(({ operation }) => operation !== id) };
}
