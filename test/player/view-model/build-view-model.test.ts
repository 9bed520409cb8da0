/** The view model: messages, losses, gauges, the selected process, and their limits. */

import { describe, expect, it, test } from 'vitest';
import { z } from 'zod';
import type { Speed } from '../../../player/pacing/speed.ts';
import { collectGauges } from '../../../player/view-model/gauges.ts';
import { selectedPeer } from '../../../player/view-model/what-if-menu.ts';
import { type Plan, planOf, type Scene, type SceneFocus, type Simulation } from '../../../sim/index.ts';
import { alarm, doing, scripted } from '../../support/engine/scripted-system.ts';
import { loadText } from '../../support/load-text.ts';
import { BEATS, bookmark, crashOf, GREETINGS, open, openWith, QUIET, viewAt } from '../open.ts';
import { learning, recordingOf, stopAt } from '../recorded.ts';

describe('messages in flight', () => {
  it('have come part of their way', () => {
    expect(viewAt(GREETINGS, 1.045).flights).toEqual([
      {
        sequence: 12,
        transport: 'request',
        from: 0,
        to: 1,
        kind: 'hello',
        sentAtUs: 1_040_000,
        arrivesAtUs: 1_060_000,
        progress: 0.25,
        isFollowed: true,
        text: 'hello',
      },
    ]);
  });

  it.each([
    ['0us', 1],
    ['1us', 0],
  ])('that take %s begin with a progress of %i', (latency, progress) => {
    const { view } = open(BEATS.replace('20ms', latency)).act({ kind: 'goToEvent', event: 4 });
    expect(view.flights[0]).toMatchObject({ to: 1, progress, isFollowed: false });
  });

  it('are limited in number, but include those of the followed request', () => {
    const text = `${BEATS.replace('nodes: 3', 'nodes: 26')}script: [ { at: 0.965s, greet: { node: greeter-0, target: 1 } } ]`;
    const { flights, counts } = viewAt(text, 1.01);
    expect(counts.flying).toBe(26 * 25 + 1);
    expect(flights.length).toBeLessThan(counts.flying);
    expect(flights.at(-1)?.kind).toBe('hello');
  });
});

describe('losses', () => {
  /** At each full second, the six beats to others are lost. Events 4 to 6 send them. */
  const LOSSY = BEATS.replace('20ms', '20ms, loss: 100%');

  /** Plays at a speed, from a time. No time passes on the clock. */
  function playing(text: string, seconds: number, speed: Speed) {
    const { session, state, goTo } = open(text);
    // A story would keep its subject in the picture.
    session.act({ kind: 'showDetails', isDetailed: true });
    goTo(seconds);
    session.act({ kind: 'play', speed });
    return state().view;
  }
  const time = (factor: number): Speed => ({ kind: 'time', factor });

  it('of the last event are shown while the run is paused', () => {
    const loss = { from: 2, isOnTheWay: true, text: 'beat, lost in transit' };
    const { act, goTo } = open(LOSSY);
    expect(goTo(1.00005).view.losses).toEqual([0, 1].map((to) => ({ ...loss, to })));
    expect(act({ kind: 'step', events: 1 }).view.losses).toEqual([]);
    expect(viewAt(LOSSY, 1).losses).toHaveLength(6);
    expect(viewAt(GREETINGS, 4.5).losses).toMatchObject([{ from: 0, to: 2, isOnTheWay: false }]);
  });

  it.each<[number, Speed, number]>([
    [1.7, time(1), 6],
    [1.700001, time(1), 0],
    [2.4, time(2), 12],
    [1.1, { kind: 'max' }, 0],
    [20, time(100), 60],
  ])('at %d s and the speed %j are %i: those of 0.7 s on the clock, and at most 60', (seconds, speed, count) => {
    expect(playing(LOSSY, seconds, speed).losses).toHaveLength(count);
  });

  const LEFT = `${BEATS.replace('1000s', '40s')}faults: [ { at: 1s, leave: greeter-2 } ]`;

  function paused(seconds: number, options = {}) {
    const { session, goTo } = open(LEFT, options);
    session.act({ kind: 'showDetails', isDetailed: true });
    return goTo(seconds).view;
  }

  it.each<[number, Speed | null, boolean]>([
    [3.999, null, true],
    [4, null, false],
    [6.999, time(2), true],
    [7, time(2), false],
    [30.999, time(100), true],
    [31, time(100), false],
    [3.999, { kind: 'max' }, true],
    [4, { kind: 'max' }, false],
  ])('a process that left at 1 s has a mark at %d s and the speed %j: %s', (seconds, speed, isShown) => {
    const { scene } = speed === null ? paused(seconds) : playing(LEFT, seconds, speed);
    expect(scene.marks).toHaveLength(isShown ? 3 : 2);
  });

  it.each([
    [3, true],
    [100, false],
  ])('among %i processes, one that crashed long ago has a mark: %s', (nodes, isShown) => {
    const text = `${QUIET.replace(/nodes: \d+/, `nodes: ${nodes}`).replace('10s', '200s')}faults: [ { at: 1s, crash: greeter-2 } ]`;
    // The story of the crash is over by then.
    expect(viewAt(text, 190).scene.marks.some(({ process }) => process === 2)).toBe(isShown);
  });

  it('a paused run shows a process that has left for 3 s whatever its speed, and not at its end', () => {
    expect(paused(4, { speed: time(10) }).scene.marks).toHaveLength(2);
    expect(viewAt(`${QUIET}faults: [ { at: 9.999999s, leave: greeter-2 } ]`, 10).scene.marks).toHaveLength(2);
  });
});

