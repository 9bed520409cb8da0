/**
 * Gives each side of a partition a region with a title, and a wall between them. The usual layout of the
 * scene's form then arranges each side as a small scene of its own.
 */
import { sumOf } from '../../sim/base/collections.ts';
import type { Address, RichText } from '../../sim/index.ts';
import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import { findRegion, type ShownRegion, type ShownSplit } from '../scene/shown-split.ts';
import { clipText, plainText } from '../wording/rich-text.ts';
import { drawCurves, splitForCurves } from './curves.ts';
import { writeFacts } from './facts.ts';
import { type Box, between, type Point, straight, WHOLE_RING } from './geometry.ts';
import { isBlocked } from './partitions.ts';
import { listArcs } from './ring-arcs.ts';
import { SceneLayout, type Viewport } from './scene-layout.ts';

export type Wall = readonly [from: Point, to: Point];

/** Its first row is for the title. */
export interface PlacedRegion extends Box {
  readonly region: ShownRegion;
  /** The wall before it. */
  readonly wall: Wall | null;
}

export const TITLE_HEIGHT = 2;
/** A region has room for a small ring or a box, and if possible for a score in words. */
const [MIN_WIDTH, USUAL_WIDTH] = [14, 28];
const [MIN_BOX_WIDTH, MIN_WIDTH_FOR_COLUMNS] = [14, 18];
/** A narrower region has two rows for its title, if it has that height. */
const [MIN_WIDTH_FOR_ONE_ROW, MIN_HEIGHT_FOR_TWO_ROWS] = [34, 20];
/** The wall, and a free column on each side of it. */
export const GAP = 3;
/** The arrows in a one-way wall are this far apart. */
const ARROW_PITCH = 8;

/**
 * Side by side, or in a narrow area from the top down. The result depends only on the area, and on what the
 * sides were at the cut.
 * @param hasBoxes the servers are drawn as boxes, which need the room.
 */
export function placeRegions(scene: ShownScene, area: Box, hasBoxes = false): readonly PlacedRegion[] {
  const regions = scene.split?.regions ?? [];
  const weights = regions.map((region) => weigh(region, scene, hasBoxes));
  const sumBefore = (all: readonly number[], index: number) => sumOf(all.slice(0, index), Number);
  const [width, height] = [area.right - area.left, area.bottom - area.top];
  const room = width - GAP * (regions.length - 1);
  const isCramped = room < MIN_WIDTH * regions.length;
  // Columns need width more than height.
  const needsWidth = room < MIN_WIDTH_FOR_COLUMNS * regions.length && scene.form === 'columns';
  if (hasBoxes ? height > width && isCramped : height > width || (needsWidth && height > 0.75 * width)) {
    const share = (index: number) => sumBefore(weights, index) / sumOf(weights, Number);
    const edge = (index: number) => area.top + 2 * Math.round((share(index) * (height + 2)) / 2);
    return regions.map((region, index) => {
      const [top, bottom] = [edge(index), Math.min(area.bottom, edge(index + 1) - 2)];
      const [from, to] = [area.left, area.right].map((x) => ({ x, y: top - 1 }));
      return { ...area, region, top, bottom, wall: region.hasWall ? [from, to] : null };
    });
  }
  // Cards have the same width on all sides.
  const isCards = scene.form === 'matrix' && !hasBoxes;
  const peers = sumOf(regions, ({ size }) => size);
  const widths = isCards ? regions.map(({ size }) => (room * size) / peers) : shareWidth(room, weights, hasBoxes);
  return regions.map((region, index) => {
    const left = area.left + index * GAP + sumBefore(widths, index);
    const [from, to] = [area.top, area.bottom].map((y) => ({ x: left - GAP / 2, y }));
    return { ...area, region, left, right: left + widths[index], wall: region.hasWall ? [from, to] : null };
  });
}

