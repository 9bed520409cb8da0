/** The recordings of a session: what they keep of a line, when they are written, and how a replay is checked. */

import { readFileSync } from 'node:fs';
import { describe, expect, it, test } from 'vitest';
import { ReplayChecker } from '../../../player/recording/checker.ts';
import {
  type RecordingEvent,
  type RecordingFiles,
  RecordingSession,
} from '../../../player/session/recording-session.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { openDashboard } from '../../support/ui/dashboard.ts';
import { diskWith, teaching } from '../../support/ui/memory-disk.ts';
import { planFromText } from '../../support/ui/scenarios.ts';
import { BEATS, crashOf, GREETINGS, loaded, open, playerOf } from '../open.ts';
import { crashAt, recordingOf, stopAt } from '../recorded.ts';

const never = () => false;

function recording(text: string, files: Partial<RecordingFiles> = {}, isBusy = false) {
  const { plan, scenario } = loaded(text);
  const player = playerOf(text);
  const clock = new TestClock();
  const disk = diskWith({ scenario, ...files });
  const news: (RecordingEvent | string)[] = [];
  const recordings = new RecordingSession(disk, {
    plan,
    player,
    clock,
    bookmarks: () => [],
    isBusy: () => isBusy,
    onEvent: (each) => news.push(each),
    fail: (error) => news.push(String(error)),
  });
  const play = (seconds: number) => {
    player.forward(seconds * 1e6);
    recordings.update();
  };
  return { player, clock, disk, news, recordings, play };
}

const replayOf = (recorded: Recording) => ({ replay: { file: 'a.recording', recording: recorded, lesson: null } });
const RECORD = { record: 'a.recording' };

describe('a session that records', () => {
  it('offers a free name for the file, or the one that it writes', () => {
    const { recordings, player, disk } = recording(GREETINGS);
    const name = () => recordings.proposeName('C:\\runs/ring.yml');
    expect(name()).toBe('ring.recording');
    expect(recordings.path).toBeNull();
    expect(recordings.isRecording).toBeNull();
    expect(recordings.timeline).toBeNull();
    for (const taken of ['ring.recording', 'ring-2.recording']) disk.files.set(taken, '');
    expect(name()).toBe('ring-3.recording');
    player.inject(crashOf('greeter-0'), 'crash', {});
    expect(name()).toBe('ring-branch-1.recording');
    recordings.record('mine', false);
    expect(name()).toBe('mine');
  });

  it('can give the recording so far without a file', () => {
    const { recordings, player, play } = recording(GREETINGS);
    play(1.5);
    player.inject(crashOf('greeter-0'), 'crash greeter-0', {});
    play(2.5);
    expect(recordings.recordingSoFar()).toMatchObject({
      moments: [{ kind: 'injection', event: 8, label: 'crash greeter-0' }],
      ended: { event: 13, us: 2.5e6, how: 'stopped', fingerprint: player.simulation.fingerprint },
    });
    play(10);
    expect(recordings.recordingSoFar().ended).toMatchObject({ us: 10e6, how: 'complete' });
  });

  it('completes the old file when it begins a new one, and keeps a file if no new one can be opened', () => {
    const { recordings, disk, play } = recording(GREETINGS, RECORD);
    play(1.5);
    expect(recordings.record('b.recording', false)).toBeNull();
    expect(disk.read('a.recording').ended).toMatchObject({ event: 8, how: 'stopped' });
    expect(recordings.record('a.recording', false)).toEqual({ why: 'a.recording exists already', fileExists: true });
    disk.refuse('no room');
    expect(recordings.record('c.recording', false)).toEqual({ why: 'c.recording: no room' });
    expect(recordings.path).toBe('b.recording');
  });

  it('goes on in the new file, even if the old one cannot be completed', () => {
    const full = new Set<string>();
    const open = (path: string) => ({
      write() {
        if (full.has(path)) throw new Error(`no room for ${path}`);
      },
    });
    const { recordings } = recording(GREETINGS, { ...RECORD, open });
    full.add('a.recording');
    expect(recordings.record('b', false)).toEqual({ why: 'no room for a.recording' });
    expect(recordings.path).toBe('b');
  });

  it('writes every two seconds, and says once that it cannot', () => {
    const { recordings, disk, clock, news, play } = recording(GREETINGS, RECORD);
    play(1.5);
    clock.pass(1_990);
    expect(disk.read('a.recording').ended.event).toBe(3);
    clock.pass(20);
    expect(disk.read('a.recording').ended.event).toBe(8);
    expect(clock.isIdle).toBe(true);
    disk.refuse('no room');
    play(2.5);
    clock.pass(9_000);
    expect(news).toEqual([{ kind: 'not written', why: 'a.recording: no room' }]);
    expect(recordings.isRecording).toBe('failing');
  });

  it('writes a change at once, although a later write was planned', () => {
    const { recordings, player, disk, clock, play } = recording(GREETINGS, RECORD);
    play(1.5);
    clock.pass(10);
    player.inject(crashOf('greeter-0'), 'crash', {});
    recordings.update();
    clock.pass(2);
    expect(disk.read('a.recording').moments.length).toBe(1);
    expect(clock.isIdle).toBe(true);
  });

  it('is finished once, and then does nothing', () => {
    const { recordings, clock, play } = recording(GREETINGS, RECORD);
    play(10);
    expect(recordings.finish('unfinished')?.ended).toMatchObject({ event: 24, how: 'unfinished' });
    recordings.update();
    recordings.checkToTheEnd();
    expect(recordings.finish('stopped')).toBeNull();
    expect(clock.isIdle).toBe(true);
  });

  it('refuses a recording that is not the run that was shown', () => {
    const { plan, scenario } = loaded(GREETINGS);
    const finish = (isAtItsEnd: boolean) => {
      const player = playerOf(GREETINGS.replace('at: 1s', 'at: 1.1s'), 1.5e6);
      if (!isAtItsEnd) player.goToEvent(3);
      const ignore = () => {};
      const options = {
        plan,
        player,
        clock: new TestClock(),
        bookmarks: () => [],
        isBusy: never,
        onEvent: ignore,
        fail: ignore,
      };
      return new RecordingSession(diskWith({ scenario, ...RECORD }), options).finish('stopped');
    };
    expect(() => finish(true)).toThrow(
      /^the recording differs from the run that was shown: fingerprint \w{16} after event 8, expected \w{16}$/,
    );
    expect(finish(false)?.ended.event).toBe(8);
  });

  it('can end just before a change of its line', () => {
    const { recordings, player, play } = recording(GREETINGS, RECORD);
    play(1.5);
    player.inject(crashOf('greeter-0'), 'crash', {});
    player.goToPosition(player.timeline, { event: 8, injections: 0 }, 0);
    player.finishSeek();
    expect(recordings.finish('stopped')?.moments).toHaveLength(1);
  });

  it('says if its own run fails, and then stops', () => {
    const { plan, scenario } = loaded(BEATS.replace('1000s', '1s'));
    const clock = new TestClock();
    const failures: unknown[] = [];
    const options = {
      plan,
      player: playerOf(BEATS, 5e6),
      clock,
      bookmarks: () => [],
      isBusy: never,
      onEvent: () => {},
    };
    const recordings = new RecordingSession(diskWith({ scenario, ...RECORD }), {
      ...options,
      fail: (error) => failures.push(error),
    });
    recordings.update();
    clock.pass(10);
    recordings.update();
    expect(failures.length).toBe(1);
    expect(clock.isIdle).toBe(true);
    expect(recordings.finish('stopped')).toBeNull();
  });
});

