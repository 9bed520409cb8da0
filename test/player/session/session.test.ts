/** A whole session without a UI, driven by actions. `dispatch.test.ts` has each action by itself. */
import { expect, it } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { BEATS, crashOf, loaded, open, QUIET } from '../open.ts';

const LIVELY = `${BEATS.replace('1000s', '20s')}workload: [ { greet: { rate: 2/s } } ]\n`;

it('plays, steps back, tries a change on a branch, and finds the trunk as it was', () => {
  const { session, act, wait, goTo } = open(LIVELY);
  act({ kind: 'play' });
  expect(wait(2_900).view.nowUs).toBeGreaterThan(2_900_000);

  // A step pauses the run.
  const { pace, view } = act({ kind: 'step', events: -1 });
  const { events, fingerprint } = view;
  expect(pace.playing).toBe(false);
  expect(act({ kind: 'step', events: -1 }).view.events).toBe(events - 1);
  expect(act({ kind: 'step', events: 1 }).view).toMatchObject({ events, fingerprint });

  act({ kind: 'whatIf', action: crashOf('greeter-1') }, { kind: 'select', peer: 1 });
  expect(goTo(10).view).toMatchObject({ timeline: { name: 'branch 1' }, inspected: { peer: { status: 'down' } } });
  expect(act({ kind: 'compare', timeline: 0 }).alert).toMatchObject({
    lines: ['trunk', 'branch 1'],
    injected: [[], [{ label: 'crash greeter-1' }]],
  });

  const trunk = act({ kind: 'dismiss' }, { kind: 'switchTo', timeline: 0 });
  expect(trunk).toMatchObject({ alert: null, view: { events, fingerprint, inspected: { peer: { status: 'up' } } } });
  goTo(20);
  const alone = new Simulation(loaded(LIVELY).plan);
  alone.run();
  expect(session.finish('stopped').simulation.fingerprint).toBe(alone.fingerprint);
});

it('follows one request after the other while the run plays', () => {
  const { act, wait } = open(LIVELY);
  act({ kind: 'play' });
  const followed = new Set(Array.from({ length: 15 }, () => wait(1_000).view.followed?.id));
  expect(followed.size).toBeGreaterThan(3);
});

it('does no work and draws no frame while it is paused', () => {
  const { session, clock } = open(QUIET);
  let frames = 0;
  session.subscribe(() => frames++);
  clock.pass(1_000);
  expect({ frames, isIdle: clock.isIdle }).toEqual({ frames: 0, isIdle: true });
});

it('has the same state until something changes, as React needs it', () => {
  const { state, act } = open(QUIET);
  const before = state();
  expect(state()).toBe(before);
  act({ kind: 'select', peer: 2 });
  expect(state()).not.toBe(before);
  expect(state()).toBe(state());
});
