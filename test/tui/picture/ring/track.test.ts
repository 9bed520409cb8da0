import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { assignCells, listCells } from '../../../../tui/picture/ring/track.ts';

it('gives each labelled node a cell of its own, and keeps all nodes in their order from the origin on', async () => {
  const nodes = fc.uniqueArray(fc.nat(999), { minLength: 1, maxLength: 80, size: 'max' });
  await fc.assert(
    fc.property(fc.integer({ min: 4, max: 40 }), nodes, fc.nat(12), (radius, identifiers, count) => {
      const turns = identifiers.map((identifier) => identifier / 1000);
      const labelled = turns.slice(0, count).sort((a, b) => a - b);
      const { ofLabelled, findCell } = assignCells(listCells({ x: 50.5, y: radius + 3, radius, stretch: 1 }), labelled);
      expect(new Set(ofLabelled.filter(({ side }) => side !== undefined)).size).toBe(labelled.length);
      const drawn = turns.sort((a, b) => a - b).map((turn) => ofLabelled[labelled.indexOf(turn)] ?? findCell(turn));
      expect(drawn).toEqual(drawn.toSorted((a, b) => a.turn - b.turn));
      expect(drawn[0].turn).toBeGreaterThan(0);
    }),
  );
});
