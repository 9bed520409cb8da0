/** Writes the progress in all lessons. Apart from `progress.ts`, so that pages need no zod for it. */
import { explainUnreadable, FORMATS } from '../base/formats.ts';
import type { StudentProgress } from './progress.ts';

/**
 * The text to store for all lessons, with new progress in one.
 * @throws Error if a later version has stored `kept`, which must not be overwritten.
 */
export function serializeProgress(kept: { readonly format?: unknown }, id: string, progress: StudentProgress): string {
  const problem = explainUnreadable('saved progress', kept.format);
  if (problem !== null) throw new Error(problem);
  return JSON.stringify({ ...kept, format: FORMATS['saved progress'], [id]: progress });
}
