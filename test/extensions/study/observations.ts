/** Outcomes of runs, and runs with a known answer. */

import type { RunObservation } from '../../../extensions/study/statistics.ts';
import { Stream } from '../../../sim/random/stream.ts';

export const ofValues = (values: readonly (number | null)[]): readonly RunObservation[] =>
  values.map((value) => ({ value, trials: null, isUnended: false }));

export const ofShares = (values: readonly number[], trials: number): readonly RunObservation[] =>
  values.map((value) => ({ value, trials, isUnended: false }));

/** A time that did not end. */
export const never = (soFar: number | null = null): RunObservation => ({ value: soFar, trials: null, isUnended: true });

/** The mean waiting time in a queue with one server (M/M/1) that is half of the time busy: 1 on average. */
export function waitsOf(seed: number, customers: number, serviceMean = 1): number {
  const random = new Stream(seed);
  // The first customer meets the queue as it usually is, so there is no warm-up.
  let wait = random.chance(0.5) ? random.exponential(2) : 0;
  let sum = 0;
  for (let customer = 0; customer < customers; customer++) {
    sum += wait;
    wait = Math.max(0, wait + random.exponential(serviceMean) - random.exponential(2));
  }
  return sum / customers;
}
