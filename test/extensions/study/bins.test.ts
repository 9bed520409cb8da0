import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chooseBins } from '../../../extensions/study/bins.ts';

const values = fc.oneof(
  fc.integer({ min: -3, max: 50 }),
  fc.nat(),
  fc.nat().map((each) => each / 4096),
);

test('the bins sum to the count, and a logarithmic axis has room for each positive value', async () => {
  await fc.assert(
    fc.property(fc.array(values, { minLength: 1 }), fc.boolean(), (list, isLogarithmic) => {
      const bins = chooseBins(Float64Array.from(list).sort(), isLogarithmic);
      const contents = ({ x, to }) => list.filter((value) => value === x || (value > x && value < to));
      expect(bins.flatMap(contents).sort()).toEqual(list.toSorted());
      expect(bins.length).toBeLessThanOrEqual(41);
      if (isLogarithmic)
        expect(
          bins
            .filter(({ x }) => x <= 0)
            .flatMap(contents)
            .filter((value) => value > 0),
        ).toEqual([]);
    }),
  );
});
