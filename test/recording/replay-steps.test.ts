/** Recording and replay, event by event, of a run with one step in each second. */
import { describe, expect, test } from 'vitest';
import { type Action, Simulation } from '../../sim/index.ts';
import { Highlights } from '../../sim/lesson/highlights.ts';
import { BranchRecorder } from '../../sim/recording/branch-recorder.ts';
import { ChecksumRecorder } from '../../sim/recording/checksums.ts';
import { BY_TIME, type Cue, canAdvanceTo, Recorder, recordAgain, recordRun } from '../../sim/recording/recorder.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { divergenceLines, Replay } from '../../sim/recording/replay.ts';
import { StepRecorder } from '../../sim/steps/recorder.ts';
import { textContextOf } from '../../sim/steps/text.ts';
import { originOf } from '../support/sim/recordings.ts';
import { ask, clerksPlan, does, script } from '../support/systems/clerks.ts';

const SECOND = 1_000_000;
const each = <T>(count: number, make: (number: number) => T) => Array.from({ length: count }, (_, i) => make(i + 1));

/** Events 1 and 2 are the starts. Event 3 is at 1s, and event 10 at 8s. */
const shouts = (count: number) => each(count, (second) => does(`${second}s`, 'shout'));
const PLAN = clerksPlan(script(...shouts(8)));
const ORIGIN = originOf('');
const END = { event: BY_TIME, us: 10 * SECOND };
const CRASH: Action = { kind: 'crash', who: [{ kind: 'name', name: '1' }], restartAfterUs: null, guard: false };

const mark = (event: number, us = 0, remark = {}): Cue => ({ event, us, remark: { title: 'Here', ...remark } });
const record = (cues: readonly Cue[] = [], plan = PLAN) => recordRun(plan, ORIGIN, cues, END, 'complete');
const spots = ({ moments, ended }: Recording) =>
  [...moments, ended].map(({ event, us }) => `${event} at ${us / SECOND}`);

describe('a recorder', () => {
  test.each([
    ['at the time of its event', mark(4), '4 at 2'],
    ['between two events', mark(4, 2.5 * SECOND), '4 at 2.5'],
    ['at its event, if its time would need another one', mark(4, 3 * SECOND), '4 at 2'],
    ['after all events of its time, if it has no event', mark(BY_TIME, 3 * SECOND), '5 at 3'],
    ['at the end, if the run has no such event', mark(99), '10 at 10'],
  ])('puts a bookmark %s', (_, cue, spot) => {
    expect(spots(record([cue]))).toEqual([spot, '10 at 10']);
  });

  test('puts a bookmark at time 0 before the events of that time', () => {
    expect(spots(record([mark(BY_TIME)], clerksPlan(script(does('0s', 'shout')))))[0]).toBe('2 at 0');
  });

  test('lets time pass only forward, and not to the next event', () => {
    const simulation = new Simulation(PLAN);
    simulation.runUntil(SECOND);
    const times = [SECOND, SECOND + 1, 2 * SECOND - 1, 2 * SECOND];
    expect(times.map((us) => canAdvanceTo(simulation, us))).toEqual([false, true, true, false]);
  });

  test('keeps all texts of a bookmark, and has defaults for them', () => {
    const texts = { note: 'A note.', ask: 'Who?', look: 'clerk-1', panel: 'log', hide: ['way'] };
    const [plain, full] = record([mark(4), mark(4, 0, texts)]).moments;
    const { fingerprint } = plain;
    const bookmark = { kind: 'bookmark', event: 4, us: 2 * SECOND, fingerprint, title: 'Here', choices: null };
    expect(plain).toStrictEqual({ ...bookmark, note: '', ask: null, look: null, panel: null });
    expect(full).toStrictEqual({ ...bookmark, ...texts });
  });

  test.each([{ look: 'nemo' }, { choices: [{ text: 'x' }, { peer: 'clerk-0' }, { peer: 'nemo' }] }])(
    'refuses a bookmark with an unknown process: %j',
    (texts) => {
      const message = 'bookmark "Here": no process has the name nemo then';
      const bookmark = { title: 'Here', ...texts };
      expect(() => record([mark(4, 0, texts)])).toThrow(
        expect.objectContaining({ message, process: 'nemo', bookmark }),
      );
    },
  );

  test('has checks for the starts, and plays no more than it is asked to', () => {
    const recorder = new Recorder(new Simulation(PLAN), ORIGIN);
    const before = recorder.recording('unfinished');
    expect([recorder.play(9 * SECOND, 3), recorder.play(4 * SECOND)]).toEqual([3, 1]);
    expect(recorder.inject(CRASH, 'crash')).toMatchObject({ label: 'crash', changed: 1 });
    expect([before.trail.checks.length, before.moments]).toEqual([2, []]);
    expect(recorder.recording('stopped').trail.checks).toHaveLength(6);
  });

  test('says that a run broke down, whatever it is told', () => {
    expect(record([], clerksPlan(script(does('1s', 'faint')))).ended.how).toBe('broken');
  });

  test('that follows a user refuses an event that the run does not have', () => {
    const recorder = new BranchRecorder(PLAN, ORIGIN);
    recorder.setTarget([], { event: 11, us: 0 });
    expect(() => recorder.play(99)).toThrow('the run has no event 11');
  });

  test('that follows a user counts the events on both sides of a cue, and lets no time pass before its event', () => {
    const recorder = new BranchRecorder(PLAN, ORIGIN);
    const cues = [mark(4)];
    recorder.setTarget(cues, { event: 9, us: 3.5 * SECOND });
    recorder.play(3);
    expect(spots(recorder.recording('stopped'))).toEqual(['4 at 2', '5 at 3']);
    expect(recorder.setTarget([{ event: 4, us: 0, inject: CRASH, label: '' }], { event: 9, us: 0 })).toBe(false);
    expect(recorder.setTarget([...cues, mark(4)], { event: 9, us: 0 })).toBe(false);
  });
});

