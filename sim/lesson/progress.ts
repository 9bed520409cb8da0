/** All that a reader has done in one lesson, as plain data. A screen keeps it on the reader's device. */
import { z } from 'zod';
import type { SettingValue } from './course.ts';

export interface StudentProgress {
  /** By the index of the stop: the texts of the reader's choices, in order. */
  readonly answers: Readonly<Record<string, readonly string[]>>;
  /** The tries at the exercise, in order. */
  readonly tries: readonly Attempt[];
  /** The reader has come to the end, answered each question that waits, and solved the exercise. */
  readonly isDone: boolean;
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
  /** What the run says about the goal, in a sentence. */
  readonly finding: string;
  /** How many were sent: the usual price of a repair. */
  readonly messages: number;
}

export const NO_PROGRESS: StudentProgress = { answers: {}, tries: [], isDone: false };

const seedRun = z.object({ seed: z.number(), passed: z.boolean(), finding: z.string(), messages: z.number() });
const values = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]));
export const zProgress = z.object({
  answers: z.record(z.string(), z.array(z.string())),
  tries: z.array(z.object({ values, runs: z.array(seedRun).min(1) })),
  isDone: z.boolean(),
});

/**
 * The work on one lesson.
 * @param kept what a device has: the work on all lessons, by their ids. Anything else counts as no work.
 */
export function parseProgress(kept: unknown, id: string): StudentProgress {
  return z.object({ [id]: zProgress }).safeParse(kept).data?.[id] ?? NO_PROGRESS;
}
