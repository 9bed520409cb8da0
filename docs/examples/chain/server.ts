/**
 * Chain replication, as in van Renesse and Schneider, "Chain replication for supporting high
 * throughput and availability" (OSDI 2004). A write enters at the head and passes through all
 * servers. The tail commits it, and serves all reads.
 *
 * The paper assumes that the master detects failures perfectly. But a tail that is only cut off does
 * not learn that it was removed, and serves stale reads. So each response of the master is a lease,
 * which ends before the master can remove the server.
 */
import { type Address, type Context, defineMachine } from 'peerscope/protocol';
import { firstView } from './master.ts';
import type { ChainTypes, Data, Update, View } from './types.ts';

export interface ServerState extends Data {
  readonly role: 'server';
  readonly born: number;
  readonly view: View;
  /** The epoch in which it has joined the chain, once it has the data; else null. */
  readonly readySince: number | null;
  readonly leaseUntilUs: number;
  /** The updates that the tail has not acknowledged. */
  readonly sent: readonly Update[];
}
type Ctx = Context<ChainTypes<ServerState>>;

/** Its index in the chain; -1 for a spare. */
const findPlace = ({ view, born }: ServerState, { self }: Ctx) =>
  view.chain.findIndex((member) => member.address === self && member.born === born);

const findNeighbour = (state: ServerState, by: 1 | -1, ctx: Ctx): Address | null =>
  state.view.chain[findPlace(state, ctx) + by]?.address ?? null;

export const server = defineMachine<ChainTypes<ServerState>>({
  start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'tick' }, 1 + ctx.random.int(ctx.config.beat));
    const view = firstView(ctx.config);
    const readySince = ctx.nowUs === 0 && view.chain.some(({ address }) => address === ctx.self) ? 0 : null;
    const data = { seq: 0, store: {}, done: {} };
    return { role: 'server', born: ctx.nowUs, view, readySince, leaseUntilUs: 0, sent: [], ...data };
  },
  onTimer(state, { timer }, ctx) {
    const { born, readySince, view } = state;
    ctx.setTimer(timer, ctx.config.beat);
    ctx.send(ctx.config.master, { kind: 'beat', born, readySince, atUs: ctx.nowUs });
    if (readySince !== null) return push(state, ctx);
    const predecessor = findNeighbour(state, -1, ctx);
    if (predecessor !== null) ctx.send(predecessor, { kind: 'fetch', epoch: view.epoch });
    return state;
  },
  onDatagram(state, { from, message }, ctx) {
    if (message.kind === 'view') return onView(state, message.view, message.beatUs, ctx);
    const { view, seq, store, done } = state;
    const place = findPlace(state, ctx);
    if (place < 0 || ('epoch' in message && message.epoch !== view.epoch)) return state;
    if (state.readySince === null)
      return message.kind === 'snapshot' ? { ...state, ...message.data, readySince: view.chain[place].since } : state;
    switch (message.kind) {
      case 'fetch':
        ctx.send(from, { kind: 'snapshot', epoch: view.epoch, data: { seq, store, done } });
        return state;
      case 'read':
        if (place === view.chain.length - 1 && (!ctx.config.leases || ctx.nowUs < state.leaseUntilUs))
          ctx.send(from, { kind: 'result', op: message.op, value: store[message.key] ?? 0 });
        return state;
      case 'write': {
        if (place !== 0) return state;
        const { op, key, value } = message;
        if (op > (done[from] ?? -1)) return push(apply(state, { seq: seq + 1, client: from, op, key, value }), ctx);
        // The client repeats a write that is committed.
        if (!state.sent.some((update) => update.op === op)) ctx.send(from, { kind: 'result', op, value });
        return state;
      }
      case 'updates': {
        const next = message.updates.reduce(apply, state);
        return next === state ? acknowledge(state, ctx) : push(next, ctx);
      }
      case 'ack':
        return acknowledge({ ...state, sent: state.sent.filter((update) => update.seq > message.seq) }, ctx);
      default:
        return state;
    }
  },
});

/** The lease counts from the heartbeat's departure, which was before the master got it. */
function onView(state: ServerState, view: View, beatUs: number | null, ctx: Ctx): ServerState {
  if (view.epoch < state.view.epoch) return state;
  const next = { ...state, view, leaseUntilUs: beatUs === null ? state.leaseUntilUs : beatUs + ctx.config.suspect };
  if (view.epoch === state.view.epoch) return next;
  // A server that was outside the chain has missed updates.
  if (view.chain[findPlace(next, ctx)]?.since !== state.readySince) return { ...next, readySince: null, sent: [] };
  return push(next, ctx);
}

function apply(state: ServerState, update: Update): ServerState {
  if (update.seq !== state.seq + 1) return state;
  const store = { ...state.store, [update.key]: update.value };
  const done = { ...state.done, [update.client]: update.op };
  return { ...state, seq: update.seq, store, done, sent: [...state.sent, update] };
}

/** Passes all unacknowledged updates down the chain, since a packet may be lost or late. The tail commits them. */
function push(state: ServerState, ctx: Ctx): ServerState {
  const updates = state.sent;
  if (updates.length === 0) return state;
  const successor = findNeighbour(state, 1, ctx);
  if (successor !== null) {
    ctx.send(successor, { kind: 'updates', epoch: state.view.epoch, updates });
    return state;
  }
  for (const { client, op, value } of updates) ctx.send(client, { kind: 'result', op, value });
  return acknowledge({ ...state, sent: [] }, ctx);
}

function acknowledge(state: ServerState, ctx: Ctx): ServerState {
  const predecessor = findNeighbour(state, -1, ctx);
  const seq = state.seq - state.sent.length;
  if (predecessor !== null) ctx.send(predecessor, { kind: 'ack', epoch: state.view.epoch, seq });
  return state;
}
