/** How problems are shortened, summed up and shown with their lines. */
import { describe, expect, test } from 'vitest';
import {
  describeValue,
  formatProblems,
  type Problem,
  Problems,
  shortProblemText,
} from '../../../../sim/scenario/errors/problem.ts';
import { loadScenario } from '../../../../sim/scenario/load.ts';
import { systems } from '../../../support/systems/echo-system.ts';

const problem = (parts: Partial<Problem>): Problem => ({
  ...{ file: 'a.yaml', line: 1, column: 1, path: '', found: null, expected: 'a key', hint: null },
  ...parts,
});

test('a long list is cut at a comma, and sooner if there is a hint', () => {
  const expected = `one of: ${Array.from({ length: 200 }, () => 'a_key').join(', ')}`;
  const [plain, hinted] = [null, 'x'].map((hint) => shortProblemText(problem({ expected, hint })));
  const [, more] = /a_key and (\d+) more$/.exec(plain) ?? [];
  expect(plain.split('a_key').length - 1 + Number(more)).toBe(200);
  expect(hinted.length).toBeLessThan(plain.length);
  expect(shortProblemText(problem({ expected: 'x'.repeat(9_999) }))).toHaveLength(9_999);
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
    expect(new Problems('a').none).toBe(true);
    expect(problems.none).toBe(false);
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

  test('is cut if it is long, and not shown if the place is beyond the cut', () => {
    const line = 'x'.repeat(1_000);
    expect(lineOf(line, 1)[0].length).toBeLessThan(200);
    expect(lineOf(line, 900)).toEqual([]);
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

  test.each([
    [undefined, 'nothing'],
    [null, 'nothing (null)'],
    [[], 'an empty list'],
    [[1, 2], 'a list'],
    [{}, 'an empty map'],
    [{ a: 1, b: 2 }, 'a map with a, b'],
    ['x'.repeat(100), expect.stringMatching(/^"x+…$/)],
    [true, 'true'],
  ])('%j is shown as %s', (value, text) => {
    expect(describeValue(value)).toEqual(text);
  });
});
