import { expect, test } from 'vitest';
import { linkKey } from '../../../../../sim/engine/network/path/model.ts';

test('links have different numbers in a run with 2^26 processes', () => {
  expect([linkKey(0, 2 ** 26 - 1), linkKey(1, 0), linkKey(1, 1)]).toEqual([2 ** 26 - 1, 2 ** 26, 2 ** 26 + 1]);
});
