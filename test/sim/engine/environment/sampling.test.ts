import fc from 'fast-check';
import { expect, test } from 'vitest';
import { pickAmong } from '../../../../sim/engine/environment/sampling.ts';
import { Stream } from '../../../../sim/random/stream.ts';

test('a single address is drawn as often as several are, so that later draws do not depend on their number', () => {
  const [one, several] = [[5], [5, 6]].map((addresses) => {
    const random = new Stream(7);
    return [pickAmong(addresses, random, () => false), random.double()];
  });
  expect(one).toEqual(several);
});

test('a wanted address is picked whenever there is one, however few are wanted', () => {
  const addresses = fc.array(fc.nat(50), { maxLength: 40, size: 'max' });
  fc.assert(
    fc.property(addresses, addresses, fc.nat(50), fc.nat(), (first, more, wanted, seed) => {
      const picked = pickAmong(first, new Stream(seed), (address) => address === wanted, more);
      expect(picked).toBe([...first, ...more].includes(wanted) ? wanted : null);
    }),
  );
});
