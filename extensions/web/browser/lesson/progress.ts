/**
 * Stores the student's progress in all lessons in local storage, by lesson id. It is never
 * uploaded.
 */

import { mergeProgress, serializeProgress } from '../../../../player/lesson/stored-progress.ts';
import type { StudentProgress } from '../../../../sim/recording/lesson/progress.ts';

const KEY = 'peerscope.lessons';

/** Anything may be stored there: `parseProgress` checks it. */
export function loadWork(): Readonly<Record<string, Partial<StudentProgress> | undefined>> {
  try {
    return { ...JSON.parse(localStorage.getItem(KEY) ?? '{}') };
  } catch {
    return {};
  }
}

/** What this tab has saved last, by lesson id. */
const saved = new Map<string, StudentProgress>();

/** What the browser has refused to store, by lesson id. It lasts until the page is left. */
const refused = new Map<string, StudentProgress>();

/** The progress that a lesson opens with, so that a student loses none on the way to its next part. */
export const recallWork = () => ({ ...loadWork(), ...Object.fromEntries(refused) });

/** @returns false if the browser refused it. */
export function saveWork(id: string, work: StudentProgress): boolean {
  const stored = loadWork()[id];
  return store(id, work, isProgress(stored) ? mergeProgress(stored, saved.get(id) ?? work, work) : work);
}

/** Without an entry, the progress in an earlier form of the lesson would count again. So an empty one is stored. */
export function clearWork(id: string): void {
  const empty = { answers: {}, tries: [], isDone: false };
  store(id, empty, empty);
}

function store(id: string, work: StudentProgress, merged: StudentProgress): boolean {
  try {
    localStorage.setItem(KEY, serializeProgress(loadWork(), id, merged));
    saved.set(id, work);
    refused.delete(id);
    return true;
  } catch {
    // A browser may forbid storage, as in a cross-site iframe. The lesson still works.
    refused.set(id, work);
    return false;
  }
}

/** Calls the listener whenever another tab may have stored progress. */
export function watchWork(listener: () => void): void {
  addEventListener('storage', ({ key }) => key === KEY && listener());
  // A page that the browser's Back button restores has missed the events since.
  addEventListener('pageshow', ({ persisted }) => persisted && listener());
}

export const isProgress = (work?: Partial<StudentProgress>): work is StudentProgress =>
  work?.answers != null && [work.tries, ...Object.values(work.answers)].every(Array.isArray);
