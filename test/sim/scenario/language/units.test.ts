import { describe, expect, test } from 'vitest';
import type { z } from 'zod';
import {
  zBandwidth,
  zDistribution,
  zDuration,
  zPeriod,
  zProbability,
  zRate,
  zSelector,
  zSelectors,
  zSignedDuration,
  zSize,
} from '../../../../sim/protocol.ts';
import { largestIn } from '../../../../sim/scenario/language/units.ts';

/** What a schema makes of a value: the output, or the message of its first complaint. */
function read(schema: z.ZodType, value: unknown): unknown {
  const result = schema.safeParse(value);
  return result.success ? result.data : `! ${result.error.issues[0].message}`;
}

describe('valid values and their results', () => {
  const cases: readonly (readonly [schema: z.ZodType, written: unknown, expected: unknown])[] = [
    [zDuration, '1.5s', 1_500_000],
    [zDuration, '1h30m', 5_400_000_000],
    // Other clear spellings; both letters are in use for micro.
    [zDuration, '90 s', 90_000_000],
    [zDuration, '1m 30s', 90_000_000],
    [zDuration, '50 \u03bcs', 50],
    [zRate, '2/sec', 2],
    [zRate, '2 / min', 2 / 60],
    [zProbability, '0.5 %', 0.005],
    [zDuration, 0, 0],
    [zDuration, '0', 0],
    // Exact where a product of doubles is 1000.9999999999999.
    [zDuration, '1.001ms', 1_001],
    [zPeriod, '1us', 1],
    [zSignedDuration, '-30ms', -30_000],
    [zSignedDuration, '+30ms', 30_000],
    [zRate, '5/s', 5],
    [zRate, '0.2/min', 0.2 / 60],
    [zRate, '3/h', 3 / 3600],
    [zRate, '1/20m', 1 / 1200],
    [zRate, 0, 0],
    [zProbability, '1%', 0.01],
    // 0.7 / 100 is 0.006999999999999999.
    [zProbability, '0.7%', 0.007],
    [zProbability, '100%', 1],
    [zProbability, 0.01, 0.01],
    [zSize, '1MB', 1_000_000],
    [zSize, '64KiB', 65_536],
    [zSize, '0.5kB', 500],
    [zSize, '100B', 100],
    [zSize, 100, 100],
    [zBandwidth, '10Mbit/s', 10_000_000],
    [zBandwidth, '1.25MB/s', 10_000_000],
    [zBandwidth, '64 kbit/s', 64_000],
    [zDistribution, '50ms', { kind: 'constant', us: 50_000 }],
    [zDistribution, 0, { kind: 'constant', us: 0 }],
    [zDistribution, { constant: '1s' }, { kind: 'constant', us: 1_000_000 }],
    [zDistribution, { uniform: ['1ms', '9ms'] }, { kind: 'uniform', lowUs: 1_000, highUs: 9_000 }],
    [zDistribution, { exponential: '50ms' }, { kind: 'exponential', meanUs: 50_000 }],
    [
      zDistribution,
      { normal: { mean: '5ms', deviation: '1ms' } },
      { kind: 'normal', meanUs: 5_000, deviationUs: 1_000 },
    ],
    [zDistribution, { lognormal: { median: '5ms', sigma: 0.5 } }, { kind: 'lognormal', medianUs: 5_000, sigma: 0.5 }],
    [zDistribution, { weibull: { scale: '30m', shape: 0.6 } }, { kind: 'weibull', scaleUs: 1_800_000_000, shape: 0.6 }],
    [zDistribution, { pareto: { minimum: '5ms', shape: 2 } }, { kind: 'pareto', minimumUs: 5_000, shape: 2 }],
    [zDistribution, { empirical: ['1ms', 0] }, { kind: 'empirical', valuesUs: [1_000, 0] }],
    [zSelector, 'n1', [{ kind: 'name', name: 'n1' }]],
    [zSelector, 'host-7.eu', [{ kind: 'name', name: 'host-7.eu' }]],
    // Only the run knows whether a process is called "7".
    [zSelector, 7, [{ kind: 'name', name: '7' }]],
    [zSelector, '0-9', [{ kind: 'range', from: 0, to: 9 }]],
    [zSelector, '4 - 4', [{ kind: 'range', from: 4, to: 4 }]],
    [zSelector, 'all', [{ kind: 'all' }]],
    [zSelector, 'rest', [{ kind: 'rest' }]],
    [zSelector, 'any', [{ kind: 'any', count: 1 }]],
    [zSelector, 'anyone', [{ kind: 'name', name: 'anyone' }]],
    [zSelector, 'any 3', [{ kind: 'any', count: 3 }]],
    [
      zSelector,
      ['n1', '0-2', 8],
      [
        { kind: 'name', name: 'n1' },
        { kind: 'range', from: 0, to: 2 },
        { kind: 'name', name: '8' },
      ],
    ],
    [zSelectors, ['0-9', 'rest'], [[{ kind: 'range', from: 0, to: 9 }], [{ kind: 'rest' }]]],
    [
      zSelectors,
      [['a', 'b'], 'c'],
      [
        [
          { kind: 'name', name: 'a' },
          { kind: 'name', name: 'b' },
        ],
        [{ kind: 'name', name: 'c' }],
      ],
    ],
  ];
  test.each(cases.map(([schema, written, expected]) => ({ written, schema, expected })))(
    '$written',
    ({ schema, written, expected }) => {
      expect(read(schema, written)).toEqual(expected);
    },
  );
});

