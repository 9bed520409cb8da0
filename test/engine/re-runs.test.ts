/** What a whole run takes from a tape when its system or its processes are not quite those of the first run. */
import { expect, test } from 'vitest';
import { Engine } from '../../sim/engine/engine.ts';
import { scheduleArrival } from '../../sim/engine/environment/sampling.ts';
import { FAULT_RATE } from '../../sim/engine/event-kind.ts';
import { RecordedDraws } from '../../sim/engine/recorded-draws.ts';
import { type OperationDraw, type ProcessView, type ProtocolTypes, Simulation, type World } from '../../sim/index.ts';
import { ask, echo, puppets, tell } from '../support/engine/scripted-system.ts';
import { who } from './support/names.ts';
import { at, constant, does, joins, MS, planFor, type Story, UDP } from './support/stories.ts';

function ran(story: Story, tape: RecordedDraws): Simulation {
  const run = new Simulation(planFor(story), { tape });
  run.run();
  return run;
}

/** A system whose questions begin with `word`, and in which only the processes `able` can answer. */
function asking(word: string, ...able: readonly number[]) {
  const issuable = ({ address }: ProcessView) => able.includes(address);
  const make = (_: unknown, { issuer }: OperationDraw<ProtocolTypes, unknown>) => ({
    kind: `${word} for ${issuer}`,
    effects: [],
    outcome: 'done',
  });
  return { operations: { do: { ...puppets.operations.do, issuable, make } } };
}

const questionsOf = ({ history }: Simulation) => history.map(({ issuer, operation }) => [issuer, operation.kind]);

test('one of two faults of the same instant can be left out', () => {
  const [story, tape] = [{ actions: [at(1, 'crash', 'p0'), at(1, 'crash', 'p1')] }, new RecordedDraws()];
  const first = new Simulation(planFor(story), { tape });
  first.step();
  const { currentAction: act } = tape;
  first.run();
  tape.replayWith({ without: new Set([act]) });
  const { world } = ran(story, tape);
  expect([world.alive(0), world.alive(1)]).toEqual([true, false]);
});

const sessions = { length: constant(100), downtime: constant(10), crashes: 1 };

test.each<[string, Story]>([
  ['a script', { actions: [joins(1)] }],
  ['churn', { churn: [{ sessions, keep: 0, untilUs: 100 * MS }] }],
])('a newcomer of %s is that of the tape only if it gets the same address', (_, story) => {
  const tape = new RecordedDraws();
  const newcomer = (word: string, nodes: number) => {
    const membership = {
      churns: ({ address }: ProcessView) => address === 0,
      join: ({ size }: World) => ({ role: 'extra', name: `${word}-${size}`, host: null, boot: null }),
    };
    return ran({ ...story, nodes, system: { membership } }, tape).world.process(nodes).name;
  };
  expect(newcomer('old', 2)).toBe('old-2');
  tape.replayWith({});
  expect([newcomer('new', 2), newcomer('new', 3)]).toEqual(['old-2', 'new-3']);
});

test('each process of a script gets its own question again, although an earlier one cannot answer', () => {
  const tape = new RecordedDraws();
  const actions = [{ atUs: MS, action: { ...does(1, 0).action, node: who('all') } }];
  ran({ actions, system: asking('old', 0, 1) }, tape);
  tape.replayWith({});
  expect(questionsOf(ran({ actions, system: asking('new', 1) }, tape))).toEqual([[1, 'old for 1']]);
});

test.each<[string, Story, readonly unknown[]]>([
  ['asks it the same question', { system: asking('new', 0, 1) }, [[0, 'old for 0']]],
  ['asks no other if it cannot answer', { system: asking('new', 1) }, []],
  ['asks no other if it is down', { system: asking('new', 0, 1), actions: [at(0, 'crash', 'p0')] }, []],
])('a workload keeps to the process on the tape, and %s', (_, story, questions) => {
  const tape = new RecordedDraws();
  const workload = [{ operation: 'do', arrivals: { kind: 'every', us: 1 }, fromUs: 5, untilUs: 5 }] as const;
  ran({ workload, system: asking('old', 0) }, tape);
  tape.replayWith({});
  const run = ran({ workload, ...story }, tape);
  expect([questionsOf(run), run.skipped, run.unserved]).toEqual([questions, {}, {}]);
});

test('a Poisson process waits as long as on the tape, except for its first arrival', () => {
  const tape = new RecordedDraws();
  const waitUs = (nowUs: number, perSecond: number) => {
    const engine = new Engine(planFor({}), { tape });
    engine.nowUs = nowUs;
    tape.begin('an act', -1, engine);
    const what = { kind: FAULT_RATE, target: 0, extra: 0 };
    scheduleArrival(engine, what, perSecond, nowUs, Infinity, engine.streams.faults);
    return engine.queue.inOrder()[0].timeUs - nowUs;
  };
  const tapedUs = waitUs(5, 1);
  tape.replayWith({});
  expect([waitUs(1, 1_000), waitUs(0, 1_000)]).toEqual([tapedUs, Math.round(tapedUs / 1_000)]);
});

test('a connection and an acceptance of the same instant and link are each the first of their kind', () => {
  const tape = new RecordedDraws();
  ran({ actions: [does(0, 1, ask(0, echo(1))), does(50, 0, ask(1, echo(2)))] }, tape);
  const sent = tape.packets.filter(({ us }) => us === 50 * MS);
  expect(sent.map(({ from, to, number }) => `${from} to ${to}: ${number}`)).toEqual(['0 to 1: 0', '0 to 1: 0']);
});

test.each([
  ['a datagram', tell(1, 1)],
  ['a request', ask(1, echo(1))],
])('%s can be removed from a network without any loss', (_, sends) => {
  const [story, tape] = [{ network: { requests: UDP }, actions: [does(0, 0, sends)] }, new RecordedDraws()];
  ran(story, tape);
  tape.replayWith({ removed: new Set([tape.packets[0]]) });
  expect(ran(story, tape).counters).toMatchObject({ sent: 1, delivered: 0, dropped: 1, droppedBy: { removed: 1 } });
});
