import { describe, expect, test } from 'vitest';
import { nearest, nearestFew, nearestName } from '../../../sim/scenario/nearest.ts';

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

describe('the nearest name', () => {
  test.each([
    ['stabilise', ['stabilize', 'scale'], 'stabilize'],
    ['one_way', ['between', 'one-way'], 'one-way'],
    ['RpcTimeout', ['rpcTimeout', 'timeout'], 'rpcTimeout'],
    ['pnig', ['ping', 'get'], 'ping'],
    ['colour', ['stabilize', 'scale'], null],
    ['x', [], null],
  ] as const)('of %s among %j is %s', (found, known, expected) => {
    expect(nearest(found, known)).toBe(expected);
  });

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
  ['n99', ['n7'], 'n7'],
  ['n1', ['n2', 'n'], 'n2'],
])('the process nearest to %s among %j is %s', (found, names, expected) => {
  expect(nearestName(found, names)).toBe(expected);
});
