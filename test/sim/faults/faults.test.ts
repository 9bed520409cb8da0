import { describe, expect, test } from 'vitest';
import {
  type Action,
  planOf,
  type Selector,
  Simulation,
  type SimulationOptions,
  type TimedAction,
} from '../../../sim/index.ts';
import type { PlanParts } from '../../../sim/scenario/plan-of.ts';
import {
  ask,
  doing,
  echo,
  inputsOf,
  logOf,
  type ScriptedTypes,
  scripted,
  tell,
} from '../../support/engine/scripted-system.ts';
import { any, who } from '../../support/engine/selectors.ts';
import { mean } from '../../support/engine/statistics.ts';

const MS = 1_000;
const S = 1_000_000;

type Timed = Pick<TimedAction, 'action'> & Partial<TimedAction>;

function run(
  actions: readonly Timed[],
  parts: PlanParts = {},
  options: SimulationOptions = {},
): Simulation<ScriptedTypes> {
  const simulation = new Simulation(planOf(scripted, { nodes: 4, durationUs: 20 * S, ...parts, actions }), options);
  simulation.run();
  expect(simulation.counters.inFlight).toBe(simulation.countInFlight());
  return simulation;
}

const at = (seconds: number, action: Action): Timed => ({ atUs: Math.round(seconds * S), action });
const partition = (sides: readonly Selector[], said: Partial<Extract<Action, { kind: 'partition' }>> = {}): Action => ({
  kind: 'partition',
  sides,
  oneWay: false,
  answers: false,
  forUs: null,
  ...said,
});
const isolate = (names: Selector, said: Partial<Extract<Action, { kind: 'isolate' }>> = {}): Action => ({
  kind: 'isolate',
  who: names,
  answers: false,
  forUs: null,
  ...said,
});
const degrade = (from: Selector, to: Selector, said: Partial<Extract<Action, { kind: 'degrade' }>>): Action => ({
  kind: 'degrade',
  from,
  to,
  bothWays: false,
  extraLatency: null,
  loss: 0,
  duplicate: 0,
  forUs: null,
  ...said,
});

/** Each process tells each other one something at that time. */
const chatter = (seconds: number, nodes = 4): Timed[] =>
  Array.from({ length: nodes }, (_, from) =>
    doing(
      seconds * S,
      from,
      Array.from({ length: nodes }, (_, to) => to)
        .filter((to) => to !== from)
        .map((to) => tell(to, Math.round(seconds))),
    ),
  );

/** The senders and receivers of the messages that were sent at that time, as `01 02 10 …`. */
function heard(simulation: Simulation<ScriptedTypes>, seconds: number): string {
  const pairs: string[] = [];
  for (let to = 0; to < simulation.world.size; to++) {
    for (const line of inputsOf(simulation, to)) {
      const [, , n, , from] = line.split(' ');
      if (n === String(Math.round(seconds))) pairs.push(`${from}${to}`);
    }
  }
  return pairs.sort().join(' ');
}

const ALL = '01 02 03 10 12 13 20 21 23 30 31 32';
const tallyOf = (simulation: Simulation<ScriptedTypes>, label: string) => {
  const tally = simulation.faults.find((fault) => fault.label.startsWith(label));
  if (tally === undefined) throw new Error(`no fault ${label}`);
  const { struck, changed, why, isFault } = tally;
  return { struck, changed, why, isFault };
};

