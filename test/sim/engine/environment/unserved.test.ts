/** Requests that no process took, because the processes that clients would use gave up or cannot respond. */
import { describe, expect, test } from 'vitest';
import {
  type PlanParts,
  type ProcessView,
  planOf,
  Simulation,
  type System,
  type WorkloadPlan,
} from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import {
  at,
  does,
  joins,
  MS,
  type RunSpec,
  runToEnd,
  S,
  testTranscripts,
} from '../../../support/engine/scripted-runs.ts';
import { doing, type ScriptedTypes, scripted } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const every = (seconds: number) => ({ kind: 'every' as const, us: seconds * S });

/** Processes with clients. Those with other addresses can never be asked. */
function asked(canAnswer: (address: number) => boolean, users = canAnswer): System<ScriptedTypes> {
  const { do: spec } = scripted.operations;
  return {
    ...scripted,
    operations: {
      do: {
        ...spec,
        issuable: ({ address }: ProcessView<ScriptedTypes>) => canAnswer(address),
        users: ({ address }: ProcessView<ScriptedTypes>) => users(address),
      },
    },
  } as System<ScriptedTypes>;
}

/** Process 0 gives up after 5 of 20 seconds. */
function run(
  load: Partial<WorkloadPlan>,
  parts: PlanParts = {},
  system = asked(() => true),
): Simulation<ScriptedTypes> {
  const simulation = new Simulation(
    planOf(system, {
      durationUs: 20 * S,
      actions: [doing(5 * S, 0, [effect('exit')])],
      workload: [{ operation: 'do', arrivals: every(1), ...load }],
      ...parts,
    }),
  );
  simulation.run();
  return simulation;
}

describe('a process that gave up', () => {
  test.each<[string, Partial<WorkloadPlan>, PlanParts, number | undefined]>([
    ['until the end', {}, {}, 15],
    ['in a window', { fromUs: 8 * S, untilUs: 18 * S }, {}, 10],
    ['after the warm-up', {}, { measureFromUs: 11 * S }, 9],
    ['before it gave up', { untilUs: 4 * S }, {}, undefined],
    ['by other clients only', { issuers: who(1) }, {}, undefined],
  ])('would have been asked %s', (_, load, parts, unserved) => {
    expect(run({ perNode: true, ...load }, parts).unserved.do).toBe(unserved);
  });

  test('keeps its clients, who try no other process, if all ask together', () => {
    const { history, unserved, skipped } = run({ arrivals: every(0.1) });
    // From 5 s on, half of 150 requests come from its clients. The script has made one more.
    expect(history.length + unserved.do).toBe(201);
    expect(Math.abs(unserved.do - 75)).toBeLessThan(20);
    expect(skipped).toEqual({});
  });

  test('keeps the rate of its clients', () => {
    const { unserved } = run({ perNode: true, arrivals: { kind: 'rate', perSecond: 100 } });
    expect(Math.abs(unserved.do - 1500)).toBeLessThan(120);
  });

  test.each<[string, Partial<WorkloadPlan>]>([
    ['an open loop', {}],
    ['an open loop of each process', { perNode: true }],
    ['a closed loop', { arrivals: { kind: 'closed', clients: 2, think: { kind: 'constant', us: S } } }],
  ])('uses up the `count` of %s', (_, load) => {
    const { history, unserved } = run({ ...load, fromUs: 6 * S, count: 10, arguments: { outcome: 'done' } });
    expect(unserved.do).toBeGreaterThan(0);
    expect(history.filter(({ scripted }) => !scripted).length + unserved.do).toBe(10);
  });
});

test('a process that is asked shows all that a system may want to know', () => {
  const views: unknown[] = [];
  const { do: spec } = scripted.operations;
  const issuable = ({
    address,
    name,
    role,
    host,
    status,
    boot,
    incarnation,
    startedAtUs,
    stoppedAtUs,
    state,
  }: ProcessView<ScriptedTypes>) => {
    views.push({
      address,
      name,
      role,
      host,
      status,
      boot,
      incarnation,
      startedAtUs,
      stoppedAtUs,
      lines: state.log.length,
    });
    return false;
  };
  const system = { ...scripted, operations: { do: { ...spec, issuable } } } as System<ScriptedTypes>;
  const crash = { kind: 'crash', who: who(1), restartAfterUs: S, guard: false } as const;
  run({ perNode: true, issuers: who(1), fromUs: 18 * S }, { actions: [{ atUs: S, action: crash }] }, system);
  const view = { address: 1, name: 'peer-1', role: 'peer', host: 'peer-1', status: 'up', boot: null };
  expect(views).toEqual([1, 2].map(() => ({ ...view, incarnation: 2, startedAtUs: 2 * S, stoppedAtUs: S, lines: 1 })));
});

