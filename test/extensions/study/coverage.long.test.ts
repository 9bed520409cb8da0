/** Intervals that deserve their name: of many studies with a known answer, 95 % cover it. */
import { expect, test } from 'vitest';
import { estimateDifference } from '../../../extensions/study/difference.ts';
import { computeEstimate } from '../../../extensions/study/statistics.ts';
import { indices, sumOf } from '../../../sim/base/collections.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { coverageOf, fixed, latency, rare, until } from './coverage.ts';
import { never, ofShares, ofValues } from './observations.ts';

test.each([rare(20, 2_500), rare(20, 25_000), latency(fixed(10)), latency(until(0.1))])(
  '$name: 93 to 97 % of 1,000 intervals cover the truth',
  (kind) => {
    const covered = coverageOf(kind, 1_000, 2);
    expect(covered).toBeGreaterThanOrEqual(0.93);
    expect(covered).toBeLessThanOrEqual(0.97);
  },
);

/** Four standard errors below 95 % of 1,000 studies. */
const MIN_COVERED = 920;
const countStudies = (holds: () => boolean) => indices(1_000).filter(holds).length;
const drawShare = (random: Stream, trials: number, p: number) =>
  ofShares([sumOf(indices(trials), () => Number(random.chance(p))) / trials], trials)[0];
const drawNoise = (random: Stream) => sumOf(indices(4), () => random.double() - 0.5) / 10;

test.each([
  ['a mean', false, 5, (random, mean) => ofValues([mean + drawNoise(random)])[0]],
  ['a share of independent trials', true, 5, (random, p) => drawShare(random, 60, p)],
  ['a share that varies by run', true, 5, (random, p) => drawShare(random, 60, p + drawNoise(random))],
  ['a share of runs', true, 50, (random, p) => drawShare(random, 1, p)],
])('%s: few runs cover its value and its differences, and more runs find a change', (_, isShare, enough, draw) => {
  const random = new Stream(3);
  const method = { isShare, isSequential: false };
  const cell = (runs: number, truth: number) => indices(runs).map(() => draw(random, truth));
  const difference = (runs: number, truth: number) =>
    estimateDifference(cell(runs, 0.2 + truth), cell(runs, 0.2), method);
  const covers = ({ low, high }, truth: number) => low !== null && low <= truth && truth <= high;
  for (const runs of [3, 5]) {
    expect(countStudies(() => covers(computeEstimate(cell(runs, 0.3), method), 0.3))).toBeGreaterThan(MIN_COVERED);
    for (const truth of [0, 0.3])
      expect(countStudies(() => covers(difference(runs, truth), truth))).toBeGreaterThan(MIN_COVERED);
  }
  expect(countStudies(() => difference(enough, 0.3).low > 0)).toBeGreaterThan(800);
});

test.each([6, 20])('the interval of %i censored times covers their median', (runs) => {
  const random = new Stream(3);
  const covered = countStudies(() => {
    const times = ofValues(indices(runs).map(() => random.exponential(1)));
    const [low, high] = computeEstimate(times.map((time) => (time.value > 1.5 ? never() : time))).p50Interval;
    return low <= Math.LN2 && Math.LN2 <= high;
  });
  expect(covered).toBeGreaterThan(MIN_COVERED);
});
