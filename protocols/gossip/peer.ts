/**
 * A peer: which function handles each input. The original protocol is in `gossip.ts`, and the
 * clients' operations are in `queries.ts`. `partners.ts` draws the partners, among all peers or
 * among a peer's neighbours, and `newcomers.ts` adds those that join. The files in `algorithms/` go beyond the original:
 * - `anti-entropy.ts` and `rumor.ts` replace activities 2 and 3 by a cycle every t2;
 * - `failure-detector.ts` uses new versions as heartbeats;
 * - `push-sum.ts` estimates the mean of the peers' values;
 * - `quorum.ts` reads and writes metadata without waiting for gossip; `copies.ts` saves its writes.
 */
import { type Address, byMessage, type DatagramHandlers, defineMachine, type OfKind } from '../../sim/protocol.ts';
import { complete } from '../common/replies.ts';
import { exchange, receiveEntries, respondToDigest, respondToWant } from './algorithms/anti-entropy.ts';
import { restoreCopies } from './algorithms/copies.ts';
import { suspectOverdue } from './algorithms/failure-detector.ts';
import { pushesRumors } from './algorithms/hot-rumors.ts';
import { estimateOf, onRound, receiveShare, share, startPushSum } from './algorithms/push-sum.ts';
import { QUORUMS, read, write } from './algorithms/quorum.ts';
import { receiveFeedback, receiveRumors, respondToPull, spreadRumors } from './algorithms/rumor.ts';
import { expire, look, onPeriod, receive, start, tellOther, tellOwn } from './gossip.ts';
import { type GossipDatagram, MESSAGES } from './messages.ts';
import { addToList, announce, readList } from './newcomers.ts';
import { changeFolder, whoHas, whoIsThere } from './queries.ts';
import { countReceipt } from './sending.ts';
import type { PeerState } from './state.ts';
import { CYCLE } from './timers.ts';
import type { GossipContext, GossipOperation, GossipTypes } from './types.ts';

const DATAGRAMS: DatagramHandlers<GossipTypes, GossipDatagram> = {
  metadata: (state, { message }, ctx) => receive(state, message.carried, ctx),
  digest: (state, { from, message }, ctx) => respondToDigest(state, from, message, ctx),
  want: (state, { from, message }, ctx) => respondToWant(state, from, message, ctx),
  entries: (state, { message }, ctx) => receiveEntries(state, message.carried, ctx),
  rumors: (state, { from, message }, ctx) => receiveRumors(state, from, message, ctx),
  pull: (state, { from }, ctx) => respondToPull(state, from, [], ctx),
  feedback: (state, { message }) => receiveFeedback(state, message.replies),
  share: (state, { message }) => receiveShare(state, message),
  joined: (state) => state,
};
const onMessage = byMessage(DATAGRAMS);

export const peer = defineMachine<GossipTypes>({
  start(boot, durable, ctx) {
    const state = readList(start(boot, durable, ctx), boot, ctx);
    return startPushSum(restoreCopies(state, ctx), boot.value, ctx);
  },

  onDatagram(state, input, ctx) {
    const next = onMessage(addToList(state, input.from, ctx), input, ctx);
    return MESSAGES[input.message.kind].purpose === 'metadata' ? countReceipt(next) : next;
  },

  onTimer(state, { timer }, ctx) {
    switch (timer.kind) {
      case 'cycle': {
        const next = cycle(state, ctx);
        if (!pushesRumors(ctx.config) || next.hot.length > 0) ctx.setTimer(CYCLE, ctx.config.t2Us);
        return next;
      }
      case 'share':
        return onRound(state, ctx);
      case 'suspect':
        return suspectOverdue(state, ctx);
      case 'announce':
        return announce(state, ctx);
      default:
        return onPeriod(state, timer.kind, ctx);
    }
  },

  onOperation(state, { id, operation }, ctx) {
    switch (operation.kind) {
      case 'addFile':
        return changeFolder(state, id, operation.file, true, ctx);
      case 'removeFile':
        return changeFolder(state, id, operation.file, false, ctx);
      case 'whoHas':
        return complete(state, id, whoHas(state, operation.file, ctx), ctx);
      case 'filesOf':
        return read(state, id, operation.origin, operation.quorum, ctx);
      case 'publish':
        return write(state, id, operation.quorum, ctx);
      case 'whoIsThere':
        return complete(state, id, whoIsThere(state, ctx), ctx);
      case 'estimate':
        if (state.pushSum !== null) ctx.complete(id, { kind: 'estimate', mean: estimateOf(state.pushSum) });
        return state;
      case 'step':
        ctx.complete(id, { kind: 'stepped' });
        return doOnce(state, operation, ctx);
    }
  },

  ...QUORUMS,
});

/** One cycle of the strategy. @param to the partners; drawn if it is missing. */
function cycle(state: PeerState, ctx: GossipContext, to?: readonly Address[]): PeerState {
  const { strategy } = ctx.config;
  switch (strategy) {
    case 'described':
      return tellOther(tellOwn(state, ctx, to), ctx, to);
    case 'rumor':
      return spreadRumors(state, ctx, to);
    case 'none':
      return state;
    default:
      return exchange(state, strategy, ctx, to);
  }
}

/** One activity outside its period, for a script. */
function doOnce(state: PeerState, { activity, to, about }: OfKind<GossipOperation, 'step'>, ctx: GossipContext) {
  const partners = to === null ? undefined : [to];
  switch (activity) {
    case 'look':
      return look(state, ctx);
    case 'tellOwn':
      return tellOwn(state, ctx, partners);
    case 'tellOther':
      return tellOther(state, ctx, partners, about);
    case 'expire':
      return expire(state, ctx);
    case 'cycle':
      return cycle(state, ctx, partners);
    case 'share':
      return share(state, ctx, partners);
  }
}
