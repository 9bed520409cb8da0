/** Random draws for the files of a scenario. */
import type { Random } from '../../sim/protocol.ts';

/** `count` different items (Floyd's algorithm: one random number for each). */
export function drawDistinct<T>(all: readonly T[], count: number, random: Random): readonly T[] {
  const drawn = new Set<number>();
  for (let last = all.length - count; last < all.length; last++) {
    const index = random.int(last + 1);
    drawn.add(drawn.has(index) ? last : index);
  }
  return Array.from(drawn, (index) => all[index]);
}

const DRAWS = 8;

/** A random item that is not taken, or null if a few draws find none. */
export function drawFree<T>(all: readonly T[], isTaken: (one: T) => boolean, index: (n: number) => number): T | null {
  for (let i = 0; i < DRAWS; i++) {
    const one = all[index(all.length)];
    if (!isTaken(one)) return one;
  }
  return null;
}
