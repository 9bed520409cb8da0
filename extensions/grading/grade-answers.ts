/** Grades a student's answers. The lesson must be the teacher's, not the copy in the submission. */

import { exercisePanel } from '../../player/lesson/exercise.ts';
import { findRightAnswer, type Lesson, type LessonPart, questionAt } from '../../player/lesson/lesson.ts';
import { partNumber } from '../../player/lesson/part-order.ts';
import { sumOf } from '../../sim/base/collections.ts';
import type { Exercise } from '../../sim/recording/lesson/course.ts';
import type { SettingValues, StudentProgress } from '../../sim/recording/lesson/progress.ts';
import {
  acceptAnswer,
  choiceText,
  isGraded,
  listChoices,
  type QuestionView,
} from '../../sim/recording/lesson/question.ts';
import type { Instance } from '../../sim/recording/lesson/typed-answer.ts';
import { scenarioContent } from './scenario-content.ts';

export type AnswerGrade = 'first try' | 'second try' | 'wrong' | 'none';

export interface GradedAnswer {
  /** The index of the step. */
  readonly stop: number;
  readonly grade: AnswerGrade;
  /** The choices that count, in order. */
  readonly chosen: readonly string[];
  readonly question: string;
  /** All its choices, with the letters that students see. */
  readonly choices: readonly { readonly letter: string; readonly text: string; readonly isRight: boolean }[];
  /** Only for a typed answer: the student's numbers, and the right answer for them. */
  readonly instance?: { readonly values: Instance['values']; readonly right: string };
}

/** One for each question that has choices or a typed answer. */
export function gradeAnswers(lesson: Lesson, work: StudentProgress): readonly GradedAnswer[] {
  return lesson.stops.flatMap((bookmark, stop) => {
    if (bookmark.ask === null || !isGraded(bookmark)) return [];
    const present = (given: readonly string[]) => questionAt(lesson, { ...work, answers: { [stop]: given } }, stop);
    const chosen = possibleAnswers(present, work.answers[stop] ?? []);
    const isRight = present(chosen)?.feedback?.kind === 'right';
    const grade = chosen.length === 0 ? 'none' : !isRight ? 'wrong' : chosen.length === 1 ? 'first try' : 'second try';
    const right = findRightAnswer(lesson, work, stop);
    const { choices: offered = [], typed } = present([]) ?? {};
    const choices = offered.map(({ letter, text }) => ({ letter, text, isRight: text === right }));
    const instance = typed && { values: typed.values, right: right ?? '' };
    return { stop, grade, chosen, question: bookmark.ask, choices, ...(instance && { instance }) };
  });
}

export type WorkedPart = Pick<LessonPart, 'lesson' | 'work'>;

/** What a student has done in all parts of a lesson. The answers are in the order of the parts. */
export function summarizeWork(parts: readonly WorkedPart[]) {
  const inOrder = parts.toSorted((a, b) => partNumber(a.lesson.details) - partNumber(b.lesson.details));
  const answers = inOrder.flatMap(({ lesson, work }) => gradeAnswers(lesson, work));
  return {
    answers,
    answered: answers.filter(({ grade }) => grade !== 'none').length,
    /** Null if no part has an exercise. */
    tries: parts.some(({ lesson }) => lesson.exercise !== null) ? sumOf(parts, ({ work }) => work.tries.length) : null,
  };
}

/** The answers up to the first one that no UI would have accepted. */
function possibleAnswers(present: (given: readonly string[]) => QuestionView | null, given: readonly string[]) {
  const end = given.findIndex((text, index) => {
    const question = present(given.slice(0, index));
    return question === null || acceptAnswer(question, text) === null;
  });
  return end < 0 ? given : given.slice(0, end);
}

export interface Score {
  /** Right at the first attempt. Guessing does not earn it. */
  readonly first: number;
  /** Right at the first or the second attempt. */
  readonly right: number;
  readonly all: number;
}

export function scoreAnswers(answers: readonly Pick<GradedAnswer, 'grade'>[]): Score {
  const count = (wanted: AnswerGrade) => answers.filter(({ grade }) => grade === wanted).length;
  return { first: count('first try'), right: count('first try') + count('second try'), all: answers.length };
}

/** Whether a UI would have run the exercise with these values. */
export function areValuesAllowed(exercise: Exercise, values: SettingValues): boolean {
  const { change } = exercise;
  return (
    Object.keys(values).length === change.length &&
    change.every((setting) => setting.values.includes(values[setting.key])) &&
    exercisePanel(exercise, values, []).exceeds === null
  );
}

const GRADED_PARTS: Readonly<Record<string, (lesson: Lesson) => unknown>> = {
  questions: ({ stops }) => stops.map(({ ask, choices }) => [ask, listChoices(choices).map(choiceText).sort()]),
  'right answers': ({ stops }) =>
    stops.map(({ choices, answer }) =>
      answer === undefined
        ? listChoices(choices).flatMap((c) => (c.right ? choiceText(c) : []))
        : { ...answer, scenario: scenarioContent(answer.scenario), because: undefined },
    ),
  exercise: ({ exercise: e }) =>
    e && [scenarioContent(e.scenario), e.set, e.seeds, e.atMost, e.change.map(({ label, ...rest }) => rest)],
};

/** The parts that affect grades and differ between two lessons. */
export function compareLessons(a: Lesson, b: Lesson): readonly string[] {
  return Object.keys(GRADED_PARTS).filter(
    (part) => JSON.stringify(GRADED_PARTS[part](a)) !== JSON.stringify(GRADED_PARTS[part](b)),
  );
}
