/** What must compile against the package, and what must not. This file never runs. */
import { type ChangesOf, modify } from 'peerscope';
import { eachLive, type MessageTable, z } from 'peerscope/protocol';
import { chord, gossip, news } from 'peerscope/systems';
import { fuzz, simulate } from 'peerscope/test';

const name = 'mine';
const everyRule: ChangesOf<typeof chord> = {
  name,
  rules: {
    knownOwner: ({ me }, { key }) => (key === me.id ? me : null),
    closestPrecedingNode: ({ successors }, { avoid }) => successors.find((one) => !avoid.includes(one.address)) ?? null,
    finish: (state, result, ctx, original) => original(state, { ...result, owner: result.owner ?? state.me }, ctx),
    stabilize: (state, ctx, original) => (ctx.config.successors > 1 ? original(state, ctx) : state),
    notify: (state, other) => ({ ...state, predecessor: other }),
  },
};
modify(modify(chord, everyRule), {
  name: 'twice',
  messages: { peer: { neighbours: (state, { message }) => ({ ...state, successors: message.successors }) } },
});
modify(news, {
  name,
  messages: { client: { unavailable: (state, { tag }) => ({ ...state, token: tag.attempt.token }) } },
});

// @ts-expect-error: a private rule
modify(chord, { name, rules: { fallbackFinger: () => null } });
// @ts-expect-error: a state for a peer
modify(chord, { name, rules: { knownOwner: (state) => state } });
// @ts-expect-error: only Chord has rules
modify(gossip, { name, rules: {} });
// @ts-expect-error: a datagram has no id
modify(gossip, { name, messages: { peer: { pull: (state, { id }) => (id ? state : state) } } });
// @ts-expect-error: the request of another role
modify(news, { name, messages: { client: { transact: (state) => state } } });

export const same: typeof chord = modify<typeof chord>(chord, { name });
export const wrap = <S extends typeof chord | typeof gossip>(system: S, changes: ChangesOf<S>): S =>
  modify(system, changes);

const datagrams: MessageTable<{ kind: 'hint'; size: number }> = {
  hint: { purpose: 'maintenance', bytes: ({ size }) => size },
};
const counting = modify(chord, {
  name,
  state: { count: 0 },
  settings: { limit: z.int().default(1) },
  datagrams,
  start: {
    peer(state, ctx) {
      ctx.send(0, { kind: 'hint', size: 1 });
      ctx.setTimer({ kind: 'tick' }, 1);
      ctx.cancelTimer('tick');
      // @ts-expect-error: a missing field of a datagram
      ctx.send(0, { kind: 'hint' });
      // @ts-expect-error: an undeclared datagram
      ctx.send(0, { kind: 'hunt', size: 1 });
      // @ts-expect-error: a timer without a handler
      ctx.setTimer({ kind: 'tock' }, 1);
      // @ts-expect-error: an undeclared setting
      ctx.config.own.least;
      // @ts-expect-error: a mutation
      state.count = 1;
      return { ...state, count: ctx.config.own.limit };
    },
  },
  timers: { peer: { tick: (state) => ({ ...state, count: state.count + 1 }) } },
  messages: {
    peer: {
      hint: (state, { message }) => ({ ...state, count: message.size }),
      ping: (state, input, ctx, original) => original({ ...state, count: input.from }, input, ctx),
    },
  },
});
modify(counting, { name, state: { copy: 0 }, start: { peer: (state) => ({ ...state, copy: state.count }) } });
modify(news, {
  name,
  timers: {
    client: { tick: (state) => ({ ...state, token: state.token }) },
    gateway: {
      tock(state, ctx) {
        ctx.setTimer({ kind: 'tock' }, 1);
        return state;
      },
    },
  },
});
fuzz('settings and properties', counting, { always: ['ordered ring'], config: { limit: 2, successors: 3 } });
// @ts-expect-error: an undeclared setting
simulate(counting, { config: { least: 2 } });
// @ts-expect-error: another type for a field
modify(chord, { name, state: { count: 0 }, start: { peer: (state) => ({ ...state, count: 'one' }) } });

modify(counting, {
  name,
  operations: {
    peer: { lookup: (state, input, ctx, original) => original({ ...state, count: input.id }, input, ctx) },
  },
  builtInTimers: { peer: { tick: (state, input, ctx, original) => original(state, input, ctx) } },
  failures: { peer: (state, { to, tag }) => ({ ...state, count: tag.kind === 'checkPredecessor' ? to : 0 }) },
  leave: { peer: (state, input, ctx, original) => original(state, input, ctx) },
});
modify(gossip, {
  name,
  operations: { peer: { addFile: (state, { operation }) => ({ ...state, folder: [operation.file] }) } },
});
// @ts-expect-error: the field of another operation
modify(gossip, { name, operations: { peer: { publish: (state, { operation }) => (operation.file ? state : state) } } });
// @ts-expect-error: the timer of another system
modify(gossip, { name, builtInTimers: { peer: { stabilize: (state) => state } } });

// A property may consist of assertions.
declare function check(condition: boolean): void;
fuzz('assertions', chord, {
  always: (world) => check(world.size > 0),
  eventually: ['progress', { joined: (world) => eachLive(world, ({ state }) => check(state.successors.length > 0)) }],
});
