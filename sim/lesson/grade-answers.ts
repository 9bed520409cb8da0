/** Grades a student's answers. The lesson must be the teacher's, not the copy in the submission. */

import type { Bookmark } from '../recording/recording.ts';
import type { Exercise } from './course.ts';
import { exercisePanel } from './exercise.ts';
import type { Lesson } from './lesson.ts';
import type { SettingValues, StudentProgress } from './progress.ts';
import { choiceText, listChoices, presentQuestion } from './question.ts';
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
}

/** One for each question that has choices. */
export function gradeAnswers({ stops }: Lesson, { answers }: StudentProgress): readonly GradedAnswer[] {
  return stops.flatMap((bookmark, stop) => {
    if (bookmark.ask === null || bookmark.choices === null) return [];
    const chosen = possibleChoices(bookmark, answers[stop] ?? []);
    const isRight = presentQuestion(bookmark, chosen)?.feedback?.kind === 'right';
    const grade = chosen.length === 0 ? 'none' : !isRight ? 'wrong' : chosen.length === 1 ? 'first try' : 'second try';
    const right = listChoices(bookmark.choices)
      .filter((choice) => choice.right)
      .map(choiceText);
    const offered = presentQuestion(bookmark, [])?.choices ?? [];
    const choices = offered.map(({ letter, text }) => ({ letter, text, isRight: right.includes(text) }));
    return { stop, grade, chosen, question: bookmark.ask, choices };
  });
}

/** The choices up to the first one that no UI would have accepted. */
function possibleChoices(bookmark: Bookmark, given: readonly string[]): readonly string[] {
  const end = given.findIndex((choice, index) => {
    const question = presentQuestion(bookmark, given.slice(0, index));
    return !question?.isOpen || !question.choices.some(({ text, mark }) => text === choice && mark === null);
  });
  return end < 0 ? given : given.slice(0, end);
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
    stops.map(({ choices }) => listChoices(choices).flatMap((c) => (c.right ? choiceText(c) : []))),
  exercise: ({ exercise: e }) =>
    e && [scenarioContent(e.scenario), e.seeds, e.atMost, e.change.map(({ label, ...rest }) => rest)],
};

/** The parts that affect grades and differ between two lessons. */
export function compareLessons(a: Lesson, b: Lesson): readonly string[] {
  return Object.keys(GRADED_PARTS).filter(
    (part) => JSON.stringify(GRADED_PARTS[part](a)) !== JSON.stringify(GRADED_PARTS[part](b)),
  );
}
