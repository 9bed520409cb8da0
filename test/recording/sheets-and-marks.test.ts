/** What a student hands in, how it is marked, and how the runs of an exercise are judged. */
import { describe, expect, test } from 'vitest';
import {
  describeGoal,
  type FullExercise,
  runAttempt,
  runAttemptToEnd,
  validateExercise,
} from '../../sim/lesson/exercise-runs.ts';
import { areValuesAllowed, compareLessons, gradeAnswers } from '../../sim/lesson/grade-answers.ts';
import { NO_PROGRESS } from '../../sim/lesson/progress.ts';
import {
  hasTasks,
  openingProgress,
  studentEntries,
  submittedBranch,
  withSubmission,
} from '../../sim/lesson/submission.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { ask, clerks, does, script } from '../support/systems/clerks.ts';
import { draftOf, EXERCISE, LIST, lessonWith, NOTE, PEERS, THINK, TWO } from './small-lessons.ts';

describe('marks', () => {
  test.each([
    [[], 'none', []],
    [['b'], 'first try', ['b']],
    [['a', 'b'], 'second try', ['a', 'b']],
    [['a'], 'wrong', ['a']],
    [['a', 'c', 'b'], 'wrong', ['a', 'c']],
    [['a', 'a', 'b'], 'wrong', ['a']],
    [['b', 'a'], 'first try', ['b']],
    [['z', 'b'], 'none', []],
  ])('the answers %j are marked as %s', (given, mark, chosen) => {
    const lesson = lessonWith([NOTE, THINK, PEERS, PEERS.replace('ask: Who?,', ''), TWO]);
    expect(gradeAnswers(lesson, { ...NO_PROGRESS, answers: { 2: given } })).toEqual([
      { stop: 2, grade: mark, chosen },
      { stop: 4, grade: 'none', chosen: [] },
    ]);
  });

  test.each([
    [{ size: 3, on: false }, true],
    [{ size: 3, on: true }, false],
    [{ size: 4, on: false }, false],
    [{ size: 2 }, false],
    [{ size: 2, on: false, other: 1 }, false],
  ])('the values %j are allowed: %s', (values, expected) => {
    expect(areValuesAllowed(lessonWith([NOTE], `{ ${EXERCISE} }`).exercise!, values)).toBe(expected);
  });

  test.each([
    ['What?', 'How?', ['questions']],
    ['green', 'blue', ['questions']],
    ['right: b', 'right: c', ['right answers']],
    ['text: red', 'text: pink', ['questions', 'right answers']],
    ['7, 8', '7', ['exercise']],
    ['atMost: 1', 'atMost: 2', ['exercise']],
    ['1, 2, 3', '1, 2', ['exercise']],
    [EXERCISE, '', ['exercise']],
    ['a, b, c, d', 'd, c, b, a', []],
    ['switch', 'lever', []],
    ['Too cold.', 'No.', []],
  ])('a copy of the lesson with change %# differs in some parts', (from, to, parts) => {
    const copy = lessonWith([LIST.replace(from, to), PEERS.replace(from, to)], `{ ${EXERCISE.replace(from, to)} }`);
    expect(compareLessons(lessonWith([LIST, PEERS], `{ ${EXERCISE} }`), copy)).toEqual(parts);
  });
});

describe('a sheet', () => {
  const injection = (label: string, digit: string) =>
    `{ inject: ${label}, action: '{"kind":"join","count":1}', fingerprint: '${digit.repeat(16)}' }`;
  const recording = (...moments: readonly string[]) => draftOf(`lesson: { title: T }\nmoments: [ ${moments} ]`);
  const GIVEN = injection('given', 'a');
  const lesson = recording(GIVEN, PEERS);
  const changed: Recording = {
    ...recording(GIVEN, PEERS, injection('Peers', 'b'), '{ bookmark: mine }'),
    ended: { event: 9, us: 9, how: 'stopped', fingerprint: 'c'.repeat(16) },
    trail: { every: 4, checks: ['abc'] },
  };
  const cover = { name: 'Ana', notes: 'Hard.', challenge: 'One' };
  const work = { ...NO_PROGRESS, isDone: true };
  const branch = { ended: changed.ended, moments: changed.moments.toSpliced(1, 1), trail: changed.trail };
  const sheet = withSubmission(lesson, changed, cover, work);

  test('has tasks if there are choices or an exercise', () => {
    const exercise = draftOf(`lesson: { ${EXERCISE} }\nmoments: []`);
    expect([lesson, exercise, recording(NOTE, THINK)].map(hasTasks)).toEqual([true, true, false]);
  });

  test('without tasks is the run of the student, with a cover', () => {
    const plain = recording(NOTE);
    expect(withSubmission(plain, null, cover, work)).toEqual({ ...plain, sheet: cover });
    expect(withSubmission(plain, changed, cover, work)).toEqual({ ...changed, sheet: cover });
    expect(studentEntries(plain)).toEqual(plain.moments);
  });

  test('of a lesson keeps the run of the lesson, and has the branch without the stops', () => {
    expect(sheet).toEqual({ ...lesson, sheet: { ...cover, work, branch } });
    expect(withSubmission(lesson, null, cover, work).sheet).toStrictEqual({ ...cover, work });
  });

  test('keeps its branch when it is handed in again', () => {
    expect(withSubmission(sheet, null, cover, NO_PROGRESS).sheet?.branch).toEqual(branch);
  });

  test('gives its branch as a recording that is no lesson', () => {
    const { lesson: _, ...rest } = lesson;
    expect(submittedBranch(sheet)).toEqual({ ...rest, ...branch, sheet: { name: 'Ana', notes: 'Hard.' } });
    expect([submittedBranch(lesson), submittedBranch({ ...lesson, sheet: cover })]).toEqual([null, null]);
  });

  test('tells the changes of the student from those of the teacher', () => {
    expect(studentEntries(sheet)).toEqual(changed.moments.slice(2));
    expect(studentEntries(lesson)).toEqual([]);
  });

  test('shows the work of the student, never that of the reader', () => {
    const own = { ...NO_PROGRESS, answers: { 1: ['b'] } };
    expect([lesson, sheet, { ...lesson, sheet: cover }].map((each) => openingProgress(each, own))).toEqual([
      own,
      work,
      NO_PROGRESS,
    ]);
  });
});

