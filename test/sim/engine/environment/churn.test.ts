import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, settings, z } from '../../../../lib/protocol.ts';
import { simulate } from '../../../../lib/test.ts';
import { type ChurnPlan, type ProcessView, planOf, Simulation } from '../../../../sim/index.ts';
import type { PlanParts } from '../../../../sim/scenario/plan-parts.ts';
import { at, constant, planFor, S } from '../../../support/engine/scripted-runs.ts';
import { type ScriptedTypes, scripted } from '../../../support/engine/scripted-system.ts';
import { mean } from '../../../support/engine/statistics.ts';
import { loadText } from '../../../support/load-text.ts';

/** Who came and went: `12.5 6 started`. */
function comings(
  simulation: Simulation<ScriptedTypes>,
): { readonly at: number; readonly address: number; readonly what: string }[] {
  return (simulation.judged as readonly string[]).map((line) => {
    const [at, address, what] = line.split(' ');
    return { at: Number(at), address: Number(address), what };
  });
}

function run(churn: Partial<ChurnPlan>, parts: PlanParts = {}): Simulation<ScriptedTypes> {
  const simulation = new Simulation(planOf(scripted, { nodes: 20, durationUs: 400 * S, ...parts, churn: [churn] }));
  simulation.run();
  return simulation;
}

const count = (simulation: Simulation<ScriptedTypes>, what: string) =>
  comings(simulation).filter((coming) => coming.what === what).length;

/** Within 3.3 deviations of a Poisson count. */
const near = (found: number, expected: number) => Math.abs(found - expected) < 3.3 * Math.sqrt(expected);

describe('churn by rates', () => {
  test('joins, leaves and crashes have the given rates within their time window', () => {
    const simulation = run({
      joinsPerSecond: 2,
      leavesPerSecond: 1,
      crashesPerSecond: 0.5,
      fromUs: 100 * S,
      untilUs: 300 * S,
    });
    expect(near(count(simulation, 'started'), 400)).toBe(true);
    expect(near(count(simulation, 'gone'), 200)).toBe(true);
    expect(near(count(simulation, 'down'), 100)).toBe(true);
    const times = comings(simulation).map(({ at }) => at);
    expect(Math.min(...times)).toBeGreaterThan(100);
    expect(Math.max(...times)).toBeLessThanOrEqual(300);
    expect((simulation.lastDisturbanceUs ?? 0) / S).toBeCloseTo(Math.max(...times), 2);
  });

  test('picks processes with equal probability', () => {
    const victims = new Map<number, number>();
    for (let seed = 0; seed < 60; seed++) {
      const simulation = run({ crashesPerSecond: 1, untilUs: 8 * S }, { seed, durationUs: 9 * S });
      for (const { address } of comings(simulation)) victims.set(address, (victims.get(address) ?? 0) + 1);
    }
    // About 24 each.
    const counts = Array.from({ length: 20 }, (_, address) => victims.get(address) ?? 0);
    expect(Math.max(...counts)).toBeLessThan(45);
    expect(Math.min(...counts)).toBeGreaterThan(8);
  });

  test('keeps the minimum number of processes', () => {
    const simulation = run({ crashesPerSecond: 5, leavesPerSecond: 5, keep: 7 });
    expect(count(simulation, 'down') + count(simulation, 'gone')).toBe(13);
  });

  test('counts no process that is still leaving, and asks none twice', () => {
    // The paused processes leave only at the end of their pause.
    const actions = [at(0, 'pause', { nodes: 'all', for: '100s' })];
    const simulation = run({ leavesPerSecond: 5, keep: 7 }, { actions });
    expect(simulation.churn[0].leaves).toBe(13);
    expect(count(simulation, 'gone')).toBe(13);
  });

  test('respects the failure guard if the scenario asks for it', () => {
    const spared = run({ crashesPerSecond: 5, keep: 0, guard: true });
    expect(spared.world.alive(0)).toBe(true);
    expect(count(spared, 'down')).toBe(19);
    expect(count(run({ crashesPerSecond: 5, keep: 0 }), 'down')).toBe(20);
  });

  test('picks only members that churn, and keeps the minimum number of those', () => {
    const system = {
      ...scripted,
      membership: { ...scripted.membership, churns: ({ address }: ProcessView<ScriptedTypes>) => address % 2 === 0 },
    };
    const simulation = new Simulation(
      planOf(system, { nodes: 20, durationUs: 100 * S, churn: [{ crashesPerSecond: 5, keep: 3 }] }),
    );
    simulation.run();
    const gone = comings(simulation).map(({ address }) => address);
    expect(gone).toHaveLength(7);
    expect(gone.every((address) => address % 2 === 0)).toBe(true);
  });

  test('counts newcomers that cannot join', () => {
    const system = { ...scripted, membership: { ...scripted.membership, join: () => null } };
    const simulation = new Simulation(planOf(system, { churn: [{ joinsPerSecond: 5 }] }));
    simulation.run();
    expect(simulation.world.size).toBe(2);
    expect(simulation.lastDisturbanceUs).toBeNull();
  });
});