describe('a partition', () => {
  test('blocks messages between its sides, but not within them', () => {
    const simulation = run([at(1, partition([who(0, 1), who('rest')])), ...chatter(2)]);
    expect(heard(simulation, 2)).toBe('01 10 23 32');
    expect(tallyOf(simulation, 'partition')).toEqual({ struck: 1, changed: 8, why: null, isFault: true });
    expect(simulation.counters.droppedBy.cut).toBe(8);
  });

  test('of three sides does not affect other processes', () => {
    const simulation = run([at(1, partition([who(0), who(1), who(2)])), ...chatter(2)]);
    expect(heard(simulation, 2)).toBe('03 13 23 30 31 32');
  });

  test('with `one-way` blocks only messages from the first side', () => {
    const simulation = run([at(1, partition([who(0), who('rest')], { oneWay: true })), ...chatter(2)]);
    expect(heard(simulation, 2)).toBe('10 12 13 20 21 23 30 31 32');
    expect(simulation.world.reachable(0, 1)).toBe(false);
    expect(simulation.world.reachable(1, 0)).toBe(true);
  });

  test('ends after its duration, and messages sent before it arrive', () => {
    const simulation = run([
      ...chatter(1),
      at(1.01, partition([who(0, 1), who('rest')], { forUs: 2 * S })),
      ...chatter(2),
      ...chatter(4),
    ]);
    expect(heard(simulation, 1)).toBe(ALL);
    expect(heard(simulation, 2)).toBe('01 10 23 32');
    expect(heard(simulation, 4)).toBe(ALL);
    expect(simulation.lastDisturbanceUs).toBe(3.01 * S);
  });

  test('`rest` means all processes on no other side, in any order', () => {
    for (const sides of [
      [any(2), who('rest')],
      [who('rest'), any(2)],
    ]) {
      const simulation = run([at(1, partition(sides)), ...chatter(2)]);
      expect(heard(simulation, 2).split(' ')).toHaveLength(4);
      expect(tallyOf(simulation, 'partition').changed).toBe(8);
    }
  });

  test('new processes are on the side with `all` or `rest`', () => {
    const simulation = run([
      at(1, partition([who(0, 1), who('rest')])),
      at(2, { kind: 'join', arguments: {}, count: 1 }),
      ...chatter(3, 5),
    ]);
    expect(heard(simulation, 3)).toBe('01 10 23 24 32 34 42 43');
  });

  test('ends separately from another partition', () => {
    const simulation = run([
      at(1, partition([who(0), who('rest')], { forUs: S })),
      at(1, partition([who(1), who('rest')], { forUs: 3 * S })),
      ...chatter(1.5),
      ...chatter(3),
    ]);
    expect(heard(simulation, 1.5)).toBe('23 32');
    expect(heard(simulation, 3)).toBe('02 03 20 23 30 32');
  });

  test('that blocks no message reports that it changed nothing', () => {
    const simulation = run([at(1, partition([who(0), who('rest')])), at(2, partition([who('ghost'), who(1)]))]);
    expect(simulation.faults.map(({ changed, why }) => [changed, why])).toEqual([
      [0, 'no message tried to cross it'],
      [0, 'side 1 of the partition matches no process'],
    ]);
  });
});

describe('an isolation', () => {
  test('separates its nodes from all others and from each other', () => {
    const simulation = run([at(1, isolate(who(0, 1), { forUs: 2 * S })), ...chatter(2), ...chatter(4)]);
    expect(heard(simulation, 2)).toBe('23 32');
    expect(heard(simulation, 4)).toBe(ALL);
    expect(tallyOf(simulation, 'isolate').changed).toBe(10);
  });

  test('with `answers` informs the sender', () => {
    const simulation = run([at(1, isolate(who(0), { answers: true })), doing(2 * S, 1, [ask(0, echo(1))])]);
    expect(inputsOf(simulation, 1)).toEqual(['2.000 unreachable of 1 to 0']);
  });

  test('without a matching process changes nothing', () => {
    const simulation = run([at(1, isolate(who('ghost'))), ...chatter(2)]);
    expect(heard(simulation, 2)).toBe(ALL);
    expect(tallyOf(simulation, 'isolate')).toMatchObject({ changed: 0, why: 'no process matches' });
    expect(simulation.lastDisturbanceUs).toBeNull();
  });
});