/** Column by column: first for boxes that would be left out, then for the titles, and then by weight. */
function shareWidth(room: number, weights: readonly number[], hasBoxes: boolean): readonly number[] {
  const least = Math.max(1, Math.min(MIN_WIDTH, Math.floor(room / weights.length)));
  const widths = weights.map(() => least);
  const usual = Math.min(USUAL_WIDTH, room / (weights.length + 0.6));
  const needs = weights.map((weight) => Math.max(MIN_WIDTH, MIN_BOX_WIDTH * Math.floor(weight)));
  const fitsAll = hasBoxes && sumOf(needs, Number) <= room;
  // The region with the lowest rank gets the next column.
  const rank = (width: number, index: number) => {
    if (fitsAll && width < needs[index]) return width / weights[index] - 2 * room;
    return width < usual ? width - room : width / weights[index];
  };
  for (let left = Math.floor(room) - least * weights.length; left > 0; left--) {
    const ranks = widths.map(rank);
    widths[ranks.indexOf(Math.min(...ranks))]++;
  }
  return widths;
}

/** How much room a region wants. With boxes, the whole part is their number in the fullest tier. */
function weigh({ members, size }: ShownRegion, { form, marks, boxes = [] }: ShownScene, hasBoxes: boolean): number {
  if (!hasBoxes) return form === 'ring' ? Math.min(size, 2) : Math.sqrt(size);
  const own = boxes.filter(({ process }) => members.includes(process));
  const findTier = ({ process, column }: (typeof own)[number]) =>
    form === 'columns' ? (column ?? marks.find((node) => node.process === process)?.at) : 0;
  return 0.5 + Math.max(0, ...[...Map.groupBy(own, findTier).values()].map(({ length }) => length));
}

/** The rows of each title. It has the longest form that fits for all regions, so that their scores can be compared at a glance. */
export function chooseTitles(
  placed: readonly Pick<PlacedRegion, 'region' | 'left' | 'right'>[],
  widthOf: Viewport['widthOf'],
  rows = 1,
): readonly (readonly RichText[])[] {
  const fitting = placed.map(({ region, left, right }) =>
    region.titles.map((words) => breakTitle(words, rows, (row) => widthOf(plainText(row)) < right - left)),
  );
  const form = fitting[0].findIndex((_, index) => fitting.every((forms) => forms[index] !== null));
  return placed.map(
    ({ region: { titles }, left, right }, index) =>
      fitting[index][form] ?? [clipText(titles[titles.length - 1], right - left - 1)],
  );
}

/** A row may end at a gap or after a punctuation mark, which are parts of their own. Null if the title does not fit. */
function breakTitle(words: RichText, rows: number, fits: (row: RichText) => boolean): readonly RichText[] | null {
  if (fits(words)) return [words];
  const isBreak = (part: RichText[number]) => typeof part === 'string' && /^[,: ] $/.test(part);
  const endAt = (index: number) => [...words.slice(0, index), plainText([words[index]]).trim()];
  const end = words.findLastIndex((part, index) => isBreak(part) && fits(endAt(index)));
  const rest = rows > 1 && end > 0 ? breakTitle(words.slice(end + 1), rows - 1, fits) : null;
  return rest && [endAt(end), ...rest];
}

/** One region as a scene of its own, without what leads to another. A node that is no process is in each, or `beside` one. */
export function selectRegion<S extends ShownScene>(scene: S, index: number): S {
  const isOwn = (process: Address | undefined) => findRegion(scene.split, process) === index;
  const has = ({ process }: { readonly process: Address }) => isOwn(process);
  const stays = ({ from, to }: { readonly from: Address; readonly to: Address }) => isOwn(from) && isOwn(to);
  const marks = scene.marks
    .filter(({ process, beside }) => (process ?? beside) === undefined || isOwn(process ?? beside))
    .map(({ beside, ...node }) => (isOwn(beside) ? { ...node, beside } : node));
  return {
    ...scene,
    split: undefined,
    region: index,
    marks,
    links: scene.links?.filter(stays),
    arrows: scene.arrows.filter(stays),
    boxes: scene.boxes?.filter(has),
    indexes: scene.indexes?.filter(has),
    callouts: scene.callouts?.filter(has),
    // These are about the whole system.
    tree: undefined,
    centre: undefined,
    tableNote: index === 0 ? scene.tableNote : undefined,
  };
}