describe('a run that is recorded again', () => {
  /** It has one more event, at 0.5s. */
  const other = clerksPlan(script(does('500ms', 'shout'), ...shouts(8)));
  const cues = [mark(4), { event: 6, us: 0, inject: CRASH, label: 'crash' }];
  const stopped = recordRun(PLAN, ORIGIN, cues, { event: 8, us: 0 }, 'stopped');

  test.each([
    [8, ['4 at 1', '6 at 3', '8 at 5']],
    [4, ['4 at 1', '7 at 4', '9 at 6']],
    [3, ['5 at 2', '7 at 4', '9 at 6']],
  ])('keeps event numbers up to %d, and times after it', (agreed, expected) => {
    expect(spots(recordAgain(stopped, other, '10', agreed))).toEqual(expected);
  });

  test('has the new version and the old lesson, and is complete if it was', () => {
    const again = recordAgain({ ...record(), lesson: { title: 'One' } }, other, '10', 99);
    expect(again).toMatchObject({ engine: '10', lesson: { title: 'One' }, ended: { event: 11, how: 'complete' } });
    expect(recordAgain(stopped, PLAN, stopped.engine, 99)).toStrictEqual(stopped);
  });
});

test('a trail keeps every second check when it is full', () => {
  const recorder = new ChecksumRecorder(4);
  const trails = each(9, (events) => {
    recorder.update({ events, fingerprint: `ffff00${events}` });
    return `${recorder.checksums.every}: ${recorder.checksums.checks.join(' ')}`;
  });
  expect(trails).toEqual([
    ...['1: 001', '1: 001 002', '1: 001 002 003'],
    ...['2: 002 004', '2: 002 004', '2: 002 004 006', '2: 002 004 006'],
    ...['4: 004 008', '4: 004 008'],
  ]);
});

