import { expect, test } from 'vitest';
import { byKey, countBefore, fileIn, withFiles, withoutFiles } from '../../../../protocols/chord/storage/files.ts';
import { file, files as filesWithKeys } from '../peers.ts';

test('files are sorted by key, and then by name', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => ({ ...file(5), name }));
  const store = withFiles([b], [file(9), c, a, b, file(1)]);
  expect(store).toEqual([file(1), a, b, c, file(9)]);
  expect([byKey(a, b), byKey(a, a), byKey(b, a)]).toEqual([-1, 0, 1]);
  expect(['', 'b', 'd'].map((name) => countBefore(store, 5, name))).toEqual([1, 2, 4]);
  expect([fileIn(store, 5, 'b'), fileIn(store, 5, 'bb'), fileIn(store, 10, 'f9')]).toEqual([b, null, null]);
  expect(withoutFiles(store, [a, c])).toEqual([file(1), b, file(9)]);
  expect(withoutFiles(store, filesWithKeys(2))).toBe(store);
});
