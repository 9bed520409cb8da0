import { expect, test } from 'vitest';
import { defaultSampleUs } from '../../../sim/scenario/defaults.ts';

test.each([
  [0, 200],
  [8, 200],
  [2_000, 200],
  [4_000, 100],
  [10_000, 40],
  [20_000, 20],
  [1_000_000, 20],
])('a run with %d nodes has %d samples', (nodes, samples) => {
  expect(defaultSampleUs(600_000_000, nodes)).toBe(600_000_000 / samples);
  expect(defaultSampleUs(1_500, nodes)).toBe(1_000);
});
