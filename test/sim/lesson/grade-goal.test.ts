import { expect, test } from 'vitest';
import type { System } from '../../../sim/index.ts';
import type { FullExercise } from '../../../sim/lesson/exercise-runs.ts';
import { gradeExercise } from '../../../sim/lesson/grade-goal.ts';
import { createLesson } from '../../../sim/lesson/lesson.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { withShell } from '../../support/cli/outside.ts';
import { writeCourse } from '../../support/cli/small-course.ts';
import { systems } from '../../support/systems/greeters.ts';

const folder = temporaryFolder();
const second = (await writeCourse(folder))('lessons/second');

test('an exercise counts the tries up to the first that passes, and names each untruth once', async () => {
  const claim = (patience: string, passed: boolean) => ({
    values: { 'config.patience': patience, nodes: 2 },
    runs: [{ seed: 1, passed, finding: '', messages: 0 }],
  });
  const [exercise, system] = [createLesson(second, '').exercise as FullExercise, systems.get('greeters') as System];
  const goalOf = async (...claims: ReturnType<typeof claim>[]) =>
    (await withShell((shell) => gradeExercise(exercise, claims, system, new Map(), shell))).result;
  expect(await goalOf()).toEqual({ result: 'not tried', attempts: 0, values: [], falseClaims: [] });
  expect(await goalOf(claim('1ms', true), claim('5ms', true), claim('1s', false), claim('9s', true))).toEqual({
    result: 'reached',
    attempts: 3,
    values: ['config.patience=1s'],
    falseClaims: ['it says that a try reached the goal, but that try fails'],
  });
});
