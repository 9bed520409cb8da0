import { describe, expect, test } from 'vitest';
import { findDifferences } from '../../../../sim/tools/compare/differences.ts';
import { runs } from '../../../support/long.ts';
import { fc, test as property } from '../../../support/property.ts';

describe('differences of values', () => {
  test.each([
    [{ a: 1 }, { a: 1 }, []],
    [{ a: { b: [1, 2] } }, { a: { b: [1, 3, 4] } }, ['a.b.1: 2 3', 'a.b.2: - 4']],
    [[1], { 0: 1 }, [': [1] {"0":1}']],
    [null, {}, [': null {}']],
    [{ x: null }, {}, ['x: null -']],
  ])('of %j and %j', (left, right, expected) => {
    const text = (value: unknown) => (value === undefined ? '-' : JSON.stringify(value));
    expect(findDifferences(left, right).map((each) => `${each.path}: ${text(each.left)} ${text(each.right)}`)).toEqual(
      expected,
    );
  });

  test('of values that refer to themselves are found once', () => {
    const createLoop = (count: number) => {
      const loop = { self: {}, count };
      return Object.assign(loop, { self: loop });
    };
    expect(findDifferences(createLoop(1), createLoop(1))).toEqual([]);
    expect(findDifferences(createLoop(1), createLoop(2))).toEqual([{ path: 'count', left: 1, right: 2 }]);
  });

  test('of a part that two fields share are found under both', () => {
    const [one, other] = [{ count: 1 }, { count: 2 }];
    const paths = findDifferences({ a: one, b: one }, { a: other, b: other }).map(({ path }) => path);
    expect(paths).toEqual(['a.count', 'b.count']);
  });

  property.prop({ a: fc.jsonValue(), b: fc.jsonValue() }, { numRuns: runs(100) })(
    'there are some exactly if the values are not the same',
    ({ a, b }) => {
      // JSON has one zero.
      const [left, right] = [JSON.parse(JSON.stringify(a)), JSON.parse(JSON.stringify(b))];
      const same = JSON.stringify(sorted(left)) === JSON.stringify(sorted(right));
      expect(findDifferences(left, right).length === 0).toBe(same);
      expect(findDifferences(left, left)).toEqual([]);
    },
  );
});

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, entry]) => [key, sorted(entry)]),
  );
}

describe('differences', () => {
  test('are at most 100, or as many as are asked for, also in nested values', () => {
    const [left, right] = [0, 1].map((value) => [new Array(60).fill(value), new Array(60).fill(value), value]);
    expect(findDifferences(left, right).at(-1)).toEqual({ path: '1.39', left: 0, right: 1 });
    expect(findDifferences(left, right, 120).at(-1)?.path).toBe('1.59');
    expect(findDifferences(left, right, 121).at(-1)?.path).toBe('2');
  });

  test('tell null from a map, and have the keys of the left side first', () => {
    expect(findDifferences({ b: null, c: Number.NaN }, { a: 1, b: {}, c: Number.NaN })).toEqual([
      { path: 'b', left: null, right: {} },
      { path: 'a', left: undefined, right: 1 },
    ]);
  });
});

test('a Set and a Map are compared by their content', () => {
  expect(findDifferences({ seen: new Set([1]) }, { seen: new Set([2]) })).toEqual([
    { path: 'seen.0', left: 1, right: 2 },
  ]);
  expect(findDifferences(new Map([['a', 1]]), new Map([['a', 1]]))).toEqual([]);
});
