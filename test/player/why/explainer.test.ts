import { describe, expect, it } from 'vitest';
import type { SessionAction } from '../../../player/session/action.ts';
import type { EventMarker } from '../../../player/timeline/event-markers.ts';
import { type ExplanationView, questionAt, toExplanationView } from '../../../player/why/explainer.ts';
import { splitSentences } from '../../../sim/tools/why/question.ts';
import { isLong } from '../../support/long.ts';
import { bookmark, crashOf, EXPECTING, GREETINGS, glance, greetings, loaded, open, openWith, QUIET } from '../open.ts';

const step = (direction: 1 | -1) => ({ kind: 'playStep', direction }) as const;
const hold = (answer: number | null) => ({ kind: 'hold', answer }) as const;

describe('why', () => {
  function asked(text: string, seconds: number, ...actions: readonly SessionAction[]) {
    const opened = open(text);
    opened.goTo(seconds);
    const state = opened.act(...actions);
    return { ...opened, told: [glance(state), state.explanation?.question] };
  }
  const LOST = 'held: 1 of 1: greeter-0 → greeter-2, lost: hello';
  const IN_VAIN = 'Why did operation #2 (greet 2, at greeter-0) get the verdict "in vain"?';
  const VIOLATED = 'Why was "all are up" violated at 3s?';

  it.runIf(isLong)('explains the last wrong answer, and holds one that the user chose', () => {
    expect(asked(GREETINGS, 7, { kind: 'why' }).told).toEqual(['trunk 17 at 4.04 | #2', IN_VAIN]);
    expect(asked(GREETINGS, 4.04, { kind: 'why' }).told).toEqual(['trunk 17 at 4.04 | #2', IN_VAIN]);
    expect(asked(GREETINGS, 4.03, { kind: 'why' }).told).toEqual([
      'trunk 16 at 4.03 | #2',
      'What does operation #2 (greet 2, at greeter-0) wait for?',
    ]);
    expect(asked(GREETINGS, 2.5, { kind: 'why' }).told[0]).toContain('Nothing has gone wrong yet.');
    expect(asked(GREETINGS, 7, { kind: 'why', answer: 2 }).told).toEqual([`trunk 17 at 4.04 | #2 | ${LOST}`, IN_VAIN]);
  });

  it('explains the held request', () => {
    expect(asked(GREETINGS, 7, hold(1), step(-1), { kind: 'why' }).told).toEqual([
      'trunk 13 at 2.08 | #1 | held: 2 of 2: greeter-2 → greeter-1: welcome',
      'Why did operation #1 (greet 2, at greeter-1) get the verdict "correct"?',
    ]);
  });

  it('explains a property without a request that has nothing to do with it', () => {
    const { told, act } = asked(EXPECTING, 7, hold(0), { kind: 'why', property: 'all are up' });
    expect(told).toEqual(['trunk 14 at 3', VIOLATED]);
    expect(act({ kind: 'follow' }).view.followed).toBeNull();
    expect(act({ kind: 'dismiss' })).toMatchObject({ explanation: null, view: { followed: { id: 1 } } });
  });

  it('keeps the request that was answered when the property broke', () => {
    const text = `${greetings(['1s', 0, 1], ['1.07s', 1, 0])}faults: [ { at: 1.08s, crash: greeter-0 } ]\nexpect: [ all are up: always ]\n`;
    expect(asked(text, 2, { kind: 'why', property: 'all are up' }).told[0]).toMatch(/ at 1.08 \| #0$/);
  });

  it('passes over a property that was allowed to be false', () => {
    const text = `${GREETINGS}expect: [ all are up: eventually by 6s ]\n`;
    expect(asked(text, 7, { kind: 'why', property: 'all are up' }).told[1]).toBe(IN_VAIN);
  });

  it('explains a message in flight where the run is, with the arrows that led to it', () => {
    const { state, act } = asked(GREETINGS, 2.07);
    const [{ sequence }] = state().view.flights;
    const explained = act({ kind: 'why', message: sequence });
    expect([glance(explained), explained.explanation?.question]).toMatchInlineSnapshot(`
      [
        "trunk 12 at 2.07",
        "Why did greeter-2 send "welcome" to greeter-1?",
      ]
    `);
    expect(explained.view.scene).toMatchObject({ stepsBack: true, arrows: [{ from: 1, to: 2 }] });
    expect(act({ kind: 'step', events: 1 }).view.followed?.id).toBe(1);
    expect(act({ kind: 'why', message: sequence }).notice?.text).toBe('Nothing has gone wrong yet.');
  });

  it('shows the question at once, and does no more work after it is dismissed', () => {
    const { session, state, wait } = asked(GREETINGS, 7);
    session.act({ kind: 'why' });
    expect(state().explanation).toMatchObject({ question: IN_VAIN, steps: [], isFinal: false });
    expect(state().view.events).toBe(17);
    session.act({ kind: 'dismiss' });
    expect(wait(100).explanation).toBeNull();
  });

  it('stops its work when it is final, and when another question is asked', () => {
    const { session, clock, wait } = asked(GREETINGS, 7);
    session.act({ kind: 'why', answer: 0 });
    session.act({ kind: 'why', answer: 2 });
    expect([wait(100).explanation, clock.isIdle]).toMatchObject([{ question: IN_VAIN, isFinal: true }, true]);
  });

  it('tries a cause on the line that was explained', () => {
    const { act, goTo } = asked(GREETINGS, 2.5, { kind: 'whatIf', action: crashOf('greeter-1') });
    goTo(4.5);
    act({ kind: 'why' }, { kind: 'switchTo', timeline: 0 });
    const { timeline, events } = act({ kind: 'without' }).view;
    const labels = timeline.injections.map(({ label }) => label);
    expect(timeline.parent).toBe(1);
    expect(events).toBe(13);
    expect(labels).toEqual(['crash greeter-1', 'without "crash greeter-2" at 3s']);
  });

  it.each([
    [{ kind: 'violated', meaning: 'wrong' }, 'violated'],
    [{ kind: 'violated', meaning: 'shown' }, 'violated'],
    [{ kind: 'violated', meaning: 'allowed' }, 'not true'],
    [{ kind: 'restored', meaning: 'wrong' }, 'true'],
    [{ kind: 'fault' }, null],
  ])('asks about the marker %j why it is %s', (parts, state) => {
    const marker = { event: 5, injections: 0, timeUs: 7, label: 'p', ...parts } as EventMarker;
    expect(questionAt(marker)).toEqual(state && { kind: 'property', name: 'p', state, event: 5, us: 7 });
  });

  it('names each process once', () => {
    const sentences = [{ text: 'a', processes: [2, -1, 0, 2] }];
    expect(toExplanationView({ question: 'Why?', sentences, steps: [], isFinal: true }).processes).toEqual([2, 0]);
  });
});

describe('a failure without an event', () => {
  const BOUND = 'greetings correct: at least 90%';
  const MISSED = `${GREETINGS}expect: [ greetings correct: { at least: 90% } ]\n`;
  const UNSERVED = `${greetings(['4s', 2, 0])}faults: [ { at: 3s, crash: greeter-2 } ]\n`;

  it.each<[string, string, number, SessionAction, string]>([
    ['a missed bound', MISSED, 10, { kind: 'why' }, `Why did "${BOUND}" fail?`],
    ['a chosen bound', MISSED, 10, { kind: 'why', expectation: BOUND }, `Why did "${BOUND}" fail?`],
    ['an unserved request', UNSERVED, 5, { kind: 'why' }, 'Why were greetings unserved?'],
  ])('is explained where the run is: %s', (_, text, seconds, action, question) => {
    const { session, state, goTo, wait } = open(text);
    goTo(seconds);
    session.act(action);
    expect(state().explanation).toMatchObject({ question, isFinal: false });
    expect(state().explanation?.sentences.at(-1)?.text).toMatch(/^Control experiments: 0 of/);
    const { explanation, view } = wait(100);
    expect(explanation?.sentences[0].text).toMatch(/^Cause: crash greeter-2 \(at 3s\)/);
    expect(view.nowUs).toBe(seconds * 1e6);
  });

  it.each([3, 0])('has a branch without a cause at %is that only a control experiment has found', (second) => {
    const { act, goTo } = open(UNSERVED.replace('at: 3s', `at: ${second}s`));
    goTo(5);
    expect(act({ kind: 'why' }).explanation?.sentences[0].text).toMatch(/^Cause: crash greeter-2/);
    expect(act({ kind: 'without' }).view.about.edits).toEqual([`without crash greeter-2 at ${second}s`]);
    expect(goTo(5).view.answers).toMatchObject([{ judgement: { verdict: 'correct' } }]);
  });

  it('has a branch without all causes, if each of them is sufficient', () => {
    const faults = 'faults: [ { at: 2s, crash: greeter-1 }, { at: 3s, crash: greeter-2 } ]\n';
    const { act, goTo } = open(greetings(['4s', 2, 0], ['5s', 1, 0]) + faults);
    goTo(6);
    expect(act({ kind: 'why' }).explanation?.sentences[0].text).toContain('Each is sufficient.');
    act({ kind: 'without' });
    expect(goTo(6).view.answers.map(({ judgement }) => judgement?.verdict)).toEqual(['correct', 'correct']);
  });

  it('does not call a setting the cause, since no branch can change it', () => {
    const slow = greetings(['1s', 0, 1]).replace('latency: 20ms', 'latency: 100ms');
    const { act, goTo } = open(`${slow}expect: [ greetings latency: { max: { at most: 300ms } } ]\n`);
    goTo(10);
    expect(act({ kind: 'why' }).explanation?.sentences[0].text).toMatch(/^Without network.latency: 100ms, the exp/);
  });

  it('is not disturbed if the user goes back during the analysis', () => {
    const { session, goTo, wait } = open(MISSED);
    goTo(10);
    session.act({ kind: 'why' });
    session.act({ kind: 'goTo', timeUs: 0 });
    expect(wait(100).explanation?.sentences[0].text).toContain('100% instead of 75%');
  });
});

it('draws the question first, and the steps later', () => {
  const { session, clock, state, goTo } = open(GREETINGS);
  goTo(7);
  const drawn: (ExplanationView | null)[] = [];
  session.subscribe(() => drawn.push(state().explanation));
  session.act({ kind: 'why' });
  clock.passUntil(() => drawn.at(-1)?.isFinal === true);
  expect(drawn[0]).toMatchObject({ question: drawn.at(-1)?.question, steps: [], isFinal: false });
  expect(drawn.at(-1)?.steps).not.toEqual([]);
});

it.each([
  ['a wrong result', GREETINGS, {}],
  ['a violated property', EXPECTING, { property: 'all are up' }],
  ['a missed bound', `${GREETINGS}expect: [ greetings correct: { at least: 90% } ]\n`, {}],
])('no sentence about %s moves while the analysis goes on', (_, text, subject) => {
  const { session, clock, state, goTo } = open(text);
  goTo(10);
  const frames: string[][] = [];
  const draw = () => {
    const { summary } = splitSentences(state().explanation?.sentences ?? []);
    frames.push(summary.flatMap(({ text, isProgress }) => (isProgress ? [] : text)));
  };
  session.act({ kind: 'why', ...subject });
  // Each look at the clock ends a slice of the work.
  clock.costMs = 100;
  clock.passUntil(() => {
    draw();
    return state().explanation?.isFinal === true;
  });
  const last = frames.at(-1) ?? [];
  expect([frames[0], last[0]]).toEqual([[], expect.stringMatching(/^Cause: crash greeter-2/)]);
  expect(frames.length).toBeGreaterThan(10);
  for (const frame of frames) {
    // Only a sentence that ends with an ellipsis may still grow.
    const isOpen = frame.length === 1 && frame[0].endsWith(' …');
    if (isOpen) expect(last[0].slice(0, frame[0].length - 2)).toBe(frame[0].slice(0, -2));
    else expect(frame).toEqual(last.slice(0, frame.length));
  }
});

it('names the cause before it has tried the late messages, and a branch can already remove it', () => {
  const { session, clock, state, goTo, act } = open(
    GREETINGS.replace('latency: 20ms', 'latency: { exponential: 20ms }'),
  );
  goTo(10);
  session.act({ kind: 'why' });
  clock.costMs = 100;
  clock.passUntil(() => state().explanation?.sentences.length > 0);
  clock.costMs = 0;
  expect(state().explanation).toMatchObject({ sentences: [{ text: 'Cause: crash greeter-2 (at 3s) …' }], steps: [] });
  expect(state().explanation?.awaitsCause).toBeUndefined();
  expect(act({ kind: 'without' }, { kind: 'goTo', timeUs: 10e6 }).view).toMatchObject({
    timeline: { name: 'branch 1' },
    wrongResults: [],
  });
});

it('does not deny a violation that only a test can check', () => {
  const { act, goTo } = open(QUIET);
  goTo(2);
  expect(act(bookmark('Violated: has a friend'), { kind: 'why' }).notice?.text).toMatch(/^Only the test/);
});

it('names the contract violation of a system that changes a Set in its state, and offers no branch', () => {
  const { greeter } = loaded(EXPECTING).plan.system.roles;
  const handle: typeof greeter.machine.handle = (state, input, ctx) => ({
    ...greeter.machine.handle(state, input, ctx),
    seen: (state.seen ?? new Set()).add(ctx.nowUs),
  });
  const { act } = openWith(`${EXPECTING}\nstrict: false`, {
    roles: { greeter: { ...greeter, machine: { ...greeter.machine, handle } } },
  });
  const { explanation } = act({ kind: 'goTo', timeUs: 3.5e6 }, { kind: 'why' });
  expect(explanation?.sentences.map(({ text }) => text).join(' ')).toMatch(/No cause can be found.*seen is a Set/);
  expect(act({ kind: 'without' }).view.timelines).toHaveLength(1);
});

describe('a branch without a cause', () => {
  /** The property is violated only by both crashes together. */
  function explained() {
    const text = `${QUIET}faults: [ { at: 1s, crash: greeter-1 }, { at: 2s, crash: greeter-2 } ]
expect: [ all are up: always ]`;
    const property = loaded(text).plan.system.properties['all are up'];
    const check: typeof property.check = (world) =>
      world.alive(1) || world.alive(2) ? null : { message: 'two are down', processes: [1, 2] };
    const opened = openWith(text, { properties: { 'all are up': { ...property, check } } });
    opened.act({ kind: 'goTo', timeUs: 3e6 }, { kind: 'why' });
    const leaveOut = (cause?: number) =>
      /greeter-\d/.exec(opened.act({ kind: 'without', cause }).view.timeline.injections[0].label)?.[0];
    return { ...opened, leaveOut };
  }

  it('needs an explanation', () => {
    expect(open(GREETINGS).act({ kind: 'without' }).view.timelines).toHaveLength(1);
  });

  it('does not violate the property', () => {
    const { leaveOut, goTo } = explained();
    expect(leaveOut(1)).toBe('greeter-1');
    expect(goTo(10).view.expectations).toMatchObject([{ rating: 'right' }]);
  });

  it('takes the causes in turn, from the latest, and starts again after a new question', () => {
    const { leaveOut, act } = explained();
    expect([leaveOut(), leaveOut(), leaveOut()]).toEqual(['greeter-2', 'greeter-1', 'greeter-2']);
    act({ kind: 'switchTo', timeline: 0 }, { kind: 'goTo', timeUs: 3e6 }, { kind: 'why' });
    expect(leaveOut()).toBe('greeter-2');
  });

  it('begins with the leading cause, even if the user has asked for a branch before that was known', () => {
    const { leaveOut, session, wait } = explained();
    session.act({ kind: 'why' });
    session.act({ kind: 'without' });
    expect(wait(100).view.timelines).toHaveLength(1);
    expect(leaveOut()).toBe('greeter-2');
  });

  it('does not ask for an explanation while an open one searches for the cause', () => {
    const { session, wait } = explained();
    session.act({ kind: 'why' });
    session.act({ kind: 'without' });
    expect(wait(0).notice?.text).toContain('has not ended yet');
  });

  it("is the trunk, if the cause is the user's only injection", () => {
    const { act, goTo } = open(greetings(['4s', 0, 2]));
    goTo(3);
    act({ kind: 'whatIf', action: crashOf('greeter-2') }, { kind: 'goTo', timeUs: 5e6 }, { kind: 'why' });
    expect(act({ kind: 'without' }).view).toMatchObject({ timeline: { id: 0 }, nowUs: 3e6 });
    expect(goTo(5).view.answers).toMatchObject([{ judgement: { verdict: 'correct' } }]);
  });

  it("repeats the user's other injections", () => {
    const { act, goTo } = open(QUIET);
    for (const [seconds, name] of [
      [1, 'greeter-1'],
      [2, 'greeter-2'],
    ] as const) {
      goTo(seconds);
      act({ kind: 'whatIf', action: crashOf(name) });
    }
    act({ kind: 'operate', peer: 'greeter-0', operation: 'greet', arguments: { target: 2 } });
    goTo(5);
    expect(act({ kind: 'why' }).explanation?.sentences[0].text).toMatch(/^Cause: crash greeter-2/);
    const { injections } = act({ kind: 'without' }).view.timeline;
    expect(injections.map(({ action }) => action)).toMatchObject([crashOf('greeter-1'), { kind: 'operation' }]);
    expect(goTo(5).view.answers).toMatchObject([{ judgement: { verdict: 'correct' } }]);
  });
});
