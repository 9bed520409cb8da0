import { expect } from 'vitest';
import { BitSet } from '../../../sim/base/bit-set.ts';
import { fc, test } from '../../support/property.ts';

const changes = fc.array(fc.tuple(fc.constantFrom('add', 'delete'), fc.constantFrom(0, 1, 31, 32, 63, 64, 200, 5_000)));

test.prop([changes])('a set of bits behaves as a sorted Set', (all) => {
  const [bits, plain] = [new BitSet(), new Set<number>()];
  for (const [change, member] of all) {
    expect(bits[change](member)).toBe(plain.has(member) === (change === 'delete'));
    plain[change](member);
    expect([bits.toArray(), bits.lowest]).toEqual([[...plain].sort((a, b) => a - b), Math.min(...plain)]);
  }
});