describe('answers', () => {
  it('are the last 60', () => {
    expect(viewAt(`${QUIET}workload: [ { greet: { rate: 100/s } } ]`, 1).answers).toHaveLength(60);
  });

  it('that lie ahead of a held one are listed, but not in the picture', () => {
    let shown: readonly number[] = [];
    const scene = (_world: unknown, _judged: unknown, { answers }: SceneFocus): Scene => {
      shown = answers.map(({ id }) => id);
      return { form: 'ring', marks: [] };
    };
    const { act, goTo } = openWith(GREETINGS, { scene });
    goTo(7);
    const { view } = act({ kind: 'hold', answer: 1 });
    expect(view.answers.length).toBe(4);
    expect(shown).toEqual([1, 0]);
    expect(view.scene.stepsBack).toBe(true);
  });
});

describe('the sentence', () => {
  it('tells the last event if no request is followed', () => {
    const text = `${BEATS}faults: [ { at: 1.5s, crash: greeter-2 } ]`;
    expect([0.5, 1.1, 1.5].map((seconds) => viewAt(text, seconds).sentence)).toEqual([
      'Nothing has happened yet.',
      'greeter-1: beat',
      'greeter-2 crashed just now. Not repaired: "all are up" is false: greeter-2 is missing.',
    ]);
  });

  it('tells a property that has just broken, in at most 120 characters', () => {
    const text = `${GREETINGS}expect: [ all are up: always ]`;
    expect(viewAt(text, 3).scene.now).toEqual([['✗ ', 'wrong'], '"all are up" is violated: greeter-2 is missing']);
    const property = loadText(text).plan.system.properties['all are up'];
    const check: typeof property.check = (world) =>
      world.alive(2) ? null : { message: 'x'.repeat(99), processes: [] };
    const { sentence } = openWith(text, { properties: { 'all are up': { ...property, check } } }).goTo(3).view;
    expect(sentence).toBe(`✗ "all are up" is violated: ${'x'.repeat(91)}…`);
  });
});

describe('the selected process', () => {
  const inspected = (peer: number, seconds: number) => {
    const { act, goTo } = open(GREETINGS);
    goTo(seconds);
    return act({ kind: 'select', peer }).view.inspected;
  };

  it('shows what it waits for', () => {
    expect(inspected(0, 1.03)).toMatchObject({
      lastStep: { entry: { event: 4 }, before: { starts: 1 } },
      timers: [{ text: 'beat', leftUs: 3_600e6 - 1_030_000 }],
      waits: [{ to: 1, text: 'hello' }],
      operations: [{ text: 'greet 1', sinceUs: 30_000 }],
    });
    expect(inspected(1, 1.03)).toMatchObject({ lastStep: null, waits: [], operations: [] });
  });

  it('may not exist yet', () => {
    expect(inspected(2, 0)?.peer.name).toBe('greeter-2');
    expect(inspected(3, 0)).toBeNull();
    expect(selectedPeer({ selected: 3 }, viewAt(QUIET, 0))).toBeNull();
  });

  it('has the numbers of its timers', () => {
    const plan = planOf(scripted, { durationUs: 1e6, actions: [doing(10, 'peer-0', [alarm(0, 50), alarm(7, 60)])] });
    const { act } = open(QUIET, { plan: plan as unknown as Plan });
    const { view } = act({ kind: 'goTo', timeUs: 20 }, { kind: 'select', peer: 0 });
    expect(view.inspected?.timers).toEqual([
      { text: 'alarm {"n":0}', leftUs: 40 },
      { text: 'alarm {"n":7} (7)', leftUs: 50 },
    ]);
  });
});

test('an argument of an operation may have no description', () => {
  const { greet } = loadText(QUIET).plan.system.operations;
  const operations = { greet: { ...greet, arguments: z.object({ target: z.int() }) } };
  expect(openWith(QUIET, { operations }).state().view.operations).toEqual([
    { name: 'greet', description: 'Say hello to another process.', arguments: [{ name: 'target', description: '' }] },
  ]);
});

test('a session can end before the run does', () => {
  const { view } = open(GREETINGS, { limitUs: 2e6 }).goTo(5);
  expect(view).toMatchObject({ nowUs: 2e6, finished: true, firstEvent: 3, about: { durationUs: 2e6 } });
});

test('counters become rates over two periods', () => {
  const timesUs = [1e6, 2e6, 3e6, 6e6];
  const values = new Map([
    ['messages sent', [2, 10, 22, 110]],
    ['unknown', [1, 1, 1, 1]],
  ]);
  const gauges = collectGauges({ series: { timesUs, values }, plan: loadText(QUIET).plan } as unknown as Simulation);
  expect(gauges.map(({ name, values }) => [name, values])).toEqual([['messages', [Number.NaN, 5, 10, 25]]]);
});

it('has the whole text of each bookmark of this moment, and of each branch', () => {
  const { act, goTo } = open(GREETINGS);
  const ask = (question: string) => ({ ...bookmark('Predict'), ask: question });
  act(bookmark('Earlier'));
  goTo(1.5);
  const { view } = act(ask('Who onws it?'), ask('Who owns it?'));
  expect(view.bookmarksHere).toEqual([
    { index: 1, text: 'Predict | A note. | Who onws it?' },
    { index: 2, text: 'Predict | A note. | Who owns it?' },
  ]);
  const { timelines } = act({ kind: 'whatIf', action: crashOf('greeter-1') }, bookmark('Crashed')).view;
  expect(timelines[1].bookmarks).toEqual(['Crashed | A note.']);
});

it('has only the title of a step of a lesson', () => {
  const { state } = learning(recordingOf([stopAt(8, 1.5, { title: 'Result', note: 'It is 2.' })]));
  expect(state().view.bookmarksHere).toEqual([{ index: 0, text: 'Result' }]);
});
