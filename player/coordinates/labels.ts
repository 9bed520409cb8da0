/**
 * Places the label of a node. A label stands beside its node only if it cannot be taken for that of
 * a neighbour. Otherwise it moves away, and gets a leader line.
 */

import { CHOSEN, INVOLVED } from '../scene/weight.ts';
import { crossesBox, crossesLine, distanceToBox, nearestPoint, widen } from './collisions.ts';
import {
  along,
  type Box,
  between,
  type Curve,
  distance,
  heading,
  type Point,
  type Ring,
  straight,
} from './geometry.ts';
import type { PlacedNode, PlacedText, SceneLayout } from './scene-layout.ts';

const AROUND = [0.25, 0.75, 0.5, 0, 0.125, 0.375, 0.625, 0.875].map(heading);

/** How far a label may move from its node. An optional one that finds no place is dropped. */
export const LABEL_RANGE = { fixed: 0, near: 4, anywhere: 40 } as const;

/** What makes a position worse, in the units of its distance from the node. */
const COSTS = {
  turned: 1.5,
  turnedOnRing: 3,
  diagonal: 1,
  leader: 1,
  leaderInCluster: 8,
  onFaintLine: 2,
  onLine: 9,
  tangledLeader: 14,
  outOfOrder: 20,
};

const MAX_OPTIONAL_COST = 7;
const NARROW_WIDTH = 60;
/** From this ratio of their sizes, one node draws the eye from another. */
const LARGER_RATIO = 1.3;
/** A smaller ring has no room inside for a label. */
const MIN_RADIUS_FOR_KEYS = 8;

interface Position {
  readonly label: PlacedText;
  readonly leader: Curve | null;
  readonly cost: number;
}

export function writeLabel(placed: PlacedNode, layout: SceneLayout, range: number): PlacedText | null {
  const best = findBestPosition(placed, layout, range);
  if (best === null) return null;
  if (best.leader !== null) {
    // An optional label is not worth a leader line that is hard to follow.
    if (range < LABEL_RANGE.anywhere && best.cost > MAX_OPTIONAL_COST) return null;
    layout.strokes.push({ curve: best.leader, kind: 'leader' });
    for (const share of [0.3, 0.55, 0.8]) layout.reserve(layout.snap(along(best.leader, share)), 0.5);
  }
  return layout.add(best.label);
}

/** Searches outwards from the node, until the distance alone costs more than the best position. */
function findBestPosition(placed: PlacedNode, layout: SceneLayout, range: number): Position | null {
  const { side, node } = placed;
  const directions = listDirections(placed, range);
  // The labels of a ring's members belong outside.
  const turnCost = layout.ring === null || node.process === undefined ? COSTS.turned : COSTS.turnedOnRing;
  const twin = range === LABEL_RANGE.anywhere ? findTwin(placed, layout) : 0;
  let best: Position | null = null;
  let bestCost = Infinity;
  for (let far = 0; far <= range && far < bestCost; far += 2) {
    for (const direction of directions) {
      const cost = far + distance(direction, side) * turnCost + rateDirection(direction, side, twin);
      if (cost >= bestCost) continue;
      const position = ratePosition(placed, direction, far, layout);
      if (position !== null && cost + position.cost < bestCost) {
        bestCost = cost + position.cost;
        best = { ...position, cost: bestCost };
      }
    }
  }
  return best;
}

function listDirections({ side, node }: PlacedNode, range: number): readonly Point[] {
  if (range > 0) return [side, ...AROUND];
  return node.shape === 'dot' ? [side] : [side, { x: -side.x, y: -side.y }];
}

/** @param twin the result of `findTwin`. */
function rateDirection(direction: Point, side: Point, twin: number): number {
  const isDiagonal = direction !== side && Math.abs(direction.x * direction.y) > 0.1;
  const clockwise = side.x * direction.y - side.y * direction.x;
  const passesTwin = twin * clockwise > 0;
  return (isDiagonal ? COSTS.diagonal : 0) + (passesTwin ? COSTS.outOfOrder : 0);
}

