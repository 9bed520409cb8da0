import type { PageState } from '../worker/page-state.ts';

/** In a demonstration or a lecture, the arrows and the main buttons move by steps, and not by events. */
export function isPresenting({ isDemonstration, lecture, lesson }: PageState): boolean {
  return lesson === null && (isDemonstration || lecture !== null);
}
