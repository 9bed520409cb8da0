/** Models of hosts and of the way between them: distances, access links, and losses in bursts. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../../../../sim/base/collections.ts';
import { Bursts } from '../../../../../sim/engine/network/path/bursts.ts';
import { linkKey } from '../../../../../sim/engine/network/path/model.ts';
import {
  type Context,
  type NetworkPlan,
  type ProtocolTypes,
  planOf,
  Simulation,
  type TimedAction,
} from '../../../../../sim/index.ts';
import { Streams } from '../../../../../sim/random/streams.ts';
import {
  at,
  constant,
  does,
  joins,
  MS,
  planFor,
  S,
  testTranscripts,
} from '../../../../support/engine/scripted-runs.ts';
import { ask, doing, echo, type ScriptedTypes, scripted, tell } from '../../../../support/engine/scripted-system.ts';
import { who } from '../../../../support/engine/selectors.ts';
import { confidence, mean } from '../../../../support/engine/statistics.ts';
import { isLong } from '../../../../support/long.ts';

interface Arrival {
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  readonly us: number;
}

/** Runs the actions; every message has 1,250 bytes, which take 10 ms at 1 Mbit/s. */
function run(actions: readonly (Pick<TimedAction, 'action'> & Partial<TimedAction>)[], network: Partial<NetworkPlan>) {
  const message = { purpose: 'tests', bytes: 1250 };
  const messages = { echo: message, silence: message, twice: message, quit: message, echoed: message, slowly: message };
  const arrivals: Arrival[] = [];
  const plan = planOf({ ...scripted, messages }, { nodes: 8, durationUs: 600 * S, network, actions });
  const simulation: Simulation<ScriptedTypes> = new Simulation(plan, {
    observer: {
      event({ kind, process, peer, bornUs, timeUs }) {
        if (kind === 'datagram') arrivals.push({ from: peer, to: process, sentUs: bornUs, us: timeUs });
      },
    },
  });
  simulation.run();
  return { simulation, arrivals };
}

const everyPair = Array.from({ length: 8 }, (_, from) =>
  doing(
    0,
    from,
    [0, 1, 2, 3, 4, 5, 6, 7].filter((to) => to !== from).map((to) => tell(to, 1)),
  ),
);

describe('a plane of hosts', () => {
  const positions = [
    { who: who(6), point: [0, 0] as const },
    { who: who(7), point: [30 * MS, 40 * MS] as const },
  ];
  const { arrivals } = run([...everyPair, ...everyPair], {
    distances: { kind: 'plane', sideUs: 100 * MS, at: positions },
    latency: constant(5),
  });
  const delay = (one: number, other: number) =>
    new Set(arrivals.filter(({ from, to }) => from === one && to === other).map(({ us }) => us - 5 * MS));

  test('a pair of hosts always has the same delay, in both directions', () => {
    for (const { from, to } of arrivals) {
      expect(delay(from, to).size).toBe(1);
      expect(delay(to, from)).toEqual(delay(from, to));
    }
    expect([...delay(6, 7)]).toEqual([50 * MS]);
  });

  test('hosts without a given position are spread over the square', () => {
    const delays = arrivals.filter(({ from, to }) => from < 6 && to < 6).map(({ us }) => us - 5 * MS);
    expect(Math.max(...delays)).toBeGreaterThan(50 * MS);
    expect(Math.max(...delays)).toBeLessThanOrEqual(Math.SQRT2 * 100 * MS);
  });

  test('a detour is never shorter, except for the rounding', () => {
    const us = (from: number, to: number) => [...delay(from, to)][0];
    for (const { from, to } of arrivals) {
      for (let by = 0; by < 8; by++)
        if (by !== from && by !== to) expect(us(from, by) + us(by, to)).toBeGreaterThanOrEqual(us(from, to) - 1);
    }
  });
});

describe('an access line', () => {
  const line = { who: who('all'), up: null, down: null };

  test.runIf(isLong)('serves packets in the order in which they arrive, like a queue with one server', () => {
    const { workload: random } = new Streams('queue');
    const serviceUs = 10 * MS;
    const sent: { readonly fromUs: number; readonly from: number }[] = [];
    for (let us = 0; sent.length < 3_000; us += Math.round(random.exponential(serviceUs / 0.7)))
      sent.push({ fromUs: us, from: 1 + random.int(7) });
    const { arrivals } = run(
      sent.map(({ fromUs, from }) => doing(fromUs, from, [tell(0, 1)])),
      {
        access: [{ ...line, who: who(0), down: 1_000_000 }],
        distances: { kind: 'plane', sideUs: 300 * MS, at: [] },
        latency: constant(0),
      },
    );
    expect(arrivals).toHaveLength(3_000);
    // The fastest packet of each host did not wait.
    const wayUs = (from: number) =>
      Math.min(...arrivals.filter((each) => each.from === from).map(({ us, sentUs }) => us - sentUs));
    const ways = [0, 1, 2, 3, 4, 5, 6, 7].map(wayUs);
    let freeUs = 0;
    const waits = arrivals.map(({ from, sentUs, us }) => {
      const reachedUs = sentUs + ways[from] - serviceUs;
      freeUs = Math.max(freeUs, reachedUs) + serviceUs;
      expect(us).toBe(freeUs);
      return freeUs - serviceUs - reachedUs;
    });
    // M/D/1 with a load of 70 %: ρ / (2 (1 − ρ)) services. Waits depend on each other, so the means of groups count.
    const groups = Array.from({ length: 20 }, (_, i) => mean(waits.slice(150 * i, 150 * (i + 1))));
    expect(Math.abs(mean(groups) - (0.7 / 0.6) * serviceUs)).toBeLessThan(confidence(groups));
  });
});

