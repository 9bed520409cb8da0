import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { indices } from '../../../../../sim/base/collections.ts';
import { fairShares } from '../../../../../sim/engine/network/path/fair-shares.ts';
import { runs } from '../../../../support/long.ts';

const Mbit = 1_000_000;

const line = (name: string, bitsPerSecond: number) => ({ name, bitsPerSecond, entry: -1 });

describe('fair shares', () => {
  test('a full line gives the same to each, and what one cannot use goes to the others', () => {
    const up = line('up', 8 * Mbit);
    expect(fairShares([[up], [up]])).toEqual([4 * Mbit, 4 * Mbit]);
    expect(fairShares([[up, line('slow', Mbit)], [up]])).toEqual([Mbit, 7 * Mbit]);
    expect(fairShares([])).toEqual([]);
  });

  test('no line carries too much, and each transfer is held back by a full line on which none has more', async () => {
    const speeds = fc.array(fc.integer({ min: 100, max: 10_000 }), { minLength: 3, maxLength: 6 });
    const ways = fc.array(fc.uniqueArray(fc.nat(5), { minLength: 1, maxLength: 3 }), { maxLength: 12 });
    await fc.assert(
      fc.property(speeds, ways, (speeds, ways) => {
        const lines = speeds.map((speed, index) => line(`line ${index}`, speed));
        const passed = ways.map((way) => [...new Set(way.map((index) => lines[index % lines.length]))]);
        const shares = fairShares(passed);
        const on = (one: unknown) => shares.filter((_, index) => passed[index].some((each) => each === one));
        const sum = (all: readonly number[]) => all.reduce((total, each) => total + each, 0);
        for (const one of lines) expect(sum(on(one))).toBeLessThanOrEqual(one.bitsPerSecond);
        for (const [index, share] of shares.entries()) {
          // A share is a whole number of bits, so a full line can have a few left.
          const isHeldBack = passed[index].some(
            (one) => one.bitsPerSecond - sum(on(one)) < on(one).length && Math.max(...on(one)) === share,
          );
          expect(isHeldBack).toBe(true);
        }
      }),
      { seed: 61, numRuns: runs(300) },
    );
  });
});

test('a share of a line is a whole number, and at least a bit per second', () => {
  const shares = (bitsPerSecond: number) => fairShares(indices(3).map(() => [line('up', bitsPerSecond)]));
  expect([shares(11), shares(2)]).toEqual([
    [3, 3, 3],
    [1, 1, 1],
  ]);
});
