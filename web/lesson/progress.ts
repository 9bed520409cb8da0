/** Keeps the reader's work on all lessons in the browser, by the lessons' ids. It never leaves the device. */
import type { StudentProgress } from '../../sim/lesson/progress.ts';

const KEY = 'peerscope.lessons';

/** Anything may be stored there: `parseProgress` checks it. */
export function loadWork(): Readonly<Record<string, Partial<StudentProgress> | undefined>> {
  try {
    return { ...JSON.parse(localStorage.getItem(KEY) ?? '{}') };
  } catch {
    return {};
  }
}

export function saveWork(id: string, work: StudentProgress): void {
  try {
    localStorage.setItem(KEY, JSON.stringify({ ...loadWork(), [id]: work }));
  } catch {
    // A browser may forbid it, as in a frame of another site. The lesson works all the same.
  }
}
