/**
 * A system without a judge. Its results have the verdict `correct` in data, because fingerprints,
 * JSON and expectations depend on that name. Texts for people say "not judged".
 */
import type { System } from './system.ts';
import type { Judgement } from './world.ts';

export const NOT_JUDGED = 'not judged';
export const NOT_JUDGED_MEANING = 'The system has no judge (test oracle), so the result was not checked.';

/** Has a mark, because the module of a user's own system may have another copy of this function. */
export const acceptAll = Object.assign((): Judgement => ({ verdict: 'correct' }), { acceptsAll: true });

export function hasJudge({ judge }: Pick<System, 'judge'>): boolean {
  return !('acceptsAll' in judge.verdict);
}

/** Whether an operation has this verdict only because nothing has checked its result. */
export function isUnjudged(system: Pick<System, 'judge'>, verdict: string | undefined): boolean {
  return verdict === NOT_JUDGED || (verdict === 'correct' && !hasJudge(system));
}

/** The name of a verdict for people. */
export function verdictText(system: Pick<System, 'judge'>, verdict: string): string {
  return isUnjudged(system, verdict) ? NOT_JUDGED : verdict;
}
