// The form `graph`: the links decide the layout.

import { expect, test } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { distance } from '../../../player/coordinates/geometry.ts';
import { findShape } from '../../../player/coordinates/graph-shapes.ts';
import { isLong } from '../../support/long.ts';
import { fc, test as property } from '../../support/property.ts';
import { arrowWith, markWith, sceneWith, times } from '../fixtures.ts';

const WEB = { width: 56, height: 62, isTerminal: false, widthOf: ({ length }: string) => length };
const TERMINAL = { ...WEB, width: 49, height: 32, isTerminal: true };

type Edges = readonly (readonly [number, number])[];

const arrange = (size: number, edges: Edges, viewport = WEB, parts = {}) =>
  arrangeScene(
    sceneWith({
      form: 'graph',
      marks: times(size, (process) => markWith({ process, label: `n${process}` })),
      links: edges.map(([from, to]) => ({ from, to, kind: 'normal' })),
      ...parts,
    }),
    viewport,
  );

const TREE: Edges = times(12, (i) => [Math.floor(i / 3), i + 1]);
const GRID: Edges = times(12, (i) => i).flatMap((i) => [
  ...(i % 4 > 0 ? [[i - 1, i]] : []),
  ...(i >= 4 ? [[i - 4, i]] : []),
]);
const RING: Edges = [...times(7, (i) => [i, i + 1]), [0, 7]];

test.each([
  ['set', 5, []],
  ['line', 8, RING.slice(0, -1)],
  ['tree', 13, TREE],
  ['grid', 12, GRID],
  ['grid', 12, [...GRID, [0, 11]]],
  ['other', 8, RING],
  // As many edges as a tree, but with a cycle and a lone node.
  ['other', 9, RING],
])('finds the shape %s of %i nodes', (kind, size, edges) => {
  expect(findShape(size, edges).kind).toBe(kind);
});

test.each([WEB, TERMINAL])('a parent stands above its children, and a grid has rows and columns', (viewport) => {
  const tree = arrange(13, TREE, viewport).nodes;
  expect(TREE.every(([parent, child]) => tree[parent].y < tree[child].y)).toBe(true);
  const grid = arrange(12, GRID, viewport).nodes;
  expect(grid.every(({ x, y }, i) => x === grid[i % 4].x && y === grid[i - (i % 4)].y)).toBe(true);
  expect(new Set(grid.map(({ x, y }) => `${x} ${y}`)).size).toBe(12);
});

const graphs = fc
  .integer({ min: 1, max: 40 })
  .chain((size) =>
    fc.tuple(fc.constant(size), fc.array(fc.tuple(fc.nat(size - 1), fc.nat(size - 1)), { maxLength: 60 })),
  );

property.prop([graphs, fc.constantFrom(WEB, TERMINAL)], { numRuns: isLong ? 15 : 5, seed: 1 })(
  'any graph fits into the picture, and its layout does not depend on the order of its links',
  ([size, edges], viewport) => {
    const place = (some: Edges) => arrange(size, some, viewport).nodes.map(({ x, y }) => ({ x, y }));
    const first = place(edges);
    expect(first.filter(({ x, y }) => x >= 0 && x <= viewport.width && y >= 0 && y <= viewport.height)).toHaveLength(
      size,
    );
    // Another graph in between, so that the layout is computed again.
    arrange(2, []);
    expect(place(edges.toReversed().map(([a, b]) => [b, a]))).toEqual(first);
  },
);

test('every arrow of a large flood is drawn', () => {
  const star: Edges = times(60, (i) => [0, i + 1]);
  const arrows = star.map(([from, to]) => arrowWith(from, to, { isDuplicate: to > 50 }));
  const kinds = arrange(61, star, WEB, { arrows }).strokes.map(({ kind }) => kind);
  expect(['arrived', 'duplicate'].map((kind) => kinds.filter((each) => each === kind).length)).toEqual([50, 10]);
});

test.each([WEB, TERMINAL])('400 nodes have places of their own, above their chart', (viewport) => {
  const curves = { series: [{ symbol: '●', tone: 'followed', counts: [0, 400] }], most: 400, nowUs: 1e6, endUs: 1e6 };
  const { nodes, strokes } = arrange(400, [], viewport, { curves });
  const [, , top] = strokes.find(({ kind }) => kind === 'series').curve;
  expect(new Set(nodes.map(({ x, y }) => `${x} ${y}`)).size).toBe(400);
  expect(Math.max(...nodes.map(({ y }) => y))).toBeLessThan(top.y);
});

test('a large graph moves a little when its links change, and gets its own layout after a jump', () => {
  const withChords = (step: number): Edges => times(120, (i) => [i % 60, (i + (i < 60 ? step : 2 * step)) % 60]);
  const place = (step: number, isMoving: boolean) => arrange(60, withChords(step), WEB, { isMoving }).nodes;
  const [own, before, moved] = [place(7, false), place(13, false), place(7, true)];
  const meanShift = (nodes: typeof own) => nodes.reduce((sum, node, i) => sum + distance(node, before[i]), 0) / 60;
  expect(meanShift(moved)).toBeGreaterThan(0);
  expect(meanShift(moved)).toBeLessThan(meanShift(own) / 4);
  place(13, true);
  expect(place(7, false)).toEqual(own);
});
