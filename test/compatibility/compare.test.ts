import { expect, test } from 'vitest';
import { differences, tableIn, typesIn } from './compare.ts';

test.each([
  [{ a: 1 }, { b: 2, a: 1 }, []],
  [{ a: 1 }, { b: 1 }, ['no a']],
  [{ a: { b: 1 } }, { a: { b: '1' } }, ['a.b: was 1, is "1"']],
  [{ a: null }, { a: {} }, ['a: was null, is {}']],
  [['x', 'y'], ['z', 'y', 'x'], []],
  [{ a: ['x', 'y'] }, { a: ['y'] }, ['a: no x']],
  [[1, { a: 2 }], [1, { a: 2, b: 3 }], []],
  [
    [1, 2],
    [2, 1],
    ['0: was 1, is 2', '1: was 2, is 1'],
  ],
  [[1], [1, 2], ['had 1 entries, has 2']],
  [[], ['x'], ['had 0 entries, has 1']],
  [['x'], { 0: 'x' }, ['was ["x"], is {"0":"x"}']],
])('%j and then %j: %j', (old, now, expected) => {
  expect(differences(old, now)).toEqual(expected);
});

test('a text with names and values, and the types in a value', () => {
  expect(tableIn('sizes [1, 2]\nname "a b"\n')).toEqual({ sizes: [1, 2], name: 'a b' });
  expect(typesIn({ runs: [{ us: 1 }, { us: 2, why: null }] })).toEqual(['runs.[].us number', 'runs.[].why null']);
});
