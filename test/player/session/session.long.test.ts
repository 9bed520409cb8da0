/** A user who does one thing after another, often without waiting for a frame. */

import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { SessionAction } from '../../../player/session/action.ts';
import type { SessionState } from '../../../player/session/state.ts';
import { runs } from '../../support/long.ts';
import { diskWith } from '../../support/ui/memory-disk.ts';
import { BEATS, bookmark, crashOf, EXPECTING, GREETINGS, loaded, open } from '../open.ts';
import { crashAt, learning, recordingOf, replaying, stopAt } from '../recorded.ts';
import { screenLines } from '../screen-text.ts';
import { straightFingerprint } from '../straight.ts';
import { countEvents } from '../work.ts';

const LIVELY = `${BEATS.replace('1000s', '60s')}workload: [ { greet: { rate: 1/s } } ]\nfaults: [ { at: 30s, crash: greeter-2 } ]\n`;
const choices = { peers: ['greeter-0', 'greeter-1'], right: 'greeter-1' };
const STOPS = recordingOf(
  [
    stopAt(8, 1.5, { title: 'One', look: 'greeter-1', ask: 'Who?', choices, hide: ['way'] }),
    stopAt(13, 2.2, { title: 'Two' }),
    crashAt(13, 2.5, 'greeter-1'),
    stopAt(13, 2.6, { title: 'Three', look: 'greeter-0' }),
    stopAt(17, 4.5, { title: 'Four', panel: 'why' }),
  ],
  { event: 19, us: 5_500_000 },
);

const recorded = (text: string) =>
  open(text, { recordings: diskWith({ scenario: loaded(text).scenario, record: 'a' }) });

function onSlowHost() {
  const opened = recorded(LIVELY);
  opened.clock.costMs = 3;
  return opened;
}

type Opened = ReturnType<typeof open>;

const direction = fc.constantFrom(1, 1, -1);
const kind = (...kinds: readonly SessionAction['kind'][]) => fc.constantFrom(...kinds);

const anyLessonAction = fc.record({
  kind: kind('lesson'),
  step: fc.oneof(
    { arbitrary: fc.constant({ kind: 'next' }), weight: 3 },
    fc.constant({ kind: 'back' }),
    fc.record({ kind: fc.constant('goTo'), stop: fc.nat(4) }),
    fc.constant({ kind: 'choose', text: 'greeter-1' }),
  ),
}) as fc.Arbitrary<SessionAction>;

function anyAction({ view, lesson }: SessionState): fc.Arbitrary<SessionAction> {
  const speed = fc.constantFrom({ kind: 'time', factor: 10 }, { kind: 'events', perSecond: 16 }, { kind: 'max' });
  const timeUs = fc.nat(40).map((step) => (step * view.about.durationUs) / 40);
  const which = fc.constantFrom('all', 'all', 'chapters', 'chapters', 'faults', 'wrong');
  const crash = fc.nat(2).map((process) => crashOf(`greeter-${process}`));
  const greeting = { kind: 'operate', peer: 'greeter-0', operation: 'greet', arguments: { target: 1 } };
  const action = fc.oneof(
    fc.record({ kind: kind('play'), direction }),
    fc.record({ kind: kind('play'), direction, speed }),
    { arbitrary: fc.record({ kind: kind('pause', 'halt', 'follow', 'why', 'without', 'dismiss') }), weight: 4 },
    fc.record({ kind: kind('step'), events: fc.constantFrom(1, 2, 3, -1, -2, -3) }),
    { arbitrary: fc.record({ kind: kind('goTo'), timeUs }), weight: 2 },
    fc.record({ kind: kind('goToEvent'), event: fc.nat(24) }),
    { arbitrary: fc.record({ kind: kind('goToMarker'), direction, which }), weight: 2 },
    fc.record({ kind: kind('select'), peer: fc.constantFrom(null, 0, 1) }),
    fc.record({ kind: kind('hold'), answer: fc.constantFrom(null, 0, 1, 2) }),
    fc.record({ kind: kind('why'), answer: fc.nat(2) }),
    fc.record({ kind: kind('playStep'), direction }),
    fc.record({ kind: kind('whatIf'), action: crash }),
    fc.boolean().map((follows) => ({ ...greeting, follows })),
    { arbitrary: fc.record({ kind: kind('switchTo', 'compare'), timeline: fc.nat(3) }), weight: 2 },
    fc.constant(bookmark('Here')),
  ) as fc.Arbitrary<SessionAction>;
  if (lesson === null) return action;
  return fc.oneof({ arbitrary: action, weight: 3 }, { arbitrary: anyLessonAction, weight: 2 });
}

beforeEach(() => {
  // A lesson plays to its first stop before `countEvents` controls this clock.
  vi.spyOn(performance, 'now').mockReturnValue(0);
});

describe.each([
  { name: 'a small run that is recorded', numRuns: 15, start: () => recorded(EXPECTING) },
  { name: 'a busy run on a slow host', numRuns: 4, start: onSlowHost },
  { name: 'a recording', numRuns: 15, start: () => replaying(STOPS) },
  {
    name: 'a recording of another run',
    numRuns: 10,
    start: () => replaying(STOPS, GREETINGS.replace('at: 4s', 'at: 4.2s')),
    mayDiffer: true,
  },
  { name: 'a lesson', numRuns: 15, start: () => learning(STOPS) },
])('whatever the user does in $name', ({ numRuns, start, mayDiffer = false }) => {
  const anySteps = () =>
    fc.array(fc.record({ action: anyAction(start().state()), waitMs: fc.constantFrom(0, 0, 40, 40, 40, 300) }), {
      maxLength: 30,
      size: 'max',
    });

  /** @returns the session, and the screen after each step. */
  function walk(steps: readonly { action: SessionAction; waitMs: number }[], check = (_: Opened) => {}) {
    const opened = start();
    countEvents(opened.session.player);
    const screens = steps.map(({ action, waitMs }) => {
      opened.session.act(action);
      if (waitMs > 0) opened.wait(waitMs);
      check(opened);
      return screenLines(opened.state());
    });
    return { session: opened.session, screens };
  }

  it('the UI shows the state of a run that goes straight to its position', async () => {
    const showsTheRun = ({ session, state }: Opened) => {
      expect(state().view.fingerprint).toBe(straightFingerprint(session.player));
      if (!mayDiffer) expect(state().differs).toBe(false);
    };
    await fc.assert(
      fc.property(anySteps(), (steps) => void walk(steps, showsTheRun)),
      { numRuns: runs(numRuns) },
    );
  });

  it('the session ends on the timeline of the screen, and completes its recording', async () => {
    await fc.assert(
      fc.property(anySteps(), (steps) => {
        const { session } = walk(steps);
        const { timeline } = session.player;
        const { injections: seen } = session.player.furthestMoment(timeline);
        const { simulation, recordingError } = session.finish('stopped');
        expect(recordingError).toBeNull();
        expect(simulation.injections.map(({ action }) => action)).toEqual(
          timeline.injections.slice(0, seen).map(({ action }) => action),
        );
      }),
      { numRuns: runs(numRuns) },
    );
  });

  it('the same actions give the same screens', async () => {
    await fc.assert(
      fc.property(anySteps(), (steps) => void expect(walk(steps).screens).toEqual(walk(steps).screens)),
      { numRuns: runs(Math.ceil(numRuns / 3)) },
    );
  });
});
