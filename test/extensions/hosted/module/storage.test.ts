import { isProxy } from 'node:util/types';
import { expect, test } from 'vitest';
import { commit } from '../../../../extensions/hosted/module/storage.ts';
import { indices } from '../../../../sim/base/collections.ts';

test('a strict run saves no proxy, which takes quadratic time to freeze', () => {
  const writes = indices(150).map((call) => ({ kind: 'set', call, key: `k${call}`, value: call }));
  const saved = [];
  for (const before of [{}, Object.freeze({})]) commit(before, writes, (data) => saved.push(data) > 0);
  expect(saved.map(isProxy)).toEqual([true, false]);
  expect(saved[1]).toEqual(Object.fromEntries(writes.map(({ key, value }) => [key, value])));
});
