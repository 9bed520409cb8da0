/**
 * Draws the partitions of the network, in the first of three ways that is unambiguous: a wall
 * between the sides, each blocked link, or a fence around each node outside the largest side.
 */
import type { Address, RichText } from '../../sim/index.ts';
import type { ShownCut } from '../scene/scene-parts.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { boundingBox, clipSegment, widen } from './collisions.ts';
import { along, type Box, between, type Curve, distance, type Point, straight, subcurve } from './geometry.ts';
import type { PlacedNode, SceneLayout } from './scene-layout.ts';

const MAX_NODES_FOR_WALLS = 32;
const MAX_BLOCKED_LINKS = 8;
/** Regions that share a shorter border look separate. */
const MIN_BORDER = 3;
/** A wall reaches this far beyond the outermost nodes. */
const OVERHANG = 6;

type Sides = readonly (readonly PlacedNode[])[];

export function isBlocked({ cuts = [] }: ShownScene, from: Address, to: Address): boolean {
  return cuts.some(({ sides, oneWay }) => {
    const [sender, receiver] = [from, to].map((end) => sides.findIndex((side) => side.includes(end)));
    return sender >= 0 && receiver >= 0 && sender !== receiver && (!oneWay || sender === 0);
  });
}

export function drawPartitions({ cuts = [], form }: ShownScene, layout: SceneLayout): void {
  for (const cut of cuts.filter(({ sides, isWall }) => sides.length > 0 && !isWall)) {
    const sides = cut.sides.map((side) =>
      side.map((process) => layout.findNode(process)).filter((placed) => placed !== undefined),
    );
    const walls = cut.oneWay || form === 'plot' ? null : findWalls(sides, wallBounds(form, layout), layout);
    const links = countLinks(cut, sides);
    if (walls !== null) layout.strokes.push(...walls.map((curve) => ({ curve, kind: 'wall' as const })));
    else if (links > 0 && links <= maxLinks(cut, form)) drawBlockedLinks(cut, sides, layout);
    else fenceSmallerSides(cut, sides, layout);
  }
}

function wallBounds(form: ShownScene['form'], { nodes, viewport }: SceneLayout): Box {
  const whole = { left: 0, right: viewport.width, top: viewport.isTerminal ? 2 : 2.8, bottom: viewport.height - 0.5 };
  if (form === 'lanes' || form === 'matrix') return whole;
  const { left, right, top, bottom } = widen(boundingBox(nodes), OVERHANG);
  return {
    left: Math.max(left, whole.left),
    right: Math.min(right, whole.right),
    top: Math.max(top, whole.top),
    bottom: Math.min(bottom, whole.bottom),
  };
}

/**
 * The edges of the nodes' Voronoi diagram that separate different sides. Null if they would
 * mislead: a running process is on no side, or a side falls into several regions.
 */
function findWalls(sides: Sides, bounds: Box, { nodes: all, viewport }: SceneLayout): readonly Curve[] | null {
  const sideOf = new Map(sides.flatMap((side, index) => side.map((placed) => [placed, index] as const)));
  const nodes = [...sideOf.keys()];
  const isLeftOut = (placed: PlacedNode) =>
    placed.node.process !== undefined &&
    !sideOf.has(placed) &&
    !['stopped', 'gone', 'stale'].includes(placed.node.state);
  if (nodes.length > MAX_NODES_FOR_WALLS || all.some(isLeftOut)) return null;
  const pairs = nodes.flatMap((a, index) => nodes.slice(0, index).map((b) => ({ a, b })));
  if (
    pairs.some(
      ({ a, b }) =>
        sideOf.get(a) !== sideOf.get(b) && distance(a, b) < (viewport.isTerminal ? 3.5 : a.size + b.size + 0.4),
    )
  )
    return null;
  const borders = pairs.flatMap(({ a, b }) => {
    const curve = findBorder(a, b, nodes, bounds);
    return curve === null ? [] : { a, b, curve, isWall: sideOf.get(a) !== sideOf.get(b) };
  });
  const open = borders.filter(({ curve, isWall }) => !isWall && distance(curve[0], curve[2]) >= MIN_BORDER);
  const walls = borders.filter(({ isWall }) => isWall).map(({ curve }) => curve);
  return walls.length > 0 && sides.every((side) => isConnected(side, open)) ? walls : null;
}

