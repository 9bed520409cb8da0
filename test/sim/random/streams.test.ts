import { describe, expect, test } from 'vitest';
import type { Stream } from '../../../sim/random/stream.ts';
import { Streams, seedOf } from '../../../sim/random/streams.ts';
import { chiSquare, chiSquareBound, serialCorrelation } from '../../support/engine/statistics.ts';

const draws = (stream: Stream, count: number): number[] => Array.from({ length: count }, () => stream.double());

describe('forked streams', () => {
  test('a draw on one does not change the others', () => {
    const names = ['setup', 'network', 'workload', 'churn', 'faults'] as const;
    for (const moved of names) {
      const still = new Streams('7');
      const disturbed = new Streams('7');
      disturbed[moved].double();
      for (const name of names) {
        const same = draws(still[name], 5).join() === draws(disturbed[name], 5).join();
        expect(same, `${name}, after a draw on ${moved}`).toBe(name !== moved);
      }
      expect(draws(disturbed.ofProcess(3), 5)).toEqual(draws(still.ofProcess(3), 5));
    }
  });

  test('similar seeds and labels give different streams', () => {
    const seeds = ['1', '2', '01', '1 network', 'a', 'A', ''];
    const firsts = seeds.flatMap((text) => {
      const streams = new Streams(text);
      return [streams.network.double(), streams.setup.double(), streams.ofProcess(0).double()];
    });
    expect(new Set(firsts).size).toBe(firsts.length);
    expect(seedOf('a', 'b c')).not.toBe(seedOf('a b', 'c'));
  });

  test('the first draws of neighbouring processes are uniform and uncorrelated, for every seed', () => {
    for (const text of ['1', '2', '42', 'tuesday']) {
      const streams = new Streams(text);
      const firsts: number[] = [];
      const seconds: number[] = [];
      for (let address = 0; address < 10_000; address++) {
        const stream = streams.ofProcess(address);
        firsts.push(stream.double());
        seconds.push(stream.double());
      }
      for (const values of [firsts, seconds]) {
        const counts = new Array<number>(64).fill(0);
        for (const value of values) counts[Math.floor(value * 64)]++;
        expect(chiSquare(counts, new Array(64).fill(10_000 / 64))).toBeLessThan(chiSquareBound(63));
        expect(Math.abs(serialCorrelation(values))).toBeLessThan(0.033);
      }
      const pairs = new Array<number>(64).fill(0);
      firsts.forEach((first, i) => {
        pairs[8 * Math.floor(8 * first) + Math.floor(8 * seconds[i])]++;
      });
      expect(chiSquare(pairs, new Array(64).fill(10_000 / 64))).toBeLessThan(chiSquareBound(63));
    }
  });
});