describe('a degradation', () => {
  const many = (n: number) =>
    doing(
      2 * S,
      0,
      Array.from({ length: n }, (_, i) => tell(1, i)),
    );

  test('loses, duplicates and delays messages on its links only', () => {
    const simulation = run([
      at(
        1,
        degrade(who(0), who(1), { loss: 0.3, duplicate: 0.2, extraLatency: { kind: 'uniform', lowUs: 0, highUs: S } }),
      ),
      many(1000),
      doing(2 * S, 1, [tell(0, 1)]),
      doing(2 * S, 0, [tell(2, 1)]),
    ]);
    const { counters } = simulation;
    expect(Math.abs(counters.droppedBy.lost - 300)).toBeLessThan(50);
    expect(Math.abs(counters.duplicated - 200)).toBeLessThan(45);
    expect(inputsOf(simulation, 0)).toEqual(['2.050 echo 1 from 1']);
    expect(inputsOf(simulation, 2)).toEqual(['2.050 echo 1 from 0']);
    const times = inputsOf(simulation, 1).map((line) => Number(line.split(' ')[0]));
    expect(Math.abs(mean(times) - 2.55)).toBeLessThan(0.04);
    const order = inputsOf(simulation, 1).map((line) => Number(line.split(' ')[2]));
    expect(order.filter((n, i) => i > 0 && n < order[i - 1]).length).toBeGreaterThan(200);
    expect(tallyOf(simulation, 'degrade').changed).toBeGreaterThanOrEqual(1000);
  });

  test('adds to the properties of the link and to other degradations', () => {
    const worse = at(1, degrade(who(0), who(1), { loss: 0.5 }));
    const simulation = run([worse, worse, many(2000)], { network: { loss: 0.2 } });
    // 1 − 0.8 · 0.5 · 0.5 = 0.8.
    expect(Math.abs(simulation.counters.droppedBy.lost - 1600)).toBeLessThan(60);
  });

  test('works in both directions, until it ends or is healed', () => {
    const lossy = degrade(who(0), who('rest'), { bothWays: true, loss: 1, forUs: S });
    const simulation = run([
      at(1, lossy),
      ...chatter(1.5),
      ...chatter(3),
      at(4, { ...lossy, forUs: null } as Action),
      ...chatter(5),
      at(6, { kind: 'heal' }),
      ...chatter(7),
    ]);
    expect(heard(simulation, 1.5)).toBe('12 13 21 23 31 32');
    expect(heard(simulation, 3)).toBe(ALL);
    expect(heard(simulation, 5)).toBe('12 13 21 23 31 32');
    expect(heard(simulation, 7)).toBe(ALL);
  });

  test('of unused links reports that it changed nothing', () => {
    const simulation = run([at(1, degrade(who(0), who(1), { loss: 1 })), doing(2 * S, 1, [tell(0, 1)])]);
    expect(tallyOf(simulation, 'degrade')).toMatchObject({ changed: 0, why: 'no message used these links' });
  });
});

describe('healing', () => {
  test('ends all partitions and degradations, and reports how many', () => {
    const simulation = run([
      at(1, partition([who(0), who('rest')], { forUs: 5 * S })),
      at(1, isolate(who(1))),
      at(1, degrade(who(2), who(3), { loss: 1 })),
      at(2, { kind: 'heal' }),
      ...chatter(3),
      at(4, { kind: 'heal' }),
    ]);
    expect(heard(simulation, 3)).toBe(ALL);
    expect(simulation.faults.filter(({ label }) => label === 'heal').map(({ changed, why }) => [changed, why])).toEqual(
      [
        [3, null],
        [0, 'there was no partition, isolation or degradation'],
      ],
    );
    // The end of what was healed is no disturbance.
    expect(simulation.lastDisturbanceUs).toBe(2 * S);
  });
});

