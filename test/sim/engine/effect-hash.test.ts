import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toCanonicalJson } from '../../../sim/engine/effect-hash.ts';

function reverseKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reverseKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([key, part]) => [key, reverseKeys(part)]);
  return Object.fromEntries(entries.reverse());
}

test('canonical JSON has the whole value, and does not depend on the order of keys', async () => {
  await fc.assert(
    fc.property(fc.json(), (json) => {
      const value = JSON.parse(json);
      expect(JSON.parse(toCanonicalJson(value))).toEqual(value);
      expect(toCanonicalJson(reverseKeys(value))).toBe(toCanonicalJson(value));
    }),
  );
});
