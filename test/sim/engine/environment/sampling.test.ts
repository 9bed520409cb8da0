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
