/** Small functions of the loader, at the edges of what they take. */
import { describe, expect, test } from 'vitest';
import { withData } from '../../sim/scenario/data.ts';
import { headerSections, parseHeader } from '../../sim/scenario/header.ts';
import { actionLabel, toScriptEntry } from '../../sim/scenario/label.ts';
import { nearest, nearestFew, nearestName } from '../../sim/scenario/nearest.ts';
import { formatProblems, type Problem, Problems, shortProblemText } from '../../sim/scenario/problem.ts';
import { durationText } from '../../sim/scenario/quantities.ts';
import { asRawMap, hasRate, readMeanUs, scenarioYaml, withKeys } from '../../sim/scenario/raw.ts';
import { ALL } from '../../sim/scenario/selector.ts';
import { withSyntaxHints } from '../../sim/scenario/syntax-hints.ts';
import { keySourceOf, scalarTree, toRawValue, treeFromRaw, withTree } from '../../sim/scenario/tree.ts';
import { largestIn, parseSelectorTerm } from '../../sim/scenario/units.ts';
import { isEarlier } from '../../sim/scenario/version.ts';
import { treeFromYaml } from '../../sim/scenario/yaml.ts';

const PROBLEM: Problem = { file: 'a', line: 1, column: 1, path: '', found: null, expected: 'wrong', hint: null };

test.each([
  ['0.3.9', '0.4.0', true],
  ['0.4.0', '0.4.0', false],
  ['0.4.1', '0.4.0', false],
  ['0.9.0', '0.10.0', true],
  ['1.0.0', '0.4.1', false],
  ['0.4', '0.4.0', false],
  ['0.4', '0.4.1', true],
  ['0', '0.0.1', true],
  ['0.4.0-rc.1', '0.4.0', false],
  ['0.4.9', '0.4.10', true],
  ['', '0.4.0', false],
])('version %j is earlier than %s: %s', (version, other, expected) => {
  expect(isEarlier(version, other)).toBe(expected);
});

describe('the head of a scenario', () => {
  test('is the comment that has "Shows:", or the first one', () => {
    const text =
      '%YAML 1.2\n---\n# A licence.\n\n# Expect: peace.\n#Shows: a ring  \n#   that heals.\n# More.\na: 1\n# No.';
    expect(parseHeader(text)).toEqual({
      head: 'Expect: peace.\nShows: a ring\n  that heals.\nMore.',
      shows: 'a ring that heals.',
    });
    expect(parseHeader('\n# One.\n\n# Two.\na: 1\n# Shows: nothing.')).toEqual({ head: 'One.', shows: null });
  });

  test('has parts that go on while their lines are indented further', () => {
    expect(headerSections(' Look at: a\n  b\n   c\n d\nExpect: e\n  \n  f\nShows:\nShows: g\n h')).toEqual([
      ['Look at', 'a b c'],
      ['Expect', 'e'],
      ['Shows', 'g h'],
    ]);
  });
});

describe('the nearest name', () => {
  test.each([
    ['abc', ['abx'], 'abx'],
    ['abc', ['axx'], null],
    ['ab', ['abxx'], 'abxx'],
    ['abxx', ['ab'], 'ab'],
    ['abcde', ['abcxx'], 'abcxx'],
    ['abcde', ['abxxx'], null],
    ['ab', ['ax', 'xb'], 'ax'],
    ['A-_ B', ['ab'], 'ab'],
    ['a', [], null],
  ])('to %j among %j is %j', (found, known, expected) => {
    expect(nearest(found, known)).toBe(expected);
  });

  test.each([
    ['n5', ['n4', 'n6'], 'n4'],
    ['n5', ['n1', 'n7', 'n8'], 'n7'],
    ['a9-n2x', ['a1-n9x', 'a5-n3x'], 'a5-n3x'],
    ['n1', ['n3', 'n'], 'n'],
    ['12', ['n12'], null],
    ['m12', ['n12'], 'n12'],
  ])('of a process, to %j among %j, is %j', (found, names, expected) => {
    expect(nearestName(found, names)).toBe(expected);
  });

  test('comes with two more at most', () => {
    expect(nearestFew('abcd', ['abxx', 'abcx', 'abcd', 'abyy'])).toEqual(['abcd', 'abcx', 'abxx']);
  });
});

test.each([
  ['a:\u00a0b', 'column 3 has an invisible character (U+00A0): delete it, or write a space'],
  ['x: { a:b }', 'a space is missing after the colon: a: b'],
  ['a: “b”', 'write straight quotes: " or \''],
  ['a: "b c:d" # e:f', null],
])('the line %j has a cause: %s', (line, hint) => {
  const others = [{ line: null }, { line: 9 }, { excerpt: 'of another file' }].map((part) => ({ ...PROBLEM, ...part }));
  expect(withSyntaxHints([PROBLEM, ...others], line)).toEqual([{ ...PROBLEM, hint }, ...others]);
});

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