describe('what is refused', () => {
  test.each<[string, z.ZodType, readonly unknown[]]>([
    [
      'durations',
      zDuration,
      ['', '5', '5  s', '-5s', '1.5us', '.5s', '5secs', 'PT5S', 5, -1, null, true, [], {}, '9999999999d'],
    ],
    ['periods', zPeriod, [0, '0s', '0', '-1s']],
    ['rates', zRate, ['5', 5, '5/', '/s', '-1/s', '5/0s', '5  /s', '5/fortnight']],
    ['probabilities', zProbability, ['101%', 1.01, -0.1, '-1%', '0.5', '%', Number.NaN, '1  %']],
    ['sizes', zSize, ['1.5B', -1, 1.5, '1Mb', '1TB', '', 'MB']],
    ['bandwidths', zBandwidth, ['0bit/s', '10Mbit', 10, '10Mbps', '0.5bit/s']],
    ['selectors', zSelector, ['', 'a  b', '9-0', 'any 0', 'any three', -1, 1.5, [], [[]], {}, null, 'n1 ']],
    ['sides', zSelectors, ['all', ['all'], [], [[], 'all']]],
    [
      'distributions',
      zDistribution,
      [
        'often',
        { gamma: '5ms' },
        { uniform: '5ms' },
        { exponential: 0 },
        { normal: '5ms' },
        { lognormal: { median: '5ms', sigma: -1 } },
        [],
      ],
    ],
  ])('%s', (_name, schema, values) => {
    for (const value of values) {
      const result = schema.safeParse(value);
      expect(result.success, JSON.stringify(value)).toBe(false);
    }
  });

  test('with its own message, not "Invalid input" from zod', () => {
    expect(read(zDuration, true)).toBe('! expected a duration in whole microseconds, such as 50ms, 1.5s, 2m or 0');
    expect(read(zRate, [])).toBe('! expected a rate such as 5/s, 0.2/min or 1/20m');
    expect(read(zDistribution, true)).toMatch(/^! expected a duration, or one of constant, uniform,/);
    expect(read(zSelector, {})).toMatch(/^! expected the name of a process, host, role/);
  });
});

test('the largest number of a graph may be at either end of a link', () => {
  expect([largestIn([]), largestIn([[3, 1]]), largestIn([[1, 4]])]).toEqual([0, 3, 4]);
});
