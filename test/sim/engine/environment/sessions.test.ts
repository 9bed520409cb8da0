/** Sessions and traces of sessions at their limits. */
import type { Machine, ProcessView, SessionsPlan, World } from '../../../../sim/index.ts';
import { at, constant, MS, testTranscripts } from '../../../support/engine/scripted-runs.ts';
import { type ScriptedTypes, scripted } from '../../../support/engine/scripted-system.ts';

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

testTranscripts('./testdata/sessions.txt', {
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
  'a process that has left returns as soon as its host is up': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions({ crashes: 0, return: true }), ...once }],
    actions: [at(105, 'crashHost', 'p1'), at(200, 'restartHost', 'p1')],
  },
  'a process that was restarted by hand is not replaced': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions(), ...once }],
    actions: [at(105, 'restart', 'p1')],
  },
  'a replaced process restarts only by its name': {
    system: { membership: notFirst },
    churn: [{ sessions: sessions(), ...once }],
    actions: [at(120, 'restart', 'all'), at(130, 'restart', 'any'), at(140, 'restart', 'p1')],
  },
  'a host starts the processes that their trace has present, and no others': {
    nodes: 3,
    churn: [{ trace: trace(0, { p0: [0, 10, 30], p1: [0, 30, 60], p2: [0, 10, 30, 40] }), keep: 0 }],
    actions: [at(20, 'crashHost', 'all'), at(50, 'restartHost', 'all')],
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
      { sessions: sessions({ length: constant(0.001), downtime: constant(1_000), equilibrium: true }), untilUs: 0 },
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
});
