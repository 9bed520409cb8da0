/** Random numbers and exact functions decide each run, so their bits are pinned, also at the limits of their formulas. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../sim/base/collections.ts';
import { pickAmong } from '../../sim/engine/environment/sampling.ts';
import { Zipf } from '../../sim/engine/environment/zipf.ts';
import { Fingerprint, hashText } from '../../sim/engine/fingerprint.ts';
import type { Distribution } from '../../sim/index.ts';
import { meanUs, residualUs } from '../../sim/random/equilibrium.ts';
import { erfc, exp, gamma, ln, studentT95 } from '../../sim/random/exact.ts';
import { Stream } from '../../sim/random/stream.ts';
import { Streams, seedOf } from '../../sim/random/streams.ts';
import { EDGES, HEIGHTS, LAYERS, TAIL } from '../../sim/random/ziggurat.ts';
import { hashed } from './support/hash.ts';

/** The first three, and a hash of all. */
function drawn(count: number, draw: (random: Stream) => unknown): string {
  const random = new Stream(7);
  const all = indices(count).map(() => draw(random));
  return `${all.slice(0, 3).join(' ')} … ${hashed(all)}`;
}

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

describe('a distribution', () => {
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
        `${of.kind}: ${drawn(500, (each) => each.sampleUs(of))}; ${drawn(1_000, (each) => residualUs(of, each))}`,
    );
    expect(lines).toMatchInlineSnapshot(`
      [
        "constant: 1000 1000 1000 … b8f07445; 673 314 563 … 7c05bb23",
        "uniform: 3693 2257 3251 … 5a61a487; 1967 1087 822 … 0d84302d",
        "exponential: 1530 521 321 … 14b3f693; 567 69 15 … 6152f1f2",
        "normal: 1000 1000 1000 … b8f07445; 673 392 885 … 6d1f7613",
        "normal: 2122 1159 690 … f3056088; 464 270 1428 … bc8dcd26",
        "lognormal: 1752 1083 856 … f786c04e; 346 125 51 … 7fdb7adb",
        "pareto: 1302 2164 1467 … fd78b747; 6822 43317 19557 … 0e47ae45",
        "weibull: 2341 271 103 … 7ecc16be; 287 3052 4234 … 90bed6b6",
        "weibull: 1043 937 893 … bb56f8e4; 458 385 830 … 9b2f2218",
        "empirical: 5000 0 1000 … f9e78d65; 673 2386 4171 … a3687acb",
      ]
    `);
  });
});

describe('a stream', () => {
  test('gives the same numbers in every version', () => {
    expect({
      // Enough for each layer of the ziggurat, its wedges and its tail.
      exponential: drawn(10_000, (random) => random.exponential(3)),
      normal: drawn(100, (random) => random.normal(5, 2)),
      uniform: drawn(100, (random) => random.uniform(5, 7)),
      shuffle: drawn(100, (random) => random.shuffle(['a', 'b', 'c', 'd']).join('')),
      seeds: [
        seedOf('1', 'setup'),
        new Streams('1').ofProcess(0).int(1e9),
        new Streams('1').ofProcess(77).int(1e9),
      ].join(),
    }).toMatchInlineSnapshot(`
      {
        "exponential": "4.589813684309155 1.5624143881939325 0.9642485980898596 … 5d103be4",
        "normal": "7.243983557311578 5.317558345033949 4.379765846992741 … 368b0f4c",
        "seeds": "2873716172973350,119346592,119650813",
        "shuffle": "dbac cdba cdba … ee8ed2d5",
        "uniform": "6.346445547026444 5.628285102986634 6.125274219513381 … c58157ed",
      }
    `);
  });

  test('has no luck if it draws exactly the probability', () => {
    const next = new Stream(7).double();
    expect([new Stream(7).chance(next), new Stream(7).chance(next + 1e-15)]).toEqual([false, true]);
  });

  test('cannot pick from nothing', () => {
    expect(() => new Stream(7).pick([])).toThrow(new RangeError('pick from an empty list'));
  });

  test('tries sixteen addresses before it lists those that are wanted', () => {
    const asked: number[] = [];
    const random = new Stream(7);
    const twin = new Stream(7);
    expect(pickAmong([5, 6], random, (address) => asked.push(address) < 0, [7])).toBeNull();
    expect(asked).toEqual([...indices(16).map(() => twin.pick([5, 6, 7])), 5, 6, 7]);
    expect(pickAmong([], random, () => true)).toBeNull();
    expect(random.snapshot()).toEqual(twin.snapshot());
  });
});

test('the layers of the ziggurat have equal areas, and reach the top of the curve', () => {
  const area = (TAIL + 1) * Math.exp(-TAIL);
  expect([EDGES.length, HEIGHTS.length, EDGES[LAYERS], HEIGHTS[LAYERS]]).toEqual([257, 257, 0, 1]);
  const areas = indices(LAYERS).map((at) => EDGES[at] * (at === 0 ? HEIGHTS[1] : HEIGHTS[at + 1] - HEIGHTS[at]));
  expect(areas.filter((each) => !(Math.abs(each - area) < 1e-12))).toEqual([]);
  expect(HEIGHTS[0]).toBeCloseTo(Math.exp(-TAIL - 1), 12);
});

