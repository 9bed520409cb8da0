/**
 * Chain replication with heartbeats that change the state. Its bug: when the head skips a failed
 * successor, it does not resend its pending updates. No variant has the fix.
 */
import {
  defineMachine,
  defineSystem,
  liveProcesses,
  MILLISECOND,
  SECOND,
  settings,
  z,
} from '../../../../lib/protocol.ts';

const node = defineMachine({
  start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'beat' }, ctx.random.int(100 * MILLISECOND));
    return { keys: [], next: ctx.self + 1, heardUs: 0 };
  },
  onTimer(state, { timer }, ctx) {
    ctx.setTimer(timer, 100 * MILLISECOND);
    for (let to = 0; to < ctx.self; to++) ctx.send(to, { kind: 'alive' });
    const skips = state.next < ctx.config.nodes - 1 && ctx.nowUs - state.heardUs > SECOND;
    return skips ? { ...state, next: state.next + 1 } : state;
  },
  onOperation(state, { id, operation }, ctx) {
    for (const line of ctx.config.log) ctx.note(line);
    ctx.complete(id, { kind: 'ok' });
    return store(state, operation.key, ctx);
  },
  onDatagram(state, { from, message }, ctx) {
    if (message.kind === 'update') return store(state, message.key, ctx);
    return from === state.next ? { ...state, heardUs: ctx.nowUs } : state;
  },
});

function store(state, key, ctx) {
  if (state.next < ctx.config.nodes) ctx.send(state.next, { kind: 'update', key });
  return { ...state, keys: [...state.keys, key] };
}

export const chain = defineSystem({
  name: 'chain',
  settings: settings({ log: z.array(z.string()).default([]) }),
  roles: { node },
  operations: {
    put: { description: 'Put.', arguments: settings({ key: z.string() }), make: ({ key }) => ({ kind: 'put', key }) },
  },
  properties: {
    replicated: {
      description: 'All live nodes have all keys.',
      check(world) {
        for (const { name, state } of liveProcesses(world))
          for (const { operation } of world.ended())
            if (!state.keys.includes(operation.key)) return `${name} lacks ${operation.key}`;
        return null;
      },
    },
  },
});
