/** What a session records, and that a replay of it is the run that was shown. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SessionAction } from '../../../player/session/action.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { Replay } from '../../../sim/recording/replay.ts';
import { runs } from '../../support/long.ts';
import { diskWith } from '../../support/ui/memory-disk.ts';
import { BEATS, bookmark, crashOf, GREETINGS, loaded, open } from '../open.ts';
import { loadPlan, replaying } from '../recorded.ts';

const FILE = 'a.recording';
const goTo = (seconds: number) => ({ kind: 'goTo', timeUs: seconds * 1e6 }) as const;
const crash = (name: string) => ({ kind: 'whatIf', action: crashOf(name) }) as const;

function record(text: string, ...actions: readonly SessionAction[]) {
  const disk = diskWith({ scenario: loaded(text).scenario, record: FILE });
  const opened = open(text, { recordings: disk });
  opened.act(...actions);
  const finish = () => {
    expect(opened.session.finish('stopped').recordingError).toBeNull();
    return disk.read(FILE);
  };
  return { ...opened, disk, finish };
}

function replayHeadless(recording: Recording): Replay {
  const replay = new Replay(recording, loadPlan(recording));
  while (!replay.finished) replay.play();
  return replay;
}

const namesIn = ({ moments }: Recording) => moments.map((each) => (each.kind === 'bookmark' ? each.title : each.label));

/** Two bookmarks and a crash share one event. */
const ACTIONS = [goTo(1.5), bookmark('Before'), crash('greeter-1'), bookmark('After'), goTo(4.5), bookmark('End')];

describe('a recording', () => {
  it('has all that was seen of the current branch, also what lies ahead', () => {
    const recording = record(GREETINGS, ...ACTIONS, goTo(0.5)).finish();
    expect(namesIn(recording)).toEqual(['Before', 'crash greeter-1', 'After', 'End']);
    expect(recording.ended.how).toBe('stopped');
  });

  it('has the trunk at its top level if the user returns to it', () => {
    expect(namesIn(record(GREETINGS, ...ACTIONS, { kind: 'switchTo', timeline: 0 }).finish())).toEqual(['Before']);
  });

  it('is complete if the run was played to its end', () => {
    expect(record(GREETINGS, goTo(10)).finish().ended).toMatchObject({ us: 10e6, how: 'complete' });
  });

  it('ends at a contract violation, and so does its replay', () => {
    const recording = record(BEATS.replace('nodes: 3', 'config: { breaksAtBeat: 2 }'), goTo(5)).finish();
    const { divergence, simulation } = replayHeadless(recording);
    expect(recording.ended.how).toBe('broken');
    expect(divergence).toBeNull();
    expect(simulation.contractViolation).not.toBeNull();
  });
});

describe('a replay', () => {
  const recording = record(GREETINGS, ...ACTIONS).finish();

  it('stays as it is if a branch starts from it, and that branch can be recorded', () => {
    const { act, session, disk } = replaying(recording);
    act({ kind: 'record', path: FILE, mayReplace: false }, goTo(2.5));
    expect(act(crash('greeter-0')).view.timeline).toMatchObject({ name: 'branch 2', parent: 1 });
    expect(act({ kind: 'switchTo', timeline: 1 }, goTo(4.5)).view.fingerprint).toBe(recording.ended.fingerprint);
    act({ kind: 'switchTo', timeline: 2 });
    session.finish('stopped');
    expect(namesIn(disk.read(FILE))).toEqual(['Before', 'crash greeter-1', 'After', 'crash greeter-0']);
  });

  it('without a change is played on the trunk', () => {
    const { state } = replaying(record(GREETINGS, goTo(2), bookmark('Only a note')).finish());
    expect(state().view.timeline.name).toBe('trunk');
  });

  it('names a change that cannot be made in its run', () => {
    const [, change] = recording.moments;
    const action = { kind: 'operation', name: 'nothing', node: [{ kind: 'name', name: 'greeter-0' }], arguments: {} };
    const { divergence } = replayHeadless({ ...recording, moments: [{ ...change, action }] } as Recording);
    expect(divergence?.instead).toMatch(/^"crash greeter-1" cannot be done: /);
  });
});

it('whatever the user does, the file is always valid, and finally plays to the fingerprint that was shown', async () => {
  const text = `${BEATS.replace('1000s', '10s').replace('20ms', '{ exponential: 50ms }, loss: 5%')}workload: [ { greet: { rate: 3/s } } ]\n`;
  const who = fc.nat(2).map((n) => [{ kind: 'name', name: `greeter-${n}` }]);
  const change = fc.oneof(
    fc.nat(2).map((n) => crashOf(`greeter-${n}`)),
    who.map((each) => ({ kind: 'restart', who: each })),
    who.map((each) => ({ kind: 'pause', who: each, forUs: null })),
    who.map((each) => ({ kind: 'isolate', who: each, answers: false, forUs: null })),
    fc.constantFrom({ kind: 'heal' }, { kind: 'join', arguments: {}, count: 2 }),
  );
  const action = fc.oneof(
    fc.nat(100).map((tenths) => ({ kind: 'goTo', timeUs: tenths * 1e5 })),
    fc.constantFrom(1, -1, 10, -10).map((events) => ({ kind: 'step', events })),
    fc.nat(2).map((timeline) => ({ kind: 'switchTo', timeline })),
    change.map((each) => ({ kind: 'whatIf', action: each })),
    fc.string({ maxLength: 12 }).map((title) => bookmark(title.trim())),
  ) as fc.Arbitrary<SessionAction>;
  await fc.assert(
    fc.property(fc.array(action, { minLength: 3, maxLength: 14 }), (actions) => {
      const { session, disk, wait, finish } = record(text, ...actions);
      wait(3_000);
      expect(replayHeadless(disk.read(FILE)).divergence).toBeNull();

      // The recording ends at the frontier of the timeline.
      session.player.goToFrontier(session.player.timeline);
      session.player.finishSeek();
      const { fingerprint } = session.player.simulation;
      const recording = finish();
      expect(recording.ended.fingerprint).toBe(fingerprint);
      expect(replayHeadless(recording).divergence).toBeNull();
      // A lecture opens on its first branch, and a seek does not stop at its end.
      const last = { ...recording, lecture: undefined };
      expect(replaying(last).goTo(1000)).toMatchObject({ differs: false, view: { fingerprint } });
    }),
    { numRuns: runs(30) },
  );
});
