/**
 * The phase of periodic timers. All processes of a run start at time 0. If each then waits a whole
 * period, a fault meets the timers at the same point of their periods with every seed.
 */
import { z } from 'zod';
import type { Random } from '../../sim/protocol.ts';

export const zServerPhase = z
  .enum(['random', 'together'])
  .default('random')
  .describe('Whether the periodic timers of servers start at a random point of their period, or all start together.');

interface PhaseContext {
  readonly config: { readonly randomPhase: boolean };
  readonly random: Random;
}

/** A random point of a timer's first period, or its end if all start together. */
export function firstDelayUs(periodUs: number, ctx: PhaseContext): number {
  return ctx.config.randomPhase ? ctx.random.int(periodUs) + 1 : periodUs;
}
