/** Lists the lessons in a folder: one line for each, and the command that starts the next one. */

import { basename } from 'node:path';
import { orNull } from '../../loader/process/errors.ts';
import { portableJoin } from '../../loader/process/paths.ts';
import { resolveUserPath } from '../../loader/process/user.ts';
import { listFolder } from '../../loader/read.ts';
import { loadRecording } from '../../loader/read-recording.ts';
import { createLesson } from '../../player/lesson/lesson.ts';
import { escapeLine, shellQuote } from '../../sim/base/escape.ts';
import { capitalize } from '../../sim/base/format.ts';
import { isLecture } from '../../sim/recording/lecture.ts';
import { arrangeCourse, type LessonDetails } from '../../sim/recording/lesson/course.ts';
import { parseHeader } from '../../sim/scenario/syntax/header.ts';
import type { Shell } from '../shell/shell.ts';
import { type Layout, table } from '../text/layout.ts';
import { loadProgress } from './progress.ts';

export interface ListedLesson {
  readonly file: string;
  /** The file name without its extension. */
  readonly name: string;
  readonly shows: string;
  readonly details: LessonDetails;
  /** Whether the user has finished it on this machine. */
  readonly isDone: boolean;
}

/** @param dir the parent of the folder `lessons`. */
export function listLessons(dir: string, env: Shell['env']): readonly ListedLesson[] {
  const folder = portableJoin(dir, 'lessons');
  return listFolder(resolveUserPath(folder, env), /\.recording$/).flatMap((name) => {
    const file = portableJoin(folder, name);
    const recording = orNull(() => loadRecording(file, env));
    if (recording === null || isLecture(recording)) return [];
    const lesson = createLesson(recording, '');
    if (lesson.stops.length === 0) return [];
    const shows = capitalize(parseHeader(recording.scenario.text).shows ?? '');
    const { isDone } = loadProgress(lesson, env);
    return [{ file, name: basename(name, '.recording'), shows, details: lesson.details, isDone }];
  });
}

/**
 * The course in order, then the other lessons. A lesson with several parts is listed by its first
 * unfinished part.
 */
export function orderLessons(lessons: readonly ListedLesson[]): { course: ListedLesson[]; extras: ListedLesson[] } {
  const { course, extras } = arrangeCourse(lessons);
  return { course: course.map((parts) => parts.find(({ isDone }) => !isDone) ?? parts[0]), extras };
}

export function lessonLines(
  lessons: readonly ListedLesson[],
  { palette, width }: Layout,
  program: string,
): readonly string[] {
  const { course, extras } = orderLessons(lessons);
  const all = [...course, ...extras];
  if (all.length === 0) return [];
  const rows = (some: readonly ListedLesson[]) =>
    some.map(({ name, shows, isDone }) => [`${escapeLine(name)}${isDone ? ' ✓' : ''}`, escapeLine(shows)]);
  const lines = (some: readonly ListedLesson[]) => table(rows(some), ['left', 'left'], 2, width);
  const next = all.find(({ isDone }) => !isDone) ?? all[0];
  const hasBoth = course.length > 0 && extras.length > 0;
  return [
    palette.heading('Lessons'),
    palette.dim(`  ${program} replay --lesson ${escapeLine(shellQuote(next.file))}`),
    ...(hasBoth ? [...lines(course), '', palette.heading('Extra lessons'), ...lines(extras)] : lines(all)),
    '',
  ];
}
