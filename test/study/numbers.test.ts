/** The numbers and words of a study, at their edges. */
import { describe, expect, test } from 'vitest';
import { EXPECTATIONS_MET } from '../../sim/scenario/measures.ts';
import { compareWithPublished, isWithin } from '../../sim/study/comparison.ts';
import { estimateDifference } from '../../sim/study/difference.ts';
import { bandText, heading, intervalText, numberText, scaleFor } from '../../sim/study/format.ts';
import { differenceInterval, shareInterval, studentInterval } from '../../sim/study/intervals.ts';
import { measureValue, toObservation } from '../../sim/study/measures.ts';
import { medianInterval } from '../../sim/study/median.ts';
import { expandRange, isRange, valueAt } from '../../sim/study/range.ts';
import { runsNeeded } from '../../sim/study/repeat.ts';
import { Results } from '../../sim/study/results.ts';
import { computeEstimate, type Estimate } from '../../sim/study/statistics.ts';
import { studyWith } from '../support/sim/studies.ts';
import { resultsOf } from '../support/sim/study-results.ts';
import { never, ofShares, ofValues } from './outcomes.ts';

const SHARE = { isShare: true, isSequential: false };
const close = (...numbers: readonly number[]) => numbers.map((number) => expect.closeTo(number, 4));
const endsOf = (estimate: Estimate | null) => [estimate?.low, estimate?.high];
const estimateWith = (parts: Partial<Estimate>) => ({ unended: 0, p50Interval: null, ...parts }) as Estimate;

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
  ])('of a difference to %j has the correlation %i', (values, correlation) => {
    const [these, those] = [ofShares([0.5, 0.6], 100), ofShares(values, 100)];
    const [one, other] = [these, those].map((each) => computeEstimate(each, SHARE) as never);
    expect(endsOf(estimateDifference(these, those, SHARE))).toEqual(
      close(...differenceInterval(one, other, correlation)),
    );
  });

  test('of a difference needs two pairs', () => {
    const [one, three] = [ofShares([0.5], 9), ofShares([0.25, 0.1, 0.1], 9)];
    expect(estimateDifference(one, three, SHARE)).toMatchObject({ runs: 1, mean: 0.25, low: null, unended: 0 });
    expect(estimateDifference(three, one, SHARE)).toMatchObject({ runs: 1, mean: -0.25, low: null });
    expect(estimateDifference(three, [], SHARE)).toBeNull();
    expect(medianInterval(new Float64Array())).toBeNull();
  });
});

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

test('a band includes its ends, and a missing figure is outside of it', () => {
  const published = { value: 0, band: [-1, 2] } as const;
  expect([-1.1, -1, 2, 2.1, null].map((mean) => isWithin(mean, published))).toEqual([false, true, true, false, false]);
  expect(isWithin(1, { value: 1, band: null })).toBeNull();
  const results = resultsOf('repeat: 1\npublished: [[time-outs, within], [0, 1]]', () => ({ values: {} }));
  expect(compareWithPublished(results).map(({ isSame }) => isSame)).toEqual([false]);
});

describe('words', () => {
  test.each([
    ['us', 999, 'us', 1],
    ['us', 1_000, 'ms', 1e-3],
    ['us', -999_999, 'ms', 1e-3],
    ['us', 1_000_000, 's', 1e-6],
    ['ratio', 5, '%', 100],
    ['1/s', 5, 'per s', 1],
    ['B/s', 5, 'B/s', 1],
  ])('values in %s up to %i are shown in %s', (unit, mean, shown, factor) => {
    const estimates = [null, computeEstimate(ofValues([1])), computeEstimate(ofValues([mean]))];
    expect(scaleFor(unit, estimates)).toEqual({ unit: shown, factor, isMedian: false });
  });

  test('a time that did not end does not decide the unit', () => {
    expect(scaleFor('us', [computeEstimate([never()])])).toEqual({ unit: 'us', factor: 1, isMedian: true });
  });

  const PLAIN = { unit: '', factor: 1, isMedian: false };

  test.each([
    [9.95, '0 ± 10'],
    [9.94, '0.0 ± 9.9'],
    [0.123, '0.00 ± 0.12'],
    [0.000012, '0.000000 ± 0.000012'],
    [0.0000012, '0.000000 ± 0.000001'],
  ])('a half-width of %d is "%s"', (half, text) => {
    expect(intervalText(estimateWith({ mean: 0, low: -half, high: half }), PLAIN)).toBe(text);
  });

  test.each([
    [{ p50: 3, p50Interval: null }, '3'],
    [{ p50: 3, p50Interval: [3, 3] }, '3 in each run'],
    [{ p50: 3, p50Interval: [0, 3.5] }, '3.0 [0, 3.5]'],
    [{ p50: 3, p50Interval: [3, Infinity] }, '3 [3, never]'],
    [{ p50: Infinity, p50Interval: [Infinity, Infinity] }, 'never'],
  ] as const)('the median %j is "%s"', (parts, text) => {
    expect(intervalText(estimateWith({ mean: 9, ...parts }), { ...PLAIN, isMedian: true })).toBe(text);
    expect(intervalText(estimateWith({ mean: null, ...parts }), { ...PLAIN, unit: '%' })).toBe(text);
  });

  test('all numbers have the factor of their scale', () => {
    const scale = { unit: 'ms', factor: 1e-3, isMedian: false };
    expect(intervalText(estimateWith({ mean: 2_000, low: 2_000, high: 2_000 }), scale)).toBe('2 in each run');
    expect(numberText(0.07, { ...scale, factor: 100 })).toBe('7');
    expect([bandText({ value: 1, band: [1_000, 3_000] }, scale), bandText({ value: 1, band: null }, scale)]).toEqual([
      '1 to 3',
      '',
    ]);
  });

  test('a heading has its unit once', () => {
    const hops = { ...PLAIN, unit: 'hops' };
    const headings = [heading('mean hops', hops), heading('shops', hops), heading('shops', PLAIN)];
    expect(headings).toEqual(['mean hops', 'shops (hops)', 'shops']);
  });
});

