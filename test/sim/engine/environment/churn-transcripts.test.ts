/** Churn and workloads at their limits. `testdata/churn.txt` has the transcripts; `-u` rewrites it. */
import type { Machine, ProcessView, SessionsPlan, World } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import { at, constant, does, MS, testTranscripts } from '../../../support/engine/scripted-runs.ts';
import { type ScriptedTypes, scripted } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const sessions = (more: Partial<SessionsPlan> = {}) => ({
  length: constant(100),
  downtime: constant(10),
  crashes: 1,
  ...more,
});
/** Only the second process churns, and those that come after it. */
const notFirst = { churns: ({ address }: ProcessView) => address > 0 };
const once = { keep: 0, untilUs: 100 * MS };
const trace = (crashes: number, changesMs: Readonly<Record<string, readonly number[]>>) => ({
  file: 'sessions.csv',
  crashes,
  processes: Object.entries(changesMs).map(([name, all]) => ({ name, changesUs: all.map((ms) => ms * MS) })),
});
const { machine } = scripted.roles.peer;
/** It never finishes its goodbye. */
const lingering: Machine<ScriptedTypes> = {
  start: machine.start,
  handle: (state, input, ctx) => (input.kind === 'leave' ? state : machine.handle(state, input, ctx)),
};
const lingers = { roles: { ...scripted.roles, peer: { description: '', machine: lingering } } };
const eachUs = { operation: 'do', arrivals: { kind: 'every', us: 1 }, arguments: { outcome: 'done' } } as const;
const withDo = (changes: object) => ({ operations: { do: { ...scripted.operations.do, ...changes } } });

