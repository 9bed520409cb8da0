import { expect, test } from 'vitest';
import { defaultResource, fileIn, fileNames, hashContent } from '../../../protocols/supernode/resources.ts';

test('a wrong file name is refused, with the names that would be right', () => {
  expect(() => fileNames(['a', ' b'])).toThrow('" b" is no file name; expected letters, digits, spaces and ._- only');
  expect(() => fileIn(['a', 'b'].map(defaultResource), 'c')).toThrow(
    expect.objectContaining({ message: 'there is no file "c" in the catalogue', known: ['a', 'b'] }),
  );
});

const ID = hashContent('abc');

test('a resource id is the SHA-256 of the content', () => {
  expect(ID).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad');
});
