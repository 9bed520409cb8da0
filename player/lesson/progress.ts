/**
 * The student's progress in a lesson. The rules are in `lesson.ts`; this file adds the
 * trip, during which the run plays from one stop to the next.
 */
import type { Address, World } from '../../sim/index.ts';
import type { StudentProgress } from '../../sim/recording/lesson/progress.ts';
import type { HiddenPart } from '../../sim/recording/recording.ts';
import {
  hiddenAt,
  initialLessonState,
  isRestartElsewhere,
  type Lesson,
  type LessonAction,
  type LessonState,
  lessonReducer,
  nextActionFor,
  refusalReason,
} from './lesson.ts';

export interface LessonProgress {
  readonly lesson: Lesson;
  readonly state: LessonState;
  /** During a trip: the stop that it started at (when the lesson opens, its target). Else null. */
  readonly from: number | null;
  /** What the last stop opened: a new object at each arrival. Null before the first. */
  readonly opened: OpenedPanel | null;
  /** The expectations that the exercise must meet, in words. */
  readonly goal: readonly string[];
  /** While an attempt at the exercise runs: the number of seeds that are done. */
  readonly trying: number | null;
}

export interface OpenedPanel {
  /** The name of a panel, or null for the picture. */
  readonly panel: string | null;
}

/** The result of a user's step in the lesson. */
export interface LessonTransition {
  readonly progress: LessonProgress;
  /** The run goes to this stop; `plays` if the part in between is played. */
  readonly target?: { readonly stop: number; readonly plays: boolean };
  /** The exercise must be run with the values of the state. */
  readonly startsAttempt?: true;
  /** "Why?" opens. */
  readonly explains?: true;
  readonly notice?: string;
}

/** Starts with a trip to the first stop, or to the one where the student left off. */
export function initialProgress(lesson: Lesson, work?: StudentProgress, goal: readonly string[] = []): LessonProgress {
  const state = initialLessonState(lesson, work);
  return { lesson, state, from: state.stop, opened: null, goal, trying: null };
}

/**
 * During a trip to the next stop, the run reveals the answer to the question of the previous one.
 * @returns that previous stop; null at all other times.
 */
export function stopBeingAnswered({ from, state }: LessonProgress): number | null {
  return from === state.stop - 1 && !state.isOver ? from : null;
}

/** An explanation replaces the note, so it opens only when the student continues from that stop. */
export const explainsNext = ({ from, opened, state }: LessonProgress): boolean =>
  from === null && opened?.panel === 'why' && !state.isOver;

/** What the picture hides now. A trip reveals the answer, but keeps the point of view. */
export function hiddenParts(progress: LessonProgress): readonly HiddenPart[] {
  const hidden = hiddenAt(progress.lesson, progress.state);
  return stopBeingAnswered(progress) === null ? hidden : hidden.filter((part) => part === 'unknown');
}

/** The process from whose point of view a stop is shown, or null. */
export function findViewer({ lesson, state }: LessonProgress, world: World, stop = state.stop): Address | null {
  const name = lesson.stops[stop].look ?? null;
  return name === null ? null : (world.named(name)?.address ?? null);
}

export function advanceLesson(at: LessonProgress, action: LessonAction): LessonTransition {
  const { lesson, state: before } = at;
  const { kind } = action;
  const isOnTheWay = stopBeingAnswered(at) !== null;
  // "Next" during a trip skips the rest of it.
  if (kind === 'next' && isOnTheWay) return { progress: at, target: { stop: before.stop, plays: false } };
  if (kind === 'choose' && isOnTheWay) return { progress: at };
  if (at.trying !== null && (kind === 'next' || kind === 'set' || kind === 'again')) return { progress: at };
  const notice = refusalReason(lesson, before, action);
  if (notice !== null) return { progress: at, notice };
  if (kind === 'next' && explainsNext(at)) return { progress: { ...at, opened: { panel: null } }, explains: true };
  if (kind === 'next' && nextActionFor(lesson, before) === 'an attempt')
    return { progress: { ...at, trying: 0 }, startsAttempt: true };
  const state = lessonReducer(lesson, before, action);
  const isRestart = isRestartElsewhere(lesson, before, action);
  const progress = { ...at, state, trying: kind === 'tried' || isRestart ? null : at.trying };
  if (state.stop === before.stop && kind !== 'goTo' && !isRestart) return { progress };
  const plays = kind === 'next';
  return { progress: { ...progress, from: plays ? before.stop : state.stop }, target: { stop: state.stop, plays } };
}
