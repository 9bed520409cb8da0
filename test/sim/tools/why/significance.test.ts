import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decideCause, type SeedPair } from '../../../../sim/tools/why/significance.ts';

/** The distances to the bound with the entry and without it. A negative or unknown one is a failure. */
type Margins = readonly [number, number];

/** Gives the test one seed after the other, until it decides. */
function decide(marginsOf: (seed: number) => Margins, miss: number | null, events = 1000) {
  const pairs: SeedPair[] = [];
  while (true) {
    const [before, after] = marginsOf(pairs.length);
    pairs.push({ failsWith: !(before >= 0), failsWithout: after < 0, gain: after - before });
    const isCause = decideCause(pairs, { events, miss });
    if (isCause !== null) return { isCause, seeds: pairs.length };
  }
}

const each = (period: number, rare: Margins, usual: Margins) => (seed: number) => (seed % period === 3 ? rare : usual);

test.each<[string, (seed: number) => Margins, number | null, boolean]>([
  ['makes all seeds fail', () => [-1, 1], 1, true],
  ['takes all seeds nearer to the bound', () => [100, 400], 400, true],
  ['does so by far less than the miss', () => [100, 140], 400, false],
  ['does so, and the miss is not known', () => [100, 400], null, false],
  ['does so, and makes another seed fail', each(99, [-1, 400], [100, 400]), null, true],
  ['does great harm with each eighth seed', each(8, [-400, 100], [100, 100]), 400, true],
  ['tips each eighth seed over the bound, by far less than the miss', each(8, [-4, 4], [100, 108]), 400, false],
  ['makes each eighth seed fail by an unknown distance', each(8, [Number.NaN, 4], [100, 100]), 400, true],
  ['makes all seeds fail, by far less than the miss', () => [-4, 4], 400, true],
  ['harms each fourth seed, and makes one fail', (seed) => [seed === 0 ? -1 : 200, seed % 4 ? 200 : 350], 400, true],
  ['helps with one seed', each(8, [100, -1], [100, 400]), 400, false],
  ['changes nothing', each(8, [-1, -1], [100, 100]), 1, false],
])('an entry that %s', (_, marginsOf, miss, isCause) => {
  expect(decide(marginsOf, miss).isCause).toBe(isCause);
});

test('a large run gets fewer seeds, so that the budget lasts for the counterexample', () => {
  const [small, large] = [1000, 100_000].map((events) => decide(each(99, [-1, 1], [1, 1]), 1, events).seeds);
  expect(large).toBeLessThan(small);
});

test.each([5, 15, 30])('a harmless entry is seldom blamed, if %i%% of the seeds fail', async (percent) => {
  const margin = fc.noBias(fc.integer({ min: -percent, max: 99 - percent }));
  const draws = await fc.sample(margin, { numRuns: 40_000, seed: 1 });
  const trials = Array.from({ length: 400 }, () => decide(() => [draws.pop(), draws.pop()], 1));
  expect(trials.filter(({ isCause }) => isCause).length / trials.length).toBeLessThan(0.05);
});
