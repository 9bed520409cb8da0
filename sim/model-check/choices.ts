/**
 * Replaces random draws with nondeterministic choices. A state machine that draws a number runs
 * again for every value that it could draw. This works because state machines are pure.
 *
 * The model has no time, so a draw that only decides a duration has a single value. Distributions
 * are always durations. An integer draw counts as a duration if other values give the same result.
 */
import type { Random } from '../random/random.ts';

/** Limits on the values of one draw, and on the outcomes of one step. */
const MAX_VALUES = 24;
const MAX_OUTCOMES = 5_000;

export class ScriptedRandom implements Random {
  /** The number of possible values of each draw so far. */
  readonly sizes: number[] = [];
  private readonly picked: readonly number[];

  /** @param picked the results of the first draws; later draws give 0. */
  constructor(picked: readonly number[]) {
    this.picked = picked;
  }

  int(n: number): number {
    const choice = this.picked[this.sizes.length] ?? 0;
    this.sizes.push(n);
    return choice;
  }

  chance(probability: number): boolean {
    if (probability <= 0) return false;
    if (probability >= 1) return true;
    return this.int(2) === 1;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('nothing to pick from');
    return items[this.int(items.length)];
  }

  shuffle<T>(items: readonly T[]): T[] {
    const rest = items.slice();
    const shuffled: T[] = [];
    while (rest.length > 0) shuffled.push(...rest.splice(rest.length === 1 ? 0 : this.int(rest.length), 1));
    return shuffled;
  }

  double(): number {
    return 0.5;
  }

  uniform(low: number, high: number): number {
    return (low + high) / 2;
  }

  exponential(mean: number): number {
    return mean;
  }

  normal(mean: number): number {
    return mean;
  }

  sampleUs(): number {
    return 1;
  }
}

export interface Outcomes<T> {
  readonly results: readonly T[];
  /** Whether some values were not tried. */
  readonly truncated: boolean;
}

/**
 * The results of an action for every possible random draw.
 * @param hashOf equal for equal results.
 */
export function enumerateChoices<T>(act: (random: ScriptedRandom) => T, hashOf: (result: T) => number): Outcomes<T> {
  const results: T[] = [];
  let truncated = false;
  /** Tries these choices, then the other values of all later draws: the last draw first. */
  const tryFrom = (picked: readonly number[]): void => {
    if (results.length >= MAX_OUTCOMES) {
      truncated = true;
      return;
    }
    const random = new ScriptedRandom(picked);
    const result = act(random);
    results.push(result);
    const { sizes } = random;
    const withValue = (draw: number, value: number) => [...picked, ...new Array(draw - picked.length).fill(0), value];
    const isDuration = (draw: number) =>
      [1, MAX_VALUES - 1].every((value) => hashOf(act(new ScriptedRandom(withValue(draw, value)))) === hashOf(result));
    for (let draw = sizes.length - 1; draw >= picked.length; draw--) {
      if (sizes[draw] > MAX_VALUES) {
        if (isDuration(draw)) continue;
        truncated = true;
      }
      for (let value = 1; value < Math.min(sizes[draw], MAX_VALUES); value++) tryFrom(withValue(draw, value));
    }
  };
  tryFrom([]);
  return { results, truncated };
}
