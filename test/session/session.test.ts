/** Sessions without any screen, driven as a terminal or a web page drives them: by actions, and by the state that they show. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { SessionAction } from '../../session/action.ts';
import { Session, type SessionOptions } from '../../session/session.ts';
import { Simulation } from '../../sim/index.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { TestClock } from '../support/ui/clock.ts';
import { teaching } from '../support/ui/memory-disk.ts';
import { planFromText } from '../support/ui/scenarios.ts';

const RING = `# Shows: a small ring.
system: chord
seed: 3
duration: 20s
nodes: 8
config: { idBits: 8, stabilize: 1s, fixFingers: 1s }
workload: [ { lookup: { rate: 2/s } } ]
`;

function open(text: string, changes: Partial<SessionOptions> = {}) {
  const clock = new TestClock();
  const { plan, scenario } = planFromText(text);
  const session = new Session({
    plan,
    scenario,
    edits: { overrides: [], seed: undefined },
    clock,
    speed: { kind: 'time', factor: 1 },
    playing: false,
    fail(error) {
      throw error;
    },
    ...changes,
  });
  let frames = 0;
  session.subscribe(() => {
    frames++;
  });
  return {
    plan,
    session,
    state: session.getSnapshot,
    frames: () => frames,
    /** What the user does, and then so much time. */
    act(action: SessionAction, thenMs = 100) {
      const refusal = session.act(action);
      clock.pass(thenMs);
      return refusal;
    },
  };
}

describe('a session', () => {
  it('follows one question after the other while the run plays, also when answers come fast', () => {
    const { state, act } = open(`${RING}network: { latency: 5ms }\n`);
    act({ kind: 'play' });
    const followed = new Set<number | undefined>();
    for (let second = 0; second < 15; second++) {
      act({ kind: 'dismiss' }, 1000);
      followed.add(state().view.followed?.id);
    }
    expect(followed.size).toBeGreaterThan(3);
  });

  it('plays, steps back, asks what if on a branch, and finds the trunk as it was', () => {
    const { plan, session, state, frames, act } = open(RING);

    // The run plays at the pace of the clock, some fifteen frames a second.
    act({ kind: 'play' }, 3000);
    expect(state().pace.playing).toBe(true);
    expect(state().view.nowUs).toBeGreaterThan(2_900_000);
    expect(frames()).toBeGreaterThan(35);

    // A step back stands, exactly one event earlier; a step forward comes to the same moment again.
    act({ kind: 'step', events: -1 });
    expect(state().pace.playing).toBe(false);
    const { events, fingerprint } = state().view;
    act({ kind: 'step', events: -1 });
    expect(state().view.events).toBe(events - 1);
    act({ kind: 'step', events: 1 });
    expect(state().view).toMatchObject({ events, fingerprint });

    // What if n1 crashed? That makes a branch, on which the run goes on without it.
    const crash = { kind: 'crash', who: [{ kind: 'name', name: 'n1' }], restartAfterUs: null, guard: false } as const;
    act({ kind: 'whatIf', action: crash });
    expect(state().notice?.text).toContain('branch 1: crash n1');
    act({ kind: 'select', peer: 1 });
    expect(state().view.inspected?.peer).toMatchObject({ name: 'n1', status: 'down' });
    act({ kind: 'goTo', timeUs: 10_000_000 });
    expect(state().view).toMatchObject({ nowUs: 10_000_000, timeline: { name: 'branch 1' } });

    // Where does it differ from the trunk?
    act({ kind: 'compare', timeline: 0 });
    const { alert } = state();
    expect(alert).toMatchObject({ difference: { lines: ['trunk', 'branch 1'], injected: [[], ['crash n1']] } });
    act({ kind: 'dismiss' });
    expect(state().alert).toBeNull();

    // On the trunk nothing has happened, and the session leaves the run as it is without one.
    act({ kind: 'switchTo', timeline: 0 });
    expect(state().view).toMatchObject({ events, fingerprint, inspected: { peer: { status: 'up' } } });
    act({ kind: 'goTo', timeUs: plan.durationUs });
    const alone = new Simulation(plan);
    alone.run();
    expect(session.finish('stopped').simulation.fingerprint).toBe(alone.fingerprint);
  });

  it('leads through a lesson, waits for a user who looks around, and goes on', () => {
    const file = 'scenarios/lessons/chord-adjacent-crash.recording';
    const recording = readRecording(readFileSync(file), file);
    const { scenario } = planFromText(recording.scenario.text);
    const { state, act } = open(recording.scenario.text, { recordings: teaching(recording, scenario) });
    const next = { kind: 'lesson', step: { kind: 'next' } } as const;
    const [first, second] = recording.moments.filter((moment) => moment.kind === 'bookmark');

    // It begins at the first stop, with its note and its question.
    act({ kind: 'dismiss' });
    expect(state().view).toMatchObject({ events: first.event, inspected: { peer: { name: first.look } } });

    // The answer is the run itself. On the way there the user goes elsewhere, and is still at the question.
    act(next, 1000);
    expect(state()).toMatchObject({ pace: { playing: true }, lesson: { state: { stop: 1 } } });
    act({ kind: 'goTo', timeUs: 60_000_000 });
    expect(state().lesson).toMatchObject({ state: { stop: 0 }, from: null });

    // From there the lesson goes on.
    act(next, 6000);
    expect(state().view).toMatchObject({ events: second.event, nowUs: second.us });
    expect(state().lesson).toMatchObject({ state: { stop: 1 }, from: null });
  });

  it('says why it does not do what it cannot do', () => {
    const { act } = open(RING, { save: (path) => path !== 'taken.yaml' });
    const dance = { kind: 'operate', peer: 'n1', operation: 'dance', arguments: {} } as const;
    expect(act(dance)?.why).toContain('there is no operation "dance"; expected one of lookup');
    expect(act({ kind: 'record', path: 'a', mayReplace: false })?.why).toBe('recording is not possible here');
    expect(act({ kind: 'save', path: 'taken.yaml', mayReplace: false })).toMatchObject({ fileExists: true });
    expect(act({ kind: 'save', path: 'free.yaml', mayReplace: false })).toBeNull();
  });

  it('shows the same object until something changes, as React wants it', () => {
    const { state, act } = open(RING);
    const before = state();
    expect(state()).toBe(before);
    act({ kind: 'select', peer: 2 });
    expect(state()).not.toBe(before);
    expect(state()).toBe(state());
  });
});