describe('a process that cannot answer', () => {
  const none = () => false;
  const all = () => true;

  test.each<[string, Partial<WorkloadPlan>, System<ScriptedTypes>, object, object]>([
    ['with clients', { perNode: true }, asked(none, all), { do: 40 }, {}],
    ['without clients', { perNode: true }, asked(none, none), {}, {}],
    ['among all', {}, asked(none, all), { do: 20 }, {}],
  ])('%s', (_, load, system, unserved, skipped) => {
    const simulation = run(load, { actions: [] }, system);
    expect(simulation.unserved).toEqual(unserved);
    expect(simulation.skipped).toEqual(skipped);
  });

  test('is only busy if nothing says who its clients are', () => {
    const { do: spec } = scripted.operations;
    const busy = { ...scripted, operations: { do: { ...spec, issuable: none } } } as System<ScriptedTypes>;
    expect(run({}, { actions: [] }, busy)).toMatchObject({ unserved: {}, skipped: { do: 20 } });
    const crash = { kind: 'crash', who: who('all'), restartAfterUs: null, guard: false } as const;
    expect(run({}, { actions: [{ atUs: 0, action: crash }] }, busy)).toMatchObject({
      unserved: { do: 20 },
      skipped: {},
    });
  });
});

const eachUs = { operation: 'do', arrivals: { kind: 'every', us: 1 }, arguments: { outcome: 'done' } } as const;

const withDo = (changes: object) => ({ operations: { do: { ...scripted.operations.do, ...changes } } });

describe('unserved operations', () => {
  const all = () => true;
  const notFirst = ({ address }: ProcessView) => address > 0;
  const givesUp = [does(0, 0, effect('exit'))];

  test.each([
    [0, { do: 1 }],
    [1, { do: 2 }],
  ])('of a process that gave up are due at both ends of %d periods, like served ones', (periods, unserved) => {
    const workload = [{ ...eachUs, perNode: true, issuers: who(0), fromUs: 5, untilUs: 5 + periods }];
    expect(runToEnd({ system: withDo({ users: all }), workload, actions: givesUp }).unserved).toEqual(unserved);
  });

  test.each<[string, object, NonNullable<RunSpec['actions']>, string, boolean]>([
    ['gave up', { users: all }, givesUp, 'all', true],
    ['gave up, but has no clients', { users: notFirst }, givesUp, 'all', false],
    ['gave up, but is not asked', { users: all }, givesUp, 'p1', false],
    ['cannot answer', { users: all, issuable: notFirst }, [], 'all', true],
    ['cannot answer, but has no clients', { users: notFirst, issuable: notFirst }, [], 'all', false],
    ['cannot answer, but is not asked', { users: all, issuable: notFirst }, [], 'p1', false],
    ['can answer', { users: all }, [], 'all', false],
  ])('occur, or do not, if a process %s', (_, changes, actions, issuers, some) => {
    const workload = [{ ...eachUs, issuers: who(issuers), fromUs: 5, count: 20 }];
    expect('do' in runToEnd({ system: withDo(changes), workload, actions }).unserved).toBe(some);
  });
});

test('without `users`, requests are unserved if all clients have stopped, and only servers are left', () => {
  const { do: spec } = scripted.operations;
  const system = { ...scripted, operations: { do: { ...spec, issuable: ({ role }) => role === 'peer' } } };
  const actions = [joins(0), at(0, 'crash', 'peer')];
  const { unserved, skipped } = runToEnd({
    system,
    actions,
    workload: [{ ...eachUs, fromUs: 5, count: 20, untilUs: 99 }],
  });
  expect({ unserved, skipped }).toEqual({ unserved: { do: 20 }, skipped: {} });
});

testTranscripts('./testdata/unserved.txt', {
  'unserved operations count from the first moment after the warm-up': {
    measureFromUs: 6,
    workload: [{ ...eachUs, issuers: who(1), fromUs: 5, untilUs: 7 }],
    actions: [at(0, 'crash', 'p1')],
  },
  'a process without clients of its own can still be asked': {
    system: withDo({ users: () => false }),
    workload: [{ ...eachUs, issuers: who(1), untilUs: 0 }],
  },
  'a process that gave up would have been asked by two workloads, beside a script': {
    system: withDo({ users: () => true }),
    workload: [0, 1].map(() => ({ ...eachUs, perNode: true, issuers: who(0), fromUs: 10 * MS, untilUs: 10 * MS + 1 })),
    actions: [does(1, 0, effect('exit')), does(2, 0)],
  },
  'a process that was asked to leave has no clients, and neither has one that gave up and came back': {
    system: { ...withDo({ users: () => true }), membership: { returns: true } },
    workload: [{ ...eachUs, perNode: true, fromUs: 10 * MS, untilUs: 10 * MS + 5 }],
    actions: [at(1, 'leave', 'p1'), does(1, 0, effect('exit')), at(2, 'restart', 'p0'), at(3, 'crash', 'p0')],
  },
});
