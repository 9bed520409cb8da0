/** Each possible result of random draws, once. */
import { describe, expect, test } from 'vitest';
import { enumerateChoices, type ScriptedRandom } from '../../sim/model-check/choices.ts';

const hashOf = (result: unknown): number =>
  [...JSON.stringify(result)].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) | 0, 7);
const ways = <T>(act: (random: ScriptedRandom) => T) => enumerateChoices(act, hashOf);

describe('every choice', () => {
  test('of several draws is tried once, also of draws that depend on others', () => {
    const three = ways((random) => [random.int(2), random.int(3), random.int(2)].join(''));
    expect([...three.results].sort()).toEqual([
      ...['000', '001', '010', '011', '020', '021', '100', '101', '110', '111', '120', '121'],
    ]);
    expect(three.truncated).toBe(false);
    const nested = ways((random) => (random.chance(0.3) ? `yes ${random.pick(['a', 'b', 'c'])}` : 'no'));
    expect([...nested.results].sort()).toEqual(['no', 'yes a', 'yes b', 'yes c']);
  });

  test('of an order has all orders', () => {
    const { results } = ways((random) => random.shuffle([1, 2, 3]).join(''));
    expect([...results].sort()).toEqual(['123', '132', '213', '231', '312', '321']);
  });

  test('of what is certain has one result', () => {
    const certain = (random: ScriptedRandom) => [
      random.chance(0),
      random.chance(1),
      random.double(),
      random.uniform(2, 4),
    ];
    expect(ways(certain).results).toEqual([[false, true, 0.5, 3]]);
    expect(ways((random) => [random.exponential(5), random.normal(6), random.sampleUs()]).results).toEqual([[5, 6, 1]]);
    expect(() => ways((random) => random.pick([]))).toThrow('nothing to pick from');
  });

  test('of a duration is one, and of other large draws the first 24', () => {
    const waits = ways((random) => {
      random.int(1_000_000);
      return random.int(2);
    });
    expect(waits).toEqual({ results: [0, 1], truncated: false });
    const many = ways((random) => random.int(1000));
    expect([many.results.length, many.results.at(-1), many.truncated]).toEqual([24, 23, true]);
  });

  test('ends after 5,000 results', () => {
    const { results, truncated } = ways((random) => Array.from({ length: 13 }, () => random.int(2)).join(''));
    expect([results.length, truncated]).toEqual([5_000, true]);
  });
});