/** Closes the gaps that the other sides leave. On a ring, the gaps are the point. */
function closeGaps<S extends ShownScene>(scene: S): S {
  const { form, marks, axis } = scene;
  const places = [...new Set(marks.filter(({ out }) => out !== 0).map(({ at }) => at))].sort((a, b) => a - b);
  const ranks = new Map(places.map((at, rank) => [at, rank]));
  const move = (place: (rank: number, node: ShownNode) => number) =>
    marks.map((node) => ({ ...node, at: place(ranks.get(node.at) ?? 0, node) }));
  const count = Math.max(1, places.length);
  if (form === 'circle') {
    const turned = move((rank) => (rank + (count === 2 ? 0.25 : 0)) / count);
    // The clients of a single server surround it.
    const inner = marks.filter(({ out = 1 }) => out <= 0.6);
    const isOnly = ({ process }: ShownNode) => inner.length === 1 && process === inner[0].process;
    return { ...scene, marks: turned.map((node) => (isOnly(node) ? { ...node, out: 0 } : node)) };
  }
  if (form === 'plot') return { ...scene, marks: move((rank) => (rank + 0.5) / count) };
  if (form === 'columns') {
    const used = axis?.flatMap((each) => (ranks.has(each.at) ? { ...each, at: ranks.get(each.at) } : []));
    return { ...scene, marks: move((rank) => rank), axis: used };
  }
  if (form !== 'lanes') return scene;
  // A member whose head is on another side stands in the first lane, without a link.
  const heads = marks.filter(({ shape }) => shape === 'square').map(({ at }) => at);
  if (heads.length === 0) return { ...scene, form: 'columns', marks: move(() => 0) };
  return { ...scene, marks: move((_, { at }) => (heads.includes(at) ? at : heads[0])) };
}

/** @param arrange lays out a scene in a viewport, at that zoom. */
export function arrangeBySide<S extends ShownScene>(
  scene: S,
  viewport: Viewport,
  arrange: (scene: S, viewport: Viewport) => SceneLayout,
  zoom = 1,
): SceneLayout {
  const { split } = scene;
  if (split === undefined) return arrange(scene, viewport);
  const frame = new SceneLayout(viewport);
  const placed = placeRegions(scene, drawSurroundings(scene, frame));
  for (const { wall } of placed) if (wall !== null) drawWall(wall, split.oneWay, frame);
  const layout = zoom === 1 ? frame : frame.zoom(zoom);
  const far = ({ x, y }: Point) => ({ x: x * zoom, y: y * zoom });
  const isNarrow = placed.some(({ left, right }) => right - left < MIN_WIDTH_FOR_ONE_ROW);
  const rows = isNarrow && placed.every(({ top, bottom }) => bottom - top >= MIN_HEIGHT_FOR_TWO_ROWS) ? 2 : 1;
  const titles = chooseTitles(placed, viewport.widthOf, rows);
  // Other scenes keep their first row free.
  const inset = TITLE_HEIGHT * (isTerminalRing(scene, viewport) || scene.form === 'lanes' ? rows : rows - 1);
  const bends = placed.map(({ left, right, top, bottom }, index) => {
    const { x, y } = far({ x: Math.max(1, left), y: top + 1 });
    for (const [row, words] of titles[index].entries())
      layout.add({ words, x, y: y + TITLE_HEIGHT * row, align: 0, isLabel: true, isTitle: true });
    const own = closeGaps(selectRegion(scene, index));
    const part = arrange(own, { ...viewport, width: right - left, height: Math.max(2, bottom - top - inset) });
    return layout.absorb(part, far({ x: left, y: top + inset }), split.rings ? listArcs(own, part) : WHOLE_RING);
  });
  layout.bend = (a, b) => {
    const [from, to] = [a, b].map(({ node }) => findRegion(split, node.process));
    return from === to && from >= 0 ? bends[from](a, b) : between(a, b, 0.5);
  };
  layout.findWall = (from, to) => {
    const [sender, wall] = [layout.findNode(from), findWallBetween(scene, placed, from, to)];
    if (sender === undefined || wall === null) return null;
    const { x, y } = far(wall[0]);
    const isUpright = wall[0].x === wall[1].x;
    return isUpright
      ? { x: x - Math.sign(x - sender.x), y: sender.y }
      : { x: sender.x, y: y - 2 * Math.sign(y - sender.y) };
  };
  drawCrossings(scene, split, layout);
  return layout;
}