/** The points inside the bounds that are equally near to both, and no nearer to another node. */
function findBorder(a: Point, b: Point, nodes: readonly Point[], bounds: Box): Curve | null {
  if (distance(a, b) === 0) return null;
  const middle = between(a, b, 0.5);
  const scale = (bounds.right - bounds.left + bounds.bottom - bounds.top) / distance(a, b);
  const [start, end] = [scale, -scale].map((by) => ({
    x: middle.x + by * (b.y - a.y),
    y: middle.y - by * (b.x - a.x),
  }));
  let [from, to] = clipSegment(start, end, bounds) ?? [0, 0];
  for (const other of nodes) {
    if (other === a || other === b) continue;
    // The difference of the squared distances is linear along the line.
    const [first, last] = [start, end].map((point) => distance(point, other) ** 2 - distance(point, a) ** 2);
    if (first < 0 && last < 0) return null;
    if (first < 0) from = Math.max(from, first / (first - last));
    if (last < 0) to = Math.min(to, first / (first - last));
  }
  return to - from > 1e-6 ? straight(between(start, end, from), between(start, end, to)) : null;
}

function isConnected(side: readonly PlacedNode[], edges: readonly { a: PlacedNode; b: PlacedNode }[]): boolean {
  const reached = new Set(side.slice(0, 1));
  for (const placed of reached) for (const { a, b } of edges) if (a === placed || b === placed) reached.add(a).add(b);
  return reached.size === side.length;
}

function countLinks({ oneWay }: ShownCut, sides: Sides): number {
  const senders = oneWay ? sides.slice(0, 1) : sides;
  return senders.reduce((sum, { length }, index) => sum + length * sides.slice(index + 1).flat().length, 0);
}

/** Where nodes stand in rows, links run past each other, and only a few can be told apart. */
function maxLinks({ oneWay }: ShownCut, form: ShownScene['form']): number {
  return form === 'matrix' || (form === 'lanes' && !oneWay) ? 2 : MAX_BLOCKED_LINKS;
}

/** From each sender, a line that ends at a bar. */
function drawBlockedLinks({ oneWay }: ShownCut, sides: Sides, layout: SceneLayout): void {
  for (const [index, side] of (oneWay ? sides.slice(0, 1) : sides).entries())
    for (const a of side) for (const b of sides.slice(index + 1).flat()) drawBlockedLink(a, b, oneWay, layout);
}

function drawBlockedLink(a: PlacedNode, b: PlacedNode, oneWay: boolean, layout: SceneLayout): void {
  const curve = layout.trim([a, layout.bend(a, b), b], a, b);
  const gap = Math.min(0.1, 1 / Math.max(1, distance(a, b)));
  layout.strokes.push({ curve: subcurve(curve, 0, 0.5 - gap), kind: oneWay ? 'one-way' : 'blocked' });
  if (!oneWay) layout.strokes.push({ curve: subcurve(curve, 1, 0.5 + gap), kind: 'blocked' });
  // The bar is a short wall across the link.
  const [middle, length] = [
    along(curve, 0.5),
    Math.max(1e-6, distance(a, b)) / (layout.viewport.isTerminal ? 0.4 : 1.6),
  ];
  const end = (sign: number) => ({
    x: middle.x + (sign * (b.y - a.y)) / length,
    y: middle.y - (sign * (b.x - a.x)) / length,
  });
  layout.strokes.push({ curve: straight(end(1), end(-1)), kind: 'wall' });
  layout.reserve(layout.snap(middle), 1);
}

function fenceSmallerSides({ sides: whole }: ShownCut, sides: Sides, layout: SceneLayout): void {
  const largest = whole.findLastIndex(({ length }) => whole.every((other) => other.length <= length));
  for (const placed of sides.toSpliced(largest, 1).flat()) layout.fenced.add(placed);
}

/** What the partitions are, in words: with names, and shorter. */
export function listCaptions(scene: ShownScene): readonly string[] {
  const cuts = scene.cuts?.filter(({ isWall }) => !isWall) ?? [];
  const kinds = [...new Set(cuts.map(({ word }) => word))];
  const describe = (length: number) =>
    kinds.map((kind) => {
      const texts = cuts.filter(({ word }) => word === kind).map(({ texts }) => texts.at(length));
      return `${kind}: ${texts.join('; ')}`;
    });
  const captions = cuts.length === 0 ? [] : [describe(0), describe(-1), kinds].map((parts) => parts.join(' · '));
  const [long, short] = cuts.find(({ exceptions }) => exceptions !== undefined)?.exceptions ?? [];
  return long === undefined
    ? captions
    : [`${captions[0]}, ${long}`, ...captions.map((caption) => `${caption}, ${short}`)];
}

/** Writes the caption into a corner that is free. */
export function writePartitionCaption(scene: ShownScene, layout: SceneLayout): void {
  const { width, height } = layout.viewport;
  const corners = [1, height - 1].flatMap((y) => [0, 1].map((align) => ({ x: 1 + align * (width - 2), y, align })));
  listCaptions(scene)
    .map((caption): RichText => [[caption, 'sought']])
    .filter((words) => layout.measure({ words }) <= width - 2)
    .some((words) => corners.some((corner) => layout.write({ words, ...corner })));
}
