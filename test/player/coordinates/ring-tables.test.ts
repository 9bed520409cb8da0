import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { distanceToBox, overlaps } from '../../../player/coordinates/collisions.ts';
import { boxAround } from '../../../player/coordinates/ring-tables.ts';
import type { SceneTable } from '../../../sim/index.ts';
import { markWith, sceneWith, times } from '../fixtures.ts';

/** The picture of a window of 1280 × 800. */
const LAPTOP = { width: 76, height: 52, isTerminal: false, widthOf: ({ length }: string) => length };

function arrangeRing(bits: number, ids: readonly number[], viewport = LAPTOP, usedAt = -1, crashed = -1) {
  const sorted = ids.toSorted((a, b) => a - b);
  const tables = sorted
    .filter((id) => id !== crashed)
    .map(
      (id): SceneTable => ({
        process: id,
        title: 'Finger table',
        columns: ['i', 'start', 'successor'],
        rows: times(bits, (i) => ({ cells: [String(i + 1), '10', '20'], isUsed: id === usedAt && i === 0 })),
      }),
    );
  const marks = sorted.map((id) =>
    markWith({ process: id, at: id / 2 ** bits, label: String(id), state: id === crashed ? 'stopped' : 'up' }),
  );
  return arrangeScene(sceneWith({ form: 'ring', marks, tables, showsAllTables: true }), viewport);
}

it.each([
  [5, [1, 4, 9, 11, 14, 18, 20, 21, 28]],
  [5, [1, 4, 7, 9, 11, 14, 18, 20, 21, 28]],
  [6, [1, 8, 14, 21, 32, 38, 42, 48, 51, 56]],
  [3, [0, 1, 3]],
])('the textbook ring of %i bits with %j has all tables and labels', (bits, ids) => {
  const { tables, texts } = arrangeRing(bits, ids);
  expect(tables.map(({ table }) => table.process)).toEqual(ids);
  expect(texts.filter(({ isLabel }) => isLabel)).toHaveLength(ids.length);
});

it('a long label does not squeeze between two tables', () => {
  const ids = [5, 14, 22, 30, 41, 56];
  const rows = times(6, (i) => ({ cells: [String(i + 1), '10', '20'] }));
  const tables = ids.map((process) => ({ process, title: '', columns: ['i', 'start', 'successor'], rows }));
  const marks = ids.map((id) => markWith({ process: id, at: id / 64, label: id === 22 ? '22→30 fixed' : `${id}` }));
  for (let height = 50; height <= 60; height += 0.5) {
    const scene = sceneWith({ form: 'ring', marks, tables, showsAllTables: true });
    const layout = arrangeScene(scene, { ...LAPTOP, width: 102, height });
    const labels = layout.texts.filter(({ isLabel }) => isLabel).map((text) => layout.boxOf(text));
    expect(labels).toHaveLength(ids.length);
    expect(labels.filter((box) => layout.tables.some((table) => overlaps(box, boxAround(table, table))))).toEqual([]);
  }
});

it('a table is inside the picture and outside the ring, and covers no other table and no label', async () => {
  const ids = fc.uniqueArray(fc.integer({ min: 0, max: 31 }), { minLength: 1, maxLength: 9 });
  await fc.assert(
    fc.property(ids, fc.integer({ min: 50, max: 90 }), (nodes, width) => {
      const layout = arrangeRing(5, nodes, { ...LAPTOP, width });
      const boxes = layout.tables.map((table) => boxAround(table, table));
      const labels = layout.texts.map((text) => boxAround(text, { width: 0.1, height: 1 }));
      const ring = layout.ring ?? expect.unreachable();
      for (const box of boxes) {
        expect([box.left > -0.01, box.top > 0, box.right < width + 0.01, box.bottom < LAPTOP.height]).not.toContain(
          false,
        );
        expect(distanceToBox(box, ring)).toBeGreaterThan(ring.radius + 1);
        expect([...boxes, ...labels].filter((other) => other !== box && overlaps(box, other))).toEqual([]);
      }
    }),
    { numRuns: 15 },
  );
});

it.each([
  [76, 52],
  [43, 50],
])('tables that do not fit around a ring in %i × %i stand below it, also one with a marked row', (width, height) => {
  const { tables, nodes } = arrangeRing(
    6,
    times(16, (i) => 4 * i),
    { ...LAPTOP, width, height },
    56,
  );
  expect(tables.length).toBeGreaterThan(2);
  expect(tables.map(({ table }) => table.process)).toContain(56);
  expect(Math.min(...tables.map((table) => boxAround(table, table).top))).toBeGreaterThan(
    Math.max(...nodes.map(({ y }) => y)),
  );
});

it('a crash moves neither the ring nor the tables of the other nodes', () => {
  const ids = [2, 9, 16, 23, 30, 36, 45, 52, 57, 61];
  const projector = { ...LAPTOP, width: 88, height: 51.5 };
  const before = arrangeRing(6, ids, projector);
  for (const crashed of ids) {
    const after = arrangeRing(6, ids, projector, -1, crashed);
    expect(after.ring).toEqual(before.ring);
    expect(after.tables).toEqual(before.tables.filter(({ table }) => table.process !== crashed));
  }
});

it.each([
  [2, 5],
  [5, 2],
])('tables of %i and %i columns have room for each column and row', (...counts) => {
  const tables = counts.map((count, process) => ({
    process,
    title: 'Routing table',
    columns: times(count, String),
    rows: times(count, () => ({ cells: times(count, () => '0133') })),
  }));
  const marks = counts.map((_, process) => markWith({ process, at: process / 2, label: String(process) }));
  const placed = arrangeScene(sceneWith({ form: 'ring', marks, tables, showsAllTables: true }), LAPTOP).tables;
  expect(placed.map(({ columnWidths }) => columnWidths.length)).toEqual([5, 5]);
  for (const { height, rowHeight } of placed) expect(height).toBeGreaterThan(7 * rowHeight);
});
