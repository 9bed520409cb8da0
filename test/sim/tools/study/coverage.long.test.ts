/** Intervals that deserve their name: of many studies with a known answer, 95 % cover it. */
import { expect, test } from 'vitest';
import { coverageOf, fixed, latency, rare, until } from './coverage.ts';

test.each([rare(20, 2_500), rare(20, 25_000), latency(fixed(10)), latency(until(0.1))])(
  '$name: 93 to 97 % of 1,000 intervals cover the truth',
  (kind) => {
    const covered = coverageOf(kind, 1_000, 2);
    expect(covered).toBeGreaterThanOrEqual(0.93);
    expect(covered).toBeLessThanOrEqual(0.97);
  },
);
