/** How problems are cut, summed up and shown with their lines. */
import { describe, expect, test } from 'vitest';
import { escapeDeep, escapeLine, escapeText } from '../../sim/base/escape.ts';
import { nearest, nearestFew, nearestName } from '../../sim/scenario/nearest.ts';
import { describeValue, formatProblems, type Problem, Problems, shortProblemText } from '../../sim/scenario/problem.ts';

const problem = (parts: Partial<Problem>): Problem => ({
  ...{ file: 'a.yaml', line: 1, column: 1, path: '', found: null, expected: 'a key', hint: null },
  ...parts,
});

describe('a long text', () => {
  const keys = (count: number) => `one of: ${Array.from({ length: count }, () => 'twelve_signs').join(', ')}`;

  test('is cut at a comma, and sooner if there is a hint', () => {
    const short = (count: number, hint: string | null) => shortProblemText(problem({ expected: keys(count), hint }));
    expect(short(21, 'x')).toBe(keys(21));
    expect(short(22, 'x')).toBe(`${keys(21)} and 1 more`);
    expect(short(63, null)).toBe(keys(63));
    expect(short(64, null)).toBe(`${keys(63)} and 1 more`);
    expect(shortProblemText(problem({ expected: 'x'.repeat(999) }))).toBe('x'.repeat(999));
  });

  test('of a value is cut too', () => {
    expect(describeValue('x'.repeat(58))).toBe(`"${'x'.repeat(58)}"`);
    expect(describeValue('x'.repeat(59))).toBe(`"${'x'.repeat(58)}…`);
    expect(describeValue(Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`k${i}`, i])))).toMatch(
      /^a map with k0, k1, .{51}…$/,
    );
  });
});

describe('problems of one kind', () => {
  const alike = (count: number, parts: Partial<Problem> = {}) =>
    formatProblems(Array.from({ length: count }, (_, i) => problem({ line: i + 1, path: `faults.${i}`, ...parts })));

  test('are all shown up to three, and then summed up', () => {
    expect(alike(3).split('\n')).toEqual([1, 2, 3].map((line) => `a.yaml:${line}:1: faults.${line - 1}: a key`));
    expect(alike(4)).toBe('a.yaml:1:1: faults.0: a key\n  and 3 more like this, down to line 4');
    expect(alike(4, { line: null, file: '--set a' })).toBe('--set a: faults.0: a key\n  and 3 more like this');
  });

  test('come in the order of the file, then of the options, each once', () => {
    const problems = new Problems('a.yaml');
    problems.at({ kind: 'option', option: '--until' }, [], null, 'last');
    for (const [line, column] of [
      [2, 1],
      [1, 9],
      [1, 3],
      [1, 3],
    ]) {
      problems.at({ kind: 'file', line, column }, [], null, `${line}:${column}`);
    }
    expect(problems.sorted().map(({ expected }) => expected)).toEqual(['1:3', '1:9', '2:1', 'last']);
    expect([new Problems('a').none, problems.none]).toEqual([true, false]);
  });
});

describe('the line of a problem', () => {
  const lineOf = (text: string, column: number) =>
    formatProblems([problem({ column })], text)
      .split('\n')
      .slice(1);

  test('has a mark below the place, also after tabs and hidden characters', () => {
    expect(lineOf('\ta: b', 5)).toEqual(['     a: b', '        ^']);
    expect(lineOf('a\u001b: b', 5)).toEqual(['    a\\u001b: b', `    ${' '.repeat(9)}^`]);
  });

  test('is cut after 120 characters, and not shown if the place is beyond them', () => {
    const line = 'x'.repeat(130);
    expect(lineOf(line, 120)).toEqual([`    ${'x'.repeat(120)}`, `    ${' '.repeat(119)}^`]);
    expect(lineOf(line, 121)).toEqual([]);
  });
});

describe('a similar name', () => {
  test.each([
    ['abc', 'abd', true],
    ['abc', 'ade', false],
    ['abcde', 'abxye', true],
    ['abcde', 'axyze', false],
    ['ABC-D_E', 'abcde', true],
  ])('%s and %s: %s', (found, known, isNear) => {
    expect(nearest(found, [known])).toBe(isNear ? known : null);
  });

  test('of a process has the nearest number', () => {
    expect(['n99', 'n4', 'm5', '99', 'peer-1-9'].map((name) => nearestName(name, ['n0', 'n5', 'n7']))).toEqual([
      'n7',
      'n5',
      'n5',
      null,
      null,
    ]);
  });

  test('up to three of them, the nearest first', () => {
    expect(nearestFew('lookup', ['lookups', 'lookup', 'look', 'lockups', 'other'])).toEqual([
      'lookup',
      'lookups',
      'look',
    ]);
    expect(nearestFew('lookup', ['other'])).toEqual([]);
  });
});

test('characters that control a terminal are written out', () => {
  expect(escapeLine('a\u001b[2Jb\nc\u202ed\u2066')).toBe('a\\u001b[2Jb\\u000ac\\u202ed\\u2066');
  expect(escapeText('a\u0007\n\tb\u009f')).toBe('a\\u0007\n\tb\\u009f');
  expect(escapeDeep({ 'k\u0007': ['a\u0007\n', 3, null], deep: { b: 'c\u0007' } })).toEqual({
    'k\\u0007': ['a\\u0007\n', 3, null],
    deep: { b: 'c\\u0007' },
  });
});
