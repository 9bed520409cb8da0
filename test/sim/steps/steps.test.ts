/** How facts become steps, and how both are said in words. */
import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { kindedNote } from '../../../sim/steps/note.ts';
import { actorOf, type Fact, type RunStep, StepRecorder } from '../../../sim/steps/recorder.ts';
import {
  datedEventText,
  describeResponse,
  factText,
  readableState,
  textContextOf,
  valueText,
} from '../../../sim/steps/text.ts';
import { effect } from '../../support/engine/effects.ts';
import { at, joins, MS, planFor, type RunSpec } from '../../support/engine/scripted-runs.ts';
import { alarm, doing, remark } from '../../support/engine/scripted-system.ts';

type NameOf = (address: number) => string;

const runWith = (describe: object) => new Simulation(planFor({ system: { describe } }));

function recorded(spec: RunSpec) {
  const all: { fact: Fact; step: RunStep | null }[] = [];
  const recorder = new StepRecorder({ read: (fact, step) => all.push({ fact, step }) });
  const run = new Simulation(planFor(spec), { observer: recorder });
  return { all, recorder, run };
}

test.each([
  ['hello', { kind: 'hello' }],
  [null, { kind: 'null' }],
  [5, { kind: '5' }],
  [[1, 2], { kind: '[1,2]' }],
  [
    { kind: 5, n: 1 },
    { kind: 'note', n: 1 },
  ],
  [
    { kind: 'own', n: 1 },
    { kind: 'own', n: 1 },
  ],
])('the note %j has a kind', (note, kinded) => {
  expect(kindedNote(note)).toEqual(kinded);
});

describe('the words of a system', () => {
  const own = (_: unknown, nameOf: NameOf) => `own ${nameOf(1)}`;

  test('are used for notes with a kind, and get the names of processes', () => {
    const context = textContextOf(runWith({ note: own, timer: own }));
    const notes = [{ kind: 'a' }, 'hello', { n: 1 }].map((note) => valueText('note', note as never, context));
    expect(notes).toEqual(['own p1', 'hello', 'note {"n":1}']);
    expect([valueText('timer', { kind: 'a' }, context), valueText('outcome', { kind: 'a' }, context)]).toEqual([
      'own p1',
      'a',
    ]);
  });

  test('are used for a state, if there is one', () => {
    const context = textContextOf(runWith({ state: own }));
    expect([0, null, undefined].map((state) => readableState(state, context))).toEqual(['own p1', null, undefined]);
    expect(readableState(5, textContextOf(runWith({})))).toBe(5);
  });

  test('are used for an answer: in full, or else those of its outcome', () => {
    const record = { operation: { kind: 'ask' }, outcome: { kind: 'done' } };
    const table = { columns: ['a'], rows: [] };
    const full = (outcome: object, asked: { operation: object; config: object; nameOf: NameOf }) =>
      JSON.stringify([outcome, asked.operation, asked.config, asked.nameOf(0)]);
    const words = [{}, { outcome: own }, { answer: full }, { answer: () => ({ text: 'a', table }) }];
    expect(words.map((each) => describeResponse(record, runWith(each)))).toEqual([
      { text: 'done' },
      { text: 'own p1' },
      { text: '[{"kind":"done"},{"kind":"ask"},{"nodes":2,"perHost":1},"p0"]' },
      { text: 'a', table },
    ]);
  });
});

test('each fact has its step, its actor and its words', () => {
  const subject = { kind: 'property', name: 'all are up' } as const;
  const { all, run } = recorded({
    nodes: 1,
    system: { judge: { verdict: () => ({ verdict: 'wrong', why: 'it is odd' }) } },
    expect: [{ text: '', place: null, subject, requirement: { kind: 'never' } }],
    actions: [
      joins(1),
      at(2, 'disk', { nodes: 'p0', latency: '1ms' }),
      { ...doing(3 * MS, 0, [remark(1), effect('save')], 'done'), label: 'ask' },
      at(5, 'crash', 'p0'),
      doing(6 * MS, 1, [alarm(1, -1)]),
    ],
  });
  run.runUntil(Infinity);
  const context = textContextOf(run);
  const lines = all.map(({ fact, step }) => {
    const text = fact.what === 'event' ? datedEventText(fact.event, context) : factText(fact, context);
    return `${step?.event.number}.${step?.facts.indexOf(fact)} ${fact.what} ${actorOf(fact) ?? '-'}: ${text}`;
  });
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "1.0 event 0: event 1, at 0us (0 us): p0 starts
    1.1 effect -: p0: save
    1.2 property -: "all are up" holds
    2.0 event -: event 2, at 1ms (1000 us): action
    2.1 event 1: event 3, at 1ms (1000 us): extra-1 starts
    2.2 effect -: extra-1: save
    2.3 fault -: join 1
    4.0 event -: event 4, at 2ms (2000 us): action
    4.1 fault -: disk of p0 takes 1ms
    5.0 event -: event 5, at 3ms (3000 us): action
    5.1 began -: p0: do
    5.2 input 0: client → p0: do
    5.3 effect -: p0: noted {"n":1}
    5.4 effect -: p0: save
    5.5 script -: ask
    6.0 event 0: event 6, at 4ms (4000 us): p0 has saved
    6.1 effect -: p0: complete
    6.2 ended -: p0: do, wrong: it is odd
    7.0 event -: event 7, at 5ms (5000 us): action
    7.1 stopped -: p0 crashes
    7.2 fault -: crash p0
    7.3 property -: "all are up" is violated: p0 is not
    8.0 event -: event 8, at 6ms (6000 us): action
    8.1 began -: extra-1: do
    8.2 input 1: client → extra-1: do
    8.3 effect -: extra-1: setTimer
    8.4 breakdown -: "valid effects" is violated: extra-1 set the timer alarm to -1 us, expected at least 0 us"
  `);
});

test('a violation may have no message', () => {
  const { run } = recorded({});
  const broken = { what: 'property', name: 'sure', holds: false, message: null } as const;
  expect(factText(broken, textContextOf(run))).toBe('"sure" is violated');
});

describe('a recorder', () => {
  const stepsOf = (all: ReturnType<typeof recorded>['all']) =>
    all.splice(0).map(({ fact, step }) => `${fact.what} in ${step?.event.kind ?? 'none'}`);

  test('has no step while it is muted, and stays muted when it is interrupted', () => {
    const { all, recorder, run } = recorded({ actions: [at(1, 'pause', 'p0'), at(2, 'resume', 'p0')] });
    expect(stepsOf(all)).toHaveLength(4);
    recorder.interrupt(true);
    recorder.interrupt();
    run.step();
    expect(stepsOf(all)).toEqual(['fault in none']);
    recorder.interrupt(false);
    run.inject(joins(0).action, 'join');
    run.step();
    expect(stepsOf(all)).toEqual([
      'event in start',
      'effect in start',
      'fault in start',
      'event in action',
      'fault in action',
    ]);
  });

  test('takes churn for a fault that does not last', () => {
    const { all, run } = recorded({ churn: [{ crashesPerSecond: 100, untilUs: 50 * MS }] });
    run.run();
    expect(all.filter(({ fact }) => fact.what === 'fault')).toMatchObject([{ fact: { changed: 1, lasts: false } }]);
  });
});
