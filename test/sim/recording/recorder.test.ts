import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { ChecksumRecorder } from '../../../sim/recording/checksums.ts';
import { BY_TIME, canAdvanceTo, Recorder, recordAgain, recordRun } from '../../../sim/recording/recorder.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { clerksPlan, does, script } from '../../support/systems/clerks.ts';
import { CRASH, mark, ORIGIN, PLAN, record, SHOUTS } from './shouts.ts';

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
    expect(before.trail.checks.length).toBe(2);
    expect(before.moments).toEqual([]);
    expect(recorder.recording('stopped').trail.checks).toHaveLength(6);
  });

  test('says that a run violated the contract, whatever it is told', () => {
    expect(record([], clerksPlan(script(does('1s', 'faint')))).ended.how).toBe('broken');
  });
});

describe('a run that is recorded again', () => {
  /** It has one more event, at 0.5s. */
  const other = clerksPlan(script(does('500ms', 'shout'), ...SHOUTS));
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

test('when the list of checksums is full, every second one is kept', () => {
  const recorder = new ChecksumRecorder(4);
  const trails = indices(9).map((index) => {
    const events = index + 1;
    recorder.update({ events, fingerprint: `ffff00${events}` });
    return `${recorder.checksums.every}: ${recorder.checksums.checks.join(' ')}`;
  });
  expect(trails).toEqual([
    ...['1: 001', '1: 001 002', '1: 001 002 003'],
    ...['2: 002 004', '2: 002 004', '2: 002 004 006', '2: 002 004 006'],
    ...['4: 004 008', '4: 004 008'],
  ]);
});