describe('sessions', () => {
  const length = { kind: 'exponential' as const, meanUs: 20 * S };
  const downtime = { kind: 'constant' as const, us: 2 * S };

  test('have the given length, and a new process joins after the down time', () => {
    const simulation = run({ sessions: { length, downtime, crashes: 0 } });
    const begun = new Map(Array.from({ length: 20 }, (_, address) => [address, 0]));
    const lasted: number[] = [];
    const went: number[] = [];
    const came: number[] = [];
    for (const { at, address, what } of comings(simulation)) {
      if (what === 'started') {
        begun.set(address, at);
        came.push(at);
      } else {
        lasted.push(at - (begun.get(address) ?? 0));
        went.push(at);
      }
    }
    // 20 places, each with cycles of 22 s in 400 s: 364 sessions.
    expect(near(lasted.length, 364)).toBe(true);
    expect(Math.abs(mean(lasted) - 20)).toBeLessThan((3.3 * 20) / Math.sqrt(lasted.length));
    for (const [i, at] of came.entries()) expect(at - went[i]).toBeCloseTo(2, 3);
    // Each place is taken, or will be within the down time.
    const live = Array.from({ length: simulation.world.size }, (_, i) => i).filter((i) => simulation.world.alive(i));
    expect(20 - live.length).toBe(went.length - came.length);
  });

  test('end in a crash with the given probability', () => {
    const simulation = run({ sessions: { length, downtime, crashes: 0.25 } });
    const ended = count(simulation, 'gone') + count(simulation, 'down');
    expect(Math.abs(count(simulation, 'down') / ended - 0.25)).toBeLessThan(3.3 * Math.sqrt((0.25 * 0.75) / ended));
  });

  test('continue at the minimum size, and can end again after new processes join', () => {
    // One by one all but 5 go, and 30 s later each is replaced.
    const simulation = run(
      { keep: 5, sessions: { length, downtime: { kind: 'constant', us: 30 * S }, crashes: 0 } },
      { nodes: 6 },
    );
    const left = comings(simulation).filter(({ what }) => what === 'gone');
    expect(left.filter(({ address }) => address < 6)).toHaveLength(6);
    let live = 6;
    for (const { what } of comings(simulation)) {
      live += what === 'started' ? 1 : -1;
      expect(live).toBeGreaterThanOrEqual(5);
    }
  });

  test('of a paused process end when it is resumed', () => {
    const simulation = run(
      { sessions: { length: { kind: 'constant', us: 10 * S }, downtime, crashes: 0 }, untilUs: 15 * S, keep: 0 },
      {
        nodes: 2,
        actions: [at(5_000, 'pause', { nodes: 0, for: '20s' })],
        durationUs: 60 * S,
      },
    );
    expect(comings(simulation).map(({ at, address, what }) => `${at} ${address} ${what}`)).toEqual([
      '10 1 gone',
      '12 2 started',
      '12 3 started',
      '25 0 gone',
    ]);
  });

  test('of length 0 do not stop time', () => {
    const nothing = { kind: 'constant' as const, us: 0 };
    const simulation = run(
      { keep: 2, sessions: { length: nothing, downtime: nothing, crashes: 0 }, untilUs: 100 },
      { nodes: 2, durationUs: S },
    );
    expect(simulation.finished).toBe(true);
  });
});

test.each([
  [2, 2],
  [3, 3],
  [4, 3],
])('in equilibrium with a minimum of %d, %d of three processes that are nearly always away are there', (keep, live) => {
  const sessions = { length: constant(0.001), downtime: constant(1_000), crashes: 1, equilibrium: true };
  const { world } = new Simulation(planFor({ nodes: 3, churn: [{ sessions, keep }] }));
  expect([0, 1, 2].filter((address) => world.alive(address))).toHaveLength(live);
});

