import { expect, test } from 'vitest';
import { roundTo, smallerThan, sublists } from '../../../../sim/tools/shrink/smaller.ts';

test.each([
  ['', []],
  ['a', ['']],
  ['ab', ['b', 'a']],
  ['abc', ['bc', 'ac', 'ab']],
  ['abcdef', ['def', 'abc', 'cdef', 'abef', 'abcd', 'bcdef', 'acdef', 'abdef', 'abcef', 'abcdf', 'abcde']],
])('"%s" loses large parts first', (letters, shorter) => {
  expect([...sublists([...letters])].map((kept) => kept.join(''))).toEqual(shorter);
});

test('smaller numbers are never below the least one', () => {
  expect(smallerThan(100, 3)).toEqual([3, 4, 5, 50, 75, 99]);
  expect(smallerThan(5, 4)).toEqual([4]);
  expect(smallerThan(4, 4)).toEqual([]);
  expect([roundTo(149, 100), roundTo(150, 100)]).toEqual([100, 200]);
});
