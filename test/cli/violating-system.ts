/**
 * Peers that greet their neighbour every second. Each variant breaks one rule of the contract, most of them when a peer is greeted for the third
 * time. `systems` makes it a registry, for the threads and processes that load one.
 */
import { z } from 'zod';
import { type Context, defineMachine, type ProtocolTypes, type System, settings } from '../../sim/protocol.ts';

export interface BreakerTypes extends ProtocolTypes {
  Config: { readonly nodes: number; readonly breaks: string };
  Boot: null;
  Durable: null;
  State: { readonly greetings: readonly number[] };
  Message: { readonly kind: 'hello' };
  Timer: { readonly kind: 'tick' | 'now' };
  Operation: { readonly kind: 'ask' };
  Outcome: { readonly kind: 'answered' };
  Note: never;
  Tag: null;
}

type State = BreakerTypes['State'];
type Ctx = Context<BreakerTypes>;

/** What a peer does that is greeted for the third time, by variant. */
const BREAKS: Readonly<Record<string, (state: State, ctx: Ctx) => unknown>> = {
  throws: (state, ctx) => wrongTurn(state, ctx),
  changes: (state) => {
    (state.greetings as number[]).push(0);
    return state;
  },
  map: (state) => ({ ...state, seen: new Map() }),
  function: (state) => ({ ...state, later: { call: () => 1 } }),
  undefined: (state) => ({ greetings: [...state.greetings, undefined] }),
  nan: (state) => ({ ...state, mean: 0 / 0 }),
  set: (state, ctx) => {
    ctx.send(99, { kind: 'hello', to: new Set() } as never);
    return state;
  },
  nothing: () => undefined,
  'no kind': (state, ctx) => {
    ctx.send(99, {} as never);
    return state;
  },
  'no time': (state, ctx) => {
    ctx.setTimer({ kind: 'now' }, -1);
    return state;
  },
  'for ever': (state, ctx) => {
    ctx.setTimer({ kind: 'now' }, 0);
    return state;
  },
  'round and round': (state, ctx) => {
    ctx.send((ctx.self + 1) % ctx.config.nodes, { kind: 'hello' });
    return state;
  },
};

/** Here, in this file, the exception comes from. */
function wrongTurn(state: State, ctx: Ctx): State {
  const route = (state as { route?: { next: number } }).route as { next: number };
  ctx.send(route.next, { kind: 'hello' });
  return state;
}

const peer = defineMachine<BreakerTypes>({
  start(_boot, _durable, ctx) {
    if (ctx.config.breaks === 'start') throw new Error('no place to begin');
    ctx.setTimer({ kind: 'tick' }, 1_000_000);
    return { greetings: [] };
  },
  onTimer(state, { timer }, ctx) {
    if (timer.kind === 'now') ctx.setTimer({ kind: 'now' }, 0);
    else {
      ctx.send((ctx.self + 1) % ctx.config.nodes, { kind: 'hello' });
      ctx.setTimer({ kind: 'tick' }, 1_000_000);
    }
    return state;
  },
  onDatagram(state, { from }, ctx) {
    const breaks = BREAKS[ctx.config.breaks];
    if (state.greetings.length === 2 && breaks !== undefined) return breaks(state, ctx) as State;
    return { greetings: [...state.greetings, from] };
  },
  onOperation(state, { id }, ctx) {
    ctx.complete(id, { kind: 'answered' });
    return state;
  },
  onLeave: (state) => state,
});

const VARIANTS = ['honest', 'start', 'verdict', 'gauge', 'judge', 'property', ...Object.keys(BREAKS)];

export const breakers: System<BreakerTypes, null, Record<string, never>, null> = {
  name: 'breakers',
  title: 'Peers that break a rule',
  settings: settings({}) as never,
  variants: Object.fromEntries(VARIANTS.map((name) => [name, { description: `Breaks: ${name}.`, traits: {} }])),
  defaultVariant: 'honest',
  configure: (_said, _traits, { nodes, variant }) => ({ nodes: nodes ?? 4, breaks: variant }),
  roles: { peer: { description: 'Greets its neighbour.', machine: peer } },
  membership: {
    populate: ({ nodes }) =>
      Array.from({ length: nodes }, (_, i) => ({ role: 'peer', name: `n${i}`, host: null, boot: null })),
    joinArguments: z.strictObject({}),
    join: () => ({ role: 'peer', name: null, host: null, boot: null }),
  },
  operations: {
    ask: {
      plural: 'questions',
      description: 'Ask a peer.',
      arguments: z.strictObject({}),
      make: () => ({ kind: 'ask' }),
    },
  },
  judge: {
    init: () => null,
    observe: () => null,
    verdict(_judged, _atStart, _record, { config }) {
      if (config.breaks === 'judge') throw new RangeError('the judge is lost');
      return { verdict: config.breaks === 'verdict' ? 'splendid' : 'correct' };
    },
    verdicts: { correct: { good: true, description: 'It was answered.' } },
  },
  properties: {
    'few greetings': {
      description: 'No peer has been greeted a hundred times.',
      source: 'these tests',
      check(world) {
        const { config, nowUs, size } = world;
        if (config.breaks === 'property' && nowUs > 2_000_000) throw new RangeError('the property is lost');
        for (let address = 0; address < size; address++)
          if (world.process(address).state.greetings.length >= 100)
            return { message: 'too many', processes: [address] };
        return null;
      },
    },
  },
  metrics: { greetings: { unit: '', description: 'Greetings that n0 has had.' } },
  gauges: ({ config, nowUs }) => ({
    greetings: 0,
    ...(config.breaks === 'gauge' && nowUs > 2_000_000 ? { mood: 1 } : {}),
  }),
  view: () => null,
};

export const systems: ReadonlyMap<string, System> = new Map([['breakers', breakers as unknown as System]]);
