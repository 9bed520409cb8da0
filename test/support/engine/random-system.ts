/**
 * A system that does everything that a machine may do, at random, from each process's own stream: datagrams, multicasts, requests that are
 * answered at once, later, twice or never, timers set, moved and cancelled, groups joined and left, things saved, operations completed or not,
 * sometimes an exit. For properties of the engine that must hold whatever happens.
 */
import { z } from 'zod';
import { type System, settings } from '../../../sim/index.ts';
import {
  type Address,
  type Context,
  defineMachine,
  type ProtocolTypes,
  type RequestId,
  type RequestInput,
  type TimerInput,
  type World,
} from '../../../sim/protocol.ts';

export interface RandomConfig {
  readonly nodes: number;
  readonly perHost: number;
  readonly tickUs: number;
  /** Probability that a tick is the last. */
  readonly exits: number;
}

export interface RandomTypes extends ProtocolTypes {
  Config: RandomConfig;
  Boot: { readonly generation: number };
  Durable: { readonly boots: number };
  State: RandomState;
  Message: { readonly kind: 'chat' | 'query' | 'shout' | 'answer'; readonly n: number };
  Timer: { readonly kind: 'tick' | 'spare' } | { readonly kind: 'later'; readonly id: RequestId };
  Operation: { readonly kind: 'query'; readonly key: number };
  Outcome: { readonly kind: 'answered' | 'failed' };
  Note: { readonly kind: 'mark'; readonly n: number };
  Tag: { readonly n: number; readonly operation: number };
}

export interface RandomState {
  readonly heard: number;
  readonly boots: number;
  /** Requests sent so far, and those that wait: number and deadline on the own clock. */
  readonly asked: number;
  readonly open: Readonly<Record<string, number>>;
  readonly spareSet: boolean;
}

type State = RandomState;
type Ctx = Context<RandomTypes>;

const BLANK: State = { heard: 0, boots: 0, asked: 0, open: {}, spareSet: false };

const machine = defineMachine<RandomTypes>({
  start(boot, durable, ctx) {
    const boots = (durable?.boots ?? 0) + 1 + boot.generation;
    ctx.setTimer({ kind: 'tick' }, ctx.random.int(ctx.config.tickUs));
    ctx.save({ boots });
    ctx.joinGroup('room');
    return { ...BLANK, boots };
  },
  onTimer,
  onDatagram: (state) => ({ ...state, heard: state.heard + 1 }),
  onRequest,
  onReply: (state, { tag }, ctx) => settled(state, tag, 'answered', ctx),
  onFailure: (state, { tag }, ctx) => settled(state, tag, 'failed', ctx),
  onOperation: (state, { id }, ctx) => ask(state, id, ctx),
  onLeave(state, ctx) {
    ctx.multicast('room', { kind: 'shout', n: -1 });
    ctx.exit();
    return state;
  },
});

function onTimer(state: State, { timer }: TimerInput<RandomTypes>, ctx: Ctx): State {
  switch (timer.kind) {
    case 'later':
      ctx.reply(timer.id, { kind: 'answer', n: 1 });
      return state;
    case 'spare':
      return { ...state, spareSet: false };
    case 'tick':
      ctx.setTimer({ kind: 'tick' }, ctx.config.tickUs);
      return actAtRandom(state, ctx);
  }
}

function actAtRandom(state: State, ctx: Ctx): State {
  const { random, config } = ctx;
  if (random.chance(config.exits)) {
    ctx.multicast('room', { kind: 'shout', n: 0 });
    ctx.exit();
    return state;
  }
  switch (random.int(9)) {
    case 0:
    case 1:
      ctx.send(someone(ctx), { kind: 'chat', n: random.int(100) });
      return state;
    case 2:
      ctx.multicast('room', { kind: 'shout', n: random.int(100) });
      return state;
    case 3:
    case 4:
      return ask(state, -1, ctx);
    case 5:
      ctx.setTimer({ kind: 'spare' }, random.int(200_000));
      return { ...state, spareSet: true };
    case 6:
      ctx.cancelTimer('spare');
      return { ...state, spareSet: false };
    case 7:
      if (random.chance(0.5)) ctx.joinGroup('room');
      else ctx.leaveGroup('room');
      return state;
    default:
      ctx.note({ kind: 'mark', n: random.int(10) });
      ctx.save({ boots: state.boots });
      return state;
  }
}

/** Any process, now and then one that does not exist. */
function someone(ctx: Ctx): Address {
  return ctx.random.int(ctx.config.nodes + 1);
}

function ask(state: State, operation: number, ctx: Ctx): State {
  const n = state.asked;
  const timeoutUs = 20_000 + ctx.random.int(400_000);
  ctx.request(someone(ctx), { kind: 'query', n }, { n, operation }, timeoutUs);
  return { ...state, asked: n + 1, open: { ...state.open, [n]: ctx.nowUs + timeoutUs } };
}

