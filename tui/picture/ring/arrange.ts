/**
 * The layout of a ring with too many peers to name them all. The lines are inside. The words are
 * outside, each right beside the symbol of its node.
 */
import { LABEL_RANGE, writeLabel } from '../../../session/picture/labels.ts';
import { drawPartitions } from '../../../session/picture/partitions.ts';
import type { ShownScene } from '../../../session/picture/scene.ts';
import {
  between,
  distance,
  heading,
  type PlacedNode,
  type PlacedText,
  type Point,
  type Ring,
  SceneLayout,
  type Stroke,
  straight,
  type Viewport,
} from '../../../session/picture/scene-layout.ts';
import type { Address } from '../../../sim/index.ts';
import { clip, widthOf } from '../../screen/width.ts';
import { CALLOUTS, chooseMarks } from './marks.ts';
import { assignCells, listCells } from './track.ts';

/** The columns on each side of the ring: the usual minimum, and enough to add identifiers to the names. */
const [MARGIN, MARGIN_FOR_IDENTIFIERS] = [13, 26];
/** A low ring may become an ellipse of this half width. */
const MIN_HALF_WIDTH = 14;
/** A shorter line would be a smudge. The symbols at its ends say the same. */
const MIN_LINE = 4;
/** More wrong pointers are dotted, so that the route stays visible. Only labelled ones have a line. */
const MAX_RED_ARROWS = 3;

export function arrangeRing(scene: ShownScene, viewport: Viewport, nameOf: (process: Address) => string): SceneLayout {
  const layout = new SceneLayout(viewport);
  const ring = fitRing(viewport);
  layout.ring = ring;
  layout.bend = (a, b) => bendInwards(a, b, ring);
  const cells = listCells(ring);
  const slots = cells.filter(({ side }) => side !== undefined).length;
  const margin = Math.floor(viewport.width - ring.x - ring.radius * ring.stretch);
  const hasIdentifiers = margin >= MARGIN_FOR_IDENTIFIERS;
  const { labelled, others } = chooseMarks(scene, { slots, hasIdentifiers, nameOf });
  const { ofLabelled, findCell } = assignCells(
    cells,
    labelled.map(({ node }) => node.at),
  );
  for (const [index, cell] of ofLabelled.entries()) layout.put(labelled[index].node, cell, cell.side as Point, 1);
  const placed = [...layout.nodes];
  for (const node of others) {
    const cell = findCell(node.at);
    layout.put(node, cell, heading(cell.turn), 1);
  }
  for (const [index, { words }] of labelled.entries()) writeCallout(placed[index], words, margin, layout);
  if (scene.marks.filter(({ process }) => process !== undefined).length <= slots)
    nameOthers(layout.nodes.slice(placed.length), layout);
  layout.write({ words: [['  0 →  ', 'faded']], x: ring.x - 2.5, y: ring.y - ring.radius - 2, align: 0 });
  drawLines(scene, cells, layout);
  drawPartitions(scene, layout);
  for (const each of placed) layout.fenced.delete(each);
  layout.lines = layout.strokes.map((stroke) => ({ ...stroke, isEnd: !stroke.isContinued }));
  return layout;
}

/** The line passes through the middle of its outermost cells. One row above it and one below are for labels. */
function fitRing({ width, height }: Viewport): Ring {
  const across = Math.max(2, Math.floor((width - 1) / 2 - Math.min(MARGIN, width / 3.9)));
  const radius = Math.max(1, Math.min(height / 2 - 3, across + 1));
  const y = 2 * Math.floor((height / 2 - radius) / 2) + 1 + radius;
  return {
    x: Math.floor(width / 2) + 0.5,
    y,
    radius,
    stretch: Math.min(across, Math.max(radius, MIN_HALF_WIDTH)) / radius,
  };
}

/**
 * The words are chosen for the narrowest row, so that they are the same all around the ring. If only
 * the name fits beside the ring, they stand on the other side of the symbol; a tick needs none.
 */
