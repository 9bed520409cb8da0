import { expect, it } from 'vitest';
import { gradeAnswers } from '../../../sim/lesson/grade-answers.ts';
import { NO_PROGRESS } from '../../../sim/lesson/progress.ts';
import { lessonNamed } from '../../support/sim/course.ts';

const NAME = '03-two-neighbours-crash';

it.each([
  [[], 'none'],
  [['42'], 'first try'],
  [['26', '42'], 'second try'],
  [['26'], 'wrong'],
  [['26', '34', '42'], 'wrong'],
  [['no choice', '42'], 'none'],
])('the choices %j are marked %s', (chosen, mark) => {
  expect(gradeAnswers(lessonNamed(NAME), { ...NO_PROGRESS, answers: { 1: chosen } })[1].grade).toBe(mark);
});
