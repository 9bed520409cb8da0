import { expect, test } from 'vitest';
import { percentile } from '../../../sim/base/percentiles.ts';

test.each([
  // 700 × 0.01 is above 7 in floating point.
  ['p1', 700, 7],
  ['p1', 701, 8],
  ['p99', 100, 99],
  ['p50', 1, 1],
  ['p50', 0, Number.NaN],
] as const)('%s of the numbers from 1 to %i is %d', (name, length, value) => {
  const sorted = Array.from({ length }, (_, index) => index + 1);
  expect(percentile(sorted, name)).toBe(value);
});
