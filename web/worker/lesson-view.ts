/** A lesson as plain data, which the worker sends to the page. */
import { explainsNext, type LessonProgress, stopBeingAnswered } from '../../session/lesson/progress.ts';
import { actionForLetter, currentExercise, lessonPanel, nextActionFor } from '../../sim/lesson/lesson.ts';
import { LETTERS } from '../../sim/recording/recording.ts';

export function toLessonView(progress: LessonProgress) {
  const { lesson, state, from, goal, trying, agreed } = progress;
  const { id, stops, details, exercise } = lesson;
  const answered = stopBeingAnswered(progress);
  // While the run shows the answer, the question stays on the page.
  const stop = answered ?? state.stop;
  const { title, paragraphs, question } = lessonPanel(lesson, { ...state, stop });
  const panel = currentExercise(lesson, state);
  return {
    id,
    stop,
    stops: stops.length,
    part: details.part ?? null,
    hasExercise: exercise !== null,
    heading: title,
    paragraphs,
    question,
    /** Those that have their letters in the picture. */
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
    exercise: panel && exercise && { ...panel, scenario: exercise.scenario, goal, trying },
    next: details.next ?? null,
    leaves: state.leaves,
    work: state.work,
    agreed,
  };
}

export type LessonView = ReturnType<typeof toLessonView>;
export type ExerciseView = NonNullable<LessonView['exercise']>;