function writeCallout(placed: PlacedNode, choices: readonly string[], margin: number, layout: SceneLayout): void {
  const { node, side, x, y } = placed;
  const { width } = layout.viewport;
  const place = (text: string, direction: number, gap: number): PlacedText => ({
    words: [[text, node.tone]],
    x: direction === 0 ? x + 0.5 - (widthOf(text) % 2) / 2 : x + gap * direction,
    y: y + 2 * side.y,
    align: (1 - direction) / 2,
    isLabel: true,
    of: placed,
  });
  const room = side.x === 0 ? width - 2 : (side.x < 0 ? x : width - x) - 1.5;
  const words = choices.find((each) => widthOf(`${node.label} ${each}`) < margin) ?? choices.at(-1);
  const whole = words === undefined ? node.label : `${node.label} ${words}`;
  const text = widthOf(whole) <= room ? whole : clip(node.label, room);
  // The space covers what the line of the ring has in that cell.
  const add = (own: string, direction: number) =>
    layout.add(place([`${own} `, own, ` ${own}`][direction + 1], direction, 0.5));
  add(text, side.x);
  if (text === whole || words === undefined || node.symbol === CALLOUTS.fixed.symbol) return;
  if (layout.fit(place(words, -side.x, 1.5)) !== null) add(words, -side.x);
}

function nameOthers(others: readonly PlacedNode[], layout: SceneLayout): void {
  for (const placed of others) if (placed.node.process !== undefined) writeLabel(placed, layout, LABEL_RANGE.fixed);
}

/** A short line bows inwards, so that it does not run along the ring. */
function bendInwards(a: Point, b: Point, ring: Ring): Point {
  const middle = between(a, b, 0.5);
  return between(middle, ring, Math.min(0.6, (3 + 0.4 * distance(a, b)) / Math.max(1, distance(middle, ring))));
}

/**
 * The requests of an iterative lookup all leave from one peer and end near the key, so their arrows
 * would merge. A hop is drawn from the peer that named its target, as in the figures of the paper.
 */
function drawLines(
  { links = [], arrows, steps = [], callouts = [] }: ShownScene,
  cells: readonly Point[],
  layout: SceneLayout,
): void {
  const draw = (from: Address, to: Address, kind: Stroke['kind']) => {
    const [a, b] = [layout.findNode(from), layout.findNode(to)];
    if (a === undefined || b === undefined || distance(a, b) < MIN_LINE) return;
    if (kind === 'known' || kind === 'wrong' || kind === 'sent')
      return void layout.strokes.push({ curve: [a, layout.bend(a, b), b], kind, ends: [from, to] });
    const { x, y } = findWayIn(b, cells, layout.ring as Ring);
    const [end, before] = [1, 1.1].map((far) => ({ x: b.x + far * x, y: b.y + far * y }));
    layout.strokes.push({ curve: [a, layout.bend(a, b), end], kind, ends: [from, to], isContinued: true });
    // The arrowhead touches its node and points at it, wherever the line comes from.
    layout.strokes.push({ curve: straight(before, end), kind });
  };
  const misled = callouts.find(({ kind }) => kind === 'misled')?.process;
  const wrong = links.filter(({ kind }) => kind === 'wrong');
  for (const { from, to, kind } of links) if (kind === 'known') draw(from, to, kind);
  for (const { from, to } of wrong)
    if (layout.findNode(from)?.node.emphasis) draw(from, to, wrong.length <= MAX_RED_ARROWS ? 'misleading' : 'wrong');
  for (const { from, namedBy = from, to, fate, isResponse } of arrows)
    if (fate !== 'sent' && !isResponse) draw(namedBy, to, to === misled && fate === 'arrived' ? 'misleading' : fate);
  for (const { from, to, fate } of steps) if (fate === 'sent') draw(from, to, 'sent');
}

/** From a node to the neighbouring cell that is inside the ring. */
function findWayIn({ x, y }: Point, cells: readonly Point[], ring: Ring): Point {
  const across = Math.sign(ring.x - x);
  const isOnRing = cells.some((cell) => cell.y === y && cell.x === x + across);
  return isOnRing ? { x: 0, y: 2 * Math.sign(ring.y - y) } : { x: across, y: 0 };
}