test('bursts have the mean loss and the mean length that theory says', () => {
  const [loss, length] = [0.05, 4];
  const plan = { begin: loss / (1 - loss) / length, end: 1 / length };
  const runs = Array.from({ length: 20 }, (_, seed) => {
    const link = new Bursts(plan, new Streams(String(seed)).named('bursts'));
    const packets = Array.from({ length: 10_000 }, () => link.send(0, 1) === 'lost');
    const lost = packets.filter(Boolean).length;
    const bursts = packets.filter((isLost, i) => isLost && packets[i - 1] !== true).length;
    return { loss: lost / packets.length, length: lost / bursts };
  });
  for (const [found, expected] of [
    [runs.map((each) => each.loss), loss],
    [runs.map((each) => each.length), length],
  ] as const) {
    expect(Math.abs(mean(found) - expected)).toBeLessThan(confidence(found));
    expect(confidence(found)).toBeLessThan(expected / 8);
  }
});

describe('a packet waits for the access line of its receiver', () => {
  const network = { access: [{ who: who(1), up: null, down: 8_000_000 }] };
  const send = does(0, 0, tell(1, 1_000));

  test('if it was sent at the start', () => {
    const start = (_: unknown, __: unknown, ctx: Context<ProtocolTypes>) => {
      if (ctx.self === 0) ctx.send(1, echo(1_000));
      return null;
    };
    const roles = { peer: { machine: { start } } };
    expect(new Simulation(planFor({ network, system: { roles } })).nextEventUs).toBe(51 * MS);
  });

  test('if it was sent by hand', () => {
    const byHand = new Simulation(planFor({ network }));
    byHand.inject(send.action, 'send');
    const planned = new Simulation(planFor({ network, actions: [{ ...send, afterEvent: 2 }] }));
    expect(byHand.nextEventUs).toEqual(51 * MS);
    expect(planned.nextEventUs).toEqual(51 * MS);
  });
});

test('different links have different keys, also among 2^26 processes', () => {
  const addresses = [0, 1, 2, 2 ** 16, 2 ** 25, 2 ** 26 - 2, 2 ** 26 - 1];
  const keys = addresses.flatMap((from) => addresses.map((to) => linkKey(from, to)));
  expect(new Set(keys).size).toBe(keys.length);
});

test('the first packet of each link meets the bursts in their steady state', () => {
  const bursts = new Bursts({ begin: 0.125, end: 0.375 }, new Streams('1').named('bursts'));
  const lost = indices(4_000).filter((to) => bursts.send(0, to) === 'lost');
  // A quarter, with a deviation of 27.
  expect(Math.abs(lost.length - 1_000)).toBeLessThan(90);
});

/** A byte takes a microsecond. */
const FAST = 8_000_000;

testTranscripts('./testdata/path.txt', {
  'a matrix has a row for each host, in the order of their first processes': {
    settings: { perHost: 2 },
    nodes: 4,
    network: {
      latency: constant(0),
      distances: { kind: 'matrix', size: 3, delaysUs: new Uint32Array([1, 2, 3, 4, 5, 6, 7, 8, 9]) },
    },
    actions: [
      joins(0, { host: 'host-0' }),
      joins(0, {}, 2),
      does(1, 1, tell(3, 12), tell(5, 13), tell(6, 11)),
      does(2, 5, tell(4, 31), tell(2, 32)),
    ],
  },
  'packets wait for both access lines, and the last line of each direction wins': {
    nodes: 3,
    network: {
      access: [
        { who: who('all'), up: FAST, down: FAST },
        { who: who(0), up: FAST / 2, down: null },
        { who: who(2), up: null, down: FAST / 4 },
        { who: who(0), up: null, down: FAST },
      ],
    },
    actions: [does(0, 0, tell(2, 1_000), tell(0, 1_000)), does(0, 1, tell(2, 1_000))],
  },
  'a host learns at once that another is unreachable, although its line is busy': {
    nodes: 3,
    network: { access: [{ who: who(0), up: null, down: FAST / 100 }] },
    actions: [
      does(0, 1, tell(0, 1_000)),
      at(1, 'isolate', { nodes: 'p2', answers: 'unreachable' }),
      does(60, 0, ask(2, echo(1)), ask(7, echo(2)), tell(0, 3)),
    ],
  },
  'a connection waits for the access line, but has no size': {
    network: { access: [{ who: who(1), up: null, down: FAST }] },
    actions: [does(0, 0, tell(1, 1_000), ask(1, echo(500)))],
  },
});
