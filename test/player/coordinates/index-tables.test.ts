import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { distanceToBox, overlaps } from '../../../player/coordinates/collisions.ts';
import { boxAround } from '../../../player/coordinates/ring-tables.ts';
import { markWith, sceneWith, times } from '../fixtures.ts';

const WORDS = { title: (name) => `Index of ${name}`, more: (count) => `${count} more` };
/** The picture of a window of 1280 × 720. */
const PROJECTOR = { width: 65, height: 51, isTerminal: false, widthOf: ({ length }: string) => length };

/** Each hub has one peer, and the first file of each index is sought. */
function arrangeHubs(hubs: number, files: number, viewport = PROJECTOR) {
  const marks = times(hubs, (i) => [
    markWith({ process: i, at: (i + 0.5) / hubs, out: 0.5, shape: 'hub', label: `s${i}` }),
    markWith({ process: hubs + i, at: (i + 0.5) / hubs, out: 1, label: `p${i}` }),
  ]).flat();
  const indexes = times(hubs, (process) => ({
    process,
    size: files,
    rows: times(files, (i) => ({ file: `${i}.txt`, node: `p${process}`, state: i === 0 ? 'sought' : 'valid' })),
  }));
  const links = times(hubs, (from) => ({ from, to: hubs + from, kind: 'normal' }));
  return arrangeScene(sceneWith({ form: 'circle', marks, indexes, links }), viewport, 1, WORDS);
}

it("at a projector's size, the web UI draws up to four index tables, which cover no node and no other table", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 4 }), fc.nat(6), (hubs, files) => {
      const { tables, nodes, texts } = arrangeHubs(hubs, files);
      expect(tables.map(({ label }) => label)).toEqual(times(hubs, (i) => `Index of s${i}`));
      expect(texts.filter(({ isLabel }) => isLabel)).toHaveLength(2 * hubs);
      const boxes = tables.map((table) => boxAround(table, table));
      for (const box of boxes) {
        expect(nodes.filter((node) => distanceToBox(box, node) < node.size)).toEqual([]);
        expect(boxes.filter((other) => other !== box && overlaps(box, other))).toEqual([]);
      }
    }),
    { numRuns: 20 },
  );
});

it('the table of a long index highlights the entry that was searched for, and counts the omitted entries', () => {
  const { rows } = arrangeHubs(1, 30).tables[0].table;
  expect(rows[0]).toEqual({ cells: ['0.txt', 'p0'], isUsed: true });
  expect(rows.at(-1).cells[0]).toBe(`${30 - (rows.length - 1)} more`);
});

it('a picture that is too small for all index tables shows none of them', () => {
  expect(arrangeHubs(4, 4, { ...PROJECTOR, width: 30, height: 24 }).tables).toEqual([]);
});
