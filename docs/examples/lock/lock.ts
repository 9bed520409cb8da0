/**
 * A lock with leases. A server grants it for ten seconds, and the holder works for eight. That is
 * safe, unless the holder is paused: it does not notice that its lease has ended.
 */
import {
  type Address,
  type Context,
  defineMachine,
  defineSystem,
  type OperationId,
  type ProtocolTypes,
  type RequestId,
  SECOND,
  settings,
} from 'peerscope/protocol';

interface State {
  /** For the server: who has the lock, and who waits for it. */
  readonly owner: Address | null;
  readonly queue: readonly (readonly [Address, RequestId])[];
  /** Whether this peer believes that it has the lock. */
  readonly holds: boolean;
}

export interface LockTypes extends ProtocolTypes {
  State: State;
  Message: { readonly kind: 'lock' | 'unlock' | 'granted' | 'ok' };
  Timer: { readonly kind: 'lease over' } | { readonly kind: 'work done'; readonly id: OperationId };
  Operation: { readonly kind: 'work' };
  Outcome: { readonly kind: 'done' | 'no lock' };
  Tag: OperationId;
}
const SERVER = 0;

const peer = defineMachine<LockTypes>({
  start: () => ({ owner: null, holds: false, queue: [] }),
  onOperation(state, { id }, ctx) {
    ctx.request(SERVER, { kind: 'lock' }, id, 60 * SECOND);
    return state;
  },
  onRequest(state, { id, from, message }, ctx) {
    if (message.kind === 'unlock') {
      ctx.reply(id, { kind: 'ok' });
      return state.owner === from ? next({ ...state, owner: null }, ctx) : state;
    }
    return next({ ...state, queue: [...state.queue, [from, id]] }, ctx);
  },
  onReply(state, { tag, message }, ctx) {
    if (message.kind !== 'granted') return state;
    ctx.setTimer({ kind: 'work done', id: tag }, 8 * SECOND);
    return { ...state, holds: true };
  },
  onFailure(state, { tag }, ctx) {
    ctx.complete(tag, { kind: 'no lock' });
    return state;
  },
  onTimer(state, { timer }, ctx) {
    if (timer.kind === 'lease over') return next({ ...state, owner: null }, ctx);
    ctx.complete(timer.id, { kind: 'done' });
    ctx.request(SERVER, { kind: 'unlock' }, timer.id, 5 * SECOND);
    return { ...state, holds: false };
  },
});

/** Grants a free lock to the first that waits. */
function next(state: State, ctx: Context<LockTypes>): State {
  if (state.owner !== null || state.queue.length === 0) return state;
  const [[owner, id], ...queue] = state.queue;
  ctx.reply(id, { kind: 'granted' });
  ctx.setTimer({ kind: 'lease over' }, 10 * SECOND);
  return { ...state, owner, queue };
}

export const lock = defineSystem<LockTypes>()({
  name: 'lock',
  roles: { peer },
  operations: {
    work: { description: 'Work under the lock.', arguments: settings({}), make: () => ({ kind: 'work' }) },
  },
  properties: {
    'one holder': {
      description: 'At most one peer works under the lock.',
      check(world) {
        const all = Array.from({ length: world.size }, (_, address) => world.process(address));
        const holders = all.filter(({ address, state }) => world.alive(address) && state.holds);
        const message = `${holders.map(({ name }) => name).join(' and ')} both hold the lock`;
        return holders.length < 2 ? null : { message, processes: holders.map(({ address }) => address) };
      },
    },
  },
});
