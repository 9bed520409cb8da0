/** Prints how many of the 95 % intervals cover the truth, for more kinds of studies than the short test has. */
import { expect, test } from 'vitest';
import { coverageOf, fixed, latency, rare, until } from './coverage.ts';

const KINDS = [
  ...[rare(20, 2_500), rare(20, 25_000), rare(50, 2_500), rare(20, 2_500, true), rare(20, 25_000, true)],
  ...[latency(fixed(10)), latency(fixed(50)), latency(until(0.05)), latency(until(0.1)), latency(until(0.15))],
];

test('93 to 97 % of the intervals cover the truth', { timeout: 600_000 }, () => {
  const rows = KINDS.map((kind) => {
    // Ten times 1,000 studies, to see how much such a share varies by chance.
    const shares = Array.from({ length: 10 }, (_, seed) => coverageOf(kind, 1_000, seed + 1));
    const covered = shares.reduce((sum, share) => sum + Math.round(1_000 * share), 0) / 10_000;
    return { name: kind.name, covered, shares };
  });
  const percent = (share: number) => (100 * share).toFixed(1);
  for (const { name, covered, shares } of rows)
    console.log(`${percent(covered)} %  ${name}  (${percent(Math.min(...shares))} to ${percent(Math.max(...shares))})`);
  expect(rows.filter(({ covered }) => covered < 0.93 || covered > 0.97)).toEqual([]);
});