const isTerminalRing = ({ form }: ShownScene, { isTerminal }: Viewport) => isTerminal && form === 'ring';

/** The facts and the chart are about the whole system. @returns the area that is left for the regions. */
function drawSurroundings(scene: ShownScene, layout: SceneLayout): Box {
  const { viewport } = layout;
  const hasFacts = scene.facts !== undefined && !isTerminalRing(scene, viewport) && scene.form !== 'matrix';
  if (hasFacts) writeFacts(scene, layout);
  const whole = { left: 0, right: viewport.width, top: hasFacts ? 2 : 0, bottom: viewport.height };
  if (scene.form !== 'graph' || scene.curves === undefined) return whole;
  const [area, chart] = splitForCurves({ ...whole, top: 2 }, viewport.isTerminal, scene.curves.title !== undefined);
  if (chart === null) return area;
  // A longer title would move to the left, where the last region has its own.
  const [{ title = '' }, room] = [scene.curves, chart.right - chart.left];
  const clipped = viewport.widthOf(title) > room && { title: plainText(clipText([title], room)) };
  drawCurves({ ...scene.curves, ...clipped }, chart, layout);
  return area;
}

/** The first wall on the way of a message; null if it is not blocked. */
export function findWallBetween(scene: ShownScene, placed: readonly PlacedRegion[], from: Address, to: Address) {
  const [start, end] = [from, to].map((process) => findRegion(scene.split, process));
  if (start < 0 || end < 0 || start === end || !isBlocked(scene, from, to)) return null;
  const passed = start < end ? placed.slice(start + 1, end + 1) : placed.slice(end + 1, start + 1).reverse();
  return passed.find(({ wall }) => wall !== null)?.wall ?? null;
}

function drawWall(wall: Wall, isOneWay: boolean, layout: SceneLayout): void {
  layout.strokes.push({ curve: straight(...wall), kind: 'wall' });
  for (const at of isOneWay ? listGates(wall) : [])
    layout.add({ words: [[nameGate(wall), 'right']], ...at, align: 0.5 });
}

/** Where a one-way wall shows the direction in which messages pass. */
export function listGates([from, to]: Wall): readonly Point[] {
  const count = Math.max(1, Math.floor((to.x - from.x + to.y - from.y) / ARROW_PITCH));
  return Array.from({ length: count }, (_, index) => between(from, to, (index + 0.5) / count)).map(({ x, y }) => ({
    x: Math.floor(x) + 0.5,
    y: 2 * Math.floor(y / 2) + 1,
  }));
}

/** Messages pass towards the first side. */
export const nameGate = ([from, to]: Wall) => (from.x === to.x ? '◀' : '▲');

/** A message that the partition has stopped ends at the wall. One that has passed goes through it. */
function drawCrossings({ arrows }: ShownScene, split: ShownSplit, layout: SceneLayout): void {
  for (const { from, to, fate } of arrows) {
    if (findRegion(split, from) === findRegion(split, to)) continue;
    const whole = layout.routeBetweenEdges(from, to);
    const wall = fate === 'arrived' ? null : layout.findWall(from, to);
    if (whole === null) continue;
    const curve = wall === null ? whole : straight(layout.findNode(from) ?? whole[0], wall);
    layout.strokes.push({ curve, kind: fate, ends: [from, to] });
  }
}
