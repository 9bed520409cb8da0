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

/** @returns false if the browser refused it. */
export function saveWork(id: string, work: StudentProgress): boolean {
  try {
    const kept = loadWork();
    const merged = isProgress(kept[id]) ? mergeProgress(kept[id], saved.get(id) ?? work, work) : work;
    localStorage.setItem(KEY, serializeProgress(kept, id, merged));
    saved.set(id, work);
    return true;
  } catch {
    // A browser may forbid storage, as in a cross-site iframe. The lesson still works.
    return false;
  }
}

/** Passes on the progress that another tab stores for a lesson. @returns a function that stops it. */
export function followWork(id: string, listener: (work: StudentProgress) => void): () => void {
  const onStorage = ({ key }: StorageEvent) => {
    const work = loadWork()[id];
    if (key === KEY && isProgress(work)) listener(work);
  };
  addEventListener('storage', onStorage);
  return () => removeEventListener('storage', onStorage);
}

const isProgress = (work?: Partial<StudentProgress>): work is StudentProgress =>
  work?.answers != null && [work.tries, ...Object.values(work.answers)].every(Array.isArray);
