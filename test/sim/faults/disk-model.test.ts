import { expect, test } from 'vitest';
import { afterWrite } from '../../../sim/faults/disk-model.ts';

test.each([
  [
    { a: 1, b: 1, c: 1, d: 1 },
    { a: 1, b: 2, c: 2, d: 2 },
    { a: 1, b: 2, c: 2, d: 1 },
  ],
  [
    { a: 1, b: 1 },
    { a: 2, b: 2 },
    { a: 2, b: 1 },
  ],
  [{ a: 1, gone: 1 }, { a: 2 }, { a: 2 }],
  [
    { a: [1], b: 1 },
    { a: [1], b: 2 },
    { a: [1], b: 2 },
  ],
  [
    [1, 1, 1, 1],
    [2, 2, 2, 2],
    [2, 2, 1, 1],
  ],
  [null, { a: 2, b: 2 }, { a: 2, b: 2 }],
  ['old', { a: 2, b: 2 }, { a: 2, b: 2 }],
  [{ a: 1 }, 'new', 'new'],
  [{ a: 1 }, null, null],
])('a disk that holds %j and tears %j then holds %j', (held, written, result) => {
  expect(afterWrite({ writes: 'torn', latencyUs: null }, Object.freeze(held), written)).toStrictEqual(result);
});
