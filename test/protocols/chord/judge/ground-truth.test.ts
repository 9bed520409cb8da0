import { expect, test } from 'vitest';
import { findPrincipals } from '../../../../protocols/chord/judge/ground-truth.ts';
import { p } from '../peers.ts';

test.each([
  [
    [0, 2],
    [0, 2, 3],
  ],
  [
    [2, 1],
    [1, 2],
  ],
  [[1, 1], [1]],
  [
    [0, 1, 3],
    [0, 1, 3],
  ],
])('the list %j skips all members but %j', (list, principals) => {
  expect(findPrincipals([0, 1, 2, 3].map(p), [list.map(p)])).toEqual(principals.map(p));
});
