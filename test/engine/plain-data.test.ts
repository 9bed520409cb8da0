/** What `--strict` accepts from a machine, and how it names what it does not accept. */
import { expect, test } from 'vitest';
import { freezeAndCheck } from '../../sim/engine/processes/freeze.ts';

class Ring {}
const withoutConstructor = Object.create(Object.create(null));

test.each<[unknown, string | null]>([
  ['text', null],
  [true, null],
  [null, null],
  [1.5, null],
  [{ a: [1, { b: null }] }, null],
  [Object.create(null), null],
  [Number.NaN, ' is NaN'],
  [Number.POSITIVE_INFINITY, ' is Infinity'],
  [undefined, ' is undefined'],
  [() => 1, ' is a function'],
  [1n, ' is a bigint'],
  [new Ring(), ' is a Ring'],
  [withoutConstructor, ' is a class instance'],
  [new Uint8Array(2), ' is a Uint8Array'],
  [{ a: [1, new Map()], b: undefined }, '.a[1] is a Map'],
  [{ a: 1, b: [0, { c: new Set() }] }, '.b[1].c is a Set'],
])('%#: %s', (value, found) => {
  expect(freezeAndCheck(value)).toBe(found);
  // A second time, it is still wrong, or known to be right.
  expect(freezeAndCheck(value)).toBe(found);
});
