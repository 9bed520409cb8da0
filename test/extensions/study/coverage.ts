/** Synthetic studies with a known answer, to see how often their intervals cover it. */

import { type Repeat, runsNeeded } from '../../../extensions/study/repeat.ts';
import { computeEstimate, type RunObservation } from '../../../extensions/study/statistics.ts';
import { formatNumber } from '../../../sim/base/format.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { ofShares, ofValues } from './observations.ts';

export interface Kind {
  readonly name: string;
  readonly truth: number;
  readonly isShare: boolean;
  readonly repeat: Repeat;
  readonly run: (random: Stream) => RunObservation;
}

export const fixed = (runs: number): Repeat => ({ atLeast: runs, atMost: runs, within: null });

/** The share of the studies whose interval has the truth in it. */
export function coverageOf({ truth, isShare, repeat, run }: Kind, studies: number, seed: number): number {
  const random = new Stream(seed);
  let covered = 0;
  for (let study = 0; study < studies; study++) {
    const outcomes = Array.from({ length: repeat.atMost }, () => run(random));
    const first = (count: number) =>
      computeEstimate(outcomes.slice(0, count), { isShare, isSequential: repeat.within !== null });
    const needed = runsNeeded(repeat, outcomes.length, (count) => [first(count)]);
    const { low, high } = first(needed) ?? {};
    if (low != null && high != null && low <= truth && truth <= high) covered++;
  }
  return covered / studies;
}

/** How many of the trials fail, from the distances between failures. */
function failuresIn(trials: number, share: number, random: Stream): number {
  let failures = 0;
  // The distance has a geometric distribution. For rare failures it is nearly exponential.
  for (let at = random.exponential(1 / share); at < trials; at += random.exponential(1 / share)) failures++;
  return failures;
}

/**
 * One lookup in 5,000 fails.
 * @param isBursty whether runs differ: one has half as many failures, another twice.
 */
export const rare = (runs: number, trials: number, isBursty = false): Kind => ({
  name: `0.02 % failures${isBursty ? ' in bursts' : ''}, ${runs} runs of ${formatNumber(trials)} lookups`,
  truth: 0.0002,
  isShare: true,
  repeat: fixed(runs),
  run: (random) => {
    const factor = isBursty ? (random.exponential(1) + random.exponential(1)) / 2 : 1;
    return ofShares([failuresIn(trials, 0.0002 * factor, random) / trials], trials)[0];
  },
});

/** The mean of a run is that of many latencies, so it is nearly normal. */
export const latency = (repeat: Repeat): Kind => ({
  name: `a mean, ${nameOf(repeat)}`,
  truth: 100,
  isShare: false,
  repeat,
  run: (random) => {
    const latencies = Array.from({ length: 20 }, () => random.exponential(100));
    return ofValues([latencies.reduce((sum, each) => sum + each, 0) / latencies.length])[0];
  },
});

export const until = (within: number): Repeat => ({ atLeast: 10, atMost: 50, within });

const nameOf = ({ atLeast, atMost, within }: Repeat) =>
  within === null ? `${atLeast} runs` : `until ${100 * within} %, ${atLeast} to ${atMost} runs`;
