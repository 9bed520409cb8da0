import { expect } from 'vitest';
import { getIndex, withWrite } from '../../../../extensions/hosted/module/stored.ts';
import { indices } from '../../../../sim/base/collections.ts';
import { deepFreeze } from '../../../../sim/engine/processes/freeze.ts';
import { fc, test } from '../../../support/property.ts';

const key = fc.constantFrom('k1', 'k2', 'new', '7', '__proto__', 'toString');
const step = fc.record({ back: fc.nat(2), key, value: fc.constantFrom(1, 2, null, undefined), isFrozen: fc.boolean() });

test.prop([fc.constantFrom(3, 100, 150), fc.array(step)])(
  'each version equals a copy, also after a rewind',
  (size, steps) => {
    const first = Object.fromEntries(indices(size).map((i) => [`k${i}`, i]));
    const versions = [{ stored: first, copy: first }];
    for (const { back, key, value, isFrozen } of steps) {
      const base = versions.at(-1 - back) ?? versions[0];
      const copy = { ...base.copy, [key]: value };
      if (value === undefined) delete copy[key];
      const stored = withWrite(base.stored, [key, value]);
      expect(getIndex(stored).get(key)).toBe(value);
      versions.push({ stored: isFrozen ? Object.freeze(stored) : stored, copy });
    }
    for (const { stored, copy } of versions.toReversed()) {
      expect([stored.k1, 'new' in stored]).toEqual([copy.k1, 'new' in copy]);
      expect(JSON.stringify(stored)).toBe(JSON.stringify(copy));
    }
  },
);

test('a strict run does not fill in a large store to freeze it, which would take quadratic time', () => {
  const first = deepFreeze(Object.fromEntries(indices(150).map((i) => [`k${i}`, i])));
  const lazy = deepFreeze(withWrite(first, ['a', 1]));
  expect(Object.isExtensible(lazy)).toBe(true);
  expect({ ...lazy }).toEqual({ ...first, a: 1 });
});
