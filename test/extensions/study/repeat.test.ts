import { describe, expect, test } from 'vitest';
import { runsNeeded } from '../../../extensions/study/repeat.ts';
import { computeEstimate, type Estimate } from '../../../extensions/study/statistics.ts';
import { never, ofValues } from './observations.ts';

describe('the number of runs', () => {
  const repeat = { atLeast: 4, atMost: 20, within: 0.1 };
  const noisy = [1, 9, 1, 9, 5, 5, 5, 5, 5];
  const zeros = Array.from({ length: 20 }, () => 0);

  test.each([
    ['is fixed without a precision', { ...repeat, within: null }, ofValues(noisy), 4],
    ['is the least while runs are missing', repeat, ofValues(noisy.slice(0, 3)), 4],
    ['grows by half while an interval is too wide', repeat, ofValues(noisy.slice(0, 4)), 6],
    ['does not grow before all of them have ended', repeat, ofValues(noisy.slice(0, 5)), 6],
    ['ends at the most', repeat, ofValues(Array.from({ length: 40 }, (_, run) => run)), 20],
    ['does not grow if all runs agree', repeat, ofValues([5, 5, 5, 5]), 4],
    ['does not grow if no run has a value', repeat, ofValues([null, null, null, null]), 4],
    ['grows to the most if nothing happens', repeat, ofValues(zeros), 20],
    ['grows while a time has not ended', repeat, [...ofValues([5, 5, 5]), never()], 6],
  ])('%s', (_, asked, outcomes, runs) => {
    expect(runsNeeded(asked, outcomes.length, (first) => [computeEstimate(outcomes.slice(0, first))])).toBe(runs);
  });
});

const estimateWith = (parts: Partial<Estimate>) => ({ unended: 0, p50Interval: null, ...parts }) as Estimate;

test.each([
  ['precise enough, just so', { mean: 8, low: 6, high: 10 }, 2],
  ['negative', { mean: -8, low: -10, high: -6 }, 2],
  ['too wide below', { mean: 8, low: 5.9, high: 8 }, 20],
  ['too wide above', { mean: 8, low: 8, high: 10.1 }, 20],
  ['without an interval', { mean: 8, low: null, high: null }, 20],
  ['without a mean', { mean: null, low: null, high: null }, 20],
])('an estimate that is %s decides the number of runs', (_, parts, runs) => {
  expect(runsNeeded({ atLeast: 2, atMost: 20, within: 0.25 }, 20, () => [null, estimateWith(parts)])).toBe(runs);
});

test.each([
  [2, 12, [2, 3, 5, 8]],
  [2, 13, [2, 3, 5, 8, 12]],
  [10, 50, [10, 15, 23, 35]],
])('from %i to %i runs, the results are looked at after %j', (atLeast, atMost, looks) => {
  const seen: number[] = [];
  runsNeeded({ atLeast, atMost, within: 0 }, atMost, (runs) => [estimateWith({ mean: 0, runs: seen.push(runs) })]);
  expect(seen).toEqual(looks);
});
