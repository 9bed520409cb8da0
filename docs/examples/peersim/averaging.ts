// Push-pull averaging (Jelasity, Montresor and Babaoglu, ACM TOCS 23(3), 2005): in each cycle, each
// peer and one random neighbour replace their values by the mean of both.
import {
  type Address,
  type Context,
  circle,
  defineMachine,
  defineSystem,
  liveProcesses,
  type ProtocolTypes,
  settings,
  type World,
  z,
  zPeriod,
} from 'peerscope/protocol';

export interface AveragingTypes extends ProtocolTypes {
  Config: { readonly nodes: number; readonly cycle: number; readonly degree: number };
  State: { readonly value: number; readonly neighbours: readonly Address[] };
  Message: { readonly kind: 'push' | 'pull'; readonly value: number };
  Timer: { readonly kind: 'average' };
}

/** Only what this protocol uses, so the context of a machine with further layers fits too. */
type AveragingContext = Pick<Context<AveragingTypes>, 'self' | 'nowUs' | 'config' | 'random' | 'send' | 'setTimer'>;

/** Returns the peer's input. The inputs are spread evenly from 0 to 100. */
export function startAveraging(ctx: AveragingContext): number {
  ctx.setTimer({ kind: 'average' }, ctx.random.int(ctx.config.cycle));
  return (100 * (ctx.self + 0.5)) / ctx.config.nodes;
}

export function push(value: number, neighbours: readonly Address[], ctx: AveragingContext): void {
  if (neighbours.length > 0) ctx.send(ctx.random.pick(neighbours), { kind: 'push', value });
  // A random moment of the next cycle: the peers take turns in a new order.
  const { cycle } = ctx.config;
  ctx.setTimer({ kind: 'average' }, cycle - (ctx.nowUs % cycle) + ctx.random.int(cycle));
}

export function average(
  value: number,
  from: Address,
  message: AveragingTypes['Message'],
  ctx: AveragingContext,
): number {
  if (message.kind === 'push') ctx.send(from, { kind: 'pull', value });
  return (value + message.value) / 2;
}

function drawNeighbours({ self, config: { nodes, degree }, random }: AveragingContext): readonly Address[] {
  const neighbours = new Set<Address>();
  while (neighbours.size < Math.min(degree, nodes - 1)) neighbours.add((self + 1 + random.int(nodes - 1)) % nodes);
  return [...neighbours];
}

const peer = defineMachine<AveragingTypes>({
  start: (_boot, _saved, ctx) => ({ value: startAveraging(ctx), neighbours: drawNeighbours(ctx) }),
  onTimer(state, _input, ctx) {
    push(state.value, state.neighbours, ctx);
    return state;
  },
  onDatagram: (state, { from, message }, ctx) => ({ ...state, value: average(state.value, from, message, ctx) }),
});

const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** A metric for any system whose states have a `value`. */
export const variance = {
  unit: '',
  description: 'Variance of the values of the live peers.',
  gauge({ world }: { readonly world: World<ProtocolTypes & { State: { readonly value: number } }> }) {
    const values = liveProcesses(world).map(({ state }) => state.value);
    const centre = mean(values);
    return mean(values.map((value) => (value - centre) * (value - centre)));
  },
};

export const averaging = defineSystem<AveragingTypes>()({
  name: 'averaging',
  settings: settings({
    cycle: zPeriod.prefault('1s').describe('Length of a cycle.'),
    degree: z.int().min(1).default(20).describe('Random neighbours of each peer.'),
  }),
  roles: { peer },
  metrics: { variance },
  scene: circle(({ state }) => ({ note: state.value.toFixed(1) })),
});
