import { expect, test } from 'vitest';
import { nearest, nearestFew, nearestName } from '../../../../sim/scenario/errors/nearest.ts';

test.each([
  ['stabilise', ['stabilize', 'scale'], 'stabilize'],
  ['one_way', ['between', 'one-way'], 'one-way'],
  ['RpcTimeout', ['rpcTimeout', 'timeout'], 'rpcTimeout'],
  ['pnig', ['ping', 'get'], 'ping'],
  ['ab', ['ax', 'xb'], 'ax'],
  ['abcde', ['abcxx'], 'abcxx'],
  ['abcde', ['abxxx'], null],
  ['abc', ['axx'], null],
  ['x', [], null],
])('the nearest to %j among %j is %j', (found, known, expected) => {
  expect(nearest(found, known)).toBe(expected);
});

test.each([
  ['n5', ['n4', 'n6'], 'n4'],
  ['n99', ['n0', 'n5', 'n7'], 'n7'],
  ['a9-n2x', ['a1-n9x', 'a5-n3x'], 'a5-n3x'],
  ['superpeer1', ['superpeer', 'superpeer-1', 'superpeer-2'], 'superpeer-1'],
  ['sp2', ['peer-2', 'superpeer-1', 'superpeer-2'], 'superpeer-2'],
  ['peer1', ['n1', 'peer'], null],
  ['m12', ['n12'], 'n12'],
  ['50s', ['supernode-4'], null],
  ['12', ['n12'], null],
])('the process nearest to %j among %j is %j', (found, names, expected) => {
  expect(nearestName(found, names)).toBe(expected);
});

test('up to three similar names come with the nearest first', () => {
  expect(nearestFew('abcd', ['abxx', 'abcx', 'abcd', 'abyy'])).toEqual(['abcd', 'abcx', 'abxx']);
  expect(nearestFew('lookup', ['other'])).toEqual([]);
});