/**
 * If two peers of a ring overlap in the web UI, only their labels tell their order.
 * @returns 1 if such a peer follows clockwise, −1 if it precedes, and 0 without one.
 */
function findTwin(own: PlacedNode, { ring, nodes, viewport }: SceneLayout): number {
  if (ring === null || viewport.isTerminal || own.node.process === undefined) return 0;
  const twin = nodes.find(
    (other) => other !== own && other.node.process !== undefined && distance(other, own) < own.size,
  );
  return twin === undefined ? 0 : Math.sign(own.side.x * twin.side.y - own.side.y * twin.side.x);
}

/** Null if the label does not fit there, or would be ambiguous. */
function ratePosition(placed: PlacedNode, { x, y }: Point, far: number, layout: SceneLayout): Position | null {
  const { node } = placed;
  const radius = layout.outerRadius(placed);
  const isBeside = Math.abs(x) > 0.35;
  const name = [node.label, node.label === node.shortLabel ? 'quiet' : node.tone] as const;
  const label = layout.fit({
    words: node.callout === undefined ? [name] : [name, node.callout],
    x: placed.x + (isBeside ? Math.sign(x) * (radius + 1) : 0) + x * far,
    // A label with a note below it stands higher, so that both are beside a large node.
    y: placed.y + (isBeside && layout.isTight && far === 0 ? y - Number(radius > 1) : y * (radius + 1.5 + far)),
    align: isBeside ? Number(x < 0) : 0.5,
    isLabel: true,
    of: placed,
  });
  if (label === null) return null;
  const box = layout.boxOf(label);
  // Outside the ring, the label of a key would be read with a member.
  const { ring } = layout;
  const isOutside =
    ring !== null && node.process === undefined && distanceToBox(unstretch(box, ring), ring) > ring.radius;
  if (isOutside && ring.radius > MIN_RADIUS_FOR_KEYS) return null;
  if (far === 0)
    return isAmbiguous(box, placed, layout) ? null : { label, leader: null, cost: rateLines(box, placed, layout) };
  // It points at the middle of the label's line, so that it cannot mean the line above or below.
  const end = nearestPoint(widen(box, 0.4, isBeside ? -1 : 0), placed);
  const leader = straight(between(placed, end, Math.min(0.5, radius / distance(placed, end))), end);
  const isBesideOther = layout.nodes.some((other) => other !== placed && distanceToBox(box, other) < other.size + 1.1);
  const tangle = isBesideOther || isTangled(leader, placed, layout) ? COSTS.tangledLeader : 0;
  if (mayLoseLabel(placed, layout) && (tangle > 0 || pointsElsewhere(box, leader, placed, layout))) return null;
  return {
    label,
    leader,
    cost: (layout.isTight ? COSTS.leaderInCluster : COSTS.leader) + rateLines(box, placed, layout) + tangle,
  };
}

/** Whether a reader could take the label for that of another node. */
function isAmbiguous(box: Box, own: PlacedNode, { nodes, ring, viewport }: SceneLayout): boolean {
  // Important processes that touch each other on a ring both get a leader line.
  const isTouching = (other: PlacedNode) =>
    ring !== null &&
    distance(own, other) < own.size + other.size + (viewport.isTerminal ? 1.3 : 0.6) &&
    [own, other].every(({ node }) => node.weight >= INVOLVED && node.process !== undefined);
  const isRival = (other: PlacedNode) => isTouching(other) || competes(other, own, box, viewport.isTerminal);
  // No rival is farther from the label than this, and most nodes of a large ring are.
  const near = widen(box, distanceToBox(box, own) + own.size + 1.3);
  const isNear = ({ x, y, size }: PlacedNode) =>
    x + size > near.left && x - size < near.right && y + size > near.top && y - size < near.bottom;
  return nodes.some((other) => other !== own && isNear(other) && isRival(other) && isSeenAsOther(other, own));
}

/** False for a small key, which has no label, and for a node that is hidden under the other. */
function isSeenAsOther(other: PlacedNode, own: PlacedNode): boolean {
  const { process, label, weight } = other.node;
  if (distance(other, own) === 0) return label !== '' && weight >= own.node.weight;
  return process !== undefined || label !== '';
}

