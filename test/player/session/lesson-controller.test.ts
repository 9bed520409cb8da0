/** A session that leads through a lesson or a recording. `../open.ts` lists the events of the run. */
import { describe, expect, it } from 'vitest';
import type { LessonAction } from '../../../player/lesson/lesson.ts';
import type { SessionAction } from '../../../player/session/action.ts';
import type { SessionState } from '../../../player/session/state.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { BEATS, bookmark, crashOf, GREETINGS, glance } from '../open.ts';
import { crashAt, learning, recordingOf, replaying, stopAt } from '../recorded.ts';

const choices = { peers: ['greeter-0', 'greeter-1'], right: 'greeter-1' };
const STOPS = recordingOf([
  stopAt(8, 1.5, { title: 'One', note: 'A.', look: 'greeter-1', ask: 'Who asks next?', choices }),
  stopAt(13, 2.5, { title: 'Two', note: 'B.', ask: 'And now?', choices, hide: ['way', 'unknown'] }),
  stopAt(17, 4.5, { title: 'Three', note: 'C.', look: 'greeter-0', panel: 'why' }),
]);
const exercise = {
  task: 'Wait long enough.',
  change: [{ key: 'config.patience', values: ['10ms', '1s'] }],
  seeds: [1, 2],
  scenario: `${GREETINGS}expect: [ greetings correct: 75% ]\n`,
};

const lesson = (step: LessonAction) => ({ kind: 'lesson', step }) as const;
const NEXT = lesson({ kind: 'next' });
const toStop = (stop: number) => lesson({ kind: 'goTo', stop });
const where = (state: SessionState) => `${glance(state)} | stop ${state.lesson?.state.stop} from ${state.lesson?.from}`;

describe('a lesson opens', () => {
  it('at its first stop, with the process that it looks at', () => {
    const { state } = learning(STOPS);
    expect(where(state())).toBe('trunk 8 at 1.5 | #0 | stop 0 from null');
    expect(state()).toMatchObject({ selected: 1, lesson: { opened: { panel: null }, goal: [] } });
  });

  it('with four seconds of play, if it says so and the reader has not begun', () => {
    const { state, wait } = learning(STOPS, { autoplay: true });
    expect(state().pace).toEqual({ playing: true, direction: 1, speed: { kind: 'time', factor: 1.5 / 4 } });
    expect(wait(4_100)).toMatchObject({ pace: { playing: false, speed: { factor: 1 } }, view: { nowUs: 1_500_000 } });
    const begun = learning(STOPS, { autoplay: true }, { ...NO_PROGRESS, answers: { 0: ['greeter-1'] } });
    expect(where(begun.state())).toBe('trunk 13 at 2.5 | #1 | stop 1 from null');
  });

  it('as a plain recording if it has no stops', () => {
    expect(learning(recordingOf([])).state().lesson).toBeNull();
  });
});

