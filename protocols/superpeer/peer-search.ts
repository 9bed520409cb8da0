/**
 * A client's search or download at a peer. The peer asks its superpeer. With two partners they take
 * turns, and the peer asks the other one if the first fails.
 */
import type { Address, FailureReason, OfKind, OperationId } from '../../sim/protocol.ts';
import { complete, fail } from '../common/replies.ts';
import type { Message } from './messages.ts';
import { livePartners, onPartnerFailure, onPartnerReply } from './peer-registration.ts';
import { searchAnswerTimeoutUs } from './setup/config.ts';
import type { PeerState } from './state.ts';
import type { PeerTag, PendingSearch, SuperpeerContext, SuperpeerOperation } from './types.ts';

/** How many superpeers a search may ask, one after the other. */
const TRIES = 2;

export function search(
  state: PeerState,
  operation: OperationId,
  { kind, name }: OfKind<SuperpeerOperation, 'search' | 'download'>,
  ctx: SuperpeerContext,
): PeerState {
  const pending: PendingSearch = { operation, name, download: kind === 'download', tried: [] };
  return ask(state, pending, 'it has no superpeer', ctx);
}

/** Asks a partner that this search has not asked yet. */
function ask(state: PeerState, pending: PendingSearch, otherwise: string, ctx: SuperpeerContext): PeerState {
  const { operation, name, tried } = pending;
  const untried = livePartners(state).filter((partner) => !tried.includes(partner.superpeer));
  if (untried.length === 0 || tried.length >= TRIES) return fail(state, operation, otherwise, ctx);
  const { superpeer, epoch } = untried[state.answered % untried.length];
  const tag = { kind: 'search', pending: { ...pending, tried: [...tried, superpeer] }, epoch } as const;
  ctx.request(superpeer, { kind: 'search', name }, tag, searchAnswerTimeoutUs(ctx.config));
  return state;
}

export function onSearchFailed(
  state: PeerState,
  tag: OfKind<PeerTag, 'search'>,
  to: Address,
  reason: FailureReason,
  ctx: SuperpeerContext,
): PeerState {
  const next = onPartnerFailure(state, to, reason, tag, ctx);
  return ask(next, tag.pending, `its superpeer did not answer: ${reason}`, ctx);
}

export function onSearchReply(
  state: PeerState,
  { operation, name, download }: PendingSearch,
  from: Address,
  answer: Message,
  ctx: SuperpeerContext,
): PeerState {
  const incomplete = answer.kind === 'miss' && answer.incomplete;
  const peer = answer.kind === 'hit' ? answer.peer : null;
  ctx.note({ kind: 'answered', operation, name, peer, incomplete });
  const next = { ...onPartnerReply(state, from), answered: state.answered + 1 };
  if (answer.kind !== 'hit') return complete(next, operation, { kind: 'notFound', incomplete }, ctx);
  if (!download) return complete(next, operation, { ...answer, kind: 'found' }, ctx);
  ctx.request(answer.peer, { kind: 'fetch', name }, { kind: 'fetch', operation }, ctx.config.transferTimeoutUs, 'idle');
  return next;
}
