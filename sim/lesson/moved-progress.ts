/**
 * Progress is stored under a lesson's id, which changes with the wording of its questions. For the
 * shipped lessons, `moved-lessons.ts` says what still counts after such a change. Whether two
 * questions mean the same is an author's decision, so nothing is matched automatically.
 */
import type { StudentProgress } from './progress.ts';

export interface ProgressMove {
  /** The name of the lesson's file, for people. */
  readonly lesson: string;
  /** The id of its earlier form. */
  readonly from: string;
  /** The indexes of the steps whose questions mean the same. */
  readonly steps: readonly number[];
  /** By step: the new text of each choice that was reworded, by its old text. */
  readonly reworded: Readonly<Partial<Record<number, Readonly<Record<string, string>>>>>;
  /** Whether the exercise has the same runs, settings and goal, so that attempts still count. */
  readonly keepsAttempts: boolean;
  /** Whether there is nothing new to answer or to solve, so that a finished lesson stays finished. */
  readonly isComplete: boolean;
}

export function moveProgress({ answers, tries, isDone }: StudentProgress, move: ProgressMove): StudentProgress {
  const moved = move.steps
    .filter((step) => step in answers)
    .map((step) => {
      const reworded = new Map(Object.entries(move.reworded[step] ?? {}));
      return [step, answers[step].map((text) => reworded.get(text) ?? text)] as const;
    });
  return {
    answers: Object.fromEntries(moved),
    tries: move.keepsAttempts ? tries : [],
    isDone: isDone && move.isComplete,
  };
}
