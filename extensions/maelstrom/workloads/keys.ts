/**
 * Chooses keys. A few are in use at one time, each in a slot. After some uses, a slot moves on to
 * a new key, so that the history of each key stays short. The judge counts the uses of each slot.
 */
import type { Draw } from './workload.ts';

/**
 * Each slot is half as likely as the one before, so that requests often meet. In Maelstrom, the
 * highest key is the most frequent one instead.
 */
export function drawSlot({ random, keyCount }: Draw): number {
  let slot = 0;
  while (random.chance(0.5)) slot++;
  return slot % keyCount;
}

/** The key in a slot after so many uses of the slot, and the number of its next use, from 1. */
export function keyInSlot(slot: number, uses: number, keyCount: number, usesPerKey: number) {
  return { key: slot + keyCount * Math.floor(uses / usesPerKey), use: (uses % usesPerKey) + 1 };
}

export function drawKey(draw: Draw, usesPerKey: number) {
  const slot = drawSlot(draw);
  return keyInSlot(slot, draw.judged.uses[slot], draw.keyCount, usesPerKey);
}

export function countUses(uses: readonly number[], keys: readonly number[]): readonly number[] {
  return uses.map((count, slot) => count + keys.filter((key) => key % uses.length === slot).length);
}
