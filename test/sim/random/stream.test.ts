import * as fc from 'fast-check';
import seedrandom from 'seedrandom';
import { describe, expect, test } from 'vitest';
import { Stream } from '../../../sim/random/stream.ts';
import { Streams, seedOf } from '../../../sim/random/streams.ts';
import { chiSquare, chiSquareBound, confidence, mean, serialCorrelation } from '../../support/engine/statistics.ts';
import { runs } from '../../support/long.ts';
import { testVector } from './test-vector.ts';

/** seedrandom's own generator; its types know only texts as seeds, itself takes integers as they are. */
const reference = seedrandom.tychei as unknown as (seed: number) => seedrandom.PRNG;
const seed = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
const draws = (stream: Stream, count: number): number[] => Array.from({ length: count }, () => stream.double());

describe('a stream', () => {
  test('draws what seedrandom’s tychei draws', async () => {
    await fc.assert(
      fc.property(seed, (value) => {
        const theirs = reference(value);
        const ours = new Stream(value);
        for (let i = 0; i < 50; i++) expect(ours.double()).toBe(theirs.double());
      }),
      { seed: 21, numRuns: runs(300) },
    );
  });

  test('continues from a snapshot with the same numbers', () => {
    const stream = new Stream(4711);
    draws(stream, 100);
    const saved = stream.snapshot();
    const first = draws(stream, 50);
    stream.normal(0, 1);
    stream.restore(saved);
    expect(draws(stream, 50)).toEqual(first);
    const other = new Stream(1);
    other.restore(saved);
    expect(draws(other, 50)).toEqual(first);
  });

  test('is uniform, and successive draws are independent', () => {
    const values = draws(new Stream(seedOf('a', 'b')), 100_000);
    const counts = new Array<number>(100).fill(0);
    for (const value of values) counts[Math.floor(value * 100)]++;
    expect(chiSquare(counts, new Array(100).fill(1000))).toBeLessThan(chiSquareBound(99));
    expect(Math.abs(serialCorrelation(values))).toBeLessThan(3.29 / Math.sqrt(values.length));
  });

  test('int, pick and shuffle give each result with equal probability', () => {
    const stream = new Stream(99);
    const faces = new Array<number>(6).fill(0);
    const orders = new Map<string, number>();
    for (let i = 0; i < 24_000; i++) {
      faces[stream.int(6)]++;
      const order = stream.shuffle(['a', 'b', 'c', 'd']).join('');
      orders.set(order, (orders.get(order) ?? 0) + 1);
    }
    expect(chiSquare(faces, new Array(6).fill(4000))).toBeLessThan(chiSquareBound(5));
    expect(orders.size).toBe(24);
    expect(chiSquare([...orders.values()], new Array(24).fill(1000))).toBeLessThan(chiSquareBound(23));
    expect(() => stream.pick([])).toThrow(RangeError);
  });

  test('shuffle does not change its argument', () => {
    const list = Object.freeze([1, 2, 3, 4, 5]);
    expect(new Stream(3).shuffle(list).toSorted()).toEqual(list);
  });

  test('a chance of 0 or 1 needs no draw', () => {
    const stream = new Stream(8);
    const before = stream.snapshot();
    expect([stream.chance(0), stream.chance(-1), stream.chance(1), stream.chance(2)]).toEqual([
      false,
      false,
      true,
      true,
    ]);
    expect(stream.sampleUs({ kind: 'constant', us: 250 })).toBe(250);
    expect(stream.snapshot()).toEqual(before);
  });

  test('chance is true with the given probability', () => {
    const stream = new Stream(8);
    const hits = Array.from({ length: 50_000 }, () => (stream.chance(0.03) ? 1 : 0));
    expect(Math.abs(mean(hits) - 0.03)).toBeLessThan(confidence(hits));
  });

  test('gives the same numbers in every version', () => {
    expect({
      // Enough for each layer of the ziggurat, its wedges and its tail.
      exponential: testVector(10_000, (random) => random.exponential(3)),
      normal: testVector(100, (random) => random.normal(5, 2)),
      uniform: testVector(100, (random) => random.uniform(5, 7)),
      shuffle: testVector(100, (random) => random.shuffle(['a', 'b', 'c', 'd']).join('')),
      seeds: [
        seedOf('1', 'setup'),
        new Streams('1').ofProcess(0).int(1e9),
        new Streams('1').ofProcess(77).int(1e9),
      ].join(),
    }).toEqual({
      exponential: '4.589813684309155 1.5624143881939325 0.9642485980898596 … 6.563584727717066',
      normal: '7.243983557311578 5.317558345033949 4.379765846992741 … 7.367777846356191',
      seeds: '2873716172973350,119346592,119650813',
      shuffle: 'dbac cdba cdba … dcba',
      uniform: '6.346445547026444 5.628285102986634 6.125274219513381 … 6.478161623784939',
    });
  });

  test('has no luck if it draws exactly the probability', () => {
    const next = new Stream(7).double();
    expect([new Stream(7).chance(next), new Stream(7).chance(next + 1e-15)]).toEqual([false, true]);
  });
});
