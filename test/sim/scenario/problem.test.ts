/** How problems are shortened, summed up and shown with their lines. */
import { describe, expect, test } from 'vitest';
import { loadScenario } from '../../../sim/scenario/load.ts';
import {
  describeValue,
  formatProblems,
  type Problem,
  Problems,
  shortProblemText,
} from '../../../sim/scenario/problem.ts';
import { systems } from '../../support/systems/echo-system.ts';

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

describe('problems as text', () => {
  test('have a place, a message, the line with a mark, and a hint', () => {
    const text = 'system: echo\nduration: 10m\nconfig: { timeot: 5s }\nnetwork:\n  loss: 5\n';
    const loaded = loadScenario(text, { file: 'scenarios/a.yaml', systems, overrides: ['nodes=none'] });
    expect(loaded.ok ? '' : formatProblems(loaded.problems, text)).toBe(
      [
        'scenarios/a.yaml:3:11: config.timeot: found unknown key "timeot", expected one of: timeout, patience, think, drop, payload, mode, leaders, limits, label, scale',
        '    config: { timeot: 5s }',
        '              ^',
        '  hint: did you mean "timeout"?',
        'scenarios/a.yaml:5:9: network.loss: found 5, expected a probability from 0 to 1, or from 0% to 100%',
        '      loss: 5',
        '            ^',
        '--set nodes: found "none", expected a number',
      ].join('\n'),
    );
  });

  test('a line too long to show is not shown', () => {
    const text = `system: echo\nduration: 10m\ntitle: ${'x'.repeat(200)}\nconfig: { label: ${' '.repeat(200)} 12 }\n`;
    const loaded = loadScenario(text, { file: 'a.yaml', systems });
    expect(loaded.ok ? '' : formatProblems(loaded.problems, text)).toBe(
      'a.yaml:4:219: config.label: found 12, expected a text\n  hint: write it in quotes: "12"',
    );
  });

  test.each([
    [undefined, 'nothing'],
    [null, 'nothing (null)'],
    [[], 'an empty list'],
    [[1, 2], 'a list'],
    [{}, 'an empty map'],
    [{ a: 1, b: 2 }, 'a map with a, b'],
    ['x'.repeat(100), `"${'x'.repeat(58)}…`],
    [true, 'true'],
  ])('%j is shown as %s', (value, text) => {
    expect(describeValue(value)).toBe(text);
  });
});

const PROBLEM: Problem = { file: 'a', line: 1, column: 1, path: '', found: null, expected: 'wrong', hint: null };

describe('problems', () => {
  test('without a tree are at the start of the file', () => {
    const problems = new Problems('a');
    problems.key(['b'], null, 'wrong');
    problems.value([], null, 'wrong');
    expect(problems.sorted()).toEqual([{ ...PROBLEM, path: 'b' }, PROBLEM]);
  });

  test('of options are summed up without a line', () => {
    const alike = ['a.1', 'a.2', 'a.3', 'a.4'].map((path) => ({ ...PROBLEM, line: null, column: null, path }));
    expect(formatProblems(alike, 'a: 1')).toBe('a: a.1: wrong\n  and 3 more like this');
  });

  test('without a comma are not cut', () => {
    const expected = 'x'.repeat(1_000);
    expect(shortProblemText({ ...PROBLEM, expected })).toBe(expected);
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