/** Whether the other node is about as near to the label as its own. */
function competes(other: PlacedNode, own: PlacedNode, box: Box, isTerminal: boolean): boolean {
  const anchor = nearestPoint(box, own);
  const [ownGap, gap] = [distance(anchor, own) - own.size, distanceToBox(box, other) - other.size];
  if (gap >= ownGap + 1.2) return false;
  const middle = { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 };
  const isInRow = ({ y }: Point) => Math.abs(y - middle.y) < 1;
  if (isInRow(other) && gap < ownGap + 0.6) return true;
  // A terminal is read row by row.
  if (isTerminal && isInRow(own)) return false;
  const isNearerToStart = distance(anchor, other) - other.size < ownGap + 0.15;
  const isNearerToMiddle = distance(middle, other) < distance(middle, own) - 0.5;
  const isOpposite = other.x > box.left && other.x < box.right && (other.y - middle.y) * (own.y - middle.y) < 0;
  return isNearerToStart || isNearerToMiddle || gap < ownGap + (isOpposite ? 0.6 : -0.01);
}

function rateLines(box: Box, { node }: PlacedNode, { strokes, ring, viewport, isTight }: SceneLayout): number {
  if (ring !== null && crossesRing(box, ring)) return COSTS.onLine;
  // In a terminal, a label that moves takes the place of another one. A gap in the line is better.
  if (viewport.isTerminal && !isTight && node.process !== undefined) return 0;
  const crossing = strokes.filter(({ curve, kind }) => kind !== 'route' && kind !== 'set' && crossesBox(curve, box));
  if (crossing.length === 0) return 0;
  return crossing.some(({ kind }) => kind !== 'normal') ? COSTS.onLine : COSTS.onFaintLine;
}

/** Where the box would be if the ring were a circle. */
function unstretch(box: Box, { x, stretch }: Ring): Box {
  return stretch === 1 ? box : { ...box, left: x + (box.left - x) / stretch, right: x + (box.right - x) / stretch };
}

export function crossesRing(stretched: Box, ring: Ring): boolean {
  const box = unstretch(stretched, ring);
  const farthest = Math.hypot(
    Math.max(ring.x - box.left, box.right - ring.x),
    Math.max(ring.y - box.top, box.bottom - ring.y),
  );
  return distanceToBox(box, ring) < ring.radius && farthest > ring.radius;
}

/** In a narrow picture, a small node is better without its label than with one that is read as another's. */
function mayLoseLabel(own: PlacedNode, { nodes, ring, viewport }: SceneLayout): boolean {
  const isNarrow = !viewport.isTerminal && viewport.width < NARROW_WIDTH;
  return isNarrow && ring === null && own.node.weight < CHOSEN && nodes.some((other) => isLarger(other, own));
}

const isLarger = (a: PlacedNode, b: PlacedNode) => a.size > LARGER_RATIO * b.size;

/** Whether the leader line crosses another node, or the label is nearer to a larger one. */
function pointsElsewhere(box: Box, leader: Curve, own: PlacedNode, { nodes }: SceneLayout): boolean {
  const boxOf = ({ x, y, size }: PlacedNode) => widen({ left: x, right: x, top: y, bottom: y }, size);
  const takesLabel = (other: PlacedNode) => isLarger(other, own) && distanceToBox(box, other) < distanceToBox(box, own);
  return nodes.some((other) => other !== own && (crossesBox(leader, boxOf(other)) || takesLabel(other)));
}

/** Whether a leader line crosses a text, another leader line, or another important node. */
function isTangled(leader: Curve, own: PlacedNode, layout: SceneLayout): boolean {
  const isInTheWay = (other: PlacedNode) =>
    other !== own &&
    other.node.weight >= own.node.weight &&
    crossesBox(leader, widen({ left: other.x, right: other.x, top: other.y, bottom: other.y }, 0.6 * other.size));
  return (
    layout.texts.some((text) => crossesBox(leader, layout.boxOf(text))) ||
    layout.strokes.some(({ curve, kind }) => kind === 'leader' && crossesLine(curve, leader)) ||
    layout.nodes.some(isInTheWay)
  );
}
