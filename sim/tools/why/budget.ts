/** How many events `why` may simulate, and how it plays a run within that budget. */

import { rethrowEngineBug } from '../../base/assert.ts';
import { ProgramError } from '../../contract/hosting.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { allLimits, type HasTime, OutOfTime } from '../runs/time-limit.ts';
import type { Pausable } from './question.ts';

/** The default budget: simulated events in all runs together. */
export const WHY_EVENTS = 3_000_000;
/** A stage of the search that could go on and on ends after about this many events, to leave budget for the others. */
export const MAX_STAGE_EVENTS = WHY_EVENTS / 6;
/** Events between two pauses, and at least between two checkpoints. They take a few milliseconds. */
export const SLICE = 250;

/** It has no limits until `start` is called. */
export type Budget = HasTime & { start(): void };

export function deferLimits(startLimits: () => readonly HasTime[]): Budget {
  let limits: readonly HasTime[] | undefined;
  const hasTime = allLimits(() => limits ?? []);
  return Object.assign(hasTime, { start: () => (limits ??= startLimits()) });
}

/** Pays for one slice of events, and gives the caller a turn. @throws OutOfTime */
export function* pause(hasTime: HasTime): Pausable<void> {
  if (!hasTime(SLICE)) throw new OutOfTime();
  yield;
}

/** Plays up to that time or that number of events. @throws OutOfTime */
export function* playWithin(hasTime: HasTime, run: Simulation, untilUs: number, events = Infinity): Pausable<void> {
  while (run.events < events && run.runUntil(untilUs, Math.min(SLICE, events - run.events)) === SLICE)
    yield* pause(hasTime);
}

/** A changed run may fail to start or to go on: its scenario may name a process that never joins in it. */
export function rethrowUnlessOfChange(error: unknown): void {
  rethrowEngineBug(error);
  if (error instanceof OutOfTime || error instanceof ProgramError) throw error;
}
