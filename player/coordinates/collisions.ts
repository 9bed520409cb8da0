/** Where curves meet rectangles: labels avoid lines, and lines have gaps where they cannot. */
import { along, type Box, type Curve, distance, type Point, subcurve } from './geometry.ts';

/** A part of a curve, as two shares of it. */
type Range = readonly [from: number, to: number];

/** A curve is approximated by this many straight segments. */
const SEGMENTS = 16;

export const nearestPoint = ({ left, right, top, bottom }: Box, { x, y }: Point): Point => ({
  x: Math.max(left, Math.min(right, x)),
  y: Math.max(top, Math.min(bottom, y)),
});

export const distanceToBox = (box: Box, point: Point) => distance(nearestPoint(box, point), point);

export const widen = ({ left, right, top, bottom }: Box, x: number, y = x): Box => ({
  left: left - x,
  right: right + x,
  top: top - y,
  bottom: bottom + y,
});

export const overlaps = (a: Box, b: Box) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

export function boundingBox(points: readonly Point[]): Box {
  const box = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity };
  for (const { x, y } of points) {
    box.left = Math.min(box.left, x);
    box.right = Math.max(box.right, x);
    box.top = Math.min(box.top, y);
    box.bottom = Math.max(box.bottom, y);
  }
  return box;
}

/** The part of the segment from `a` to `b` that is inside the box (Liang and Barsky); or null. */
export function clipSegment(a: Point, b: Point, box: Box): Range | null {
  // Most segments are wholly on one side of the box.
  if (Math.max(a.x, b.x) < box.left || Math.min(a.x, b.x) > box.right) return null;
  if (Math.max(a.y, b.y) < box.top || Math.min(a.y, b.y) > box.bottom) return null;
  let [from, to] = [0, 1];
  for (const [start, change, low, high] of [
    [a.x, b.x - a.x, box.left, box.right],
    [a.y, b.y - a.y, box.top, box.bottom],
  ]) {
    if (change === 0 && (start <= low || start >= high)) return null;
    if (change === 0) continue;
    const [first, second] = [(low - start) / change, (high - start) / change];
    from = Math.max(from, Math.min(first, second));
    to = Math.min(to, Math.max(first, second));
  }
  return from < to ? [from, to] : null;
}

function findRangesInside(curve: Curve, box: Box): readonly Range[] {
  if (!overlaps(boundingBox(curve), box)) return [];
  const ranges: Range[] = [];
  for (let segment = 0; segment < SEGMENTS; segment++) {
    const inside = clipSegment(along(curve, segment / SEGMENTS), along(curve, (segment + 1) / SEGMENTS), box);
    if (inside !== null) ranges.push([(segment + inside[0]) / SEGMENTS, (segment + inside[1]) / SEGMENTS]);
  }
  return ranges;
}

export const crossesBox = (curve: Curve, box: Box) => findRangesInside(curve, box).length > 0;

/** Whether the straight lines between the ends of the two curves cross. */
export function crossesLine([a, , b]: Curve, [c, , d]: Curve): boolean {
  const turn = (p: Point, q: Point, r: Point) => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
  return turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0;
}

/** The parts of a curve that are outside all boxes. `isEnd`: the curve ends with this part. */
export function splitAround(curve: Curve, boxes: readonly Box[]): readonly { curve: Curve; isEnd: boolean }[] {
  const bounds = boundingBox(curve);
  const hidden = boxes.filter((box) => overlaps(bounds, box)).flatMap((box) => findRangesInside(curve, box));
  if (hidden.length === 0) return [{ curve, isEnd: true }];
  const parts = [];
  let start = 0;
  for (const [from, to] of hidden.sort(([a], [b]) => a - b)) {
    if (from > start + 1e-9) parts.push({ curve: subcurve(curve, start, from), isEnd: false });
    start = Math.max(start, to);
  }
  return start < 1 ? [...parts, { curve: subcurve(curve, start, 1), isEnd: true }] : parts;
}
