import { expect, test } from 'vitest';
import { findAssignedLesson, titleOf } from '../../../sim/lesson/assignments.ts';
import { createLesson } from '../../../sim/lesson/lesson.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { draft, writeCourse } from '../../support/cli/small-course.ts';

const read = await writeCourse(temporaryFolder(), { plain: draft('{}', '  []\n').replace('lesson:\n  {}\n', '') });
const [plain, first, second] = ['plain', 'lessons/first', 'lessons/second'].map(read);

test("a submission belongs to the teacher's lesson with its questions, or else its steps, or else its title", () => {
  const exercise = { ...createLesson(second, '').exercise, seeds: [2] };
  const sameSteps = { ...second, lesson: { ...second.lesson, exercise, title: 'Other' } } as Recording;
  const among = (...lessons: Recording[]) => findAssignedLesson(second, { areNamed: true, lessons, scenarios: [] });
  expect(among(first, sameSteps, second)).toBe(second);
  expect(among(first, sameSteps)).toBe(sameSteps);
  expect(among(plain, first)).toBe(first);
  expect(among(plain)).toBeUndefined();
});

test('a scenario that cannot be parsed has the name of its file as its title', () => {
  expect(titleOf({ scenario: { file: 'a/b.yaml', text: 'title: [' }, seed: null, overrides: [] })).toBe('b.yaml');
});