testTranscripts('./testdata/churn.txt', {
  'a session may end at the last moment of the churn': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions(), ...once, place: { line: 7, column: 3 } }],
  },
  'a session that would end later does not end': { churn: [{ sessions: sessions(), keep: 0, untilUs: 100 * MS - 1 }] },
  'sessions begin with the churn, or with their process': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions({ crashes: 0 }), keep: 0, fromUs: 50 * MS, untilUs: 300 * MS }],
  },
  'the same process returns if the scenario says so': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions({ crashes: 0, return: true }), ...once }],
  },
  'the same process returns if the system says so': {
    system: { membership: { ...notFirst, returns: true } },
    churn: [{ sessions: sessions(), ...once }],
  },
  'the scenario wins against the system': {
    system: { membership: { ...notFirst, returns: true } },
    churn: [{ sessions: sessions({ return: false }), ...once }],
  },
  'the system may choose the replacement, or have none': {
    system: {
      membership: {
        replace: (_: World, { name, address }: ProcessView) =>
          address === 0 ? undefined : { role: 'extra', name: `after-${name}`, host: null, boot: null },
      },
    },
    churn: [{ sessions: sessions(), ...once }],
  },
  'a join by rate replaces no process': {
    system: { membership: { replace: () => null } },
    churn: [{ joinsPerSecond: 2, fromUs: 1_000 * MS, untilUs: 2_000 * MS }],
  },
  'the last process begins another session a microsecond later': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions(), keep: 1, untilUs: 250 * MS }],
  },
  'the guard keeps a process': { churn: [{ sessions: sessions(), ...once, guard: true }] },
  'a process that has not joined does not count for the minimum': {
    system: { membership: { hasJoined: ({ address }: ProcessView) => address === 0 } },
    churn: [{ sessions: sessions(), ...once, keep: 1 }],
  },
  'a process does not return to a host that is down': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions({ return: true }), ...once }],
    actions: [at(105, 'crashHost', 'p1')],
  },
  'a process that was restarted by hand does not return again': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions({ return: true }), ...once }],
    actions: [at(105, 'restart', 'p1')],
  },
  'a session ends with its incarnation': {
    churn: [{ sessions: sessions(), ...once }],
    actions: [at(5, 'crash', 'all'), at(6, 'restart', 'p1')],
  },
  'a paused process that should return is asked each second whether it has left': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions({ crashes: 0, return: true }), ...once }],
    actions: [at(5, 'pause', { nodes: 'p1', for: '1500ms' })],
  },
  'a process that says goodbye has no session, and does not count for the minimum': {
    system: lingers,
    churn: [{ sessions: sessions(), keep: 1, untilUs: 100 * MS }],
    actions: [at(5, 'leave', 'p0')],
  },
  'in earlier versions it had one': {
    system: lingers,
    churn: [{ sessions: sessions(), keep: 1, untilUs: 100 * MS, countsLeaving: true }],
    actions: [at(5, 'leave', 'p0')],
  },
  'the end of a session that is skipped leaves the process up': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions(), ...once }],
    actions: [at(5, 'skip', 1)],
  },
  'a replacement that is skipped keeps its address, and is not counted': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions(), ...once }],
    actions: [at(5, 'skip', 2)],
  },
  'a return that is skipped does not happen': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions({ return: true }), ...once }],
    actions: [at(5, 'skip', 2)],
  },
  'in equilibrium the minimum is there at the start, and the others join as themselves': {
    nodes: 3,
    durationUs: 1_000 * MS,
    churn: [
      { sessions: sessions({ length: constant(0.001), downtime: constant(1_000), equilibrium: true }), untilUs: -1 },
    ],
  },
  'a trace with the names of processes is about those, until the last moment of the churn': {
    churn: [{ trace: trace(0, { p1: [0, 10, 20, 30, 30.001] }), untilUs: 30 * MS }],
  },
  'a trace with other names is about the first processes that churn': {
    nodes: 4,
    system: { membership: notFirst },
    churn: [{ trace: trace(1, { a: [0.001, 10], b: [0, 20] }) }],
  },
  'a process that the minimum keeps stays until the end of its next session': {
    churn: [{ trace: trace(1, { p0: [0, 10, 20, 30], p1: [25] }) }],
  },
  'a process of a trace that is down already returns at its time': {
    churn: [{ trace: trace(1, { p1: [0, 10, 20] }) }],
    actions: [at(5, 'crash', 'p1')],
  },
  'two entries of churn have their own tallies': {
    churn: [{ trace: trace(0, { p0: [0, 10] }) }, { trace: trace(1, { p1: [0, 30] }), keep: 0 }],
  },
  'a workload asks at both ends of its window': { workload: [{ ...eachUs, issuers: who(1), fromUs: 5, untilUs: 7 }] },
  'a workload stops at its count, and a question that is skipped counts': {
    workload: [{ ...eachUs, issuers: who(1), fromUs: 5, count: 2 }],
    actions: [at(0, 'skip', 1)],
  },
  'the workload of a process ends with it, and the next incarnation has its own': {
    workload: [{ ...eachUs, perNode: true, issuers: who(0), untilUs: 3 }],
    actions: [at(0.001, 'crash', 'p0'), at(0.001, 'restart', 'p0'), at(0.003, 'crash', 'p0')],
  },
  'unserved questions count from the first moment after the warm-up': {
    measureFromUs: 6,
    workload: [{ ...eachUs, issuers: who(1), fromUs: 5, untilUs: 7 }],
    actions: [at(0, 'crash', 'p1')],
  },
  'a process without clients of its own can still be asked': {
    system: withDo({ users: () => false }),
    workload: [{ ...eachUs, issuers: who(1), untilUs: 0 }],
  },
  'a workload with nothing to ask for is skipped, not unserved': {
    system: withDo({ make: () => null, users: () => true }),
    workload: [{ ...eachUs, fromUs: 5, untilUs: 6 }],
  },
  'a process that gave up would have been asked by two workloads, beside a script': {
    system: withDo({ users: () => true }),
    workload: [0, 1].map(() => ({ ...eachUs, perNode: true, issuers: who(0), fromUs: 10 * MS, untilUs: 10 * MS + 5 })),
    actions: [does(1, 0, effect('exit')), does(2, 0)],
  },
  'a process that was asked to leave has no clients, and neither has one that gave up and came back': {
    system: { ...withDo({ users: () => true }), membership: { returns: true } },
    workload: [{ ...eachUs, perNode: true, fromUs: 10 * MS, untilUs: 10 * MS + 5 }],
    actions: [at(1, 'leave', 'p1'), does(1, 0, effect('exit')), at(2, 'restart', 'p0'), at(3, 'crash', 'p0')],
  },
});
