/** What a user is told about a value that does not fit a schema, for each kind of schema that a system can have. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { addIssues } from '../../../../sim/scenario/errors/issues.ts';
import { Problems, problemText } from '../../../../sim/scenario/errors/problem.ts';
import {
  settings,
  zDistribution,
  zSelector,
  zSelectors,
  zSignedDuration,
  zSize,
} from '../../../../sim/scenario/language/units.ts';
import { treeFromRaw } from '../../../../sim/scenario/syntax/tree.ts';

function told(schema: z.ZodType, value: unknown): string {
  const problems = new Problems('a');
  addIssues(schema.safeParse(value).error?.issues ?? [], schema, treeFromRaw(value), problems);
  return problems
    .sorted()
    .map((problem) => `${problemText(problem)}${problem.hint === null ? '' : ` (${problem.hint})`}`)
    .join('\n');
}

const KINDS = 'constant, uniform, exponential, normal, lognormal, pareto, weibull, empirical';

test.each<[z.ZodType, unknown, string]>([
  [z.string(), 5, 'found 5, expected a string (write it in quotes: "5")'],
  [z.string(), [], 'found an empty list, expected a string'],
  [settings({ a: z.string() }), {}, 'a: found nothing, expected a string'],
  [z.string({ error: 'expected a colour' }), 5, 'found 5, expected a colour'],
  [z.number(), true, 'found true, expected a number'],
  [z.int(), 1.5, 'found 1.5, expected a whole number'],
  [z.int(), 1e20, 'found 100000000000000000000, expected a whole number of at most 9007199254740991'],
  [z.boolean(), 1, 'found 1, expected true or false'],
  [settings({}), 1, 'found 1, expected a map (key: value)'],
  [z.record(z.string(), z.int()), 1, 'found 1, expected a map (key: value)'],
  [z.array(z.int()), 1, 'found 1, expected a list'],
  [z.tuple([z.int()]), 1, 'found 1, expected a list'],
  [z.null(), 1, 'found 1, expected nothing'],
  [z.date(), 1, 'found 1, expected date'],
  [z.literal('on'), 'of', 'found "of", expected on'],
  [z.enum(['on', 'off']), 1, 'found 1, expected one of: on, off'],
  [z.number().gt(1), 1, 'found 1, expected a number of more than 1'],
  [z.number().lt(1), 1, 'found 1, expected a number of less than 1'],
  [z.string().max(1), 'ab', 'found "ab", expected a string with a length of at most 1'],
  [z.array(z.int()).min(1), [], 'found an empty list, expected a list with a length of at least 1'],
  [z.int().multipleOf(2), 1, 'found 1, expected a multiple of 2'],
  [z.string().regex(/a/), 'b', 'found "b", expected a string that matches /a/'],
  [z.record(z.string().regex(/a/), z.int()), { b: 3 }, 'b: found 3, expected a string that matches /a/'],
  [z.email(), 'b', 'found "b", expected a string in the format email'],
  [z.int().refine(() => false, 'it must be prime'), 4, 'it must be prime'],
  [z.union([z.int(), z.number(), z.array(z.int())]), 'a', 'found "a", expected a number, or a list'],
  [z.union([z.array(z.int()), z.array(z.null())]), ['a'], '0: found "a", expected a number'],
  [
    z.union([z.array(z.int()), z.array(z.null()).min(2)]),
    [null],
    'found a list, expected a list with a length of at least 2',
  ],
  [z.union([settings({ a: z.int() }), settings({ b: z.int() })]), { b: 'x' }, 'b: found "x", expected a number'],
  [
    z.preprocess((value) => value, settings({ size: z.int().default(1) })),
    { x: 1 },
    'x: found unknown key "x", expected one of: size',
  ],
  [zSignedDuration, '+-1s', 'found "+-1s", expected a duration with or without a sign, such as 50ms or -1.5s'],
  [zSize, -1, 'found -1, expected a size in whole bytes, such as 100, 64KiB or 1MB'],
  [zSelector, [], 'found an empty list, expected at least one process to select'],
  [zSelectors, 'n1', `found "n1", expected a list of sides, such as ['0-9', rest]`],
  [zSelectors, ['a'], `found a list, expected at least two sides, such as ['0-9', rest]`],
  [zDistribution, {}, `found an empty map, expected exactly one of ${KINDS}`],
  [zDistribution, { uniform: '1s' }, 'uniform: found "1s", expected two durations, [lowest, highest]'],
  [zDistribution, { empirical: '1s' }, 'empirical: found "1s", expected a list of durations'],
  [zDistribution, { empirical: [] }, 'empirical: found an empty list, expected at least one duration'],
  [zDistribution, { pareto: { minimum: '1s', shape: 0 } }, 'pareto.shape: found 0, expected a number greater than 0'],
])('value %#', (schema, value, expected) => {
  expect(told(schema, value)).toBe(expected);
});

test('a program that parses settings itself is told each unknown key', () => {
  const { error } = settings({ size: z.int().optional(), pace: z.int().optional() }).safeParse({ sise: 1, x: 1 });
  expect(error?.issues.map(({ message }) => message)).toEqual([
    'unknown key "sise", did you mean "size"?; unknown key "x", expected one of: size, pace',
  ]);
});

test('schemas compile no code, which a web page may forbid', () => {
  expect(z.config().jitless).toBe(true);
});

describe('a value that fits no option of a union', () => {
  const a = settings({ a: z.int() });
  const b = settings({ b: z.int() });

  test.each<[string, z.ZodType, unknown, readonly string[]]>([
    [
      'has all issues of the only option with its shape',
      z.union([z.int(), a]),
      { a: 'x', c: 1 },
      ['a: found "x", expected a number', 'c: found unknown key "c", expected one of: a'],
    ],
    [
      'has the issues of the first option, if several have its keys',
      z.union([a, settings({ a: z.null() })]),
      { a: 'x' },
      ['a: found "x", expected a number'],
    ],
    [
      'has its own message, if several options have its keys',
      z.union([a, settings({ a: z.null() })], { error: 'expected a size' }),
      { a: 'x' },
      ['found a map with a, expected a size'],
    ],
    [
      'is told the keys of the options that have this part',
      z.union([z.int(), settings({ in: a.partial() }), b]),
      { in: { c: 1 } },
      ['in.c: found unknown key "c", expected one of: a'],
    ],
  ])('%s', (_, schema, value, expected) => {
    const problems = new Problems('a');
    addIssues(schema.safeParse(value).error?.issues ?? [], schema, treeFromRaw(value), problems);
    expect(problems.sorted().map(problemText)).toEqual(expected);
  });
});

const colour = settings({ red: z.number().optional() });

test.each<[string, z.ZodType, unknown]>([
  ['a tuple', z.tuple([z.number(), colour]), [1, { rad: 3 }]],
  ['a list', z.array(colour), [{}, { rad: 3 }]],
  ['a map', z.record(z.string(), colour), { a: { rad: 3 } }],
  ['a union', z.union([z.array(z.number()), colour]), { rad: 3 }],
  ['a transform', colour.transform((value) => value), { rad: 3 }],
  [
    'a discriminated union',
    z.discriminatedUnion('kind', [
      settings({ kind: z.literal('a'), rod: z.int() }),
      colour.extend({ kind: z.literal('b') }),
    ]),
    { kind: 'b', rad: 3 },
  ],
])('an unknown key in %s gets the nearest one', (_, schema, value) => {
  expect(told(schema, value)).toMatch(/unknown key "rad".*did you mean "red"/);
});