describe('the runs of an exercise', () => {
  const exercise = (lines: string, more: Partial<FullExercise> = {}): FullExercise => ({
    task: '',
    change: [{ key: 'nodes', values: [2, 3] }],
    seeds: [4],
    scenario: `system: clerks\nduration: 10s\n${lines}`,
    ...more,
  });
  const GOAL = 'expect: [ asks: 1, open: always ]\n';
  const CALL = '{ at: 1s, call: { node: 1, message: hello, timeout: 1s } }';

  test.each([
    ['pass with the first finding', GOAL + script(ask('1s'), CALL), {}, true, 'asks: 1', 2],
    [
      'fail with the first that is missed',
      GOAL + script(ask('1s'), does('2s', 'close')),
      {},
      false,
      'open: false at 2s: closed at 2s',
      0,
    ],
    ['fail if undecided', 'expect: { asks correct: 100% }', {}, false, 'asks correct: no asks have ended', 0],
    ['pass without a goal', '', {}, true, '', 0],
    ['fail with a wrong value', GOAL, { nodes: 0 }, false, 'found 0, expected a number of at least 1', 0],
    ['fail if the system refuses to start', GOAL, { 'config.refuses': true }, false, 'the clerks stay at home', 0],
    ['fail if they break down', script(CALL, does('2s', 'faint')), {}, false, expect.stringContaining('faints'), 2],
  ])('%s', (_, lines, values, passed, finding, messages) => {
    expect(runAttemptToEnd(exercise(lines), values, clerks)).toEqual({
      values,
      runs: [{ seed: 4, passed, finding, messages }],
    });
  });

  test('pause after each 2,000 events, and after each run', () => {
    // Each question is two events.
    const busy = exercise('workload: { ask: { every: 8ms, takes: 1ms } }', { seeds: [1, 2] });
    expect([...runAttempt(busy, {}, clerks)]).toEqual([0, 1, 1, 2]);
  });

  test('have a goal in words, unless the scenario is wrong', () => {
    expect(describeGoal(exercise(GOAL), clerks)).toEqual(['asks: exactly 1', 'open: always']);
    expect(describeGoal(exercise(`${GOAL}check: 0`), clerks)).toEqual([]);
  });

  test('have a mistake in the scenario, in a key, in a value, or in the missing goal', () => {
    const at = (...path: readonly PropertyKey[]) => ['lesson', 'exercise', ...path];
    const withSetting = (key: string, ...values: readonly number[]) =>
      validateExercise(exercise(GOAL, { change: [...exercise('').change, { key, values }] }), clerks);
    const what = 'found 0, expected a number of at least 1';
    expect(validateExercise(exercise(GOAL), clerks)).toBeNull();
    expect(validateExercise(exercise('nodes: 0'), clerks)).toEqual({
      path: at('scenario'),
      what: `nodes: ${what}`,
      inside: { line: 3, column: 8 },
    });
    expect(withSetting('nodes', 1, 0, -1)).toEqual({ path: at('change', 1, 'values', 1), what });
    expect(withSetting('nodes', 0, -1)).toEqual({ path: at('change', 1, 'key'), what });
    expect(validateExercise(exercise(''), clerks)).toEqual({
      path: at('scenario'),
      what: 'expected a scenario with `expect`, which is the goal',
    });
  });
});