describe('a replacement', () => {
  const machine = defineMachine({
    start: (boot) => ({ boot }),
    onOperation(state, { id }, ctx) {
      ctx.complete(id, { kind: 'done' });
      return state;
    },
  });
  const go = { description: 'Does nothing.', arguments: settings({}), make: () => ({ kind: 'go' }) };
  const participants = { s: {}, c: { role: 'client', host: 'laptop' }, d: { role: 'client' } };
  /** By 25 s, the second replacement of each process runs. */
  function runShop(membership: object, rest: object = {}) {
    const system = defineSystem({
      name: 'shop',
      roles: { server: machine, client: machine },
      operations: { go },
      membership,
    });
    return simulate(system, {
      participants,
      duration: '28s',
      churn: { sessions: { length: '10s' }, keep: 0 },
      ...rest,
    }).finish();
  }
  const toSpec = (role: string) => ({ role, name: null, host: null, boot: `new ${role}` });

  test.each([
    ['no join', {}, {}],
    ['a join of servers', { join: () => toSpec('server') }, {}],
    [
      'a join that takes the role',
      {
        joinArguments: settings({ role: z.string().optional() }),
        join: (_: unknown, { role = 'server' }) => toSpec(role),
      },
      'new client',
    ],
  ])('has the role of its predecessor in a system with %s', (_, membership, boot) => {
    const up = runShop(membership).nodes.filter(({ status }) => status === 'up');
    expect(up.map(({ role }) => role)).toEqual(['server', 'client', 'client']);
    expect(up[1].state).toEqual({ boot });
  });

  test('has the default settings of its role', () => {
    const schemas = { server: settings({}), client: settings({ cart: z.string().default('empty') }) };
    const { nodes } = runShop(
      { participants: schemas },
      { participants: { s: {}, c: { role: 'client', cart: 'full' } } },
    );
    expect(nodes.at(-1)).toMatchObject({ role: 'client', state: { boot: { cart: 'empty' } } });
  });

  // The addresses 3 and 6 replace s, 4 and 7 replace c, and 5 and 8 replace d.
  test.each([
    ['c', [7]],
    [1, [7]],
    ['laptop', [7]],
    ['1-2', [7, 8]],
    ['2-7', [8]],
    ['client', [7, 8]],
  ])('has its part in a workload by %s', (by, issuers) => {
    for (const per of ['node', 'all']) {
      const { simulation } = runShop({}, { workload: { go: { every: '100ms', per, by, from: '25s' } } });
      expect(new Set(simulation.history.map(({ issuer }) => issuer))).toEqual(new Set(issuers));
    }
  });

  test('is no victim of a fault that names its predecessor', () => {
    const { simulation } = runShop({}, { faults: { at: '25s', crash: 'c' } });
    expect(simulation.world.alive(7)).toBe(true);
  });
});

describe('churn that crashes whole hosts', () => {
  const sessions = (returns: boolean) => `sessions: { length: 6s, downtime: 2s, crashes: 100%, return: ${returns} }`;
  function runRing(churn: string, more = '') {
    const text = `system: chord\nduration: 10s\nparticipants: { a: { host: h }, b: { host: h }, p: { count: 4 } }
churn: { ${churn} }\n${more}`;
    const simulation = new Simulation(loadText(text).plan);
    simulation.run();
    return simulation;
  }
  const listStatuses = ({ world }: Simulation) => ['a', 'b'].map((name) => world.named(name).status);

  test.each([sessions(true), 'crashes: 5/s, from: 6s'])('makes requests time out, not fail at once: %s', (churn) => {
    const waits = (crashHosts: boolean) => {
      const lookups =
        'network: { latency: 10ms }\nconfig: { rpcTimeout: 1s }\nworkload: { lookup: { rate: 20/s, from: 6s, until: 7s } }';
      const { history } = runRing(`nodes: p, crashHosts: ${crashHosts}, ${churn}`, lookups);
      return history.some(({ startUs, endUs }) => endUs - startUs >= S);
    };
    expect([waits(false), waits(true)]).toEqual([false, true]);
  });

  test.each([
    [true, ['up', 'up'], { returns: 1, joins: 0 }],
    [false, ['down', 'up'], { returns: 0, joins: 1 }],
  ])('restarts the other processes of a host after the downtime, with return: %s', (returns, statuses, tally) => {
    const simulation = runRing(`nodes: a, crashHosts: true, ${sessions(returns)}`);
    expect(listStatuses(simulation)).toEqual(statuses);
    expect(simulation.world.named('b').startedAtUs).toBe(8 * S);
    expect(simulation.churn).toMatchObject([{ crashes: 1, notJoined: 0, ...tally }]);
  });

  test('does not restart a host that a fault keeps down', () => {
    const simulation = runRing(`nodes: a, crashHosts: true, ${sessions(true)}`, 'faults: { at: 7s, crashHost: h }');
    expect(listStatuses(simulation)).toEqual(['down', 'down']);
  });

  test('is refused as a scenario error if every session ends in a graceful leave', () => {
    expect(() => runRing('crashHosts: true, sessions: { length: 6s }')).toThrow('crashes: 100%');
  });
});
