/** Runs an attempt at an exercise in short slices, so that the UI stays responsive. */
import type { Attempt } from '../../sim/recording/lesson/progress.ts';
import type { Clock } from '../clock.ts';

export interface AttemptOptions {
  readonly clock: Clock;
  /** Gets the number of seeds that are done. */
  readonly onProgress: (runs: number) => void;
  readonly onEnd: (result: Attempt) => void;
  readonly fail: (error: unknown) => void;
}

/** @returns a function that cancels it. */
export function startAttempt(
  steps: Generator<number, Attempt>,
  { clock, onProgress: advanced, onEnd: ended, fail }: AttemptOptions,
): () => void {
  const slice = () => {
    try {
      const step = steps.next();
      if (step.done) return ended(step.value);
      advanced(step.value);
      cancel = clock.after(1, slice);
    } catch (error) {
      fail(error);
    }
  };
  let cancel = clock.after(1, slice);
  return () => cancel();
}
