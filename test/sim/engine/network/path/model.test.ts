import { expect, test } from 'vitest';
import { linkKey } from '../../../../../sim/engine/network/path/model.ts';

test('different links have different keys, also among 2^26 processes', () => {
  const addresses = [0, 1, 2, 2 ** 16, 2 ** 25, 2 ** 26 - 2, 2 ** 26 - 1];
  const keys = addresses.flatMap((from) => addresses.map((to) => linkKey(from, to)));
  expect(new Set(keys).size).toBe(keys.length);
});
