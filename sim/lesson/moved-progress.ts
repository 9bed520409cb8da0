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
  /** The questions that mean the same. */
  readonly questions: readonly MovedQuestion[];
  /** Whether the exercise has the same runs, settings and goal, so that attempts still count. */
  readonly keepsAttempts: boolean;
  /** Whether there is nothing new to answer or to solve, so that a finished lesson stays finished. */
  readonly isComplete: boolean;
}

interface MovedQuestion {
  /** The index of its step, before and now. */
  readonly steps: readonly [number, number];
  /** The new text of each choice that was reworded, by its old text. */
  readonly choices: Readonly<Record<string, string>>;
}

export function moveProgress({ answers, tries, isDone }: StudentProgress, move: ProgressMove): StudentProgress {
  const moved = move.questions.flatMap(({ steps: [before, now], choices }) => {
    const reworded = new Map(Object.entries(choices));
    return before in answers ? [[now, answers[before].map((text) => reworded.get(text) ?? text)] as const] : [];
  });
  return {
    answers: Object.fromEntries(moved),
    tries: move.keepsAttempts ? tries : [],
    isDone: isDone && move.isComplete,
  };
}