describe('a replay', () => {
  const recording = record([{ event: 4, us: 0, inject: CRASH, label: 'crash' }, mark(6, 4.5 * SECOND)]);

  test('plays some events, up to an event, or to a bookmark', () => {
    const replay = new Replay(recording, PLAN);
    const place = (played: number) => [played, replay.simulation.nowUs / SECOND, replay.passed, replay.finished];
    expect(place(replay.play(1))).toEqual([1, 1, 0, false]);
    expect(place(replay.play(9, true, 5))).toEqual([2, 3, 1, false]);
    expect(place(replay.play(9, true))).toEqual([1, 4.5, 2, false]);
    expect(place(replay.play())).toEqual([4, 10, 2, true]);
    expect(replay.divergence).toBeNull();
  });

  function played(parts: Partial<Recording>, plan = PLAN) {
    const replay = new Replay({ ...recording, ...parts }, plan);
    return { count: replay.play(), replay };
  }

  /** Where it stopped, and its lines without fingerprints. */
  function told(parts: Partial<Recording>, plan = PLAN, engine = recording.engine): readonly string[] {
    const { count, replay } = played(parts, plan);
    const { divergence, simulation } = replay;
    const lines = divergenceLines(divergence!, replay.recording, engine, textContextOf(simulation));
    const plain = lines.map((line) => line.replace(/\b([0-9a-f]{16}|[0-9a-f]{3})\b(?=,|$| after)/g, '#'));
    return [`${divergence?.at} after ${count}`, ...plain];
  }

  const SAME = '  recorded by the same version, 9.0.0-test, so the run depends on more than the scenario and the seed';
  const { trail, moments, ended } = recording;
  const NO_TRAIL = { every: 1, checks: [] };
  const WRONG = '0'.repeat(16);

  test('names the event whose check differs, and goes no further', () => {
    expect(told({ trail: { every: 1, checks: trail.checks.with(4, '000') } })).toEqual([
      'trail after 2',
      '  up to event 4 both agree',
      '  event 5 is the first that differs: expected #, found #',
      '  found: event 5, at 3s (3000000 us): action',
      SAME,
    ]);
  });

  test('names the events since the last check, if the checks are further apart', () => {
    expect(told({ moments: [], trail: { every: 2, checks: [trail.checks[1], '000'] } })).toEqual([
      'trail after 1',
      '  up to event 2 both agree',
      '  the first event that differs is one of 3 to 4: expected # after the last of them, found #',
      '  found: event 3, at 1s (1000000 us): action',
      '    then event 4, at 2s (2000000 us): action',
      SAME,
    ]);
  });

  test('names four events at most', () => {
    expect(told({ moments: [], trail: NO_TRAIL })).toEqual([
      'end after 8',
      '  they differ from the beginning',
      '  the first event that differs is one of 1 to 10: expected # after the last of them, found #',
      '  found: event 1, at 0us (0 us): clerk-0 starts',
      '    then event 2, at 0us (0 us): clerk-1 starts',
      '    then event 3, at 1s (1000000 us): action',
      '    then event 4, at 2s (2000000 us): action',
      SAME,
    ]);
  });

  test('keeps 64 events at most', () => {
    const { replay } = played(
      { moments: [], trail: NO_TRAIL, ended: { ...ended, event: 70 } },
      clerksPlan('nodes: 70'),
    );
    expect(replay.divergence?.events.map(({ number }) => number)).toEqual(each(64, (number) => number));
  });

  test('counts from the last moment that was right', () => {
    const { replay } = played({ trail: NO_TRAIL, ended: { ...ended, fingerprint: WRONG } });
    expect(replay.divergence).toMatchObject({ agreed: 6, differs: 10, expected: WRONG, found: ended.fingerprint });
    expect(replay.divergence?.events.map(({ number }) => number)).toEqual([7, 8, 9, 10]);
  });

  test.each([
    [{ event: 4, us: 1 }, 'event 4 at 1 us', 'event 4 at 2000000 us'],
    [{ event: 1, us: 0 }, 'event 1 at 0 us', 'event 2 at 0 us'],
  ])('differs at a moment in another place: %j', (place, expected, found) => {
    const { replay } = played({ moments: [{ ...record([mark(place.event)]).moments[0], ...place }] });
    expect(replay.divergence).toMatchObject({ at: 'moment', expected, found, instead: null });
  });

  test('says that the run ends too early', () => {
    expect(told({ ended: { ...ended, event: 11 } })).toEqual([
      'end after 8',
      '  up to event 10 both agree',
      '  event 11 is the first that differs: expected an event, found the end',
      '  the run ends after event 10, the recorded one had 11 and more',
      SAME,
    ]);
  });

  test('does not blame the last event of a run that ends too early', () => {
    const lines = told({ trail: { every: 1, checks: trail.checks.slice(0, 9) }, ended: { ...ended, event: 12 } });
    expect(lines[2]).toBe(
      '  the first event that differs is one of 10 to 12: expected an event after the last of them, found the end',
    );
  });

  test('says why, if it broke down', () => {
    const { replay } = played({ trail: NO_TRAIL }, clerksPlan(script(does('1s', 'faint'))));
    expect(replay.divergence?.instead).toMatch(
      /^the run ends after event 3, the recorded one had 4 and more: .*faints/,
    );
  });

  test('says that a change cannot be made, and does not pass it', () => {
    const action = { kind: 'operation', name: 'dance', node: CRASH.who, arguments: {} } as const;
    const { replay } = played({ moments: [{ ...moments[0], kind: 'injection', label: 'dance', action }] });
    const instead = expect.stringMatching(/^"dance" cannot be done: ./);
    expect(replay.divergence).toMatchObject({ at: 'moment', expected: 'dance', found: 'an error', instead });
    expect(replay.passed).toBe(0);
  });

  test('says what was thrown in place of an event', () => {
    const replay = new Replay(recording, PLAN, {
      read(fact) {
        if (fact.what === 'script') throw new TypeError('a defect');
      },
    });
    expect(replay.play()).toBe(0);
    expect(replay.divergence).toMatchObject({
      expected: 'an event',
      found: 'an error',
      instead: 'TypeError: a defect',
    });
  });

  test('of an earlier version names what was corrected since', () => {
    const corrections = ['0.5.0', '0.6.0'].map((since) => ({ since, what: `the mistake of ${since}` }));
    const plan = { ...PLAN, system: { ...PLAN.system, corrections } };
    expect(told({ engine: '0.5.0', ended: { ...ended, event: 11 } }, plan, '0.7.0').slice(-2)).toEqual([
      '  recorded by version 0.5.0, this is 0.7.0',
      '  corrected in 0.6.0: the mistake of 0.6.0',
    ]);
  });
});

