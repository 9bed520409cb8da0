/** The serializable state of a lesson, which the worker sends to the UI. */

import {
  actionForLetter,
  currentExercise,
  lessonPanel,
  nextActionFor,
  readOtherParts,
} from '../../../../player/lesson/lesson.ts';
import { findDestination, findPartToResume, locatePart } from '../../../../player/lesson/parts.ts';
import { explainsNext, type LessonProgress, stopBeingAnswered } from '../../../../player/lesson/progress.ts';
import { LETTERS } from '../../../../sim/recording/recording.ts';
import { scoreAnswers, summarizeWork } from '../../../grading/grade-answers.ts';

export function toLessonView(progress: LessonProgress) {
  const { lesson, state, from, goal, trying } = progress;
  const { id, stops, details, exercise } = lesson;
  const answered = stopBeingAnswered(progress);
  // The question stays visible while the run plays to its answer.
  const stop = answered ?? state.stop;
  const { title, paragraphs, code, question } = lessonPanel(lesson, { ...state, stop });
  const panel = currentExercise(lesson, state);
  const others = readOtherParts(lesson, state);
  const { answers, answered: answeredInAll, tries } = summarizeWork([{ lesson, work: state.work }, ...others]);
  return {
    id,
    otherIds: others.map((part) => part.lesson.id),
    stop,
    stops: stops.length,
    part: locatePart(lesson),
    hasExercise: exercise !== null,
    heading: title,
    paragraphs,
    code,
    question,
    /** The choices whose letters appear in the picture. */
    choices: state.isOver || answered !== null ? [] : (question?.choices ?? []),
    letters: [...LETTERS].flatMap((letter) => {
      const step = actionForLetter(lesson, state, letter);
      return step === null ? [] : { letter, step };
    }),
    inspects: stops[stop].panel === 'inspector' && from === null,
    isOnTheWay: answered !== null,
    isOver: state.isOver,
    explains: explainsNext(progress),
    nextAction: nextActionFor(lesson, state),
    exercise: panel && exercise && { ...panel, scenario: exercise.scenario, set: exercise.set ?? [], goal, trying },
    next: details.next ?? null,
    destination: findDestination(lesson, state),
    partToResume: findPartToResume(lesson, state),
    leaves: state.leaves,
    restarts: state.restarts ?? 0,
    work: state.work,
    /** These three count all parts. */
    answered: answeredInAll,
    tries,
    score: scoreAnswers(answers),
  };
}

export type LessonView = ReturnType<typeof toLessonView>;
export type ExerciseView = NonNullable<LessonView['exercise']>;
