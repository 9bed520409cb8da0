import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { indices } from '../../sim/base/collections.ts';
import { isFull, sample } from './long.ts';

test('each row and each column of a cross product occurs in its sample', async () => {
  const side = fc.integer({ min: 1, max: 12 }).map(indices);
  await fc.assert(
    fc.property(side, side, (rows, columns) => {
      const cells = columns.map((column) => sample(rows, column, columns));
      expect(new Set(cells.flat())).toEqual(new Set(rows));
      expect(cells).not.toContainEqual([]);
      expect(cells.flat()).toHaveLength(isFull ? rows.length * columns.length : Math.max(rows.length, columns.length));
    }),
  );
});
