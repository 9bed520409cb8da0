/**
 * A peer serves `ask` with one round trip to its neighbour, unless `config.sabotage` breaks it. It
 * serves `read` by itself, and never completes `watch`.
 */
import { defineMachine, defineSystem, eachLive, type ProtocolTypes, SECOND, settings, z } from 'peerscope/protocol';

const SABOTAGES = ['none', 'hangs', 'refuses', 'throws', 'dies', 'never retries'] as const;

interface Types extends ProtocolTypes {
  Config: {
    readonly nodes: number;
    readonly sabotage: (typeof SABOTAGES)[number];
    readonly after: number;
    readonly timeoutUs: number;
  };
  State: { readonly asked: number; readonly served: number };
  Message: { readonly kind: 'ping' | 'pong' };
  Operation: { readonly kind: 'ask' | 'read' | 'watch' };
  Outcome: { readonly kind: 'ok' | 'refused' };
  Tag: number;
}

const peer = defineMachine<Types>({
  start: () => ({ asked: 0, served: 0 }),
  onOperation(state, { id, operation }, ctx) {
    if (operation.kind === 'read') ctx.complete(id, { kind: 'ok' });
    if (operation.kind !== 'ask') return state;
    const sabotage = state.asked < ctx.config.after ? 'none' : ctx.config.sabotage;
    if (sabotage === 'refuses') ctx.complete(id, { kind: 'refused' });
    else if (sabotage === 'dies') ctx.exit('crash');
    else if (sabotage !== 'hangs')
      ctx.request((ctx.self + 1) % ctx.config.nodes, { kind: 'ping' }, id, ctx.config.timeoutUs);
    return { ...state, asked: state.asked + 1 };
  },
  onRequest(state, { id }, ctx) {
    if (ctx.config.sabotage === 'throws') throw new Error('on purpose');
    ctx.reply(id, { kind: 'pong' });
    return state;
  },
  onReply(state, { tag }, ctx) {
    ctx.complete(tag, { kind: 'ok' });
    return { ...state, served: state.served + 1 };
  },
  onFailure(state, { to, tag }, ctx) {
    if (ctx.config.sabotage !== 'never retries') ctx.request(to, { kind: 'ping' }, tag, ctx.config.timeoutUs);
    return state;
  },
});

const operation = (kind: Types['Operation']['kind']) => ({
  description: kind,
  arguments: settings({}),
  make: () => ({ kind }),
});

export const saboteurs = defineSystem<Types>({
  name: 'saboteurs',
  settings: settings({
    sabotage: z.enum(SABOTAGES).default('none').describe('What a peer does wrong.'),
    after: z.int().min(0).default(0).describe('How many operations a peer serves before that.'),
    timeoutUs: z.int().min(1).default(SECOND).describe('How long a peer waits for a pong before it retries.'),
  }),
  roles: { peer },
  operations: {
    ask: operation('ask'),
    read: operation('read'),
    watch: { ...operation('watch'), plural: 'watches', overdueUs: Infinity },
  },
  judge: { verdict: (_now, _atStart, { outcome }) => ({ verdict: outcome?.kind === 'ok' ? 'correct' : 'wrong' }) },
  metrics: { detours: { unit: '', description: 'A measure that no operation has.' } },
  properties: {
    safe: {
      description: 'No peer serves more than it was asked. No sabotage violates this.',
      check: (world) => eachLive(world, ({ state }) => (state.served <= state.asked ? null : 'served too much')),
    },
    settled: {
      description: 'Each peer has served all that it was asked.',
      check: (world) => eachLive(world, ({ state }) => (state.served === state.asked ? null : 'is waiting')),
    },
  },
});
