// A session with a hosted module: it branches with the code, and plays its recording without it.
import { expect, test } from 'vitest';
import { store } from '../../../docs/examples/library/system.ts';
import { moduleRole } from '../../../extensions/hosted/module/role.ts';
import { missingProgram } from '../../../extensions/hosted/program.ts';
import type { SessionAction } from '../../../player/session/action.ts';
import { Session } from '../../../player/session/session.ts';
import { SECOND } from '../../../sim/index.ts';
import { withRecordedOutputs } from '../../../sim/recording/outputs.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { TestClock } from '../../support/ui/clock.ts';

const text = `system: store
nodes: 3
duration: 5s
network: { latency: 10ms }
workload: { get: { every: 100ms } }
script: [{ at: 2s, increment: { node: 0, key: a } }, { at: 2s, increment: { node: 2, key: a } }]
expect: { linearizable: always }
`;
const withoutCode = { ...store, roles: { server: moduleRole(missingProgram('server.ts', 'not here')) } };
const crash: SessionAction = {
  kind: 'whatIf',
  action: { kind: 'crash', who: [{ kind: 'name', name: 'server-1' }], restartAfterUs: 300_000, guard: false },
};

/** @param recording played without the code. */
function open(recording?: Recording) {
  const loaded = loadScenario(text, { file: 'test', systems: new Map([['store', recording ? withoutCode : store]]) });
  const clock = new TestClock();
  const session = new Session({
    plan: recording ? withRecordedOutputs(loaded.plan, recording) : loaded.plan,
    scenario: loaded.scenario,
    edits: { overrides: [], seed: undefined },
    clock,
    speed: { kind: 'time', factor: 1 },
    playing: false,
    recordings: {
      origin: { engine: '0.5.0', scenario: { file: 'test', text }, seed: null, overrides: [] },
      ...{ open: () => ({ write() {} }), exists: () => false, record: null },
      replay: recording ? { file: 'test', recording, lesson: null } : null,
    },
    fail(error) {
      throw error;
    },
  });
  /** @returns the fingerprint afterwards. */
  const act = (...actions: readonly SessionAction[]) => {
    for (const action of actions) {
      session.act(action);
      session.player.finishSeek();
      clock.pass(1000);
    }
    return session.player.simulation.fingerprint;
  };
  return { session, act };
}

const goTo = (seconds: number): SessionAction => ({ kind: 'goTo', timeUs: seconds * SECOND });

test('a branch after going back is the same as one that never went back', () => {
  expect(open().act(goTo(4), goTo(1), crash, goTo(3))).toBe(open().act(goTo(1), crash, goTo(3)));
});

test('a recording of a branch plays without the code up to its end, and says what needs the code', () => {
  const live = open();
  const fingerprint = live.act(goTo(1), crash, goTo(3));
  const { session, act } = open(live.session.recordings.recordingSoFar());
  expect(act(goTo(5), goTo(0.5), goTo(5))).toBe(fingerprint);

  for (const action of [crash, { kind: 'switchTo', timeline: 0 } as const]) {
    expect(act(action)).toBe(fingerprint);
    expect(session.getSnapshot().notice?.text).toContain('the code of server.ts is not here');
  }

  act({ kind: 'why' });
  const { isFinal, sentences, steps } = session.getSnapshot().explanation;
  expect([isFinal, steps.length > 0]).toEqual([true, true]);
  expect(sentences.map(({ text }) => text).join()).toContain('No causes were searched for');
  expect(session.finish('stopped').replay?.divergence).toBeNull();
});

test('a recording has one branch, and says so while the user can still return to the other one', () => {
  const { session, act } = open();
  act({ kind: 'record', path: 'a', mayReplace: true }, goTo(1), crash, { kind: 'switchTo', timeline: 0 });
  expect(session.getSnapshot().notice).toMatchObject({ tone: 'warn', text: expect.stringContaining('branch 1') });
  act({ kind: 'switchTo', timeline: 1 });
  const { omitted, recorded } = session.finish('stopped');
  expect([omitted, recorded.recording.moments.length]).toEqual([[], 1]);
});

test('without the code a lecture has no steps, so their key plays to the next bookmark', () => {
  const live = open();
  const mark = { kind: 'bookmark', title: 'Here', note: '', ask: null, panel: null } as const;
  const fingerprint = live.act(goTo(0.2), crash, goTo(0.6), mark);
  live.act(goTo(1));
  const { session, act } = open(live.session.recordings.lectureSoFar());
  expect(act({ kind: 'playStep', direction: 1 })).toBe(fingerprint);
  expect(session.getSnapshot().lecture.bookmarks).toMatchObject([{ title: 'Here' }]);
});