describe('a fault that changes nothing says why', () => {
  const down: Action = { kind: 'crash', who: who(0), restartAfterUs: null, guard: false };
  const cases: readonly (readonly [string, readonly Action[], string])[] = [
    ['crash', [down, down], 'peer-0 was not running'],
    ['crash', [{ ...down, who: who('ghost') } as Action], 'no process matches'],
    ['crash', [{ ...down, who: who(77) } as Action], 'no process matches'],
    ['crash', [{ ...down, guard: true } as Action], 'the failure guard protects peer-0'],
    ['restart', [{ kind: 'restart', who: who(0) }], 'peer-0 was not down but up'],
    ['restart host', [{ kind: 'restartHost', who: who(0) }], 'host peer-0 was up'],
    [
      'crash host',
      [
        { kind: 'crashHost', who: who(0), restartAfterUs: null },
        { kind: 'crashHost', who: who(0), restartAfterUs: null },
      ],
      'host peer-0 was already down',
    ],
    ['pause', [down, { kind: 'pause', who: who(0), forUs: null }], 'peer-0 was not running'],
    ['resume', [{ kind: 'resume', who: who(0) }], 'peer-0 was not paused'],
    ['leave', [down, { kind: 'leave', who: who(0), guard: false }], 'peer-0 was not running'],
    ['leave', [{ kind: 'leave', who: who(0), guard: true }], 'the failure guard protects peer-0'],
    ['join', [{ kind: 'join', arguments: { name: 'none left' }, count: 2 }], 'no process can join now'],
    ['scale', [{ kind: 'scale', group: 'peer', size: 4 }], 'peer already had that size'],
    ['lose', [{ kind: 'lose', sequence: 12_345 }], 'that message is not in flight'],
    ['do', [down, doing(0, 0, []).action], 'peer-0 was not running'],
    ['do', [doing(0, 'ghost', []).action], 'no process matches'],
  ];
  for (const [label, actions, why] of cases) {
    test(`${label}: ${why}`, () => {
      const simulation = run(actions.map((action, i) => at(1 + i, action)));
      const last = simulation.faults[simulation.faults.length - 1];
      expect(last.label.startsWith(label)).toBe(true);
      expect([last.struck, last.changed, last.why]).toEqual([1, 0, why]);
    });
  }

  test('a guard protects some processes, and only the others count', () => {
    const simulation = run([at(1, { kind: 'crash', who: who('all'), restartAfterUs: null, guard: true })]);
    expect(tallyOf(simulation, 'crash')).toEqual({ struck: 1, changed: 3, why: null, isFault: true });
    expect(simulation.world.alive(0)).toBe(true);
  });

  test('an operation does not count as a fault', () => {
    const simulation = run([doing(0, 0, [], 'done')]);
    expect(simulation.faults[0]).toMatchObject({ changed: 1, isFault: false });
    expect(simulation.lastDisturbanceUs).toBeNull();
  });

  test('a process that cannot run the operation is skipped', () => {
    const system = {
      ...scripted,
      operations: { ...scripted.operations, do: { ...scripted.operations.do, issuable: () => false } },
    };
    const simulation = new Simulation(planOf(system, { actions: [doing(0, 0, [], 'done')] }));
    simulation.run();
    expect(simulation.history).toEqual([]);
    expect(simulation.faults[0]).toMatchObject({ changed: 0, why: 'peer-0 cannot do that now' });
  });
});

describe('membership', () => {
  test('joins the given number of processes; scaling joins or removes processes', () => {
    const simulation = run([
      at(1, { kind: 'join', arguments: {}, count: 3 }),
      at(2, { kind: 'scale', group: 'peer', size: 6 }),
      at(3, { kind: 'scale', group: 'extra', size: 1 }),
    ]);
    const roles = Array.from({ length: simulation.world.size }, (_, address) => simulation.world.process(address))
      .filter(({ status }) => status === 'up')
      .map(({ role }) => role);
    expect(roles.filter((role) => role === 'peer')).toHaveLength(6);
    expect(roles.filter((role) => role === 'extra')).toHaveLength(1);
    expect(simulation.faults.map(({ changed }) => changed)).toEqual([3, 2, 2]);
    expect(logOf(simulation, 5)).toEqual(['1.000 start 1', '3.000 leave']);
  });

  test('a restart uses the boot value from the system', () => {
    const system = {
      ...scripted,
      membership: { ...scripted.membership, reboot: () => 'again' },
    };
    const simulation = new Simulation(
      planOf(system, { actions: [at(1, { kind: 'crash', who: who(0), restartAfterUs: S, guard: false })] }),
    );
    simulation.run();
    expect(logOf(simulation, 0)).toEqual(['2.000 start 2 again']);
  });
});

