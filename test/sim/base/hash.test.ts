import { expect, test } from 'vitest';
import { hashText } from '../../../sim/base/hash.ts';

test('texts are hashed with FNV-1a', () => {
  expect(['', 'a', 'foobar'].map((text) => hashText(text) >>> 0)).toEqual([0x811c9dc5, 0xe40c292c, 0xbf9cf968]);
});
