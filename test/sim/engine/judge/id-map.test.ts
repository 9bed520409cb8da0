import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { IdMap } from '../../../../sim/engine/judge/id-map.ts';

test('a map by id has what a Map has, however long its items stay', async () => {
  const ages = fc.array(fc.oneof(fc.nat(3), fc.nat(200)), { minLength: 300, maxLength: 600 });
  await fc.assert(
    fc.property(ages, (all) => {
      const [ours, plain] = [new IdMap<{ id: number }>(), new Map<number, { id: number }>()];
      for (const [id, age] of all.entries()) {
        ours.add({ id });
        plain.set(id, { id });
        for (const each of [ours, plain]) each.delete(id - age);
      }
      expect(all.map((_, id) => ours.get(id))).toEqual(all.map((_, id) => plain.get(id)));
      expect(ours.values()).toEqual([...plain.values()]);
      ours.replace([{ id: 1 }, { id: 65_537 }]);
      expect(ours.values()).toEqual([{ id: 1 }, { id: 65_537 }]);
    }),
    { numRuns: 20 },
  );
});
