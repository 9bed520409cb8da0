/**
 * Schemas for the values in scenarios. Each parses what a person writes (`50ms`, `1%`, `5/s`,
 * `0-9`) to what the simulator uses (microseconds, probabilities, rates per second, selectors).
 *
 * Set defaults with `.prefault('5s')`, which takes the value as in a file (`.default` takes
 * microseconds), and describe each key with `.describe` or `.meta`:
 *
 *     settings({
 *       stabilize: zPeriod.prefault('5s').describe('Period of the stabilization routine.'),
 *       successors: z.int().min(1).default(8).describe('Length of the successor list (r).'),
 *     })
 */
import { z } from 'zod';
import { graphOptions } from '../../files/options.ts';
import type { Distribution } from '../../random/distributions.ts';
import { expectation, expecting, refuse } from '../errors/expectation.ts';
import { didYouMean } from '../errors/problem.ts';
import { parseSelectorTerm, type Selector, type SelectorTerm } from '../selector.ts';
import * as quantity from './quantities.ts';
import { range } from './shapes.ts';

// Zod would compile code for its schemas, which web pages may forbid, and which takes longer than
// reading one scenario.
z.config({ jitless: true });

export {
  parseBandwidth,
  parseDuration,
  parsePercentage,
  parseRate,
  parseSignedDuration,
  parseSize,
} from './quantities.ts';

/** An object of settings. For an unknown key, the error names the most similar known key. */
export function settings<const Shape extends z.core.$ZodLooseShape>(shape: Shape) {
  const known = Object.keys(shape);
  return z.strictObject(shape, {
    error: (issue) => (issue.code === 'unrecognized_keys' ? unknownKeys(issue.keys as string[], known) : undefined),
  });
}

function unknownKeys(keys: readonly string[], known: readonly string[]): string {
  const hint = (key: string) => didYouMean(key, known) ?? `expected one of: ${known.join(', ')}`;
  return keys.map((key) => `unknown key "${key}", ${hint(key)}`).join('; ');
}

/** A quantity written as a text or a number. `readText` returns null for an invalid text. */
function quantitySchema(
  expected: string,
  pattern: RegExp,
  number: z.ZodType<number, number>,
  readText: (text: string) => number | null,
) {
  return z
    .union([z.string().regex(pattern, expecting(expected)), number], expecting(expected))
    .transform((value, ctx) => {
      const read = typeof value === 'number' ? value : readText(value);
      return read === null ? refuse(ctx, expected) : read;
    });
}

const DURATION_EXPECTED = 'a duration in whole microseconds, such as 50ms, 1.5s, 2m or 0';

/** `50ms`, `1.5s`, `2m`, `1h30m`, `250us`, `0` → whole microseconds, at least 0. */
export const zDuration = quantitySchema(
  DURATION_EXPECTED,
  quantity.DURATION,
  z.literal(0),
  quantity.parseDuration,
).meta({
  id: 'duration',
  description: 'A duration: a number and a unit (us, ms, s, m, h, d), or 0.',
  examples: ['50ms', '1.5s', '2m', '1h30m', '250us', 0],
});

/** A text for a number greater than 0. */
function positiveQuantitySchema(expected: string, pattern: RegExp, readText: (text: string) => number | null) {
  const error = expectation(expected);
  return z
    .string({ error })
    .regex(pattern, { error, abort: true })
    .transform((text, ctx) => readText(text) || refuse(ctx, expected));
}

/** A duration greater than 0, for periods and timeouts. */
export const zPeriod = positiveQuantitySchema(
  'a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m',
  quantity.DURATION,
  quantity.parseDuration,
).meta({
  id: 'period',
  description: 'A duration greater than 0: a number and a unit (us, ms, s, m, h, d).',
  examples: ['50ms', '1.5s', '2m'],
});

/** A duration with a sign: `-30ms`. */
export const zSignedDuration = quantitySchema(
  'a duration with or without a sign, such as 50ms or -1.5s',
  quantity.SIGNED_DURATION,
  z.literal(0),
  quantity.parseSignedDuration,
).meta({ id: 'signedDuration', description: 'A duration that may be negative.', examples: ['50ms', '-1.5s', 0] });

/** One event in each microsecond, the unit of virtual time. */
const MAX_RATE = 1_000_000;

