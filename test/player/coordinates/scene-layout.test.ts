/** The layout of a picture: places, sizes, and texts that cover nothing. */
import { describe, expect, it, test } from 'vitest';
import { straight } from '../../../player/coordinates/geometry.ts';
import { type PlacedText, SceneLayout } from '../../../player/coordinates/scene-layout.ts';
import type { ShownNode } from '../../../player/scene/shown-scene.ts';
import { markWith } from '../fixtures.ts';

const createLayout = (isTerminal: boolean) =>
  new SceneLayout({ width: 40, height: 20, isTerminal, widthOf: (text) => text.length });
const at = (x: number, y: number) => ({ x, y });
const RIGHT = at(1, 0);

describe('a mark', () => {
  it.each<[Partial<ShownNode>, space: number, page: number, terminal: number]>([
    [{ label: '' }, 100, 0.55, 0.5],
    [{ shape: 'dot' }, 100, 1, 0.5],
    [{ shape: 'diamond' }, 100, 1, 0.5],
    [{ shape: 'square' }, 100, 1.4, 0.5],
    [{ shape: 'hub' }, 100, 1.8, 0.5],
    [{}, 1, 0.28, 0.5],
    [{}, 0.5, 0.14, 0.14],
    [{}, 0, 0, 0],
    [{ weight: 1 }, 1, 0.75, 0.5],
    [{ least: 3 }, 0.5, 3, 0.14],
  ])('%j with %d of space has a radius of %d, and %d in a terminal', (parts, space, ...expected) => {
    const sizes = [false, true].map((isTerminal) => {
      const layout = createLayout(isTerminal);
      layout.put(markWith({ process: 0, ...parts }), at(5, 5), RIGHT, space);
      return layout.nodes[0].size;
    });
    expect(sizes).toEqual(expected);
  });

  it('stands in the middle of its cell, unless it is smaller than the cell', () => {
    const layout = createLayout(true);
    const [large, small] = [markWith({ process: 0 }), markWith({ process: 1 })];
    layout.put(large, at(5.9, 4.2), RIGHT, 10);
    layout.put(small, at(8.9, 7.9), RIGHT, 0.5);
    expect([0, 1, 2].map((process) => layout.findNode(process))).toEqual([
      { x: 5.5, y: 5, node: large, side: RIGHT, size: 0.5, space: 10 },
      { x: 8.9, y: 7.9, node: small, side: RIGHT, size: 0.14, space: 0.5 },
      undefined,
    ]);
    const isFree = (x: number, y: number) => layout.write({ words: ['x'], x, y, align: 0 }) !== null;
    // A text keeps one column away from a node.
    expect([isFree(5, 5), isFree(8, 7), isFree(6, 5), isFree(7, 7)]).toEqual([false, false, false, false]);
    expect([isFree(7, 5), isFree(6, 7)]).toEqual([true, true]);
  });

  it('has a route to each other mark that is drawn', () => {
    const layout = createLayout(false);
    layout.put(markWith({ process: 0 }), at(2, 4), RIGHT, 10);
    layout.put(markWith({ process: 1 }), at(10, 8), RIGHT, 10);
    expect(layout.route(0, 1)).toMatchObject([at(2, 4), at(6, 6), at(10, 8)]);
    expect([layout.route(0, 0), layout.route(0, 2), layout.route(2, 0)]).toEqual([null, null, null]);
  });
});

describe('a text', () => {
  const tenLetters = (parts: Partial<PlacedText>): PlacedText => ({
    words: ['0123456789'],
    x: 20,
    y: 9,
    align: 0,
    ...parts,
  });

  it.each<[Partial<PlacedText>, isTerminal: boolean, place: object | null]>([
    [{ x: 20.4, y: 8.1 }, true, at(20, 9)],
    [{ x: 20.4, y: 8.1 }, false, at(20.4, 8.1)],
    [{ x: 39 }, true, at(30, 9)],
    [{ x: 39 }, false, at(31, 9)],
    [{ x: 39, isLabel: true }, false, at(30, 9)],
    [{ x: 2, align: 1 }, true, at(10, 9)],
    [{ x: 2, align: 0.5 }, true, at(5, 9)],
    [{ y: 1 }, false, at(20, 1)],
    [{ y: 0.9 }, false, null],
    [{ y: 19 }, false, at(20, 19)],
    [{ y: 19.1 }, false, null],
  ])('%j stays in the viewport (terminal: %s)', (parts, isTerminal, place) => {
    const layout = createLayout(isTerminal);
    const expected = place && { ...tenLetters(parts), ...place };
    expect(layout.write(tenLetters(parts))).toEqual(expected);
    expect(layout.texts).toEqual(expected === null ? [] : [expected]);
  });

  it.each([
    [4, 9, true],
    [5, 9, false],
    [25, 9, false],
    [26, 9, true],
    [15, 7, true],
    [15, 8, false],
    [15, 10, false],
    [15, 11, true],
  ])('keeps one letter away from another one: is (%i, %i) free? %s', (x, y, isFree) => {
    const layout = createLayout(false);
    layout.write(tenLetters({ x: 15, isLabel: true }));
    expect(layout.write(tenLetters({ x, y, isLabel: true })) !== null).toBe(isFree);
  });

  it('does not cover a place that is reserved', () => {
    const isFree = ([x, y]: readonly number[]) => {
      const layout = createLayout(false);
      layout.reserve(at(10, 10), 2);
      return layout.write({ words: ['x'], x, y, align: 0, isLabel: true }) !== null;
    };
    expect([7, 8, 11, 12].map((x) => isFree([x, 10]))).toEqual([true, false, false, true]);
    expect([7, 8, 12, 13].map((y) => isFree([10, y]))).toEqual([true, false, false, true]);
  });
});

test('a zoomed layout has all places further apart, and signs of the same size', () => {
  const layout = createLayout(false);
  layout.put(markWith({ process: 0 }), at(2, 4), RIGHT, 10);
  layout.put(markWith({ process: 1 }), at(10, 8), RIGHT, 10);
  layout.write({ words: ['hi'], x: 30, y: 15, align: 0 });
  layout.cells.push(...[1, 2].map((size) => ({ kind: 'newest', tone: 'plain', x: 3, y: 5, size }) as const));
  layout.strokes.push({ curve: straight(at(1, 1), at(3, 5)), kind: 'known' });
  layout.ring = { x: 20, y: 10, radius: 6 };
  layout.bend = (a, b) => at(a.x + 1, b.y + 1);
  const zoomed = layout.zoom(2);
  expect(zoomed).toMatchObject({
    viewport: { width: 80, height: 40 },
    nodes: [
      { x: 4, y: 8, size: 1, space: 20 },
      { x: 20, y: 16, size: 1, space: 20 },
    ],
    texts: [at(60, 30)],
    cells: [
      { x: 6, y: 10, size: 2 },
      { x: 6, y: 10, size: 3 },
    ],
    strokes: [{ curve: [at(2, 2), at(4, 6), at(6, 10)], kind: 'known' }],
    ring: { x: 40, y: 20, radius: 12 },
  });
  expect(zoomed.route(0, 1)?.[1]).toMatchObject(at(6, 18));
});