describe('the way to the next stop', () => {
  function onTheWay() {
    const opened = learning(STOPS);
    opened.act(NEXT);
    return opened;
  }

  it('is played, and ends exactly there with the latest request', () => {
    const { state, wait } = onTheWay();
    expect(state()).toMatchObject({ pace: { speed: { factor: 0.25 } }, lesson: { from: 0 } });
    expect(where(wait(4_100))).toBe('trunk 13 at 2.5 | #1 | stop 1 from null');
    expect(state()).toMatchObject({ selected: null, pace: { speed: { factor: 1 } } });
  });

  it('is a jump if the reader goes on again, with the speed from before', () => {
    const { state, act } = onTheWay();
    expect(where(act(NEXT))).toBe('trunk 13 at 2.5 | #1 | stop 1 from null');
    expect(state().pace.speed).toEqual({ kind: 'time', factor: 1 });
  });

  it.each<[string, readonly SessionAction[]]>([
    ['past the stop', [{ kind: 'goTo', timeUs: 7e6 }]],
    ['at the stop', [{ kind: 'goTo', timeUs: 2_500_000 }]],
    ['on a branch', [{ kind: 'whatIf', action: crashOf('greeter-0') }]],
  ])('is a jump from %s', (_, actions) => {
    expect(where(learning(STOPS).act(...actions, NEXT))).toBe('trunk 13 at 2.5 | #1 | stop 1 from null');
  });

  it('is a jump while the run is jumping, and the stop opens only at its end', () => {
    const { session, state, wait } = learning(STOPS);
    session.act({ kind: 'goToEvent', event: 9 });
    session.act(NEXT);
    expect(state()).toMatchObject({ pace: { playing: false }, lesson: { from: 0 } });
    expect(where(wait(100))).toBe('trunk 13 at 2.5 | #1 | stop 1 from null');
  });

  it('may take many frames, and a step then cancels it', () => {
    const far = recordingOf(
      [stopAt(3, 0, { title: 'A' }), stopAt(2_403, 200.5, { title: 'B' })],
      { event: 0, us: 0 },
      BEATS,
    );
    const { session, clock, act } = learning(far);
    clock.costMs = 5;
    expect(act(toStop(1))).toMatchObject({ lesson: { from: 1 } });
    session.act({ kind: 'step', events: 1 });
    expect(session.getSnapshot().lesson?.from).toBeNull();
  });

  it.each<[SessionAction, number]>([
    [{ kind: 'step', events: -1 }, 0],
    [{ kind: 'step', events: 0 }, 1],
    [{ kind: 'step', events: 1 }, 1],
    [{ kind: 'pause' }, 1],
    [{ kind: 'select', peer: 0 }, 1],
    [{ kind: 'halt' }, 0],
    [{ kind: 'goToEvent', event: 20 }, 0],
    [{ kind: 'hold', answer: 0 }, 0],
  ])('after %j leaves the reader at stop %i', (action, stop) => {
    expect(onTheWay().act(action).lesson).toMatchObject({ state: { stop }, from: stop === 0 ? null : 0 });
  });

  it('that was cancelled holds the run no longer', () => {
    const { act, goTo } = onTheWay();
    expect(act({ kind: 'halt' }).pace).toEqual({ playing: false, direction: 1, speed: { kind: 'time', factor: 1 } });
    expect(goTo(7).view.nowUs).toBe(7e6);
  });

  it('stops playing as soon as it becomes a jump', () => {
    const { session, state } = onTheWay();
    session.act(NEXT);
    expect(state()).toMatchObject({ pace: { playing: false }, lesson: { from: 0 } });
  });

  it('ends a search, and is ended by the visit of an author', () => {
    const { session, state, wait } = learning(STOPS);
    session.act({ kind: 'goToMarker', direction: 1, which: 'wrong' });
    session.act(NEXT);
    expect(state().searching).toBe(false);
    session.jumpTo(TRUNK, { event: 24, injections: 0 }, 7e6);
    expect(wait(100).view.nowUs).toBe(7e6);
  });

  it('can turn to a later stop', () => {
    expect(where(onTheWay().act(toStop(2)))).toBe('trunk 17 at 4.5 | #2 | stop 2 from null');
  });

  it('goes back to a stop in the middle of an instant', () => {
    const middle = recordingOf(
      [stopAt(3, 0, { title: 'A' }), stopAt(5, 1, { title: 'B' })],
      { event: 0, us: 0 },
      BEATS,
    );
    const { act, wait } = learning(middle);
    act(NEXT);
    expect(where(wait(4_200))).toBe('trunk 5 at 1 | stop 1 from null');
  });

  it('ends before a change that follows the stop', () => {
    const cues = [stopAt(8, 1.5, { title: 'A' }), stopAt(13, 2.5, { title: 'B' }), crashAt(13, 2.5, 'greeter-0')];
    const { session, act, wait } = learning(recordingOf(cues, { event: 13, us: 0 }));
    act(NEXT);
    expect(where(wait(4_200))).toBe('recording 13 at 2.5 | #1 | stop 1 from null');
    expect(session.player.position).toEqual({ event: 13, injections: 0 });
  });
});

