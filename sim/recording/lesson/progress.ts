/**
 * A student's progress in one lesson, as serializable data. A UI stores it on the student's device.
 */
import { z } from 'zod';
import { MOVES, type ProgressMove } from '../../migrations/moved-lessons.ts';
import type { SettingValue } from './course.ts';

export interface StudentProgress {
  /** By the index of the step: the texts of the student's choices or typed answers, in order. */
  readonly answers: Readonly<Record<string, readonly string[]>>;
  /** The attempts at the exercise, in order. */
  readonly tries: readonly Attempt[];
  /** The student has reached the end, answered each required question, and solved the exercise. */
  readonly isDone: boolean;
  /** The instances of typed questions are drawn from it. Missing in a lesson without any. */
  readonly seed?: string | undefined;
}

/** By the key in the scenario. */
export type SettingValues = Readonly<Record<string, SettingValue>>;

export interface Attempt {
  readonly values: SettingValues;
  /** One for each seed. */
  readonly runs: readonly SeedRun[];
}

export interface SeedRun {
  readonly seed: number;
  readonly passed: boolean;
  /** The result for the goal, in one sentence. */
  readonly finding: string;
  /** How many messages were sent: the usual cost of a fix. */
  readonly messages: number;
}

export const NO_PROGRESS: StudentProgress = { answers: {}, tries: [], isDone: false };

const seedRun = z.object({ seed: z.number(), passed: z.boolean(), finding: z.string(), messages: z.number() });
const values = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]));
export const zProgress = z.object({
  answers: z.record(z.string(), z.array(z.string())),
  tries: z.array(z.object({ values, runs: z.array(seedRun).min(1) })),
  isDone: z.boolean(),
  seed: z.string().optional(),
});

/**
 * The progress in one lesson; without any, what still counts of that in its earlier forms.
 * @param kept the stored progress in all lessons, by their ids. Invalid data counts as no progress.
 */
export function parseProgress(kept: unknown, id: string): StudentProgress {
  const own = z.object({ [id]: zProgress }).safeParse(kept).data?.[id];
  const move = MOVES[id];
  if (own !== undefined || move === undefined) return own ?? NO_PROGRESS;
  return moveProgress(parseProgress(kept, move.from), move);
}

function moveProgress({ answers, tries, isDone }: StudentProgress, move: ProgressMove): StudentProgress {
  const moved = move.steps
    .filter((step) => step in answers)
    .map((step) => {
      const reworded = new Map(Object.entries(move.reworded[step] ?? {}));
      return [move.renumbered?.[step] ?? step, answers[step].map((text) => reworded.get(text) ?? text)] as const;
    });
  return {
    answers: Object.fromEntries(moved),
    tries: move.keepsAttempts ? tries : [],
    isDone: isDone && move.isComplete,
  };
}
