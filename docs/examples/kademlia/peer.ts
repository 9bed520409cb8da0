/** A peer's state machine: it handles messages, timers and the operations of clients. */
import { defineMachine, SECOND } from 'peerscope/protocol';
import { closestKnown, EMPTY, recordContact, recordTimeout } from './buckets.ts';
import { BITS, hashOf, idOf } from './identifiers.ts';
import { onLookupFailure, onLookupReply, startLookup } from './lookup.ts';
import type { KademliaTypes, Message, PeerContext, State } from './types.ts';

export const peer = defineMachine<KademliaTypes>({
  start({ bootstrap }, _saved, ctx) {
    ctx.setTimer({ kind: 'refresh', bucket: null }, ctx.random.int(SECOND));
    const state: State = { buckets: EMPTY, values: {}, lookups: [], next: 0 };
    return bootstrap === null ? state : recordContact(state, bootstrap, ctx);
  },

  onTimer(state, { timer }, ctx) {
    if (timer.kind === 'republish') {
      const { key } = timer;
      return startLookup(state, hashOf(key), { kind: 'store', key, value: state.values[key], operation: null }, ctx);
    }
    ctx.setTimer({ kind: 'refresh', bucket: nextBucket(state, timer.bucket) }, ctx.config.refresh);
    return startLookup(state, targetIn(timer.bucket, ctx), { kind: 'refresh' }, ctx);
  },

  onOperation(state, { id, operation }, ctx) {
    const value = state.values[operation.key];
    if (operation.kind === 'find' && value !== undefined) {
      ctx.complete(id, { kind: 'found', value, hops: 0, asked: 0 });
      return state;
    }
    return startLookup(state, hashOf(operation.key), { ...operation, operation: id }, ctx);
  },

  onRequest(state, { id, from, message }, ctx) {
    ctx.reply(id, makeReply(message, state, ctx));
    const next = recordContact(state, from, ctx);
    if (message.kind !== 'store') return next;
    const { key, value } = message;
    // The sender has told all k closest peers. Setting the timer again moves it, so the first of
    // them whose time is over does the work for all (section 2.5).
    ctx.setTimer({ kind: 'republish', key }, ctx.config.republish + ctx.random.int(ctx.config.republish), hashOf(key));
    return { ...next, values: { ...next.values, [key]: value } };
  },

  onReply(state, { from, message, tag }, ctx) {
    const next = recordContact(state, from, ctx);
    if (tag.kind === 'lookup') return onLookupReply(next, tag.number, from, message, ctx);
    if (tag.kind === 'store' && tag.confirms !== null) {
      ctx.note(tag.confirms.outcome);
      ctx.complete(tag.confirms.operation, tag.confirms.outcome);
    }
    return next;
  },

  onFailure(state, { to, tag }, ctx) {
    const next = recordTimeout(state, to, ctx);
    if (tag.kind === 'lookup') return onLookupFailure(next, tag.number, to, ctx);
    if (tag.kind === 'ping') return recordContact(next, tag.newcomer, ctx);
    if (tag.confirms !== null) ctx.complete(tag.confirms.operation, { kind: 'notStored' });
    return next;
  },
});

function makeReply(message: Message, state: State, ctx: PeerContext): Message {
  if (message.kind === 'findNode') return { kind: 'closest', peers: closestKnown(state, message.target, ctx) };
  if (message.kind !== 'findValue') return { kind: 'pong' };
  const value = state.values[message.key];
  if (value !== undefined) return { kind: 'value', value };
  return { kind: 'closest', peers: closestKnown(state, hashOf(message.key), ctx) };
}

/** Buckets are refreshed in turn, from far to close. Behind the closest peer, all are empty. */
function nextBucket({ buckets }: State, bucket: number | null): number {
  const closer = buckets.slice(0, bucket ?? 0).findLastIndex(({ length }) => length > 0);
  return closer === -1 ? BITS - 1 : closer;
}

/** A random identifier that belongs into the bucket. */
function targetIn(bucket: number | null, { self, random }: PeerContext): number {
  return bucket === null ? idOf(self) : (idOf(self) ^ (2 ** bucket + random.int(2 ** bucket))) >>> 0;
}
