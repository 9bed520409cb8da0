/**
 * A lamp: one peer switches it, and tells the others. Each peer answers with what it heard last, so
 * an answer is wrong until the news arrives. The system explains this, and draws who is up to date.
 */
import {
  type CircleView,
  defineMachine,
  defineSystem,
  type OperationRecord,
  type ProtocolTypes,
  type Reason,
  settings,
  type World,
  zPeriod,
} from 'peerscope/protocol';

export interface LampTypes extends ProtocolTypes {
  Boot: object;
  Config: { readonly nodes: number; readonly period: number };
  State: { readonly isOn: boolean };
  Message: { readonly kind: 'news'; readonly isOn: boolean };
  Timer: { readonly kind: 'switch' };
  Operation: { readonly kind: 'look' };
  Outcome: { readonly kind: 'seen'; readonly isOn: boolean };
}

const SWITCH = 0;

export const peer = defineMachine<LampTypes>({
  start(_boot, _saved, ctx) {
    if (ctx.self === SWITCH) ctx.setTimer({ kind: 'switch' }, ctx.config.period);
    return { isOn: false };
  },
  onTimer({ isOn }, { timer }, ctx) {
    for (let to = 1; to < ctx.config.nodes; to++) ctx.send(to, { kind: 'news', isOn: !isOn });
    ctx.setTimer(timer, ctx.config.period);
    return { isOn: !isOn };
  },
  onDatagram: (_state, { message }) => ({ isOn: message.isOn }),
  onOperation(state, { id }, ctx) {
    ctx.complete(id, { kind: 'seen', isOn: state.isOn });
    return state;
  },
});

const isOn = (world: World<LampTypes>) => world.process(SWITCH).state.isOn;

/** The peers that have not heard the news. */
function behind(world: World<LampTypes>): readonly number[] {
  return Array.from({ length: world.size }, (_, address) => address).filter(
    (address) => world.process(address).state.isOn !== isOn(world),
  );
}

function whyOld({ issuer }: OperationRecord<LampTypes>, world: World<LampTypes>): Reason {
  return {
    sentences: [`${world.process(issuer).name} has not heard the news yet.`],
    processes: [issuer, SWITCH],
    matters: ({ kind }, _from, to) => kind === 'news' && to === issuer,
  };
}

export const lamp = defineSystem<LampTypes, null, Omit<LampTypes['Config'], 'nodes'>, CircleView>({
  name: 'lamp',
  title: 'A lamp that all peers see',
  settings: settings({ period: zPeriod.prefault('5s').describe('Time between two switches.') }),
  roles: { peer },
  operations: { look: { description: 'Is the lamp on?', arguments: settings({}), make: () => ({ kind: 'look' }) } },
  judge: {
    verdict: (_judged, _atStart, { outcome }, world) =>
      outcome?.isOn === isOn(world) ? { verdict: 'correct' } : { verdict: 'wrong', why: 'the lamp was switched' },
  },
  properties: {
    'all see the same': {
      description: 'Each peer knows whether the lamp is on.',
      check(world) {
        const processes = behind(world);
        return processes.length === 0 ? null : { message: `${processes.length} peers see it otherwise`, processes };
      },
      explain: (world) => ({ sentences: ['The news is on its way.'], processes: behind(world) }),
    },
  },
  metrics: { 'up to date': { unit: 'processes', description: 'Peers that have heard the news.' } },
  gauges: (world) => ({ 'up to date': world.size - behind(world).length }),
  explain: whyOld,
  /** A line from the switch to each peer that is up to date. */
  view(world, _judged, { selected }) {
    const order = Array.from({ length: world.size }, (_, address) => address);
    const late = behind(world);
    const known = selected === SWITCH ? order.filter((address) => address > 0 && !late.includes(address)) : [];
    return { order, links: known.map((address) => [SWITCH, address] as const) };
  },
});