describe('a replay', () => {
  const LONG = recordingOf([], { event: 603, us: 0 }, BEATS);

  it.each([false, true])('is checked in slices, also while the run is busy (%s)', (isBusy) => {
    const { recordings, clock, play } = recording(BEATS, replayOf(LONG), isBusy);
    const checked = () => recordings.replay?.simulation.events ?? 0;
    play(60);
    const before = checked();
    clock.costMs = 1;
    while (checked() === before && !clock.isIdle) clock.pass(0.5);
    expect(checked()).toBeGreaterThan(before);
    expect(checked()).toBeLessThan(LONG.ended.event);
  });

  it('is checked only as far as it was shown, and to that point when the session ends', () => {
    const { recordings, clock, news, play } = recording(BEATS, replayOf(LONG));
    play(10.5);
    recordings.finish('stopped');
    recordings.checkToTheEnd();
    clock.pass(100);
    expect(recordings.replay?.simulation.events).toBe(123);
    expect(news).toEqual([]);
  });

  it('says once that it agrees', () => {
    const recorded = recordingOf(
      [stopAt(8, 1.5, { title: 'A' }), crashAt(8, 1.5, 'greeter-0'), stopAt(8, 1.6, { title: 'B' })],
      { event: 13, us: 0 },
    );
    const { recordings, clock, news, play } = recording(GREETINGS, { ...replayOf(recorded), ...RECORD });
    expect(recordings.timeline?.injections).toMatchObject([
      { afterEvent: 8, atUs: 1.5e6, entry: { crash: 'greeter-0' } },
    ]);
    expect(recordings.stops).toMatchObject([
      { label: 'A', event: 8, injections: 0, timeUs: 1.5e6 },
      { label: 'B', event: 8, injections: 1, timeUs: 1.6e6 },
    ]);
    recordings.checkToTheEnd();
    clock.pass(10);
    expect(news).toEqual([{ kind: 'agreed', checks: recorded.trail.checks.length + 4 }]);
    play(5);
    clock.pass(3_000);
    expect(news).toHaveLength(1);
  });

  it('has no work and no complaint until more was shown', () => {
    const checker = new ReplayChecker(LONG, loaded(BEATS).plan);
    checker.setTarget(20);
    checker.work(never);
    const isBehindAt = (event: number) => {
      checker.setTarget(event);
      return checker.isBehind;
    };
    expect([19, 20, 21].map(isBehindAt)).toEqual([false, false, true]);
    expect(checker.describeDivergence('1.0.0')).toEqual([]);
    checker.setTarget(200);
    checker.work(never);
    expect(checker.replay.simulation.events).toBe(200);
  });
});

test('a jump is checked against the recording, also if the session ends before its frame', () => {
  const recording = readRecording(readFileSync('scenarios/lessons/03-two-neighbours-crash.recording'), 'a.recording');
  const { plan, scenario } = planFromText(recording.scenario.text, recording.scenario.file);
  const { session } = openDashboard(plan, { scenario, recordings: teaching(recording, scenario) });
  session.act({ kind: 'goToEvent', event: 500 });
  session.player.finishSeek();
  expect(session.finish('stopped').replay?.simulation.events).toBe(500);
});

describe('the second run of a recording', () => {
  it('follows a run that plays, without any action of the user', () => {
    const recordings = diskWith({ scenario: loaded(GREETINGS).scenario, record: 'a.recording' });
    const { act, wait } = open(GREETINGS, { recordings });
    act({ kind: 'play' });
    wait(2_400);
    expect(recordings.read('a.recording').ended.event).toBeGreaterThanOrEqual(8);
  });
});
