// Cyclon (Voulgaris, Gavidia and van Steen, 2005), a peer sampling service: in each cycle, each peer
// swaps a part of its view with its oldest neighbour.
import {
  type Address,
  type Context,
  defineMachine,
  defineSystem,
  liveProcesses,
  memoize,
  type ProtocolTypes,
  type RequestId,
  settings,
  type World,
  z,
  zPeriod,
} from 'peerscope/protocol';

/** Neighbours, each with the cycles since that peer made the entry. */
export type View = readonly { readonly peer: Address; readonly age: number }[];

export interface CyclonTypes extends ProtocolTypes {
  Config: { readonly nodes: number; readonly cycle: number; readonly degree: number; readonly shuffleLength: number };
  State: { readonly view: View };
  Message: { readonly kind: 'shuffle' | 'shuffled'; readonly entries: View };
  Timer: { readonly kind: 'shuffle' };
  /** The entries that a request has given away. */
  Tag: View;
}

type CyclonContext = Pick<Context<CyclonTypes>, 'self' | 'config' | 'random' | 'request' | 'reply' | 'setTimer'>;

/** Returns the first view: the next peers on a ring. */
export function startCyclon(ctx: CyclonContext): View {
  const { nodes, degree, cycle } = ctx.config;
  ctx.setTimer({ kind: 'shuffle' }, ctx.random.int(cycle));
  return Array.from({ length: Math.min(degree, nodes - 1) }, (_, i) => ({ peer: (ctx.self + i + 1) % nodes, age: 0 }));
}

/** The oldest neighbour leaves the view at once, so a dead one needs no further handling. */
export function requestShuffle(view: View, ctx: CyclonContext): View {
  const { cycle, shuffleLength } = ctx.config;
  ctx.setTimer({ kind: 'shuffle' }, cycle);
  if (view.length === 0) return view;
  const [oldest, ...rest] = view.map(({ peer, age }) => ({ peer, age: age + 1 })).sort((a, b) => b.age - a.age);
  const sent = ctx.random.shuffle(rest).slice(0, shuffleLength - 1);
  ctx.request(oldest.peer, { kind: 'shuffle', entries: [{ peer: ctx.self, age: 0 }, ...sent] }, sent, cycle);
  return rest;
}

export function respondToShuffle(view: View, id: RequestId, received: View, ctx: CyclonContext): View {
  const sent = ctx.random.shuffle(view).slice(0, ctx.config.shuffleLength);
  ctx.reply(id, { kind: 'shuffled', entries: sent });
  return merge(view, received, sent, ctx);
}

/** New entries fill the empty slots first, and then replace the entries that were sent. */
export function merge(view: View, received: View, sent: View, ctx: CyclonContext): View {
  const next = [...view];
  const find = (address: Address) => next.findIndex(({ peer }) => peer === address);
  const replaceable = sent.map(({ peer }) => find(peer)).filter((slot) => slot >= 0);
  for (const entry of received) {
    if (entry.peer === ctx.self || find(entry.peer) >= 0) continue;
    const slot = next.length < ctx.config.degree ? next.length : replaceable.pop();
    if (slot !== undefined) next[slot] = entry;
  }
  return next;
}

const peer = defineMachine<CyclonTypes>({
  start: (_boot, _saved, ctx) => ({ view: startCyclon(ctx) }),
  onTimer: ({ view }, _input, ctx) => ({ view: requestShuffle(view, ctx) }),
  onRequest: ({ view }, { id, message }, ctx) => ({ view: respondToShuffle(view, id, message.entries, ctx) }),
  onReply: ({ view }, { tag, message }, ctx) => ({ view: merge(view, message.entries, tag, ctx) }),
});

const countInDegrees = memoize(({ world }: { readonly world: World<CyclonTypes> }) => {
  const counts = new Array<number>(world.size).fill(0);
  for (const { state } of liveProcesses(world)) for (const { peer } of state.view) counts[peer] += 1;
  return counts;
});

export const cyclonSettings = settings({
  cycle: zPeriod.prefault('1s').describe('Length of a cycle.'),
  degree: z.int().min(1).default(20).describe('Entries of a view (the cache size).'),
  shuffleLength: z.int().min(1).default(8).describe('Entries that two peers swap.'),
});

export const cyclon = defineSystem<CyclonTypes>()({
  name: 'cyclon',
  settings: cyclonSettings,
  roles: { peer },
  metrics: {
    'in-degree': {
      unit: 'links',
      description: 'The live peers that have this peer in their view.',
      perNode: ({ address }, sample) => countInDegrees(sample)[address],
    },
  },
});
