/** Models of hosts and of the way between them: distances, access lines, NAT, and losses in bursts. */
import { describe, expect, test } from 'vitest';
import { Bursts } from '../../../../../sim/engine/network/path/bursts.ts';
import { type NetworkPlan, planOf, Simulation, type TimedAction } from '../../../../../sim/index.ts';
import { Streams } from '../../../../../sim/random/streams.ts';
import {
  ask,
  doing,
  echo,
  inputsOf,
  type ScriptedTypes,
  scripted,
  tell,
} from '../../../../support/engine/scripted-system.ts';
import { who } from '../../../../support/engine/selectors.ts';
import { confidence, mean } from '../../../../support/engine/statistics.ts';

const MS = 1_000;
const S = 1_000_000;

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
const constant = (us: number) => ({ kind: 'constant' as const, us });

describe('a plane of hosts', () => {
  const at = [
    { who: who(6), point: [0, 0] as const },
    { who: who(7), point: [30 * MS, 40 * MS] as const },
  ];
  const { arrivals } = run([...everyPair, ...everyPair], {
    distances: { kind: 'plane', sideUs: 100 * MS, at },
    latency: constant(5 * MS),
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

  test('a detour is never shorter, except for the rounding', () => {
    const us = (from: number, to: number) => [...delay(from, to)][0];
    for (const { from, to } of arrivals) {
      for (let by = 0; by < 8; by++)
        if (by !== from && by !== to) expect(us(from, by) + us(by, to)).toBeGreaterThanOrEqual(us(from, to) - 1);
    }
  });
});

test('a matrix gives each direction its own delay, and more hosts begin again with its first row', () => {
  const delaysUs = new Uint32Array([0, 10, 20, 30, 0, 40, 50, 60, 0]);
  const { arrivals } = run(everyPair, { distances: { kind: 'matrix', size: 3, delaysUs }, latency: constant(0) });
  expect(arrivals).toHaveLength(56);
  for (const { from, to, us } of arrivals) expect(us).toBe(delaysUs[(from % 3) * 3 + (to % 3)]);
});

describe('an access line', () => {
  const line = { who: who('all'), up: null, down: null };

  test('is shared by all links of its host, separately in each direction', () => {
    const { simulation } = run([doing(0, 0, [tell(1, 1), tell(2, 2), tell(3, 3)]), doing(0, 1, [tell(0, 4)])], {
      access: [
        { ...line, up: 1_000_000, down: 1_000_000 },
        { ...line, who: who(1), up: 500_000 },
      ],
    });
    // Ten milliseconds for the line of each host, and fifty between them.
    expect([1, 2, 3].map((to) => inputsOf(simulation, to))).toEqual([
      ['0.070 echo 1 from 0'],
      ['0.080 echo 2 from 0'],
      ['0.090 echo 3 from 0'],
    ]);
    expect(inputsOf(simulation, 0)).toEqual(['0.080 echo 4 from 1']);
  });

  test('serves packets in the order in which they arrive, like a queue with one server', () => {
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

describe('a host behind a NAT', () => {
  const nat = { who: who(1), share: 1, timeoutUs: 2 * S };

  test('gets answers from a host that it contacted, until the time-out', () => {
    const { simulation } = run(
      [
        doing(0, 0, [tell(1, 1)]),
        doing(1 * S, 1, [tell(0, 2)]),
        doing(2 * S, 0, [tell(1, 3)]),
        doing(2 * S, 2, [tell(1, 4)]),
        doing(3 * S, 0, [tell(1, 5)]),
      ],
      { nat },
    );
    expect(inputsOf(simulation, 0)).toEqual(['1.050 echo 2 from 1']);
    expect(inputsOf(simulation, 1)).toEqual(['2.050 echo 3 from 0']);
    expect(simulation.counters.droppedBy.nat).toBe(3);
  });

  test('reaches another one if both send at about the same time (hole punching)', () => {
    const sends = [doing(0, 0, [tell(1, 1)]), doing(0.02 * S, 1, [tell(0, 2)])];
    const { simulation } = run(sends, { nat: { ...nat, who: who(0, 1) } });
    expect(inputsOf(simulation, 1)).toEqual(['0.050 echo 1 from 0']);
    expect(inputsOf(simulation, 0)).toEqual(['0.070 echo 2 from 1']);
  });

  test('does not get a packet that is sent before the time-out, and arrives after it', () => {
    const { simulation } = run([doing(0, 1, [tell(0, 1)]), doing(1.96 * S, 0, [tell(1, 2)])], { nat });
    expect(inputsOf(simulation, 1)).toEqual([]);
  });

  test('before 0.5.0, does not get a packet that is sent before the NAT opens', () => {
    const actions = [doing(0, 0, [tell(1, 1)]), doing(0.02 * S, 1, [tell(0, 2)])];
    const plan = planOf(scripted, { actions, network: { nat } });
    const simulation = new Simulation({ ...plan, uncorrected: ['natDecidesAtArrival'] });
    simulation.run();
    expect(inputsOf(simulation, 1)).toEqual([]);
  });

  test('can ask others. Their requests time out, unless it contacts them meanwhile', () => {
    const { simulation } = run(
      [
        doing(0, 1, [ask(0, echo(1))]),
        doing(5 * S, 2, [ask(1, echo(2))]),
        doing(5 * S, 3, [ask(1, echo(3))]),
        doing(5.1 * S, 1, [tell(3, 4)]),
      ],
      { nat },
    );
    expect(inputsOf(simulation, 1)).toEqual(['0.200 echoed 1 for 1 from 0', '5.350 asked to echo 3 by 3']);
    expect(inputsOf(simulation, 2)).toEqual(['6.000 timeout of 2 to 1']);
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
