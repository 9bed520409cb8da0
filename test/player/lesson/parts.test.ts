/** The way through a lesson of three parts, and what another window does to it. */
import { expect, test } from 'vitest';
import { initialLessonState, type Lesson, type LessonAction, lessonReducer } from '../../../player/lesson/lesson.ts';
import { findDestination, locatePart } from '../../../player/lesson/parts.ts';
import { advanceLesson, initialProgress } from '../../../player/lesson/progress.ts';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { EXERCISE, lessonWith, NOTE, TWO, tryWith } from '../../support/sim/small-lessons.ts';

const ANSWERED = { ...NO_PROGRESS, answers: { 0: ['y'] } };
const PARTS = [
  lessonWith([TWO], '{ part: 1, next: { name: p2, title: Two } }'),
  lessonWith([NOTE], '{ part: 2, next: { name: p3, title: Three } }'),
  lessonWith([NOTE], `{ part: 3, ${EXERCISE} }`),
];

function openPart(number: number, isSubmission = false): Lesson {
  const all = PARTS.map((lesson, index) => {
    return { lesson, name: isSubmission ? null : `p${index + 1}`, recording: '', work: ANSWERED };
  });
  return { ...PARTS[number - 1], otherParts: all.toSpliced(number - 1, 1) };
}

test.each([
  [2, false, 'next', { name: 'p3', part: 3 }],
  [3, false, 'back', { name: 'p2', part: 2 }],
  [3, false, 'again', { name: 'p1', part: 1 }],
  [1, false, 'back', null],
  [2, true, 'next', { name: null, part: 3 }],
  [2, true, 'back', { name: null, part: 1 }],
  [2, true, 'again', null],
] as const)('from part %d (of a submission: %s), %s leads to %j', (number, isSubmission, kind, destination) => {
  const lesson = openPart(number, isSubmission);
  const state = lessonReducer(lesson, initialLessonState(lesson), { kind });
  expect(state.leaves > 0 ? findDestination(lesson, state) : null).toEqual(destination);
  expect(locatePart(lesson)).toEqual({ n: number, all: 3 });
});

const SOLVED = { ...NO_PROGRESS, tries: [tryWith({ size: 3 }, false)] };

test.each([
  ['starts this part again', SOLVED, { work: NO_PROGRESS }, true],
  ['clears the answers of another part', NO_PROGRESS, { work: NO_PROGRESS, id: PARTS[0].id }, true],
  ['only makes an attempt', NO_PROGRESS, { work: SOLVED }, false],
  ['only opens another part', NO_PROGRESS, { work: { ...ANSWERED, seed: 'a' }, id: PARTS[0].id }, false],
])('if another window %s, the values, the place and the running attempt are reset: %#', (_, work, stored, isReset) => {
  const actions: readonly LessonAction[] = [
    { kind: 'goTo', stop: 1 },
    { kind: 'set', key: 'size', value: 1 },
    { kind: 'next' },
    { kind: 'adopt', ...stored },
  ];
  const { state, trying } = actions.reduce(
    (progress, action) => advanceLesson(progress, action).progress,
    initialProgress(openPart(3), work),
  );
  expect([state.values.size, state.isOver, trying]).toEqual(isReset ? [2, false, null] : [1, true, 0]);
});