describe('selectors', () => {
  const paused = (names: Selector): string => {
    const simulation = run(
      [
        at(0.5, { kind: 'join', arguments: { name: '3', host: 'host-1' }, count: 1 }),
        at(1, { kind: 'pause', who: names, forUs: null }),
      ],
      { settings: { perHost: 2 } },
    );
    return Array.from({ length: simulation.world.size }, (_, address) => address)
      .filter((address) => simulation.world.process(address).status === 'paused')
      .join('');
  };

  test('match a process, else a host, else an address, else a role; each process once', () => {
    expect(paused(who('peer-2'))).toBe('2');
    expect(paused(who('host-1'))).toBe('234');
    expect(paused(who(2))).toBe('2');
    // The newcomer is named 3.
    expect(paused(who(3))).toBe('4');
    expect(paused(who('peer'))).toBe('0123');
    expect(paused(who('extra'))).toBe('4');
    expect(paused(who('all'))).toBe('01234');
    expect(paused([{ kind: 'range', from: 1, to: 2 }, ...who(2, 'peer-0')])).toBe('012');
    expect(paused([{ kind: 'range', from: 3, to: 99 }])).toBe('34');
  });

  test('`any` draws live processes with equal probability', () => {
    const counts = [0, 0, 0, 0];
    for (let seed = 0; seed < 400; seed++) {
      const simulation = run(
        [
          at(1, { kind: 'crash', who: who(0), restartAfterUs: null, guard: false }),
          at(2, { kind: 'pause', who: any(2), forUs: null }),
        ],
        { seed },
      );
      const drawn = [0, 1, 2, 3].filter((address) => simulation.world.process(address).status === 'paused');
      expect(drawn).toHaveLength(2);
      for (const address of drawn) counts[address]++;
    }
    expect(counts[0]).toBe(0);
    // 400 · 2/3 each, with a deviation of 9.4.
    for (const count of counts.slice(1)) expect(Math.abs(count - 266.7)).toBeLessThan(31);
  });

  test('`any` with too large a number draws all processes', () => {
    expect(paused(any(50))).toBe('01234');
  });
});

describe('messages lost by hand', () => {
  test('are named by the sequence number of their arrival', () => {
    const simulation = new Simulation(planOf(scripted, { nodes: 2, actions: [doing(0, 0, [tell(1, 1), tell(1, 2)])] }));
    simulation.step();
    const [first, second] = simulation.world.inFlight();
    expect(first).toMatchObject({ from: 0, to: 1, transport: 'datagram', sentAtUs: 0, arrivesAtUs: 50 * MS });
    expect(simulation.inject({ kind: 'lose', sequence: first.sequence }, 'lose')).toMatchObject({ changed: 1 });
    expect(simulation.world.inFlight()).toEqual([second]);
    simulation.run();
    expect(inputsOf(simulation, 1)).toEqual(['0.050 echo 2 from 0']);
    expect(simulation.counters.droppedBy.removed).toBe(1);
  });
});

describe('faults by rate', () => {
  test('are a Poisson process within their time window', () => {
    const times: number[] = [];
    const simulation = new Simulation(
      planOf(scripted, {
        nodes: 10,
        durationUs: 1000 * S,
        faultRates: [
          {
            perSecond: 2,
            fromUs: 100 * S,
            untilUs: 600 * S,
            action: { kind: 'crash', who: any(1), restartAfterUs: MS, guard: false },
          },
        ],
      }),
      { observer: { action: () => times.push(simulation.nowUs / S) } },
    );
    simulation.run();
    // 1000 expected, with a deviation of 31.6.
    expect(Math.abs(times.length - 1000)).toBeLessThan(105);
    expect(Math.min(...times)).toBeGreaterThan(100);
    expect(Math.max(...times)).toBeLessThanOrEqual(600);
    const gaps = times.slice(1).map((time, i) => time - times[i]);
    // Exponential gaps: the deviation is the mean.
    const longer = gaps.filter((gap) => gap > 0.5).length / gaps.length;
    expect(Math.abs(longer - Math.exp(-1))).toBeLessThan(0.05);
    expect(simulation.faults).toHaveLength(1);
    expect(simulation.faults[0]).toMatchObject({ struck: times.length, changed: times.length, why: null });
  });

  test('each partition ends separately, and one tally counts all', () => {
    const simulation = run(chatter(10), {
      faultRates: [{ perSecond: 1, untilUs: 9 * S, action: partition([any(1), who('rest')], { forUs: null }) }],
    });
    const [tally] = simulation.faults.slice(-1);
    expect(tally.struck).toBeGreaterThan(2);
    expect(tally.changed).toBe(simulation.counters.droppedBy.cut);
    expect(tally.changed).toBeGreaterThan(5);
  });
});
