import { expect, test } from 'vitest';
import { SideBySide, type SideBySideAction, type SideBySideState } from '../../../player/side-by-side/session.ts';
import { SECOND } from '../../../sim/base/time.ts';
import { Simulation } from '../../../sim/index.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { createExperiment } from './experiments.ts';

const TWO_SYSTEMS = createExperiment({ chord: [], gossip: ['system=gossip'] });

function open(experiment = TWO_SYSTEMS) {
  const clock = new TestClock();
  const fail = (error: unknown) => {
    throw error;
  };
  const session = new SideBySide({ experiment, clock, playing: false, changed: () => {}, fail });
  const act = (...actions: readonly SideBySideAction[]) => {
    for (const action of actions) {
      session.act(action);
      clock.passUntil(() => !session.read(35).isSeeking);
    }
    return session.read(35);
  };
  const listFingerprints = () => session.runs.tracks.map(({ simulation }) => simulation.fingerprint);
  return { clock, session, act, listFingerprints };
}

const goTo = (seconds: number) => ({ kind: 'goTo', timeUs: seconds * SECOND }) as const;
const CRASH = { kind: 'whatIf', fault: 'crash', hosts: ['west-1'] } as const;

test('all runs play on one clock, from their first requests to their end', () => {
  const { clock, session, act } = open();
  expect(act({ kind: 'skip', us: 0 }).board?.nowUs).toBe(4 * SECOND);
  act({ kind: 'play' });
  clock.pass(2100);
  expect(session.runs.tracks.map(({ simulation }) => Math.floor(simulation.nowUs / SECOND))).toEqual([6, 6]);
  act({ kind: 'fullSpeed' });
  clock.passUntil(() => clock.isIdle);
  expect(session.read(35)).toMatchObject({ isPlaying: false, board: { nowUs: 33 * SECOND } });
});

test('on the way to the end, an action returns after a slice, and a pause stays there', () => {
  const { clock, session } = open();
  clock.costMs = 1;
  session.act(goTo(Infinity));
  expect(session.read(35).isSeeking).toBe(true);
  session.act({ kind: 'pause' });
  clock.passUntil(() => clock.isIdle);
  expect(session.read(35).board?.nowUs).toBeLessThan(5 * SECOND);
});

test('a fault gives the same runs, whether or not the user had looked ahead', () => {
  const [direct, returned] = [open(), open()];
  const { board } = direct.act(goTo(15), CRASH, goTo(Infinity));
  expect(returned.act(goTo(Infinity), goTo(15), CRASH, goTo(Infinity)).board).toEqual(board);
  expect(returned.listFingerprints()).toEqual(direct.listFingerprints());
  expect(board).toMatchObject({
    faults: ['At 0:15, 1 of 4 hosts crashed: west-1.', '1 client went down too.'],
    period: 'Requests from 0:15 to 0:30',
  });
});

test('undo takes back the faults of the user', () => {
  const { act, listFingerprints } = open();
  const playAlone = (run: number) => {
    const simulation = new Simulation(TWO_SYSTEMS.runs[run].plan);
    simulation.run();
    return simulation.fingerprint;
  };
  const untouched = [0, 1].map(playAlone);
  act(goTo(15), { kind: 'whatIf', fault: 'partition', hosts: ['east-1'] }, goTo(Infinity));
  expect(listFingerprints()).not.toEqual(untouched);
  act({ kind: 'undo' });
  expect(listFingerprints()).toEqual(untouched);
});

test.each([
  ['pause', 'resume', 'pause: { nodes: west-1, for: 5s }'],
  ['slow link', 'heal', 'degrade: { nodes: west-1, latency: 500ms, for: 5s }'],
  ['packet loss', 'heal', 'degrade: { nodes: west-1, loss: 30%, for: 5s }'],
] as const)('%s and then %s serve the clients as the fault `%s` of a file does', (fault, end, entry) => {
  const faults = `faults={ at: 15s, ${entry} }`;
  const written = open(createExperiment({ chord: [faults], gossip: ['system=gossip', faults] }));
  const injected = open();
  const measure = ({ board }: SideBySideState) => board?.rows.map(({ measured }) => measured);
  const state = injected.act(goTo(15), { ...CRASH, fault }, goTo(20), { ...CRASH, fault: end }, goTo(Infinity));
  expect(measure(state)).toEqual(measure(written.act(goTo(Infinity))));
  expect(state.board?.faults.join(' ')).toMatch(/^At 0:15: (pause|degrade) .*west-1.*That ended at 0:20/);
});

test('an action that changes nothing says so, and does not count as a fault', () => {
  const { notice, hasInjections } = open().act(goTo(15), { kind: 'whatIf', fault: 'heal', hosts: [] });
  expect([notice, hasInjections]).toEqual(['Nothing changed: heal.', false]);
});

test('a fault leaves a run alone that has ended before', () => {
  const { act } = open(createExperiment({ short: ['duration=15s'], long: [] }));
  const { board } = act(goTo(25), CRASH);
  expect(board?.rows.map(({ own }) => own.filter((fact) => fact.includes('crashed: ')))).toEqual([
    [],
    ['At 0:25, 1 of 4 hosts crashed: west-1.'],
  ]);
});

test('a host that joins later is not offered for a fault, although the user has looked ahead', () => {
  const { act, session } = open(createExperiment({ chord: ['script={ at: 20s, join: 2 }'] }));
  const countHostsAt = (seconds: number) => act(goTo(seconds)) && session.listHosts().length;
  expect([25, 15].map(countHostsAt)).toEqual([6, 4]);
});

const listFaults = ({ runs }: SideBySide) =>
  runs.injections.map(({ action, timeUs }) => [action.kind, timeUs / SECOND]);

test.each([
  ['changes nothing', { ...CRASH, fault: 'heal' }, []],
  ['hits another host', { ...CRASH, hosts: ['east-1'] }, [['crashHost', 10]]],
  ['anticipates the first of them', CRASH, [['crashHost', 10]]],
] as const)('later faults stay after an earlier one that %s', (_, earlier, added) => {
  const { act, session } = open();
  const { notice } = act(goTo(15), CRASH, goTo(20), { ...CRASH, fault: 'restart' }, goTo(10), earlier);
  expect(notice === null).toBe(added.length > 0);
  expect(act(goTo(Infinity)).notice).toBeNull();
  expect(listFaults(session)).toEqual([...added, ['crashHost', 15], ['restartHost', 20]]);
});

test('a fault at the end is refused with a note, and the clock and the other faults stay', () => {
  const { act, session } = open();
  const state = act(goTo(15), CRASH, goTo(Infinity), { ...CRASH, hosts: ['east-1'], plays: true });
  expect(state).toMatchObject({ notice: expect.stringContaining('The runs are over'), board: { nowUs: 33 * SECOND } });
  expect(listFaults(session)).toEqual([['crashHost', 15]]);
});