function onRequest(state: State, { id }: RequestInput<RandomTypes>, ctx: Ctx): State {
  switch (ctx.random.int(6)) {
    case 0:
      break;
    case 1:
      ctx.reply(id, { kind: 'answer', n: 0 });
      ctx.reply(id, { kind: 'answer', n: 0 });
      break;
    case 2:
      ctx.setTimer({ kind: 'later', id }, ctx.random.int(500_000), id);
      break;
    default:
      ctx.reply(id, { kind: 'answer', n: 0 });
  }
  return state;
}

function settled(state: State, tag: RandomTypes['Tag'], kind: 'answered' | 'failed', ctx: Ctx): State {
  const { [String(tag.n)]: _, ...open } = state.open;
  if (tag.operation >= 0) ctx.complete(tag.operation, { kind });
  return { ...state, open };
}

const randomSettings = settings({
  perHost: z.int().min(1).default(1).describe('Processes on one host.'),
  tickUs: z.int().min(1).default(50_000).describe('Time between two ticks.'),
  exits: z.number().min(0).max(1).default(0).describe('Probability that a tick is an exit.'),
});

interface Judged {
  readonly live: number;
  readonly marks: number;
}

/** One of five messages is a large one. */
const sized = { purpose: 'tests', bytes: ({ n }: { readonly n: number }) => (n % 5 === 0 ? 5_000 : 100) };

export const randomSystem: System<RandomTypes, Judged, z.output<typeof randomSettings>, null> = {
  name: 'random',
  title: 'Processes that do everything at random',
  settings: randomSettings,
  variants: { plain: { description: 'The only one.', traits: {} } },
  defaultVariant: 'plain',
  configure: (said, _traits, setup) => ({ nodes: setup.nodes ?? 4, ...said }),
  roles: { peer: { description: 'Does everything at random.', machine } },
  membership: {
    populate: (config) => Array.from({ length: config.nodes }, (_, i) => processOn(hostOf(config, i), 0)),
    joinArguments: settings({}),
    join: (world, _args, random) =>
      world.size > 40 ? null : processOn(hostOf(world.config, random.int(world.config.nodes)), 1),
    scale(world, _group, size) {
      const live = Array.from({ length: world.size }, (_, i) => i).filter((address) => world.alive(address));
      const join = Array.from({ length: Math.min(4, Math.max(0, size - live.length)) }, () => processOn(null, 2));
      return { join, leave: live.slice(size) };
    },
    reboot: (_world, process, random) => ({ generation: process.boot.generation + random.int(2) }),
  },
  operations: {
    query: {
      plural: 'queries',
      description: 'Asks someone.',
      arguments: settings({}),
      issuable: (process) => process.state.boots > 0,
      make: (_args, draw) => (draw.random.chance(0.1) ? null : { kind: 'query', key: draw.index(20) }),
    },
  },
  messages: { chat: sized, query: sized, shout: sized, answer: sized },
  judge: {
    init: (world) => ({ live: world.size, marks: 0 }),
    observe(judged, seen) {
      if (seen.kind === 'started') return { ...judged, live: judged.live + 1 };
      if (seen.kind === 'stopped') return { ...judged, live: judged.live - 1 };
      return seen.kind === 'noted' ? { ...judged, marks: judged.marks + 1 } : judged;
    },
    watches: (before, after) => before.heard !== after.heard && after.heard % 3 === 0,
    verdict: (judged, atStart, record) => ({
      verdict: record.outcome?.kind === 'answered' ? 'correct' : 'failed',
      measures: { marks: judged.marks - atStart.marks, us: (record.endUs ?? 0) - record.startUs },
    }),
    verdicts: {
      correct: { good: true, description: 'It was answered.' },
      failed: { good: false, description: 'It was not.' },
    },
  },
  properties: {
    'no node has heard much': {
      description: 'Nobody has heard five messages and more.',
      source: 'the tests',
      check: (world) => loud(world),
      touchedBy: (before, after) => before.heard < 5 !== after.heard < 5,
    },
    'half are up': {
      description: 'Half of all that ever were are live.',
      source: 'the tests',
      check: (world, judged) =>
        judged.live * 2 >= world.size ? null : { message: `${judged.live} of ${world.size}`, processes: [] },
      touchedBy: () => false,
    },
  },
  metrics: {
    marks: { unit: '', description: 'Marks that the judge has counted.' },
    'pending late': { unit: '', description: 'Operations that are pending; there only after a second.' },
  },
  gauges: (world, judged) => ({
    marks: judged.marks,
    ...(world.nowUs > 1_000_000 ? { 'pending late': world.pending().length } : {}),
  }),
  view: () => null,
};

function loud(world: World<RandomTypes>) {
  for (let address = 0; address < world.size; address++) {
    const { state, name } = world.process(address);
    if (world.alive(address) && state.heard >= 5) return { message: `${name} has heard much`, processes: [address] };
  }
  return null;
}

function processOn(host: string | null, generation: number) {
  return { role: 'peer', name: null, host, boot: { generation } };
}

function hostOf(config: RandomConfig, address: Address): string | null {
  return config.perHost === 1 ? null : `host-${Math.floor(address / config.perHost)}`;
}
