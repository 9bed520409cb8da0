import { describe, expect, test } from 'vitest';
import { estimateDifference } from '../../../extensions/study/difference.ts';
import { differenceInterval, shareInterval, studentInterval } from '../../../extensions/study/intervals.ts';
import { medianInterval } from '../../../extensions/study/median.ts';
import { computeEstimate, type Estimate } from '../../../extensions/study/statistics.ts';
import { ofShares, ofValues } from './observations.ts';

const SHARE = { isShare: true, isSequential: false };
const close = (...numbers: readonly number[]) => numbers.map((number) => expect.closeTo(number, 4));
const endsOf = (estimate: Estimate | null) => [estimate?.low, estimate?.high];

describe('an interval', () => {
  test('is 5 % wider if the results decided the number of runs', () => {
    const sequential = { isShare: false, isSequential: true };
    // t = 4.302653 for two degrees of freedom.
    const half = (1.05 * 4.302653) / Math.sqrt(3);
    expect(endsOf(computeEstimate(ofValues([1, 2, 3]), sequential))).toEqual(close(2 - half, 2 + half));
    const c = (1.05 * 1.05 * 3.841459) / 20;
    expect(endsOf(computeEstimate(ofShares([0, 0], 10), { ...sequential, isShare: true }))).toEqual(
      close(0, c / (1 + c)),
    );
  });

  test('of a share without known trials has only the spread of its runs', () => {
    // c = t² · s² / runs / (p · (1 − p)), and around ½ the ends are ½ ± ½ · √(c / (1 + c)).
    const c = (3.182446 * 3.182446 * 0.01) / 4 / 0.25;
    const half = Math.sqrt(c / (1 + c)) / 2;
    expect(shareInterval({ runs: 4, mean: 0.5, deviation: 0.1 }, null)).toEqual(close(0.5 - half, 0.5 + half));
    expect(shareInterval({ runs: 4, mean: 0.5, deviation: 0 }, null)).toEqual([0.5, 0.5]);
  });

  test('of a share with one trial in each run does not depend on the spread', () => {
    expect(shareInterval({ runs: 4, mean: 0.5, deviation: 0.6 }, 4)).toEqual(close(0.150039, 0.849961));
  });

  test('of a ratio below 0 is that of Student, and a run without a value has no trials', () => {
    const sample = { runs: 2, mean: 0.25, deviation: Math.sqrt(0.245) };
    expect(endsOf(computeEstimate(ofShares([-0.1, 0.6], 9), SHARE))).toEqual(close(...studentInterval(sample)));
    const shares = ofShares([0.1, 0.2], 50);
    expect(computeEstimate([...shares, ...ofValues([null])], SHARE)).toEqual(computeEstimate(shares, SHARE));
    const unknown = computeEstimate(ofValues([0.1, 0.2]), SHARE);
    expect(computeEstimate([shares[0], ...ofValues([0.2])], SHARE)).toEqual(unknown);
  });

  test('of a difference of shares is narrower, the more both go together', () => {
    const share = { mean: 0.5, low: 0.2, high: 0.9 };
    expect(differenceInterval(share, share, 0)).toEqual(close(-0.5, 0.5));
    expect(differenceInterval(share, share, 1)).toEqual(close(-0.1, 0.1));
    expect(differenceInterval(share, share, -1)).toEqual(close(-0.7, 0.7));
    expect(differenceInterval(share, share, 2)).toEqual([0, 0]);
  });

  test.each([
    [[0.1, 0.3], 1],
    [[0.3, 0.1], -1],
    [[0.2, 0.2], 0],
  ])('of a difference to %j includes Student’s, and Newcombe’s with the correlation %i', (values, correlation) => {
    const [these, those] = [ofShares([0.5, 0.6], 100), ofShares(values, 100)];
    const [one, other] = [these, those].map((each) => computeEstimate(each, SHARE) as never);
    const ends = [...differenceInterval(one, other, correlation), ...endsOf(estimateDifference(these, those))];
    expect(endsOf(estimateDifference(these, those, SHARE))).toEqual(
      close(Math.max(-1, Math.min(...ends)), Math.min(1, Math.max(...ends))),
    );
  });

  test('of two equal differences needs trials within the runs', () => {
    const low = (trials: number) => estimateDifference(ofShares([1, 1], trials), ofShares([0, 0], trials), SHARE)?.low;
    expect(low(1)).toBeNull();
    expect(low(100)).toBeGreaterThan(0.9);
  });

  test('of a share does not depend on its trials if the runs differ enough', () => {
    const sample = { runs: 3, mean: 0.5, deviation: 0.05 };
    expect(shareInterval(sample, 300)).toEqual(shareInterval(sample, null));
  });

  test('of a difference needs two pairs', () => {
    const [one, three] = [ofShares([0.5], 9), ofShares([0.25, 0.1, 0.1], 9)];
    expect(estimateDifference(one, three, SHARE)).toMatchObject({ runs: 1, mean: 0.25, low: null, unended: 0 });
    expect(estimateDifference(three, one, SHARE)).toMatchObject({ runs: 1, mean: -0.25, low: null });
    expect(estimateDifference(three, [], SHARE)).toBeNull();
    expect(medianInterval(new Float64Array())).toBeNull();
  });
});
