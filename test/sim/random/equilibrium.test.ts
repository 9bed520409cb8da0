/** Means and residual times of distributions, and runs that start in equilibrium, by renewal theory. */
import { describe, expect, test } from 'vitest';
import { type Distribution, planOf, Simulation } from '../../../sim/index.ts';
import { meanUs, residualUs } from '../../../sim/random/equilibrium.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { seedOf } from '../../../sim/random/streams.ts';
import { type ScriptedTypes, scripted } from '../../support/engine/scripted-system.ts';
import { confidence, mean } from '../../support/engine/statistics.ts';
import { testVector } from './test-vector.ts';

const S = 1_000_000;

const DISTRIBUTIONS: readonly Distribution[] = [
  { kind: 'constant', us: 60 * S },
  { kind: 'uniform', lowUs: 20 * S, highUs: 80 * S },
  { kind: 'exponential', meanUs: 50 * S },
  { kind: 'normal', meanUs: 50 * S, deviationUs: 40 * S },
  { kind: 'lognormal', medianUs: 30 * S, sigma: 0.6 },
  { kind: 'pareto', minimumUs: 10 * S, shape: 6 },
  { kind: 'weibull', scaleUs: 30 * S, shape: 0.7 },
  { kind: 'empirical', valuesUs: [10 * S, 20 * S, 90 * S] },
];

describe('a session that is under way at a random time', () => {
  test.each(DISTRIBUTIONS)('$kind: has the mean, and E[X²] / 2E[X] is left of it', (distribution) => {
    const stream = new Stream(seedOf('rest', distribution.kind));
    const whole = Array.from({ length: 6_000 }, () => stream.sampleUs(distribution));
    const rest = Array.from({ length: 6_000 }, () => residualUs(distribution, stream));
    expect(Math.abs(mean(whole) - meanUs(distribution))).toBeLessThanOrEqual(confidence(whole) + 1);
    const squares = whole.map((us) => us * us);
    const expected = mean(squares) / (2 * mean(whole));
    // The sample of whole sessions has an error too.
    const error = expected * (confidence(squares) / mean(squares) + confidence(whole) / mean(whole));
    expect(Math.abs(mean(rest) - expected)).toBeLessThan(confidence(rest) + error);
  });
});

describe('a start in equilibrium', () => {
  const sessions = {
    length: { kind: 'weibull', scaleUs: 100 * S, shape: 0.5 },
    downtime: { kind: 'uniform', lowUs: 0, highUs: 200 * S },
    crashes: 1,
  } as const;
  // The mean session is scale · Γ(3) = 200 s, and the mean down time 100 s.
  const share = 2 / 3;
  const cycleS = 300;

  function run(equilibrium: boolean): { readonly up: readonly number[]; readonly ends: number } {
    const churn = [{ sessions: { ...sessions, equilibrium, return: true } }];
    const simulation = new Simulation(planOf(scripted, { nodes: 1_000, durationUs: 100 * S, churn }));
    const up = [0, 5, 20, 100].map((second) => {
      simulation.runUntil(second * S);
      return countUp(simulation);
    });
    return { up, ends: simulation.churn[0].crashes };
  }

  const countUp = ({ world }: Simulation<ScriptedTypes>) =>
    Array.from({ length: world.size }, (_, address) => world.alive(address)).filter(Boolean).length;

  test('has the same share of processes up, and the same rate of failures, from the first second on', () => {
    const { up, ends } = run(true);
    const deviation = Math.sqrt(1_000 * share * (1 - share));
    for (const count of up) expect(Math.abs(count - 1_000 * share)).toBeLessThan(3.3 * deviation);
    const expected = (1_000 * 100) / cycleS;
    expect(Math.abs(ends - expected)).toBeLessThan(3.3 * Math.sqrt(expected));
  });

  test('is far from a start with new sessions', () => {
    const { up, ends } = run(false);
    expect(up[0]).toBe(1_000);
    expect(ends).toBeGreaterThan(500);
  });
});

describe('a distribution', () => {
  const DISTRIBUTIONS: readonly (readonly [Distribution, meanUs: number])[] = [
    [{ kind: 'constant', us: 1_000 }, 1_000],
    [{ kind: 'uniform', lowUs: 1_000, highUs: 5_000 }, 3_000],
    [{ kind: 'exponential', meanUs: 1_000 }, 1_000],
    [{ kind: 'normal', meanUs: 1_000, deviationUs: 0 }, 1_000],
    // 1000 · (Φ(1) + φ(1))
    [{ kind: 'normal', meanUs: 1_000, deviationUs: 1_000 }, 1_083.315_47],
    // 1000 · e^(1/8)
    [{ kind: 'lognormal', medianUs: 1_000, sigma: 0.5 }, 1_133.148_45],
    [{ kind: 'pareto', minimumUs: 1_000, shape: 1.5 }, 3_000],
    [{ kind: 'weibull', scaleUs: 1_000, shape: 0.5 }, 2_000],
    // 1000 · Γ(1.1)
    [{ kind: 'weibull', scaleUs: 1_000, shape: 10 }, 951.350_77],
    [{ kind: 'empirical', valuesUs: [0, 1_000, 5_000] }, 2_000],
  ];

  test.each(DISTRIBUTIONS)('%j has the mean %d', (distribution, mean) => {
    expect(meanUs(distribution)).toBeCloseTo(mean, 4);
  });

  test('has a mean also if it is degenerate or heavy', () => {
    expect(meanUs({ kind: 'normal', meanUs: 0, deviationUs: 0 })).toBe(0);
    expect(meanUs({ kind: 'pareto', minimumUs: 5, shape: 0.5 })).toBe(Infinity);
    expect(meanUs({ kind: 'pareto', minimumUs: 0, shape: 1 })).toBe(Infinity);
  });

  test('gives the same durations, and the same rests of them, in every version', () => {
    const lines = DISTRIBUTIONS.map(
      ([of]) =>
        `${of.kind}: ${testVector(500, (each) => each.sampleUs(of))}; ${testVector(1_000, (each) => residualUs(of, each))}`,
    );
    expect(lines).toEqual([
      'constant: 1000 1000 1000 … 1000; 673 314 563 … 192',
      'uniform: 3693 2257 3251 … 4424; 1967 1087 822 … 1900',
      'exponential: 1530 521 321 … 304; 567 69 15 … 410',
      'normal: 1000 1000 1000 … 1000; 673 392 885 … 765',
      'normal: 2122 1159 690 … 2102; 464 270 1428 … 1096',
      'lognormal: 1752 1083 856 … 1735; 346 125 51 … 346',
      'pareto: 1302 2164 1467 … 1109; 6822 43317 19557 … 982',
      'weibull: 2341 271 103 … 93; 287 3052 4234 … 11082',
      'weibull: 1043 937 893 … 888; 458 385 830 … 232',
      'empirical: 5000 0 1000 … 5000; 673 2386 4171 … 1268',
    ]);
  });
});