test('Zipf’s law gives the same ranks in every version, also for exponents near 1', () => {
  const ranks = (exponent: number, n: number) => {
    const zipf = new Zipf(exponent, n);
    return `${exponent} of ${n}: ${drawn(500, (random) => zipf.draw(random))}`;
  };
  const large = [0.5, 1, 1 - 1e-10, 1 + 1e-10, 1 + 1e-7].map((exponent) => ranks(exponent, 1e12));
  expect([ranks(1, 2), ranks(1, 10), ranks(2, 10), ranks(5, 10), ranks(60, 10), ...large]).toMatchInlineSnapshot(`
    [
      "1 of 2: 0 1 0 … ea1d246b",
      "1 of 10: 0 3 1 … ba15eb99",
      "2 of 10: 0 1 0 … 84dc8be6",
      "5 of 10: 0 0 0 … 8c04eb36",
      "60 of 10: 0 0 0 … 542d11a2",
      "0.5 of 1000000000000: 106783674629 470400751974 191286654447 … 14535f43",
      "1 of 1000000000000: 5590 140986250 126788 … 22323186",
      "0.9999999999 of 1000000000000: 5590 140986251 126788 … e48e5690",
      "1.0000000001 of 1000000000000: 5590 140986249 126788 … cc3937c8",
      "1.0000001 of 1000000000000: 5590 140985041 126786 … 9e2f99b0",
    ]
  `);
});

describe('an exact function', () => {
  /** Without `**`, whose results differ between engines for the least numbers. */
  const twoTo = (power: number): number => (power < 0 ? twoTo(power + 1) / 2 : 1 << power);
  /** Forty numbers between each two powers of two, with both signs. */
  const scales = (from: number, to: number) =>
    indices(to - from).flatMap((step) =>
      indices(40).map((i) => (i % 2 === 0 ? 1 : -1) * twoTo(from + step) * (1 + i / 41)),
    );
  const around = (limits: readonly number[]) =>
    limits.flatMap((limit) => indices(9).map((i) => limit * (1 + (i - 4) * Number.EPSILON)));

  test('has the same bits near 0 or 1, and at the limits of its formulas', () => {
    const significands = around([
      1.4142112731933594,
      1.3799991607666016,
      1.4200000762939453,
      1 + twoTo(-20),
      1 - twoTo(-20),
    ]);
    const sizes = around([0.25, 0.84375, 1.25, 2.857142857142857]);
    expect({
      exp: hashed(
        [...scales(-32, -10), ...around([twoTo(-28), -twoTo(-28)]), ...indices(999).map((i) => i * twoTo(-37))].map(
          exp,
        ),
      ),
      ln: hashed(
        [...scales(-26, -6).map((f) => 1 + f), ...[0.5, 1, 2, 8].flatMap((k) => significands.map((x) => k * x))].map(
          ln,
        ),
      ),
      subnormal: hashed(scales(-1_030, -1_018).map(ln)),
      erfc: hashed([...scales(-6, 2), ...sizes, ...sizes.map((size) => -size)].map(erfc)),
      gamma: hashed(around([2, 3, 4, 171.61447887182297]).map(gamma)),
      student: hashed(indices(60).map((i) => studentT95(i + 1))),
    }).toMatchInlineSnapshot(`
      {
        "erfc": "8f8179b3",
        "exp": "103dfc16",
        "gamma": "b7f5eb2f",
        "ln": "535a3906",
        "student": "184f1716",
        "subnormal": "9613fe0c",
      }
    `);
  });

  test('is infinite or 0 far outside its range', () => {
    expect([711, 1_419, 1_420, -1_500].map(exp)).toEqual([Infinity, Infinity, Infinity, 0]);
    expect(gamma(171.61447887182297)).toBeLessThan(Infinity);
    expect(gamma(171.62)).toBe(Infinity);
  });

  test('has no quantile without degrees of freedom', () => {
    expect(() => studentT95(0)).toThrow("Student's distribution has no quantile for 0 degrees of freedom");
  });
});

describe('a fingerprint', () => {
  const textAfter = (change: (fingerprint: Fingerprint) => void) => {
    const fingerprint = new Fingerprint();
    change(fingerprint);
    return fingerprint.text;
  };
  const mixed = (...values: readonly number[]) =>
    textAfter((fingerprint) => {
      for (const value of values) fingerprint.mix(value);
    });

  test('begins with the digits of π, and keeps zeros in front', () => {
    expect(mixed()).toBe('243f6a8885a308d3');
    expect(textAfter((each) => each.restore({ high: 1, low: -1 }))).toBe('00000001ffffffff');
  });

  test('takes an event as three numbers', () => {
    expect(textAfter((each) => each.mixEvent(5, -6, 7))).toBe(mixed(5, -6, 7));
  });

  test.each([
    [7, 7, 0],
    [3 * 2 ** 32 + 5, 5, 3],
    [0.25, 250_000, 0],
  ])('takes %d as the halves %d and %d', (value, low, high) => {
    expect(textAfter((each) => each.mixNumber(value))).toBe(mixed(low, high));
  });

  test('takes texts by FNV-1a', () => {
    expect(['', 'a', 'foobar'].map((text) => hashText(text) >>> 0)).toEqual([0x811c9dc5, 0xe40c292c, 0xbf9cf968]);
  });
});
