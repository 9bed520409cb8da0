/** For each effect of the contract, a run in which its count grows with the nodes, mostly at one server. */
import { FAULTS } from '../../../../sim/faults/kinds.ts';
import { defineMachine, type PlanParts, planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { one, systemOf } from '../minimal-system.ts';

const [PING, TICK, LEASE] = ['ping', 'tick', 'lease'].map((kind) => ({ kind }));

interface Load {
  /** What each node does at a random time of each of the first three seconds. */
  readonly client?: (ctx, round: number) => void;
  /** What the receiver of a datagram does. */
  readonly server?: (ctx, from: number) => void;
  readonly parts?: PlanParts;
}

const ping = (ctx) => ctx.send(0, PING);
const renew = (ctx, from: number) => ctx.setTimer(LEASE, SECOND / 2, from);
const atServer = (atUs: number, kind: string, args: object) => ({
  actions: [{ atUs, action: { kind, ...FAULTS[kind].schema.parse({ nodes: 'peer-0', ...args }) } }],
});
const workload = [{ operation: 'ask', arrivals: { kind: 'every', us: SECOND }, perNode: true }];

export const EFFECT_LOADS: Readonly<Record<string, Load>> = {
  send: { client: ping, server: (ctx, from) => ctx.self === 0 && from > 0 && ctx.send(from, PING) },
  'request and reply': { client: (ctx) => ctx.request(0, PING, null, SECOND) },
  'request to a paused server': {
    client: (ctx) => ctx.request(0, PING, null, 2 * SECOND),
    parts: atServer(0, 'pause', { for: '3s' }),
  },
  'request to a crashed host': {
    client: (ctx) => ctx.request(0, PING, null, SECOND),
    parts: atServer(SECOND, 'crashHost', {}),
  },
  setTimer: { client: ping, server: renew },
  'setTimer after a pause': { client: ping, server: renew, parts: atServer(SECOND, 'pause', { for: '2s' }) },
  cancelTimer: {
    client: ping,
    server: (ctx, from) =>
      ctx.nowUs < SECOND ? ctx.setTimer(LEASE, 9 * SECOND, from) : ctx.cancelTimer('lease', from),
  },
  'joinGroup and leaveGroup': { client: (ctx, round) => (round === 1 ? ctx.leaveGroup('all') : ctx.joinGroup('all')) },
  'multicast to all': { client: (ctx) => (ctx.self === 0 ? ctx.multicast('all', PING) : ctx.joinGroup('all')) },
  'multicast and exit with a group for each node': {
    client(ctx, round) {
      ctx.joinGroup(`topic ${ctx.self}`);
      ctx.multicast(`topic ${ctx.self}`, PING);
      if (round === 2) ctx.exit();
    },
  },
  'save to a slow disk': {
    client: ping,
    server: (ctx, from) => ctx.save(from),
    parts: atServer(0, 'disk', { latency: '20ms' }),
  },
  note: { client: (ctx) => ctx.note('tick') },
  complete: { parts: { workload } },
  'exit with pending operations': {
    client: (ctx, round) => round === 2 && ctx.exit(),
    parts: { workload: [{ ...workload[0], operation: 'wait' }] },
  },
};

export function effectRun({ client, server, parts }: Load, nodes: number): Simulation {
  const peer = defineMachine({
    start(_boot, _saved, ctx) {
      ctx.setTimer(TICK, ctx.random.int(SECOND));
      return 0;
    },
    onTimer(round, { timer }, ctx) {
      if (timer !== TICK) return round;
      client?.(ctx, round);
      if (round < 2) ctx.setTimer(TICK, SECOND);
      return round + 1;
    },
    onDatagram(round, { from }, ctx) {
      server?.(ctx, from);
      return round;
    },
    onRequest(round, { id }, ctx) {
      ctx.reply(id, PING);
      return round;
    },
    onOperation(round, { id, operation }, ctx) {
      if (operation.kind === 'ask') ctx.complete(id, { kind: 'done' });
      return round;
    },
  });
  const system = systemOf({
    name: 'effects',
    roles: { peer },
    config: null,
    processes: Array.from({ length: nodes }, () => one('peer', null)),
    operations: { ask: { kind: 'ask' }, wait: { kind: 'wait' } },
    judge: { observe: (same) => same },
  });
  // A slow disk needs the time for its backlog.
  const durationUs = parts?.workload === undefined ? nodes * SECOND : 3 * SECOND;
  return new Simulation(planOf(system, { durationUs, sampleUs: durationUs, ...parts }));
}
