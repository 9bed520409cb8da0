/** Reading YAML: limits of depth and size, source locations, and syntax errors. */
import { describe, expect, test } from 'vitest';
import { Problems, problemText } from '../../../../sim/scenario/errors/problem.ts';
import { keySourceOf } from '../../../../sim/scenario/syntax/tree.ts';
import { treeFromYaml } from '../../../../sim/scenario/syntax/yaml.ts';
import { mistakesIn } from '../expect-problems.ts';

/** What is wrong with a text; null if it is read. */
function problemIn(text: string): string | null {
  const problems = new Problems('a.yaml');
  const tree = treeFromYaml(text, problems);
  expect(tree === null).toBe(!problems.none);
  return tree === null ? problemText(problems.sorted()[0]) : null;
}

const lists = (levels: number, inner: string) => '['.repeat(levels) + inner + ']'.repeat(levels);

test('a text may be nested 48 levels deep', () => {
  const tooDeep = /nested deeper than 48 levels$/;
  expect(problemIn(lists(47, '1'))).toBeNull();
  expect(problemIn(lists(48, '1'))).toMatch(tooDeep);
  // An alias counts with all that its anchor has: the list of both, then 20 levels of lists and the number in them.
  const aliased = (levels: number) => `[ &a ${lists(20, '1')}, ${lists(levels - 22, '*a')} ]`;
  expect(problemIn(aliased(48))).toBeNull();
  expect(problemIn(aliased(49))).toMatch(tooDeep);
});

test('a text may have 100,000 values, including those of its aliases', () => {
  // A list, and in it 99 lists with 999 numbers each.
  const withMore = (count: number) => `[ &a [${'1,'.repeat(999)}], ${'*a, '.repeat(98)}${'1,'.repeat(count)} ]`;
  expect(problemIn(withMore(999))).toBeNull();
  expect(problemIn(withMore(1_000))).toMatch(/with its aliases expanded the scenario has more than 100000 values$/);
});

test('aliases may expand to 16 MiB of text', () => {
  const withAliases = (count: number) => `[ &a ${'x'.repeat(64 * 1024)}, ${'*a, '.repeat(count)} ]`;
  expect(problemIn(withAliases(256))).toBeNull();
  expect(problemIn(withAliases(257))).toMatch(/its aliases expand to more than 16 MiB of text$/);
});

mistakesIn('YAML itself', [
  ['a key twice', 'seed: 1\nseed: 2', '5:1 duplicate key in this map'],
  ['a key twice in two spellings', 'config: { 1: a, "1": b }', '4:17 config.1: duplicate key in this map'],
  [
    'a flow map that is not closed',
    'network: { loss: 1%\nseed: 2',
    '5:1 not YAML: Flow map in block collection must be sufficiently indented and end with a }',
  ],
  ['a tab', 'network:\n	loss: 1%', '5:1 not YAML: Tabs are not allowed as indentation'],
  ['a reserved character', 'seed: `x`', '4:7 not YAML: Plain value cannot start with reserved character `'],
  ['a second document', '---\nsystem: echo', '4:1 a scenario is one YAML document, and here a second one begins'],
  ['an alias of nothing', 'config: *settings', '4:9 config: there is no &settings before this'],
  ['an alias within its own anchor', 'faults: &f [ *f ]', '4:14 faults.0: *f is inside its own anchor'],
  ['an unknown tag', 'seed: !random 1', '4:7 not YAML: Unresolved tag: !random'],
  [
    'a tag of YAML with no use here',
    'config: !!set { timeout }',
    '4:15 config: a scenario cannot have the tag tag:yaml.org,2002:set',
  ],
  ['a key that is a list', 'config: { [ a ]: 1 }', '4:11 config: a key must be a string or a number'],
  ['a key that is a prototype', 'config: { __proto__: 1 }', '4:11 config: a key must be a string or a number'],
  [
    'a value after a value',
    'config: - timeout',
    '4:9 not YAML: Unexpected block-seq-ind on same line with key',
    '4:11 not YAML: Implicit map keys need to be followed by map values',
  ],
]);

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
});

test.each([
  ['system:chord # a\n\n# b\nnodes: 8 # c\nseed: 1\n', 1],
  ['system:chord\r\n\r\nnodes: 8\r\n', 1],
  ['config:\n  idBits:8\n  successors: 2\n  replicas: 1\n', 2],
  ['config:\n  idBits:8\n  successors:2\n  replicas: 1\n', 2],
  ['config:\n  successors: 2\n  idBits:8 # m\n  replicas: 1\n', 3],
  ['faults:\n  - at:5s # soon\n    crash: n1\n', 2],
  ['expect:\n  ideal ring:always # a\n  ordered ring: always\n', 2],
  ['title: |\n  Note:this\nnodes:8\nseed: 1\n', 3],
  ['title: |\n  Note:this\ntitle: again\n', 3],
  ['hosts:\n  - localhost:5000\nhosts: 2\n', 3],
])('%j has one error, in line %i', (text, line) => {
  const problems = new Problems('a.yaml');
  treeFromYaml(text, problems);
  expect(problems.sorted().map((each) => each.line)).toEqual([line]);
});
