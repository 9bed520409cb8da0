import { describe, expect, test } from 'vitest';
import { NO_PROGRESS } from '../../../../sim/recording/lesson/progress.ts';
import {
  hasTasks,
  openingProgress,
  studentEntries,
  submittedBranch,
  withSubmission,
} from '../../../../sim/recording/lesson/submission.ts';
import type { Recording } from '../../../../sim/recording/recording.ts';
import { draftOf, EXERCISE, NOTE, PEERS, THINK } from '../../../support/sim/small-lessons.ts';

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
