import { describe, expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { Zipf } from '../../../../sim/engine/environment/zipf.ts';
import { type OperationDraw, type ProtocolTypes, Simulation } from '../../../../sim/index.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { seedOf } from '../../../../sim/random/streams.ts';
import { MS, planFor } from '../../../support/engine/scripted-runs.ts';
import { scripted } from '../../../support/engine/scripted-system.ts';
import { chiSquare, chiSquareBound } from '../../../support/engine/statistics.ts';
import { testVector } from '../../random/test-vector.ts';

describe('Zipf', () => {
  for (const [exponent, n] of [
    [0.5, 50],
    [0.99, 200],
    [1, 30],
    [1.7, 1000],
    [3, 5],
  ] as const) {
    test(`ranks of exponent ${exponent} among ${n} come as often as 1/rank^${exponent} says`, () => {
      const zipf = new Zipf(exponent, n);
      const stream = new Stream(seedOf('zipf', `${exponent} ${n}`));
      const draws = 60_000;
      const counts = new Array<number>(n).fill(0);
      for (let i = 0; i < draws; i++) counts[zipf.draw(stream)]++;
      const weights = counts.map((_, rank) => (rank + 1) ** -exponent);
      const total = weights.reduce((sum, weight) => sum + weight, 0);
      const expected = weights.map((weight) => (draws * weight) / total);
      // Rare ranks are counted together, as chi-square wants five and more in each cell.
      const common = expected.filter((value) => value >= 10).length;
      const together = (values: readonly number[]) => {
        const rare = values.slice(common).reduce((sum, value) => sum + value, 0);
        return common < n ? [...values.slice(0, common), rare] : values.slice();
      };
      expect(chiSquare(together(counts), together(expected))).toBeLessThan(chiSquareBound(together(counts).length - 1));
    });
  }

  test('a single rank is always drawn', () => {
    const stream = new Stream(1);
    expect(new Set(Array.from({ length: 100 }, () => new Zipf(1.2, 1).draw(stream)))).toEqual(new Set([0]));
  });
});

test('Zipf’s law gives the same ranks in every version, also for exponents near 1', () => {
  const ranks = (exponent: number, n: number) => {
    const zipf = new Zipf(exponent, n);
    return `${exponent} of ${n}: ${testVector(500, (random) => zipf.draw(random))}`;
  };
  const large = [0.5, 1, 1 - 1e-10, 1 + 1e-10, 1 + 1e-7].map((exponent) => ranks(exponent, 1e12));
  expect([ranks(1, 2), ranks(1, 10), ranks(2, 10), ranks(5, 10), ranks(60, 10), ...large]).toEqual([
    '1 of 2: 0 1 0 … 1',
    '1 of 10: 0 3 1 … 3',
    '2 of 10: 0 1 0 … 1',
    '5 of 10: 0 0 0 … 0',
    '60 of 10: 0 0 0 … 0',
    '0.5 of 1000000000000: 106783674629 470400751974 191286654447 … 20731476613',
    '1 of 1000000000000: 5590 140986250 126788 … 31',
    '0.9999999999 of 1000000000000: 5590 140986251 126788 … 31',
    '1.0000000001 of 1000000000000: 5590 140986249 126788 … 31',
    '1.0000001 of 1000000000000: 5590 140985041 126786 … 31',
  ]);
});

test('each workload draws with its own exponent, for the given number of items', () => {
  const [drawn, expected] = [[] as number[], [] as number[]];
  const make = ({ exponent }: { exponent: number }, { index, random }: OperationDraw<ProtocolTypes, unknown>) => {
    for (const n of [2, 1_000]) {
      const twin = new Stream(0);
      twin.restore((random as Stream).snapshot());
      expected.push(new Zipf(exponent, n).draw(twin));
      drawn.push(index(n));
    }
    return { kind: 'do', effects: [], outcome: 'done' };
  };
  const workload = [0.5, 3].map((exponent) => ({
    ...({ operation: 'do', arrivals: { kind: 'every', us: MS }, count: 3 } as const),
    ...({ arguments: { exponent }, keys: { kind: 'zipf', exponent } } as const),
  }));
  new Simulation(planFor({ system: { operations: { do: { ...scripted.operations.do, make } } }, workload })).run();
  expect(drawn).toHaveLength(12);
  expect(drawn).toEqual(expected);
});

test('the first half of a Chord ring gets about half of the lookups', () => {
  const workload = 'workload: { lookup: { rate: 400/s, keys: { zipf: 0.8 } } }';
  const run = simulate(chord, `system: chord\nnodes: 2\nduration: 1s\nconfig: { idBits: 20 }\n${workload}`);
  const { operations } = run.finish();
  const share = operations.filter(({ operation }) => operation.key < 1 << 19).length / operations.length;
  expect(share).toBeGreaterThan(0.4);
  expect(share).toBeLessThan(0.6);
});
