/**
 * Writes the progress in all lessons. It stands apart from the reader,
 * `sim/recording/lesson/progress.ts`, so that the web UI needs no zod for it.
 */
import { explainUnreadable, FORMATS } from '../../sim/base/formats.ts';
import type { StudentProgress } from '../../sim/recording/lesson/progress.ts';

/**
 * The text to store for all lessons, with new progress in one.
 * @throws Error if a later version has stored `kept`, which must not be overwritten.
 */
export function serializeProgress(kept: { readonly format?: unknown }, id: string, progress: StudentProgress): string {
  const problem = explainUnreadable('saved progress', kept.format);
  if (problem !== null) throw new Error(problem);
  return JSON.stringify({ ...kept, format: FORMATS['saved progress'], [id]: progress });
}

/**
 * Applies what one window has done to the stored progress, which another window may have changed.
 * @param before what this window had when it opened, or saved last.
 */
export function mergeProgress(stored: StudentProgress, before: StudentProgress, now: StudentProgress): StudentProgress {
  if (hasStartedAgain(before, now)) return now;
  // The other window has started again, perhaps for another student.
  if (hasLess(stored, before)) return stored;
  if (includes(now, stored)) return now;
  // Typed answers for two seeds cannot stand together.
  if (stored.seed !== now.seed) return stored;
  // If both windows have answered a question, the answer that was stored first counts.
  const added = Object.entries(now.answers).filter(([stop, given]) => startsWith(given, stored.answers[stop] ?? []));
  return {
    ...now,
    answers: { ...stored.answers, ...Object.fromEntries(added) },
    tries: [...stored.tries, ...now.tries.slice(before.tries.length)],
    isDone: stored.isDone || now.isDone,
  };
}

/** Progress only grows, unless the student starts again. */
export const hasStartedAgain = (before: StudentProgress, now: StudentProgress): boolean =>
  now.seed !== before.seed || !includes(now, before);

/** Two windows may give different answers, but only "Start again" removes one. */
const hasLess = (now: StudentProgress, before: StudentProgress): boolean =>
  now.tries.length < before.tries.length || Object.keys(before.answers).some((stop) => !(stop in now.answers));

const startsWith = (list: readonly unknown[], start: readonly unknown[]): boolean =>
  JSON.stringify(list.slice(0, start.length)) === JSON.stringify(start);

/** Whether one progress has all that the student has done in another. */
function includes(whole: StudentProgress, part: StudentProgress): boolean {
  const listValues = ({ tries }: StudentProgress) => tries.map(({ values }) => values);
  return (
    (whole.isDone || !part.isDone) &&
    startsWith(listValues(whole), listValues(part)) &&
    Object.entries(part.answers).every(([stop, given]) => startsWith(whole.answers[stop] ?? [], given))
  );
}
