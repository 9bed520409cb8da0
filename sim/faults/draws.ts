/** What a search offers to a fault that draws its parameters. */
import type { Random } from '../random/random.ts';

/** The draws for one fault of one variation. Selectors and durations are written as in a scenario. */
export interface FaultDraws {
  readonly random: Random;
  /** How long the fault lasts, if its kind has a duration. */
  readonly length: string;
  /** The run starts with at least so many processes. */
  readonly size: number;
  /** Whether another fault must hit the same processes. Then only `one` and `some` may choose victims. */
  readonly sharesVictims: boolean;
  /** One process: any, or one with a certain role, or in a state that the system names. */
  one(): string;
  /** The same for any number of processes, up to all. */
  some(): string;
}

/** A random share of the processes. A number would not do, because only the run knows how many are live. */
export const drawShare = (maxPercent: number, random: Random) => `any ${1 + random.int(maxPercent)}%`;

/** Most cuts drop packets silently, but a router may also report them. */
export const drawAnswers = (random: Random) => (random.chance(0.1) ? { answers: 'unreachable' } : {});