/** `5/s`, `0.2/min`, `1/20m` → events a second. */
export const zRate = quantitySchema(
  'a rate such as 5/s, 0.2/min or 1/20m',
  quantity.RATE,
  z.literal(0),
  quantity.parseRate,
)
  .refine((perSecond) => perSecond <= MAX_RATE, expecting(`a rate of at most ${MAX_RATE}/s`))
  .meta({
    id: 'rate',
    description: 'A rate: a number of events, a slash and a unit of time (s, min, h) or a duration.',
    examples: ['5/s', '0.2/min', '1/20m', 0],
  });

const PROBABILITY_EXPECTED = 'a probability from 0 to 1, or from 0% to 100%';

/** `1%` or `0.01` → 0.01. */
export const zProbability = quantitySchema(
  PROBABILITY_EXPECTED,
  quantity.PERCENTAGE,
  z.number().min(0, expecting(PROBABILITY_EXPECTED)).max(1, expecting(PROBABILITY_EXPECTED)),
  quantity.parsePercentage,
)
  .refine((value) => value <= 1, expecting(PROBABILITY_EXPECTED))
  .meta({
    id: 'probability',
    description: 'A probability: a number from 0 to 1, or a percentage.',
    examples: ['1%', 0.01],
  });

const SIZE_EXPECTED = 'a size in whole bytes, such as 100, 64KiB or 1MB';

/** `1MB`, `64KiB`, `100B`, `100` → bytes. */
export const zSize = quantitySchema(
  SIZE_EXPECTED,
  quantity.SIZE,
  z.int(expecting(SIZE_EXPECTED)).min(0, expecting(SIZE_EXPECTED)),
  quantity.parseSize,
).meta({
  id: 'size',
  description: 'A size: bytes, or a number and a unit (B, kB, MB, GB, KiB, MiB, GiB).',
  examples: ['1MB', '64KiB', 100],
});

/** `10Mbit/s`, `1MB/s` → bits a second. */
export const zBandwidth = positiveQuantitySchema(
  'a bandwidth greater than 0, such as 10Mbit/s or 1MB/s',
  quantity.BANDWIDTH,
  quantity.parseBandwidth,
).meta({
  id: 'bandwidth',
  description: 'A bandwidth: a number and a unit (bit/s, kbit/s, Mbit/s, Gbit/s, or B/s, kB/s, MB/s, GB/s).',
  examples: ['10Mbit/s', '1MB/s'],
});

const positive = z.number().positive(expecting('a number greater than 0'));

const distributionKinds = {
  constant: zDuration.optional().describe('Always this duration.'),
  uniform: range(zDuration, 'durations', '[lowest, highest]')
    .optional()
    .describe('Uniform from the first to the second duration.'),
  exponential: zPeriod.optional().describe('Exponential with this mean.'),
  normal: settings({ mean: zDuration.describe('Mean.'), deviation: zDuration.describe('Standard deviation.') })
    .optional()
    .describe('Normal, truncated at 0.'),
  lognormal: settings({
    median: zPeriod.describe('Median.'),
    sigma: positive.describe('Standard deviation of the logarithm.'),
  })
    .optional()
    .describe('Log-normal.'),
  pareto: settings({
    minimum: zPeriod.describe('The minimum.'),
    shape: positive.describe('Tail index; at 1 and less the mean is infinite.'),
  })
    .optional()
    .describe('Pareto: density shape·minimum^shape / x^(shape+1).'),
  weibull: settings({
    scale: zPeriod.describe('63 % of the values are below this.'),
    shape: positive.describe('Below 1 the tail is heavy; 1 is exponential.'),
  })
    .optional()
    .describe('Weibull: the share exp(−(x/scale)^shape) is above x.'),
  empirical: z
    .array(zDuration, expecting('a list of durations'))
    .min(1, expecting('at least one duration'))
    .optional()
    .describe('One of these durations, all equally likely.'),
};

const KINDS = Object.keys(distributionKinds).join(', ');
const DISTRIBUTION_EXPECTED = `a duration, or one of ${KINDS}, such as { exponential: 50ms }`;

const distributionObject = settings(distributionKinds)
  .refine((kinds) => Object.keys(kinds).length === 1, expecting(`exactly one of ${KINDS}`))
  .meta({ minProperties: 1, maxProperties: 1 });

