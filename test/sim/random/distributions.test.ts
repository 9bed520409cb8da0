import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import type { Distribution } from '../../../sim/random/distributions.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { seedOf } from '../../../sim/random/streams.ts';
import { EDGES, HEIGHTS, LAYERS, TAIL } from '../../../sim/random/ziggurat.ts';
import {
  chiSquare,
  chiSquareBound,
  confidence,
  kolmogorovSmirnov,
  kolmogorovSmirnovBound,
  mean,
  normalDistribution,
  quantile,
} from '../../support/engine/statistics.ts';

describe('distributions', () => {
  const count = 40_000;
  const sample = (distribution: Distribution): number[] => {
    const stream = new Stream(seedOf('distributions', distribution.kind));
    return Array.from({ length: count }, () => stream.sampleUs(distribution));
  };
  const distance = (distribution: Distribution, truth: (x: number) => number): number =>
    // Samples are whole microseconds, far finer than the distributions are wide.
    kolmogorovSmirnov(sample(distribution), truth);

  test('uniform', () => {
    const truth = (x: number) => Math.min(1, Math.max(0, (x - 20_000) / 60_000));
    expect(distance({ kind: 'uniform', lowUs: 20_000, highUs: 80_000 }, truth)).toBeLessThan(
      kolmogorovSmirnovBound(count),
    );
  });

  test('exponential', () => {
    const values = sample({ kind: 'exponential', meanUs: 50_000 });
    expect(kolmogorovSmirnov(values, (x) => 1 - Math.exp(-x / 50_000))).toBeLessThan(kolmogorovSmirnovBound(count));
    expect(Math.abs(mean(values) - 50_000)).toBeLessThan(confidence(values));
  });

  test('exponential: the tail is complete and has the right weight', () => {
    const stream = new Stream(seedOf('distributions', 'tail'));
    const far = [3, 6, 7.7, 9, 11];
    const beyond = far.map(() => 0);
    const many = 600_000;
    for (let i = 0; i < many; i++) {
      const drawn = stream.exponential(1);
      for (const [place, x] of far.entries()) if (drawn > x) beyond[place]++;
    }
    for (const [place, x] of far.entries()) {
      const expected = many * Math.exp(-x);
      expect(Math.abs(beyond[place] - expected)).toBeLessThan(3.3 * Math.sqrt(expected) + 1);
    }
  });

  test('normal, truncated at zero', () => {
    const truth = (x: number) => normalDistribution((x - 50_000) / 40_000);
    const values = sample({ kind: 'normal', meanUs: 50_000, deviationUs: 40_000 });
    const zeros = values.filter((value) => value === 0).length / count;
    expect(Math.abs(zeros - truth(0))).toBeLessThan(0.006);
    expect(Math.min(...values)).toBe(0);
    for (const share of [0.2, 0.5, 0.8, 0.99]) expect(truth(quantile(values, share))).toBeCloseTo(share, 2);
  });

  test('log-normal', () => {
    const truth = (x: number) => normalDistribution(Math.log(x / 80_000) / 0.5);
    expect(distance({ kind: 'lognormal', medianUs: 80_000, sigma: 0.5 }, truth)).toBeLessThan(
      kolmogorovSmirnovBound(count),
    );
  });

  test('Pareto', () => {
    const truth = (x: number) => (x < 10_000 ? 0 : 1 - (10_000 / x) ** 1.5);
    expect(distance({ kind: 'pareto', minimumUs: 10_000, shape: 1.5 }, truth)).toBeLessThan(
      kolmogorovSmirnovBound(count),
    );
  });

  test('Weibull', () => {
    const truth = (x: number) => 1 - Math.exp(-((x / 60_000_000) ** 0.6));
    expect(distance({ kind: 'weibull', scaleUs: 60_000_000, shape: 0.6 }, truth)).toBeLessThan(
      kolmogorovSmirnovBound(count),
    );
  });

  test('empirical', () => {
    const values = sample({ kind: 'empirical', valuesUs: [10, 20, 20, 30] });
    const counts = [10, 20, 30].map((value) => values.filter((drawn) => drawn === value).length);
    expect(chiSquare(counts, [count / 4, count / 2, count / 4])).toBeLessThan(chiSquareBound(2));
  });
});

test('the layers of the ziggurat have equal areas, and reach the top of the curve', () => {
  const area = (TAIL + 1) * Math.exp(-TAIL);
  expect({ edge: EDGES[LAYERS], height: HEIGHTS[LAYERS] }).toEqual({ edge: 0, height: 1 });
  const areas = indices(LAYERS).map((at) => EDGES[at] * (at === 0 ? HEIGHTS[1] : HEIGHTS[at + 1] - HEIGHTS[at]));
  expect(areas.filter((each) => !(Math.abs(each - area) < 1e-12))).toEqual([]);
  expect(HEIGHTS[0]).toBeCloseTo(Math.exp(-TAIL - 1), 12);
});
