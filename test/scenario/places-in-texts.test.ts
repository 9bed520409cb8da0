/** Places, limits and short forms in the text of a scenario and of its problems. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { isTooLong } from '../../sim/scenario/data.ts';
import { addIssues } from '../../sim/scenario/issues.ts';
import { nearestName } from '../../sim/scenario/nearest.ts';
import { type Control, moveControl } from '../../sim/scenario/play.ts';
import { Problems, problemText, shortProblemText } from '../../sim/scenario/problem.ts';
import { scenarioYaml } from '../../sim/scenario/raw.ts';
import { keySourceOf, treeFromRaw } from '../../sim/scenario/tree.ts';
import { settings } from '../../sim/scenario/units.ts';
import { isEarlier } from '../../sim/scenario/version.ts';
import { treeFromYaml } from '../../sim/scenario/yaml.ts';

describe('YAML', () => {
  function problemsIn(text: string): readonly string[] {
    const problems = new Problems('a');
    treeFromYaml(text, problems);
    return problems.sorted().map(({ line, column, expected }) => `${line}:${column} ${expected}`);
  }

  test.each([
    ['a: 1', 1, 1],
    ['\na: 1', 2, 1],
    ['\n\n\n a: 1', 4, 2],
    ['b: 1\r\n\r\na: 1', 3, 1],
  ])('%j has its key in line %d, column %d', (text, line, column) => {
    expect(keySourceOf(treeFromYaml(text, new Problems('a'))!, ['a'])).toEqual({ kind: 'file', line, column });
  });

  test('without content is nothing, at the start', () => {
    expect(treeFromYaml('# Nothing.\n', new Problems('a'))).toMatchObject({
      value: null,
      source: { line: 1, column: 1 },
    });
  });

  test('has 48 levels of maps, as of lists', () => {
    const maps = (levels: number) => `${'{a: '.repeat(levels - 1)}1${'}'.repeat(levels - 1)}`;
    expect([problemsIn(maps(48)), problemsIn(maps(49))]).toEqual([[], ['1:193 nested deeper than 48 levels']]);
  });

  test('has only its first problem, because that may cause the others', () => {
    expect(problemsIn('[ *a, *b ]')).toEqual(['1:3 there is no &a before this']);
  });

  test('may begin with more than 1 MiB of data', () => {
    expect(isTooLong(`data:${' '.repeat(1_048_576)}`)).toBe(false);
  });

  test('is written below a head of one line', () => {
    expect(scenarioYaml({ seed: 1 }, ['Shows: a ring.'])).toBe('# Shows: a ring.\nseed: 1\n');
  });
});

test.each([
  ['a hint', 300],
  [null, 900],
])('a problem with the hint %j is whole up to %d characters', (hint, length) => {
  const start = 'x'.repeat(length - 3);
  const short = (expected: string) =>
    shortProblemText({ file: 'a', line: 1, column: 1, path: '', found: null, expected, hint });
  expect([short(`${start}, y`), short(`${start}, yz`)]).toEqual([`${start}, y`, `${start} and 1 more`]);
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

test.each([
  ['n99', ['n7'], 'n7'],
  ['n1', ['n2', 'n'], 'n2'],
])('the process nearest to %s among %j is %s', (found, names, expected) => {
  expect(nearestName(found, names)).toBe(expected);
});

test('a version is earlier by its first number, whatever follows', () => {
  expect([isEarlier('0.9.9', '1.0.0'), isEarlier('2.0.0', '1.9.9')]).toEqual([true, false]);
});

test('a control that moves leaves a setting that it shares with the next one', () => {
  const control = (...edits: readonly string[]): Control => ({
    name: '',
    positions: edits.map((edit) => ({ label: '', edits: [edit] })),
    at: null,
  });
  const play = { controls: [control('a=1', 'b=1', 'c=1'), control('b=2', 'b=3')], show: [], challenges: [] };
  expect(moveControl(['b=3', 'c=1'], play, 0, 0)).toEqual(['b=3', 'a=1']);
});
