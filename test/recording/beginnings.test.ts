/** Recordings at their very beginning, texts in quotes, and the first mistake of an exercise. */
import { expect, test } from 'vitest';
import { runAttemptToEnd, validateExercise } from '../../sim/lesson/exercise-runs.ts';
import { BranchRecorder } from '../../sim/recording/branch-recorder.ts';
import { recordRun } from '../../sim/recording/recorder.ts';
import { divergenceLines, Replay } from '../../sim/recording/replay.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { textContextOf } from '../../sim/steps/text.ts';
import { originOf } from '../support/sim/recordings.ts';
import { clerks, clerksPlan, does, script } from '../support/systems/clerks.ts';

const ORIGIN = originOf('');
const PLAN = clerksPlan(`nodes: 1\n${script(does('1s', 'shout'), does('2s', 'shout'))}`);
const recorded = () => recordRun(PLAN, ORIGIN, [], { event: 3, us: 0 }, 'stopped');

test('a recorder without an aim stays at the start', () => {
  const recorder = new BranchRecorder(PLAN, ORIGIN);
  expect(recorder.isAtTarget).toBe(true);
  recorder.play(9);
  expect(recorder.recording('stopped').ended).toMatchObject({ event: 1, us: 0 });
});

test('a recorder takes an earlier time for its event, as long as no time has passed', () => {
  const recorder = new BranchRecorder(PLAN, ORIGIN);
  recorder.setTarget([], { event: 2, us: 0 });
  recorder.play(1);
  expect([recorder.isAtTarget, recorder.setTarget([], { event: 2, us: 0 })]).toEqual([true, true]);
});

test.each([
  [0, '  they differ from the beginning', 1],
  [1, '  up to event 1 both agree', 2],
])('a replay whose check %d is wrong stops there', (index, line, events) => {
  const recording = recorded();
  const forged = { ...recording, trail: { every: 1, checks: recording.trail.checks.with(index, 'xxx') } };
  const replay = new Replay(forged, PLAN);
  replay.play();
  const lines = divergenceLines(replay.divergence!, forged, '1', textContextOf(replay.simulation));
  expect([lines[0], replay.simulation.events]).toEqual([line, events]);
});

test('a text that needs quotes stays in one line', () => {
  const text = ' \n \n';
  const long = 'word '.repeat(40).trim();
  const written = recordingText({ ...recorded(), overrides: [text, long] });
  expect(written).toContain(`  - "${long}"\n`);
});

const exercise = (lines: string, seeds: readonly number[]) => ({
  task: '',
  change: [],
  seeds,
  scenario: `system: clerks\nduration: 10s\n${lines}`,
});

test('a wrong first seed of an exercise stands at the start of its scenario', () => {
  expect(validateExercise(exercise('expect: { open: always }', [1.5, 2]), clerks)).toEqual({
    path: ['lesson', 'exercise', 'scenario'],
    what: 'seed: found 1.5, expected a whole number or a text',
    inside: { line: 1, column: 1 },
  });
});

test('a run of an exercise with several mistakes tells the first', () => {
  expect(runAttemptToEnd(exercise('nodes: 0\nstrict: 0', [1]), {}, clerks).runs).toEqual([
    { seed: 1, passed: false, finding: 'nodes: found 0, expected a number of at least 1', messages: 0 },
  ]);
});