describe('a tree', () => {
  const spot = { kind: 'option', option: 'here' } as const;
  const tree = treeFromRaw({ a: [1, { b: 2 }], c: undefined });

  test('knows its size and its height', () => {
    expect([tree.size, tree.height, treeFromRaw([]).height]).toEqual([5, 4, 1]);
  });

  test('changes only at a path that it has', () => {
    const changed = (...path: readonly PropertyKey[]) => toRawValue(withTree(tree, path, scalarTree(spot, 9)));
    expect(changed('a', 1, 'b')).toStrictEqual({ a: [1, { b: 9 }] });
    for (const path of [['c'], ['a', 2], ['a', 0, 'b']]) expect(changed(...path)).toStrictEqual(toRawValue(tree));
  });

  test('of YAML has the place of each key, of an alias, and of a key without a value', () => {
    const root = treeFromYaml('a: &x [ 1 ]\nb:\n  - *x\n  - { c }', new Problems('a'))!;
    const places = [['b'], ['b', 0], ['b', 1, 'c', 'd']].map((path) => keySourceOf(root, path));
    expect(places).toMatchObject([
      { line: 2, column: 1 },
      { line: 3, column: 5 },
      { line: 4, column: 7 },
    ]);
  });
});

test('files keep their first spaces, and lose their last ones', () => {
  expect(withData('a: 1\n\n', { 'b c': '  x\r\ny\n\n' })).toBe('a: 1\ndata:\n  "b c": |2\n      x\n    y\n');
  expect(withData('a: 1\n\n', {})).toBe('a: 1\n\n');
});

test.each([
  [1, {}, 'join 1', 1],
  [1, { name: 'ana', files: ['a'] }, 'join (name ana, files ["a"])', { count: 1, name: 'ana', files: ['a'] }],
  [2, { via: 7 }, 'join 2 (via 7)', { count: 2, via: 7 }],
])('a join of %d with %j is %j', (count, args, label, entry) => {
  const action = { kind: 'join', count, arguments: args } as const;
  expect([actionLabel(action), toScriptEntry(action)]).toEqual([label, { join: entry }]);
});

test('an operation that the system does not know is no step', () => {
  expect(toScriptEntry({ kind: 'operation', name: 'ask', node: ALL, arguments: { a: 1 } })).toEqual({
    ask: { node: 'all', a: 1 },
  });
});

test.each([
  ['3-3', { kind: 'range', from: 3, to: 3 }],
  ['4-3', null],
  ['any', { kind: 'any', count: 1 }],
  ['any  12', { kind: 'any', count: 12 }],
  ['any 0', null],
  ['anyone', { kind: 'name', name: 'anyone' }],
])('the selector %j', (text, term) => {
  expect(parseSelectorTerm(text)).toEqual(term);
});

test('the largest number of a graph may be at either end of a link', () => {
  expect([largestIn([]), largestIn([[3, 1]]), largestIn([[1, 4]])]).toEqual([0, 3, 4]);
});

test('a duration is short only if that is exact', () => {
  expect([0.4, 1_500.4, 90_000_000, 1_000_001].map(durationText)).toEqual(['0s', '1.5ms', '1m30s', '1.000001s']);
});

describe('a plain scenario', () => {
  test('takes several keys at once, and tells faults with a rate', () => {
    expect(withKeys({ a: 1, b: 2 }, { a: undefined, c: [3] })).toStrictEqual({ b: 2, c: [3] });
    expect([{ rate: 0 }, { at: 0 }].map(hasRate)).toEqual([true, false]);
    expect([asRawMap({ a: 1 }), asRawMap([1])]).toEqual([{ a: 1 }, {}]);
  });

  test('counts a wrong duration in a list as 0', () => {
    expect(readMeanUs({ uniform: ['soon', '4us'] })).toBe(2);
  });

  test('is written without aliases, with lines of up to 120 characters', () => {
    const same = { a: 1 };
    const title = 'word '.repeat(22).trim();
    expect(scenarioYaml({ seed: 7, title, faults: [same, same], own: [same] })).toBe(
      `title: ${title}\nseed: 7\nfaults:\n  - { a: 1 }\n  - { a: 1 }\nown: [ { a: 1 } ]\n`,
    );
    expect(scenarioYaml({ title: `${title} ${title}` }).split('\n')).toHaveLength(3);
  });
});