describe('highlights', () => {
  function of(lines: string) {
    const highlights = new Highlights();
    const simulation = new Simulation(clerksPlan(lines), { observer: new StepRecorder(highlights) });
    highlights.take();
    simulation.run();
    return highlights;
  }

  test('are actions, notes, changes of properties, and answers that are not good', () => {
    const entries = [ask('1s'), ask('2s', '1s', 'wrong'), does('4s', 'close'), does('5s', 'open'), does('6s', 'shout')];
    const { shown } = of(`expect: { open: always }\n${script(...entries)}`).take();
    expect(shown.filter(({ kind }) => kind !== 'fault').map(({ kind, us, bad }) => [kind, us / SECOND, bad])).toEqual([
      ['operation', 3, true],
      ['property', 4, true],
      ['property', 5, false],
      ['note', 6, false],
    ]);
  });

  test('say how much a fault changed', () => {
    const { shown } = of(script('{ at: 1s, crash: 1 }', '{ at: 2s, crash: 1 }')).take();
    expect(shown.map(({ kind, text, bad }) => [kind, / \(\d+ changed\)$/.exec(text)?.[0], bad])).toEqual([
      ['fault', ' (1 changed)', false],
      ['fault', undefined, false],
    ]);
  });

  test('keep the first few of each kind, count the others, and begin again', () => {
    const entries = each(5, (n) => [
      ...[does(`${n}s`, 'close'), does(`${n}.1s`, 'open'), does(`${n}.2s`, 'shout')],
      ask(`${n}.3s`, '1ms', 'wrong'),
    ]);
    const highlights = of(`expect: { open: always }\n${script(...entries.flat())}`);
    expect(highlights.take().more).toEqual({ fault: 12, property: 2, operation: 1, note: 1 });
    expect(highlights.take()).toEqual({ shown: [], more: { fault: 0, property: 0, operation: 0, note: 0 } });
  });
});
