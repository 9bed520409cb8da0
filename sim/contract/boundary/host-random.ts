/** A run whose code calls `Math.random` cannot be repeated, so a strict run refuses that call. */
import { userFrames } from '../stack-frames.ts';

// biome-ignore lint/plugin: this file only replaces the function, and no run depends on its result
const math: { random(): number } = Math;

export function withoutHostRandom<Result>(work: () => Result): Result {
  const original = math.random;
  const refuse = () => {
    // A test runner's source maps draw too, also while this stack is read.
    math.random = original;
    const error = new Error('Math.random gives another run each time. Use ctx.random, which follows the seed');
    const isOfUser = userFrames(error).length > 0;
    math.random = refuse;
    if (isOfUser) throw error;
    return original();
  };
  math.random = refuse;
  try {
    return work();
  } finally {
    math.random = original;
  }
}
