import { expect, test } from 'vitest';
import { Engine } from '../../../sim/engine/engine.ts';
import type { Observer } from '../../../sim/engine/observer.ts';
import { ObserverList } from '../../../sim/engine/observer-list.ts';
import { at, does, MS, planFor } from '../../support/engine/scripted-runs.ts';
import { tell } from '../../support/engine/scripted-system.ts';
import { who } from '../../support/engine/selectors.ts';

function runWith(spec, createObserver: (engine: Engine) => Omit<Observer, 'isNeeded'>): void {
  const engine = new Engine(planFor(spec), {});
  engine.observers.attach('test', Object.assign(createObserver(engine), { isNeeded: true }));
  engine.begin();
  engine.advance(engine.plan.durationUs, Infinity);
}

test('observers are called in the order of their attachment, unless they are not needed', () => {
  const [list, calls] = [new ObserverList(), []];
  for (const name of ['b', 'unneeded', 'a']) {
    const note = () => calls.push(name);
    list.attach(name, { isNeeded: name !== 'unneeded', afterEvent: note, onEnd: note });
  }
  list.afterEvent();
  list.onEnd();
  expect(calls).toEqual(['b', 'a', 'b', 'a']);
});

test('an alarm rings once, only for its observer, and again after a restore', () => {
  const [list, calls] = [new ObserverList(), []];
  const [early, late] = ['early', 'late'].map((name) => ({ isNeeded: true, onAlarm: () => calls.push(name) }));
  list.attach('late', late);
  list.attach('early', early);
  list.setAlarm(late, 1);
  list.setAlarm(late, 7);
  list.setAlarm(early, 3);
  const saved = list.snapshot();
  for (let round = 0; round < 2; round++) {
    while (list.alarmUs < Infinity) {
      calls.push(list.alarmUs);
      list.onAlarm();
    }
    list.restore(saved);
  }
  expect(calls).toEqual([3, 'early', 7, 'late', 3, 'early', 7, 'late']);
});

test('an alarm rings after the events of its time', () => {
  const calls = [];
  runWith({ actions: [does(5, 0), does(5, 1), does(6, 0)] }, (engine) => ({
    onBegin() {
      engine.setAlarm(this, 5 * MS);
    },
    afterEvent: () => calls.push(`event at ${engine.nowUs / MS}`),
    onAlarm: () => calls.push(`alarm at ${engine.nowUs / MS}`),
  }));
  expect(calls).toEqual(['event at 5', 'event at 5', 'alarm at 5', 'event at 6']);
});

test('an event has a step, and its effects come after the new state', () => {
  const calls = [];
  const hooks = ['onInput', 'afterStep', 'beforeEffect', 'afterEvent'];
  runWith({ actions: [does(1, 0, tell(1, 7))] }, () =>
    Object.fromEntries(hooks.map((hook) => [hook, () => calls.push(hook)])),
  );
  // The effects of the starts come before the first input.
  expect([...new Set(calls.slice(calls.indexOf('onInput')))]).toEqual(hooks);
});

test('a disturbance says whether a fault or a supervisor has made it', () => {
  const seen = [];
  const actions = [at(1, 'crash', 'p0'), at(10, 'crash', { nodes: 'p1', restart: '2ms' })];
  runWith({ actions, supervise: [{ who: who('all'), afterUs: 5 * MS }] }, (engine) => ({
    onDisturbance: ({ by, subjects }) => seen.push([engine.nowUs / MS, by, ...subjects]),
  }));
  expect(seen).toEqual([
    [1, 'fault', 0],
    [6, 'supervisor', 0],
    [10, 'fault', 1],
    [12, 'fault', 1],
  ]);
});
