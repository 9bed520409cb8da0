import { describe, expect, it } from 'vitest';
import { summarizeDistribution } from '../../../../sim/report/metrics/distribution.ts';
import type { OperationsReport } from '../../../../sim/report/metrics/operations.ts';
import type { RunStatistics } from '../../../../sim/report/metrics/statistics.ts';
import { lookUpMetric } from '../../../../sim/report/metrics/value.ts';

function operations(
  plural: string,
  counts: Readonly<Record<string, number>>,
  latencies: readonly number[],
): OperationsReport {
  const ended = Object.values(counts).reduce((a, b) => a + b, 0);
  const aborted = counts.aborted ?? 0;
  return {
    operation: plural,
    plural,
    begun: ended + 1,
    completed: ended - aborted,
    aborted,
    pending: 1,
    skipped: 0,
    unserved: 0,
    verdicts: Object.entries(counts).map(([verdict, count]) => ({
      verdict,
      good: verdict === 'correct',
      description: '',
      count,
      share: count / ended,
      examples: [],
    })),
    latency: summarizeDistribution(latencies),
    correctLatency: summarizeDistribution(latencies.slice(1)),
    timeToCorrectUs: latencies[1] ?? null,
    firstBadUs: plural === 'finds' ? 250 : null,
  };
}

const numbers: RunStatistics = {
  measured: { fromUs: 100, untilUs: 900 },
  system: {
    operations: Object.fromEntries(['finds', 'finds of many', 'lists'].map((plural) => [plural, { plural }])),
    judge: { verdicts: { correct: { good: true }, stale: { good: false } } },
    metrics: {},
    properties: {},
  },
  operations: [
    operations('finds', { correct: 6, stale: 1, aborted: 1 }, [10, 20, 30]),
    // Its plural begins with the other's.
    operations('finds of many', { correct: 1 }, [99]),
    operations('lists', {}, []),
  ],
  measures: [{ name: 'hops', unit: 'hops', description: '', distribution: summarizeDistribution([1, 2, 6])! }],
  values: [
    { name: 'residue', kind: 'summary', value: 0.25, unit: 'ratio', description: '', fromUs: 0 },
    {
      name: 'stale entries',
      kind: 'gauge',
      value: 7,
      unit: '',
      description: '',
      fromUs: 0,
      readings: summarizeDistribution([1, 2, 6])!,
    },
    { name: 'repair time', kind: 'summary', value: null, unit: 'us', description: '', fromUs: 0 },
    { name: 'healing time', kind: 'summary', value: null, unended: true, unit: 'us', description: '', fromUs: 0 },
  ],
};

describe('the value of a metric that a scenario puts bounds on', () => {
  it.each([
    ['finds', null, 9, ''],
    ['finds first bad answer', null, 150, 'us'],
    ['finds judged', null, 8, ''],
    ['finds correct latency', 'mean', 25, 'us'],
    ['finds time to correct answer', null, 20, 'us'],
    ['hops', 'p95', 6, 'hops'],
    ['finds of many', null, 2, ''],
    // Shares are of those that ended, the aborted ones among them.
    ['finds correct', null, 0.75, 'ratio'],
    ['finds stale', null, 0.125, 'ratio'],
    ['finds aborted', null, 0.125, 'ratio'],
    ['finds of many correct', null, 1, 'ratio'],
    ['finds of many stale', null, 0, 'ratio'],
    ['finds latency', 'mean', 20, 'us'],
    ['finds latency', 'max', 30, 'us'],
    ['finds latency', 'count', 3, ''],
    ['finds of many latency', 'p99', 99, 'us'],
    ['lists', null, 1, ''],
    ['lists latency', 'count', 0, ''],
    ['hops', 'mean', 3, 'hops'],
    ['hops', 'min', 1, 'hops'],
    ['hops', 'count', 3, ''],
    ['time-outs', 'count', 0, ''],
    ['residue', null, 0.25, 'ratio'],
    // A gauge by itself is its value at the end; a statistic is that of its readings.
    ['stale entries', null, 7, ''],
    ['stale entries', 'mean', 3, ''],
    ['stale entries', 'min', 1, ''],
    ['stale entries', 'max', 6, ''],
  ] as const)('%s %s is %d %s', (name, statistic, value, unit) => {
    const { counts, ...found } = lookUpMetric(numbers, name, statistic);
    expect(found).toEqual({ value, unit });
    if (counts !== undefined) expect(counts[0] / counts[1]).toBe(value);
  });

  it.each([
    ['lists correct', null, 'no lists have ended'],
    ['lists latency', 'p50', 'no lists were completed'],
    ['time-outs', 'mean', 'nothing was measured'],
    ['repair time', null, 'there were no values to compute it from'],
    ['something else', null, 'nothing was measured'],
    ['lists correct latency', 'p50', 'no lists had a good verdict'],
  ] as const)('%s %s: there is none, for %s', (name, statistic, why) => {
    expect(lookUpMetric(numbers, name, statistic)).toMatchObject({ value: null, why });
  });

  it.each([
    // There was none in the whole time.
    ['finds of many first bad answer', 800],
    ['lists time to correct answer', null],
    ['healing time', null],
  ])('%s has not ended', (name, value) => {
    expect(lookUpMetric(numbers, name, null)).toMatchObject({ value, isUnended: true });
  });
});