describe('at a stop', () => {
  it('the picture hides what the question asks, until it is answered', () => {
    const { act } = learning(STOPS);
    expect(act(toStop(1)).view.scene.arrows).toEqual([]);
    expect(act(lesson({ kind: 'choose', text: 'greeter-1' })).view.scene.arrows).toHaveLength(1);
  });

  it('an explanation opens when the reader goes on, and closes with the next step', () => {
    const { act } = learning(STOPS);
    expect(act(toStop(2))).toMatchObject({ explanation: null, selected: 0, lesson: { opened: { panel: 'why' } } });
    expect(act(NEXT)).toMatchObject({
      explanation: { question: 'Why did operation #2 (greet 2, at greeter-0) get the verdict "in vain"?' },
      lesson: { opened: { panel: null }, state: { isOver: false } },
    });
    expect(act(NEXT)).toMatchObject({ explanation: null, notice: null, lesson: { state: { isOver: true } } });
  });

  it('the rest of the recording is checked when the lesson is over', () => {
    const [atLastStep, over] = [learning(STOPS), learning(STOPS)];
    atLastStep.act(toStop(2), NEXT);
    expect(atLastStep.session.finish('stopped').replay?.finished).toBe(false);
    expect(over.act(toStop(2), NEXT, NEXT).notice).toBeNull();
    expect(over.session.finish('stopped').replay?.finished).toBe(true);
  });
});

describe('an exercise', () => {
  function atExercise() {
    const opened = learning(STOPS, { exercise });
    opened.act(toStop(3));
    return opened;
  }

  it('is run for each seed at once, although the last stop has an explanation', () => {
    const { session, clock, state, wait, act } = atExercise();
    expect(state().lesson?.goal).toEqual(['The share of correct greetings must be 75%.']);
    const shown = new Set<number | null | undefined>();
    session.subscribe(() => shown.add(state().lesson?.trying));
    session.act(NEXT);
    for (let slice = 0; slice < 6; slice++) {
      // The time of a frame passes between two slices.
      clock.pass(0);
      clock.costMs = 40;
      clock.now();
      clock.costMs = 0;
    }
    wait(100);
    expect([...shown]).toEqual([0, 1, 2, null]);
    const passed = () => state().lesson?.state.work.tries.map(({ runs }) => runs.map((run) => run.passed));
    expect(passed()).toEqual([[false, false]]);
    act(lesson({ kind: 'set', key: 'config.patience', value: '1s' }), NEXT);
    expect(passed()?.[1]).toEqual([true, true]);
  });

  it('stops with the session', () => {
    const { session, state, wait } = atExercise();
    session.act(NEXT);
    session.finish('stopped');
    wait(100);
    expect(state().lesson?.trying).toBe(0);
  });
});