/** A duration (constant), or a distribution such as `{ exponential: 50ms }`. */
export const zDistribution = z
  .union([zDuration, distributionObject], expecting(DISTRIBUTION_EXPECTED))
  .transform(
    (value): Distribution => (typeof value === 'number' ? { kind: 'constant', us: value } : distributionFrom(value)),
  )
  .meta({
    id: 'distribution',
    description: `A distribution of durations: a duration (always the same), or one of ${KINDS}.`,
    examples: [
      '50ms',
      { uniform: ['20ms', '80ms'] },
      { exponential: '50ms' },
      { normal: { mean: '50ms', deviation: '10ms' } },
      { lognormal: { median: '50ms', sigma: 0.5 } },
      { pareto: { minimum: '10ms', shape: 2 } },
      { weibull: { scale: '30m', shape: 0.6 } },
      { empirical: ['20ms', '35ms', '180ms'] },
    ],
  });

function distributionFrom(kinds: z.output<typeof distributionObject>): Distribution {
  const { constant, uniform, exponential, normal, lognormal, pareto, weibull, empirical } = kinds;
  if (constant !== undefined) return { kind: 'constant', us: constant };
  if (uniform !== undefined) return { kind: 'uniform', lowUs: uniform[0], highUs: uniform[1] };
  if (exponential !== undefined) return { kind: 'exponential', meanUs: exponential };
  if (normal !== undefined) return { kind: 'normal', meanUs: normal.mean, deviationUs: normal.deviation };
  if (lognormal !== undefined) return { kind: 'lognormal', medianUs: lognormal.median, sigma: lognormal.sigma };
  if (pareto !== undefined) return { kind: 'pareto', minimumUs: pareto.minimum, shape: pareto.shape };
  if (weibull !== undefined) return { kind: 'weibull', scaleUs: weibull.scale, shape: weibull.shape };
  return { kind: 'empirical', valuesUs: empirical ?? [] };
}

/** The valid selectors, for messages. */
export const SELECTOR_EXPECTED =
  "the name of a process, host, role, group or region, an address (7), a range ('0-9'), all, rest, any 3, any 30%, any 2 of NAME, or a list of these";

/** The valid names, for messages. */
export const NAME_EXPECTED =
  'a name of letters, digits, single spaces and _ . : - that is not all, rest, any or a range';

/** Whether a selector can name a process or a host in this way. */
export function isName(text: string): boolean {
  return parseSelectorTerm(text)?.kind === 'name';
}

const selectorTerm = z
  .union([z.string(), z.int().min(0)], expecting(SELECTOR_EXPECTED))
  .transform((value, ctx): SelectorTerm => parseSelectorTerm(String(value)) ?? refuse(ctx, SELECTOR_EXPECTED));

/** A selector: one term, or a list of terms for their union. */
export const zSelector = z
  .union(
    [selectorTerm, z.array(selectorTerm).min(1, expecting('at least one process to select'))],
    expecting(SELECTOR_EXPECTED),
  )
  .transform((value): Selector => (Array.isArray(value) ? value : [value]))
  .meta({
    id: 'selector',
    description: `Processes: ${SELECTOR_EXPECTED}.`,
    examples: ['n1', 7, '0-9', 'all', 'rest', 'any 3', 'any 30%', 'any 2 of 0-9', ['n1', '4-6']],
  });

/** The sides of a partition or link: at least two selectors. */
export const zSelectors = z
  .array(zSelector, expecting("a list of sides, such as ['0-9', rest]"))
  .min(2, expecting("at least two sides, such as ['0-9', rest]"))
  .meta({
    id: 'sides',
    description: 'A list of sides, each a selector. `rest` is all processes that the others do not name.',
    examples: [
      ['0-9', 'rest'],
      ['n1', ['n2', 'n3']],
    ],
  });

const number = z.int().min(1);

/**
 * The schema of a topology: pairs of node numbers, from 1, or a graph file that is read as such pairs.
 */
export const zLinks = z.union([
  z.array(z.tuple([number, number]), expecting('a list of pairs such as [[1, 2], [2, 3]]')),
  settings({
    file: z.string().min(1).describe('A graph: two nodes in each line, GML, GraphML, BRITE or Inet.'),
    ...graphOptions,
  })
    .meta({ id: 'graphFile' })
    .transform((_, ctx): [number, number][] => refuse(ctx, 'a list of pairs')),
]);

/** The highest node number in the links of a topology. */
export function largestIn(links: readonly (readonly [number, number])[]): number {
  return links.reduce((max, [a, b]) => Math.max(max, a, b), 0);
}
