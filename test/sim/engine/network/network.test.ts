import { describe, expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import type { LinkRule, NetworkPlan, RegionsPlan, Simulation } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import {
  at,
  constant,
  does,
  joins,
  MS,
  type RunSpec,
  runToEnd,
  S,
  testTranscripts,
  UDP,
} from '../../../support/engine/scripted-runs.ts';
import { alarm, ask, doing, echo, enter, inputsOf, tell, tellGroup } from '../../../support/engine/scripted-system.ts';
import { any, who } from '../../../support/engine/selectors.ts';
import { confidence, mean } from '../../../support/engine/statistics.ts';

interface Setup extends RunSpec {
  readonly perHost?: number;
  /** The size of every message. */
  readonly bytes?: number | (() => number);
}

function run(actions: RunSpec['actions'], { perHost = 1, bytes = 100, ...spec }: Setup = {}): Simulation {
  const sized = { purpose: 'tests', bytes };
  const system = { messages: { echo: sized, echoed: sized } };
  return runToEnd({ nodes: 3, durationUs: 20 * S, actions, settings: { perHost }, system, ...spec }, { freeze: true });
}

const everyPair = (nodes: number, n = 1) =>
  Array.from({ length: nodes }, (_, from) =>
    doing(
      0,
      from,
      Array.from({ length: nodes }, (_, to) => to)
        .filter((to) => to !== from)
        .map((to) => tell(to, n)),
    ),
  );
/** When each process heard from each other one: `0→1: 0.050`. */
function arrivals(simulation: Simulation): Record<string, string> {
  const found: Record<string, string> = {};
  for (let to = 0; to < simulation.world.size; to++) {
    for (const line of inputsOf(simulation, to)) {
      const [at, , , , from] = line.split(' ');
      found[`${from}→${to}`] = at;
    }
  }
  return found;
}

describe('datagrams', () => {
  test('with a constant delay stay in order, and are dropped if the receiver is down', () => {
    const simulation = run([at(0, 'crash', 2), does(0, 0, tell(2, 0), ...indices(50).map((n) => tell(1, n)))]);
    expect(inputsOf(simulation, 1)).toEqual(indices(50).map((n) => `0.050 echo ${n} from 0`));
    expect(simulation.counters.droppedBy.dead).toBe(1);
  });

  test('are lost, duplicated and reordered at the configured rates', () => {
    const tellMany = Array.from({ length: 2000 }, (_, i) => tell(1, i));
    const simulation = run([doing(0, 0, tellMany)], {
      network: { loss: 0.2, duplicate: 0.1, latency: { kind: 'exponential', meanUs: 50 * MS } },
    });
    const { counters } = simulation;
    expect(Math.abs(counters.droppedBy.lost - 400)).toBeLessThan(3.3 * Math.sqrt(2000 * 0.2 * 0.8));
    expect(Math.abs(counters.duplicated - 200)).toBeLessThan(3.3 * Math.sqrt(2000 * 0.1 * 0.9));
    expect(counters.delivered).toBe(2000 - counters.droppedBy.lost + counters.duplicated);
    const order = inputsOf(simulation, 1).map((line) => Number(line.split(' ')[2]));
    const overtaken = order.filter((n, i) => i > 0 && n < order[i - 1]).length;
    // Exponential delays: each neighbour overtakes with probability one half.
    expect(overtaken / order.length).toBeGreaterThan(0.4);
    const delays = inputsOf(simulation, 1).map((line) => Number(line.split(' ')[0]));
    expect(Math.abs(mean(delays) - 0.05)).toBeLessThan(confidence(delays));
  });

  test('between processes on one host have no loss, no partition and their own latency', () => {
    const simulation = run([at(0, 'partition', [0, 'rest']), doing(0, 0, [tell(1, 1), tell(2, 2)])], {
      perHost: 2,
      network: { loss: 0.999, localLatency: constant(3) },
    });
    expect(inputsOf(simulation, 1)).toEqual(['0.003 echo 1 from 0']);
    expect(simulation.counters.droppedBy.cut).toBe(1);
  });
});

describe('multicast', () => {
  test('reaches each member once, including the sender, even after joining twice', () => {
    const simulation = run([
      doing(0, 0, [enter('room'), enter('room')]),
      doing(0, 2, [enter('room')]),
      doing(1 * S, 0, [tellGroup('room', 7)]),
      doing(2 * S, 1, [tellGroup('room', 8), tellGroup('nowhere', 9)]),
    ]);
    expect(inputsOf(simulation, 0)).toEqual(['1.000 echo 7 from 0 in room', '2.050 echo 8 from 1 in room']);
    expect(inputsOf(simulation, 1)).toEqual([]);
    expect(inputsOf(simulation, 2)).toEqual(['1.050 echo 7 from 0 in room', '2.050 echo 8 from 1 in room']);
    expect(simulation.counters.sent).toBe(4);
  });

  test('membership ends with leaving, a crash or an exit, and a restart does not restore it', () => {
    const simulation = run(
      [
        ...[0, 1, 2, 3].map((node) => doing(0, node, [enter('room'), enter('other')])),
        doing(0, 4, [enter('room')]),
        doing(1 * S, 1, [effect('leaveGroup', { name: 'room' }), effect('leaveGroup', { name: 'nowhere' })]),
        at(1_000, 'crash', { nodes: 2, restart: '1us' }),
        at(1_000, 'leave', 3),
        doing(2 * S, 4, [tellGroup('room', 7), tellGroup('other', 8)]),
      ],
      { nodes: 5 },
    );
    expect(inputsOf(simulation, 0)).toEqual(['2.050 echo 7 from 4 in room', '2.050 echo 8 from 4 in other']);
    expect(inputsOf(simulation, 1)).toEqual(['2.050 echo 8 from 4 in other']);
    expect(inputsOf(simulation, 2)).toEqual([]);
    expect(simulation.counters.sent).toBe(4);
  });

  test('each copy can be lost separately', () => {
    const nodes = 400;
    const simulation = run(
      [
        ...Array.from({ length: nodes }, (_, node) => doing(0, node, [enter('room')])),
        doing(S, 0, [tellGroup('room', 7)]),
      ],
      { nodes, network: { loss: 0.25, duplicate: 0.25 } },
    );
    const heard = Array.from({ length: nodes }, (_, node) => inputsOf(simulation, node).length);
    expect(heard[0]).toBe(1);
    const times = (count: number) => heard.slice(1).filter((n) => n === count).length / (nodes - 1);
    // Lost and not doubled; got once (lost but doubled, or neither); got twice.
    const near = (share: number) => 3.3 * Math.sqrt((share * (1 - share)) / nodes);
    expect(Math.abs(times(0) - 3 / 16)).toBeLessThan(near(3 / 16));
    expect(Math.abs(times(1) - 10 / 16)).toBeLessThan(near(10 / 16));
    expect(Math.abs(times(2) - 3 / 16)).toBeLessThan(near(3 / 16));
  });
});

describe('links', () => {
  const far: RegionsPlan = {
    names: ['here', 'there'],
    placement: [{ region: 1, who: who(1, 3) }],
    latency: [
      [constant(1), constant(20)],
      [constant(30), constant(4)],
    ],
  };

  test('between regions have the latency of the row (from) and the column (to)', () => {
    const found = arrivals(run(everyPair(4), { nodes: 4, network: { regions: far } }));
    expect(found).toMatchObject({
      '0→2': '0.001',
      '0→1': '0.020',
      '1→0': '0.030',
      '1→3': '0.004',
      '3→2': '0.030',
    });
  });

  test('of new processes follow their region', () => {
    const regions: RegionsPlan = { ...far, placement: [{ region: 1, who: who('extra') }] };
    const simulation = run([joins(0, { name: 'late' }), doing(S, 'late', [tell(0, 1)]), doing(S, 0, [tell(3, 2)])], {
      network: { regions },
    });
    expect(inputsOf(simulation, 0)).toEqual(['1.030 echo 1 from 3']);
    expect(inputsOf(simulation, 3)).toEqual(['1.020 echo 2 from 0']);
  });

  test('in the region `rest` belong to processes without a region, and later lines win', () => {
    const regions: RegionsPlan = {
      names: ['a', 'b', 'c'],
      placement: [
        { region: 2, who: who('rest') },
        { region: 1, who: who(0, 1) },
        { region: 0, who: who(1) },
      ],
      latency: [1, 2, 3].map((row) => [1, 2, 3].map((column) => constant(10 * row + column))),
    };
    expect(arrivals(run(everyPair(3), { network: { regions } }))).toMatchObject({
      '0→1': '0.021',
      '1→2': '0.013',
      '2→0': '0.032',
    });
  });

  const rule = (from: LinkRule['from'], to: LinkRule['to'], said: Partial<LinkRule>): LinkRule => ({
    from,
    to,
    bothWays: false,
    ...said,
  });

  test('follow rules: the last that matches wins, key by key, one way or both', () => {
    const links = [
      rule(who('all'), who('all'), { latency: constant(10), loss: 1 }),
      rule(who(0), who(1, 2), { latency: constant(20), loss: 0 }),
      rule(who(0), who(2), { bothWays: true, loss: 0, duplicate: 1 }),
    ];
    const simulation = run(everyPair(3), { network: { links } });
    expect(arrivals(simulation)).toEqual({ '0→1': '0.020', '0→2': '0.020', '2→0': '0.010' });
    expect(inputsOf(simulation, 2)).toHaveLength(2);
  });

  test('`rest` in a rule means all processes that its other end does not name', () => {
    const links = [rule(who(0, 1), who('rest'), { latency: constant(10) })];
    expect(arrivals(run(everyPair(4), { nodes: 4, network: { links } }))).toMatchObject({
      '0→1': '0.050',
      '0→2': '0.010',
      '1→3': '0.010',
      '2→0': '0.050',
      '2→3': '0.050',
    });
  });

  test('`any` in a rule is drawn once, and does not change with new processes', () => {
    const links = [rule(any(1), who('all'), { loss: 1 })];
    const silent = (simulation: Simulation) =>
      [0, 1, 2, 3].filter((from) => !Object.keys(arrivals(simulation)).some((pair) => pair.startsWith(`${from}→`)));
    const found = new Set<number>();
    for (let seed = 1; seed <= 8; seed++) {
      const simulation = run([joins(0, {}, 3), ...everyPair(4), ...everyPair(4, 2)], {
        nodes: 4,
        seed,
        network: { links },
      });
      expect(silent(simulation)).toHaveLength(1);
      found.add(silent(simulation)[0]);
    }
    expect(found.size).toBeGreaterThan(1);
  });

  test('with a bandwidth queue packets, separately in each direction', () => {
    const simulation = run([doing(0, 0, [tell(1, 1), tell(1, 2), tell(2, 3), tell(1, 4)]), doing(0, 1, [tell(0, 5)])], {
      // 1250 bytes at 1 Mbit/s take 10 ms.
      network: { bandwidth: 1_000_000 },
      bytes: 1250,
    });
    expect(inputsOf(simulation, 1)).toEqual(['0.060 echo 1 from 0', '0.070 echo 2 from 0', '0.080 echo 4 from 0']);
    expect(inputsOf(simulation, 2)).toEqual(['0.060 echo 3 from 0']);
    expect(inputsOf(simulation, 0)).toEqual(['0.060 echo 5 from 1']);
  });

  test('become free again, and requests use bandwidth too', () => {
    const simulation = run([doing(0, 0, [tell(1, 1), ask(1, echo(2))]), doing(S, 0, [tell(1, 3)])], {
      network: { bandwidth: 1_000_000 },
      bytes: 1250,
    });
    expect(inputsOf(simulation, 1)).toEqual([
      '0.060 echo 1 from 0',
      // Connection set-up has no bytes of its own but waits its turn: 10 + 50 + 50, then 10 + 50.
      '0.170 asked to echo 2 by 0',
      '1.060 echo 3 from 0',
    ]);
    expect(inputsOf(simulation, 0)).toEqual(['0.230 echoed 2 for 2 from 1']);
    // Two datagrams, a request and its reply.
    expect(simulation.counters.bytes).toBe(4 * 1250);
  });

  test('without a bandwidth do not compute message sizes', () => {
    const bytes = () => {
      throw new Error('asked');
    };
    expect(run([doing(0, 0, [tell(1, 1), ask(1, echo(2))])], { bytes }).counters.bytes).toBe(0);
  });
});

describe('lock-step rounds', () => {
  const ROUND = 100 * MS;
  const inRounds = { roundUs: ROUND };

  test('timers fire at multiples, rounded up; messages take no time', () => {
    const simulation = run(
      [
        doing(0, 0, [alarm(1, 1), alarm(2, 100 * MS), alarm(3, 101 * MS)]),
        doing(30 * MS, 1, [alarm(4, 80 * MS), tell(0, 5)]),
      ],
      { network: inRounds },
    );
    expect(inputsOf(simulation, 0)).toEqual(['0.030 echo 5 from 1', '0.100 alarm 1', '0.100 alarm 2', '0.200 alarm 3']);
    expect(inputsOf(simulation, 1)).toEqual(['0.200 alarm 4']);
  });

  test('all timers of a round fire before the messages that they cause', () => {
    const order: string[] = [];
    const actions = indices(3).flatMap((node) => [does(0, node, alarm(1, 70 * MS)), does(100, node, tell(0, node))]);
    runToEnd({ nodes: 3, network: inRounds, actions }, { observer: { event: ({ kind }) => order.push(kind) } });
    expect(order.slice(-6).join(' ')).toBe('timer timer timer datagram datagram datagram');
  });

  test('regions, rules and bandwidth do not delay messages, but faults can', () => {
    const network: Partial<NetworkPlan> = {
      ...inRounds,
      bandwidth: 1000,
      localLatency: constant(5),
      regions: { names: ['a'], placement: [], latency: [[constant(5)]] },
      links: [{ from: who('all'), to: who('all'), bothWays: false, latency: constant(5), bandwidth: 1000 }],
    };
    const simulation = run(
      [
        doing(0, 0, [tell(1, 1), tell(2, 2), ask(2, echo(3))]),
        at(1_000, 'degrade', { latency: '30ms' }),
        doing(S, 0, [tell(2, 4)]),
      ],
      { perHost: 2, network },
    );
    expect(inputsOf(simulation, 1)).toEqual(['0.000 echo 1 from 0']);
    expect(inputsOf(simulation, 2)).toEqual([
      '0.000 echo 2 from 0',
      '0.000 asked to echo 3 by 0',
      '1.030 echo 4 from 0',
    ]);
  });
});

/** A byte takes a microsecond. */
const FAST = 8_000_000;
const lines = { access: [{ who: who('all'), up: FAST, down: FAST }] };
const silence = (n: number) => ({ kind: 'silence', n }) as const;
const point = (address: number, x: number, y: number) => ({ who: who(address), point: [x * MS, y * MS] as const });

testTranscripts('./testdata/network.txt', {
  'in rounds no time-out is short, and nothing on the path takes time': {
    settings: { perHost: 2 },
    nodes: 3,
    network: {
      ...lines,
      requests: UDP,
      roundUs: 100 * MS,
      bandwidth: 8,
      distances: { kind: 'plane', sideUs: 100 * MS, at: [] },
    },
    actions: [does(30, 0, ask(2, silence(1), MS), tell(1, 2), alarm(1, 70 * MS), alarm(2, 70 * MS + 1))],
  },
  'leaving a group removes only that member, and an unknown group has none': {
    nodes: 3,
    actions: [
      does(0, 2, enter('a'), enter('b')),
      does(1, 0, enter('a'), effect('leaveGroup', { name: 'b' }), effect('leaveGroup', { name: 'c' })),
      does(2, 1, effect('leaveGroup', { name: 'a' }), tellGroup('a', 1), tellGroup('b', 2), tellGroup('c', 3)),
    ],
  },
  'a copy of a datagram waits behind it, and takes no bandwidth': {
    network: {
      duplicate: 1,
      bandwidth: FAST,
      distances: { kind: 'plane', sideUs: 1, at: [point(0, 0, 0), point(1, 3, 4)] },
    },
    actions: [does(0, 0, tell(1, 1_000), tell(1, 500))],
  },
  'a datagram that is lost uses the link, and its copy may arrive': {
    network: { duplicate: 1, loss: 1, bandwidth: FAST },
    actions: [does(0, 0, tell(1, 1_000))],
  },
  'a rule that says one thing leaves the others as they are': {
    network: {
      duplicate: 1,
      bandwidth: FAST,
      links: [
        { from: who(0), to: who(1), bothWays: false, latency: constant(10) },
        { from: who(1), to: who(0), bothWays: false, duplicate: 0, bandwidth: FAST / 2 },
      ],
    },
    actions: [does(0, 0, tell(1, 1_000)), does(0, 1, tell(0, 1_000))],
  },
});