describe('a recording that is played', () => {
  const SHORT = recordingOf([], { event: 8, us: 1_500_000 });
  const PLAY = { kind: 'play' } as const;
  const AGREE = `all ${SHORT.trail.checks.length + 1} fingerprints agree`;
  const ENDS = 'The recording ends here. You can play the run further.';

  it('pauses at its end, and can go further', () => {
    const { act, wait } = replaying(SHORT);
    act(PLAY);
    expect(glance(wait(1_100))).toMatch(`| plays | #0 | good: This is the recorded run: ${AGREE}.`);
    expect(glance(wait(2_000))).toBe(`trunk 8 at 1.5 | #0 | info: ${ENDS}`);
    act(PLAY);
    expect(wait(1_000)).toMatchObject({ pace: { playing: true }, view: { events: 13 } });
  });

  it('says only that it agrees if it ends at the same time', () => {
    const { act } = replaying(SHORT);
    expect(glance(act({ kind: 'setSpeed', speed: { kind: 'max' } }, PLAY))).toBe(
      `trunk 8 at 1.5 | #0 | good: This is the recorded run: ${AGREE}.`,
    );
  });

  it('keeps another notice when it agrees', () => {
    const { session, act } = replaying(SHORT);
    session.player.forward(1_200_000);
    expect(act(bookmark('Here')).notice).toEqual({ text: `Bookmark: Here ✓ ${AGREE}`, tone: 'good' });
  });

  it('ends in the middle of an instant where it was stopped there', () => {
    const { act, wait } = replaying(recordingOf([], { event: 5, us: 1e6 }, BEATS));
    act(PLAY);
    expect(wait(2_000)).toMatchObject({ pace: { playing: false }, view: { events: 5, nowUs: 1e6 } });
  });

  it('ends only after the last event of its instant', () => {
    const { act, wait } = replaying(recordingOf([], { event: 6, us: 1e6 }, BEATS));
    act({ kind: 'play', speed: { kind: 'events', perSecond: 4 } });
    expect(wait(2_000)).toMatchObject({ pace: { playing: false }, view: { events: 6 } });
  });

  it('does not end a branch', () => {
    const { act, wait } = replaying(SHORT);
    act({ kind: 'whatIf', action: crashOf('greeter-2') }, PLAY);
    expect(wait(3_000).pace.playing).toBe(true);
  });

  it('lets an author go beyond its end', () => {
    const { session, state } = replaying(SHORT);
    session.jumpTo(TRUNK, { event: 13, injections: 0 }, 2_500_000);
    expect(glance(state())).toBe('trunk 13 at 2.5 | #1');
    expect(session.finish('stopped').replay?.finished).toBe(true);
  });

  it('does not pause at its end after the visit of an author', () => {
    const { session, act, wait } = replaying(SHORT);
    session.jumpTo(TRUNK, { event: 3, injections: 0 }, 0);
    act(PLAY);
    expect(wait(3_000).pace.playing).toBe(true);
  });

  it('has no notice for a user who goes to its end by hand', () => {
    const { goTo } = replaying(SHORT);
    goTo(1.2);
    expect(glance(goTo(5))).toBe('trunk 8 at 1.5 | #0');
  });

  const LATER = GREETINGS.replace('at: 2s', 'at: 2.2s');

  it('stops where the run differs, and holds it no longer', () => {
    const { state, act, wait, goTo } = replaying(STOPS, LATER);
    act({ kind: 'play', speed: { kind: 'time', factor: 10 } });
    expect(wait(1_000)).toMatchObject({
      differs: true,
      pace: { playing: false },
      view: { events: 9 },
      alert: { kind: 'divergence' },
    });
    expect(state().alert).toHaveProperty('lines.1', expect.stringContaining('event 9 is the first that differs'));
    expect(goTo(9)).toMatchObject({ view: { nowUs: 9e6 }, alert: null });
  });

  it('ends a jump on a branch when it differs', () => {
    const { session, clock, wait } = replaying(
      recordingOf([], { event: 20, us: 0 }, BEATS),
      BEATS.replace('20ms', '30ms'),
    );
    session.player.forward(2e6);
    session.act({ kind: 'whatIf', action: crashOf('greeter-0') });
    session.act({ kind: 'goTo', timeUs: 900e6 });
    clock.costMs = 3;
    expect(wait(300)).toMatchObject({ differs: true, seekProgress: null });
    expect(session.player.simulation.nowUs).toBeLessThan(900e6);
  });

  it('leaves the user on a branch when it differs', () => {
    const { session, wait } = replaying(STOPS, LATER);
    session.player.forward(2_400_000);
    session.act({ kind: 'whatIf', action: crashOf('greeter-0') });
    session.act({ kind: 'goTo', timeUs: 2_600_000 });
    expect(wait(100)).toMatchObject({ differs: true, view: { timeline: { name: 'branch 1' }, events: 13 } });
  });
});
