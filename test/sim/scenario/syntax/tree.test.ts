import { describe, expect, test } from 'vitest';
import { Problems } from '../../../../sim/scenario/errors/problem.ts';
import { keySourceOf, scalarTree, toRawValue, treeFromRaw, withTree } from '../../../../sim/scenario/syntax/tree.ts';
import { treeFromYaml } from '../../../../sim/scenario/syntax/yaml.ts';

describe('a tree', () => {
  const spot = { kind: 'option', option: 'here' } as const;
  const tree = treeFromRaw({ a: [1, { b: 2 }], c: undefined });

  test('knows its size and its height', () => {
    expect(tree.size).toBe(5);
    expect(tree.height).toBe(4);
    expect(treeFromRaw([]).height).toBe(1);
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
