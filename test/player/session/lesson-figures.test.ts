/** The figures of a lesson, in a session. In lesson 7 a client retries, and publishes three times. */
import { expect, test } from 'vitest';
import type { SessionAction } from '../../../player/session/action.ts';
import { openSession } from '../../../player/session/session.ts';
import { pickFigures, type StepFigures } from '../../../sim/recording/lesson/figures.ts';
import { bookmarksOf } from '../../../sim/recording/recording.ts';
import { loadText } from '../../support/load-text.ts';
import { isLong } from '../../support/long.ts';
import { recordingNamed } from '../../support/sim/course.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { teaching } from '../../support/ui/memory-disk.ts';
import { crashAt, learning, recordingOf, stopAt } from '../recorded.ts';

const lesson = recordingNamed('07-no-answer-is-not-a-no');
const steps = bookmarksOf(lesson);
const [RETRY, IDEMPOTENCY] = ['A retry', 'Idempotency'].map((name) => steps.findIndex(({ title }) => title === name));

/** @param figures replace those of each step that has some. */
function attend(stop: number, figures?: StepFigures) {
  const moments = steps.map((step) =>
    figures && Object.keys(pickFigures(step)).length > 0
      ? { ...step, sequence: undefined, compare: undefined, ...figures }
      : step,
  );
  const { plan, scenario } = loadText(lesson.scenario.text, { overrides: lesson.overrides });
  const clock = new TestClock();
  const session = openSession({
    plan,
    scenario,
    edits: { overrides: [], seed: undefined },
    clock,
    speed: { kind: 'time', factor: 1 },
    playing: false,
    recordings: teaching({ ...lesson, moments }, scenario),
    fail(error) {
      throw error;
    },
  });
  const act = (action: SessionAction) => {
    session.act(action);
    clock.pass(2000);
    return session.getSnapshot();
  };
  return { act, ...act({ kind: 'lesson', step: { kind: 'goTo', stop } }) };
}

test('a step without a figure has the picture of the run', () => {
  expect(attend(0).figure).toBeNull();
});

test('two runs show the same moment, each with its own verdict and counts', () => {
  const { figure, view } = attend(IDEMPOTENCY);
  expect(figure?.panes).toMatchObject([
    {
      view: { nowUs: view.nowUs, fingerprint: view.fingerprint },
      verdict: { status: 'violated' },
      counts: [{ name: 'wrong (duplicate)', count: 1 }],
    },
    { view: { nowUs: view.nowUs }, verdict: { status: 'holds so far' }, counts: [{ name: 'correct', count: 1 }] },
  ]);
});

test('both runs follow the student through time, unless the step names a time', () => {
  const timesAt10s = (figures?: StepFigures) =>
    attend(IDEMPOTENCY, figures)
      .act({ kind: 'goTo', timeUs: 10e6 })
      .figure?.panes.map(({ view }) => view.nowUs);
  expect(timesAt10s()).toEqual([10e6, 10e6]);
  expect(timesAt10s({ compare: { set: ['seed=2'], at: '25s' } })).toEqual([25e6, 25e6]);
});

test("an explanation and the student's own branch get the picture of the run", () => {
  expect(attend(IDEMPOTENCY).act({ kind: 'why' }).figure).toBeNull();
  const crash = { kind: 'crash', who: [{ kind: 'name', name: 'user1' }], restartAfterUs: null, guard: false } as const;
  expect(attend(IDEMPOTENCY).act({ kind: 'whatIf', action: crash }).figure).toBeNull();
});

test.each([
  ['variant=none', 'none'],
  ['system=chord', 'chord'],
])('a second run with %s is an error in the figure, and the lesson goes on', (edit, word) => {
  const { figure, act } = attend(IDEMPOTENCY, { compare: { set: [edit] } });
  expect(figure).toMatchObject({ kind: 'error', message: expect.stringContaining(word) });
  expect(act({ kind: 'lesson', step: { kind: 'back' } }).lesson?.state.stop).toBe(IDEMPOTENCY - 1);
});

test('a sequence diagram has the events of its lanes in order, and says when a late message was sent', () => {
  expect(attend(RETRY).figure?.panes[0]?.sequence).toMatchObject({
    lanes: ['user1', 'commission1', 'database'],
    rows: [
      { kind: 'event', to: 0, text: expect.stringContaining('publish') },
      { kind: 'event', to: 0, text: expect.stringContaining('timeout') },
      { kind: 'message', from: 0, to: 1, sentAt: expect.stringMatching(/^24/) },
      { kind: 'event', to: 2, text: expect.stringContaining('committed') },
      { kind: 'in flight', from: 0, to: 1, us: 27_560_000 },
    ],
  });
});

test('a sequence diagram has only the kinds of messages that the step names, and also faults', () => {
  const kinds = (messages?: readonly string[]) =>
    attend(RETRY, { sequence: { from: '20s', messages } }).figure?.panes[0]?.sequence?.rows.map(({ kind }) => kind);
  expect(kinds()).toContain('message');
  expect(kinds([])).not.toContain('message');
  expect(kinds([])).toContain('banner');
});

test.runIf(isLong)('an exercise shows its run at the first violation, and then the run of the last attempt', () => {
  const { figure, act } = attend(steps.length);
  expect(figure).toMatchObject({ kind: 'exercise', attempt: 0, panes: [{ verdict: { status: 'violated' } }] });
  expect(figure?.panes[0]?.view.sentence).toMatch(/^✗ Violation: \S+ published .+ once, but \S+ got it 2 times\.$/);
  act({ kind: 'lesson', step: { kind: 'set', key: 'traits.idempotencyKeys', value: true } });
  expect(act({ kind: 'lesson', step: { kind: 'next' } }).figure).toMatchObject({
    attempt: 1,
    panes: [{ verdict: { status: expect.stringMatching(/^holds/) } }],
  });
});

test('a fault that was injected just after a step is only in the figure of the next one', () => {
  const step = (title: string) => stopAt(8, 1.5, { title, sequence: {} });
  const { act } = learning(
    recordingOf([step('Before'), crashAt(8, 1.5, 'greeter-0'), step('After')], { event: 8, us: 1.5e6 }),
  );
  const statusAt = (stop: number) =>
    act({ kind: 'lesson', step: { kind: 'goTo', stop } }).figure.panes[0].view.peers[0].status;
  expect([0, 1, 0].map(statusAt)).toEqual(['up', 'down', 'up']);
});
