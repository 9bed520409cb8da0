/** What a run shows before anything has happened, and at the first moment at which something counts. */
import { describe, expect, test } from 'vitest';
import { Engine } from '../../sim/engine/engine.ts';
import { pickAmong } from '../../sim/engine/environment/sampling.ts';
import { type Context, type ProcessView, type ProtocolTypes, Simulation } from '../../sim/index.ts';
import { Stream } from '../../sim/random/stream.ts';
import { effect } from '../support/engine/effects.ts';
import { doing, puppets } from '../support/engine/scripted-system.ts';
import { who } from './support/names.ts';
import { at, constant, does, joins, MS, planFor, type Story } from './support/stories.ts';

const allAreUp = [
  { text: '', place: null, subject: { kind: 'property', name: 'all are up' }, requirement: { kind: 'never' } },
] as const;

function ran(story: Story): Simulation {
  const run = new Simulation(planFor(story));
  run.runUntil(Infinity);
  return run;
}

test('a run whose first process cannot start has checked nothing, and its processes have no state', () => {
  const system = { roles: { puppet: { machine: { start: () => undefined } } } };
  const { watches, world } = ran({ system, expect: allAreUp });
  expect(watches).toMatchObject([{ holds: null, sinceUs: 0, checks: 0, checkedUs: 0, everHeld: false }]);
  const { state, status, incarnation, startedAtUs, stoppedAtUs } = world.process(1);
  expect([state, status, incarnation, startedAtUs, stoppedAtUs]).toEqual([null, 'down', 0, 0, null]);
});

test('the events and timers of the first instant are counted from nothing', () => {
  const engine = new Engine(planFor({ actions: [does(0, 0), does(0, 1)] }), {});
  const counts = () => [engine.eventsAtThisInstant, engine.timersAtThisInstant];
  engine.begin();
  expect(counts()).toEqual([0, 0]);
  engine.advance(0, Infinity);
  expect(counts()).toEqual([2, 0]);
});

test('a start, and a timer that was set at it, belong to no operation although the first one is pending', () => {
  const start = (_: unknown, __: unknown, ctx: Context<ProtocolTypes>) => {
    ctx.setTimer({ kind: 'tick' }, 5 * MS);
    return null;
  };
  const role = { machine: { start, handle: () => null } };
  const system = { roles: { puppet: role, extra: role }, gauges: () => ({}) };
  const lines: string[] = [];
  const run = new Simulation(planFor({ nodes: 1, system, actions: [doing(MS, 0, []), joins(2)] }), {
    observer: { event: ({ kind, operation }) => lines.push(`${kind} ${operation}`) },
  });
  run.run();
  expect(run.world.pending()).toHaveLength(1);
  expect(lines).toEqual(['start null', 'action null', 'action null', 'start null', 'timer null', 'timer null']);
});

test('a check that is due at the time to which a run goes is made', () => {
  const run = new Simulation(planFor({ check: 10 * MS, expect: allAreUp, actions: [at(1, 'crash', 'p1')] }));
  const holdsAt = (us: number) => {
    run.runUntil(us);
    return run.watches[0].holds;
  };
  expect([10 * MS - 1, 10 * MS].map(holdsAt)).toEqual([true, false]);
});

test('the history shows an operation as soon as it has begun, and as soon as it has ended', () => {
  const run = new Simulation(planFor({ actions: [doing(MS, 0, []), at(2, 'crash', 'p0')] }));
  const statusesAt = (ms: number) => {
    run.runUntil(ms * MS);
    return run.history.map(({ status }) => status);
  };
  expect([0, 1, 2].map(statusesAt)).toEqual([[], ['pending'], ['aborted']]);
});

test('a clock is right to the microsecond from the end of its skew on', () => {
  const engine = new Engine(planFor({ actions: [at(1, 'skew', { nodes: 'p0', by: '1s', for: '1ms' })] }), {});
  engine.begin();
  const shownAt = (us: number) => {
    engine.advance(us, Infinity);
    return engine.members.localUs(0, us);
  };
  expect([2 * MS - 1, 2 * MS, 9 * MS].map(shownAt)).toEqual([1_002 * MS - 1, 2 * MS, 9 * MS]);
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

test('an observer is told that churn changes one process at a time', () => {
  const told: unknown[] = [];
  const trace = { file: '', crashes: 1, processes: [{ name: 'p1', changesUs: [0, MS, 2 * MS] }] };
  const action = (label: string, changed: number) => told.push([label, changed]);
  new Simulation(planFor({ churn: [{ trace }] }), { observer: { action } }).run();
  expect(told).toEqual([
    ['churn: p1 crashes', 1],
    ['churn: p1 comes back', 1],
  ]);
});

test('a single address is drawn as often as several are, so that later draws do not depend on their number', () => {
  const [one, several] = [[5], [5, 6]].map((addresses) => {
    const random = new Stream(7);
    return [pickAmong(addresses, random, () => false), random.double()];
  });
  expect(one).toEqual(several);
});

describe('unserved questions', () => {
  const eachUs = { operation: 'do', arrivals: { kind: 'every', us: 1 }, arguments: { outcome: 'done' } } as const;
  const all = () => true;
  const notFirst = ({ address }: ProcessView) => address > 0;
  const withDo = (changes: object) => ({ operations: { do: { ...puppets.operations.do, ...changes } } });
  const givesUp = [does(0, 0, effect('exit'))];

  test.each([
    [0, {}],
    [1, { do: 1 }],
  ])('of a process that gave up count from the first whole period: %d', (periods, unserved) => {
    const workload = [{ ...eachUs, perNode: true, issuers: who(0), fromUs: 5, untilUs: 5 + periods }];
    expect(ran({ system: withDo({ users: all }), workload, actions: givesUp }).unserved).toEqual(unserved);
  });

  test.each<[string, object, NonNullable<Story['actions']>, string, boolean]>([
    ['gave up', { users: all }, givesUp, 'all', true],
    ['gave up, but has no clients', { users: notFirst }, givesUp, 'all', false],
    ['gave up, but is not asked', { users: all }, givesUp, 'p1', false],
    ['cannot answer', { users: all, issuable: notFirst }, [], 'all', true],
    ['cannot answer, but has no clients', { users: notFirst, issuable: notFirst }, [], 'all', false],
    ['cannot answer, but is not asked', { users: all, issuable: notFirst }, [], 'p1', false],
    ['can answer', { users: all }, [], 'all', false],
  ])('come before those that another takes, or do not, if a process %s', (_, changes, actions, issuers, some) => {
    const workload = [{ ...eachUs, issuers: who(issuers), fromUs: 5, count: 20 }];
    expect('do' in ran({ system: withDo(changes), workload, actions }).unserved).toBe(some);
  });
});