describe('a range', () => {
  test('has both ends', () => {
    const written = [{ from: 1, to: 2 }, { from: 1 }, { to: 2 }, 'from to'];
    expect(written.map(isRange)).toEqual([true, false, false, false]);
  });

  test.each([
    [1, 4, '', 2],
    [1.5, 4, '', 2.33],
    [1, 4.5, '', 2.17],
    [1, 5, 's', '2.33s'],
  ])('from %d to %d%s has at a third %s', (low, high, unit, value) => {
    expect(valueAt({ low, high, unit, next: null }, 1 / 3)).toBe(value);
  });

  test('ends one step behind the most cells', () => {
    expect(expandRange({ low: 1, high: 1e6, unit: '', next: (value) => value + 1 }).at(-1)).toBe(10_001);
  });
});

describe('the value of a measure', () => {
  const values = { a: 1, 'a mean': 2, 'b mean': 3, 'b = 1': 0.5, 'b count': 8, 'expectations met': 1 };

  test.each([
    ['a', 1],
    ['b', 3],
    ['c', null],
    ['c count', 0],
    ['discount', null],
    ['b = 1', 0.5],
    ['b = 2', 0],
    ['c = 2', null],
  ])('"%s" is %s', (name, value) => {
    expect(measureValue(values, name)).toBe(value);
  });

  test('has its trials, and a run that broke has none', () => {
    const share = { name: 'b = 1', unit: 'ratio', description: '', shareOf: 'b count' };
    expect(toObservation({ values }, share)).toEqual({ value: 0.5, trials: 8, isUnended: false });
    expect(toObservation({ values }, EXPECTATIONS_MET)).toEqual({ value: 1, trials: 1, isUnended: false });
    const time = { name: 'a', unit: 'us', description: '' };
    expect(toObservation({ values, unended: ['a'] }, time)).toEqual({ value: 1, trials: null, isUnended: true });
    expect(toObservation({ values, unended: ['a'], broke: '' }, time)).toEqual({
      value: null,
      trials: null,
      isUnended: false,
    });
  });
});

describe('results', () => {
  const TEXT = 'vary: { nodes: [8, 9] }\nrepeat: { until: 10%, at least: 2, at most: 4 }\nmeasure: time-outs';
  const missingIn = (results: Results) => results.missing().map(({ set, seed }) => `${set.at(-1)} #${seed}`);

  test('ask for more runs only in a cell that needs them, and for the first seeds first', () => {
    expect(missingIn(new Results(studyWith(TEXT)))).toEqual(['nodes=8 #1', 'nodes=9 #1', 'nodes=8 #2', 'nodes=9 #2']);
    const results = resultsOf(TEXT, (set, seed) => ({ values: { 'time-outs': set.includes('=8') ? 5 : seed } }));
    const rounds: (readonly string[])[] = [];
    for (let tasks = results.missing(); tasks.length > 0; tasks = results.missing()) {
      rounds.push(missingIn(results));
      for (const task of tasks) results.add({ ...task, events: 1, fingerprint: '', values: { 'time-outs': 9 } });
    }
    expect(rounds).toEqual([['nodes=9 #3'], ['nodes=9 #4']]);
    expect(results.cells().map(({ needed, runs }) => [needed, runs.length])).toEqual([
      [2, 2],
      [4, 4],
    ]);
    // The interval of 1 − 5 and 2 − 5 is widened too.
    expect(results.differences(0).map(({ estimates }) => estimates[0]?.halfWidth)).toEqual(
      close(1.05 * 12.706205 * 0.5),
    );
  });

  test('keep a run that no longer counts, and compare only up to the first missing seed', () => {
    const all = resultsOf('vary: { nodes: [8, 9] }\nrepeat: 5\nmeasure: time-outs', () => ({
      values: { 'time-outs': 5 },
    }));
    const results = new Results(studyWith(TEXT));
    for (const run of all.runs()) results.add(run);
    expect([results.runs().length, results.cells()[0].runs.length]).toEqual([8, 2]);
    expect(results.differences(0)[0].estimates[0]?.runs).toBe(4);
    const gapped = new Results(all.study);
    for (const run of all.runs()) if (run.seed !== '3') gapped.add(run);
    expect([gapped.cells()[0].runs.length, gapped.differences(0)[0].estimates[0]?.runs]).toEqual([4, 2]);
  });

  test('of cells with the same settings are the same runs', () => {
    const results = resultsOf('vary: { nodes: [8, 8] }\nrepeat: 2', () => ({ values: {} }));
    expect([results.runs().length, ...results.cells().map(({ runs }) => runs.length)]).toEqual([2, 2, 2]);
  });
});
