/**
 * Whether an entry of a scenario makes a difference beyond chance, by pairs of runs with other seeds.
 *
 * The first test counts the seeds that fail only with the entry. A rare failure has too few of them,
 * so a second test compares the distances to the bound, which also differ in runs that pass.
 * Over all rounds, the two tests blame a harmless entry in up to 4% of the cases.
 */

import { sumOf } from '../../base/collections.ts';
import { WHY_EVENTS } from './budget.ts';

/** The runs of one seed, with the entry and without it. */
export interface SeedPair {
  readonly failsWith: boolean;
  readonly failsWithout: boolean;
  /** How much further from the bound the run is without the entry. NaN if either has measured nothing. */
  readonly gain: number;
}

interface FailedRun {
  readonly events: number;
  /** Its distance from the bound; null if it is not known, as for a property that never became true. */
  readonly miss: number | null;
}

/**
 * A sequential sign test. Five seeds that fail only with the entry confirm it. A harmless entry
 * makes a run pass as often as fail, so it rarely gets through.
 */
const SCORE = { failsOnlyWith: 2, failsAnyway: -1, failsOnlyWithout: -6, confirms: 10, refutes: -6 };
/** An entry that does harm with only a few seeds needs further rounds. Each ends with a test of the gains. */
const SEEDS_PER_ROUND = 16;
const MAX_ROUNDS = 3;
/** In one round, a harmless entry reaches this z-score in less than 1% of the cases. */
const MIN_Z_SCORE = 2.4;
/** A regular gain explains nothing if it is less than this share of the miss: 10 ms do not explain 400 ms. */
const MIN_SHARE_OF_MISS = 1 / 3;

/** Whether the entry is a cause. Null if that takes another seed. */
export function decideCause(pairs: readonly SeedPair[], { events, miss }: FailedRun): boolean | null {
  const minGain = miss === null ? -Infinity : MIN_SHARE_OF_MISS * miss;
  // Among many seeds, some are so near the bound that even a tiny effect makes them fail.
  const score = sumOf(pairs, (pair) => scorePair(pair, pairs.length > SEEDS_PER_ROUND ? minGain : -Infinity));
  if (score >= SCORE.confirms || score <= SCORE.refutes) return score > 0;
  if (pairs.length % SEEDS_PER_ROUND !== 0) return null;
  const gains = pairs.map(({ gain }) => gain).filter(Number.isFinite);
  const isLarge = miss === null ? score > 0 : measureEffect(gains) > minGain;
  if (score >= 0 && isLarge && isSignificant(gains)) return true;
  // An entry that does great harm with a few seeds, and none with the others, takes more of them.
  const seeds = pairs.length + SEEDS_PER_ROUND;
  const isAffordable = 2 * seeds * events <= WHY_EVENTS / 2;
  return score > 0 && seeds <= MAX_ROUNDS * SEEDS_PER_ROUND && isAffordable ? null : false;
}

/** @param minGain a seed that gains less is no evidence for the entry. */
function scorePair({ failsWith, failsWithout, gain }: SeedPair, minGain: number): number {
  if (failsWithout) return failsWith ? SCORE.failsAnyway : SCORE.failsOnlyWithout;
  return !failsWith || gain < minGain ? 0 : SCORE.failsOnlyWith;
}

/** The normal approximation of a paired permutation test. */
function isSignificant(gains: readonly number[]): boolean {
  return sumOf(gains, (gain) => gain) > MIN_Z_SCORE * Math.sqrt(sumOf(gains, (gain) => gain * gain));
}

/** The mean of the largest quarter of the gains. The cause of a rare failure may not affect the other seeds. */
function measureEffect(gains: readonly number[]): number {
  const largest = gains.toSorted((one, other) => other - one).slice(0, Math.ceil(gains.length / 4));
  return sumOf(largest, (gain) => gain) / largest.length;
}
