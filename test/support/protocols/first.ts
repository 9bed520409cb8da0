import type { Random } from '../../../sim/index.ts';

/** Random numbers that always choose the first of the candidates. */
export const FIRST: Random = {
  double: () => 0,
  int: () => 0,
  uniform: (low) => low,
  exponential: (mean) => mean,
  normal: (mean) => mean,
  chance: () => false,
  pick: (items) => items[0],
  shuffle: (items) => [...items],
  sampleUs: () => 0,
};
