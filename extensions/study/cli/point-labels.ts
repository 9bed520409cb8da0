/** Finds room for the labels of a plot's points. All positions are in pixels, from the top left of its frame. */
import { CHARACTER } from './figure.ts';

export interface Pixel {
  readonly x: number;
  readonly y: number;
}

export interface LabelledPoint extends Pixel {
  readonly label: string;
  /** Whether a `!` stands at its top right. */
  readonly isWarned: boolean;
}

/** With its centre. */
interface Box extends Pixel {
  readonly width: number;
  readonly height: number;
}

const LINE_HEIGHT = 15;
const DOT_SIZE = 9;
/** Between a point and the corner of its label. */
const GAP = 5;
/** Labels stand diagonally, because the intervals run along the axes. */
const CORNERS = [
  [1, -1],
  [1, 1],
  [-1, -1],
  [-1, 1],
] as const;
/** More labels would hide the points. */
const MAX_LABELS = 40;

const overlap = (a: Box, b: Box) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

/**
 * @param points the earlier ones get their labels first.
 * @param lines a label covers as little of them as it can.
 * @returns the centre of each label that has room.
 */
export function placeLabels<P extends LabelledPoint>(
  points: readonly P[],
  lines: readonly (readonly [Pixel, Pixel])[],
  room: Pick<Box, 'width' | 'height'>,
): ReadonlyMap<P, Pixel> {
  const taken = points.flatMap(({ x, y, isWarned }): Box[] => [
    { x, y, width: DOT_SIZE, height: DOT_SIZE },
    ...(isWarned ? [{ x: x + 8, y: y - 11, width: 8, height: 21 }] : []),
  ]);
  const ink = lines.flatMap(sampleLine);
  const isInside = ({ x, y, width, height }: Box) =>
    x >= width / 2 && x + width / 2 <= room.width && y >= 0 && y + height / 2 <= room.height;
  const countCovered = (box: Box) => ink.filter((dot) => overlap(box, dot)).length;
  const placed = new Map<P, Pixel>();
  for (const point of points.slice(0, MAX_LABELS)) {
    const [best] = listCorners(point)
      .filter((box) => isInside(box) && !taken.some((other) => overlap(box, other)))
      .sort((a, b) => countCovered(a) - countCovered(b));
    if (best === undefined) continue;
    taken.push(best);
    placed.set(point, best);
  }
  return placed;
}

function listCorners({ x, y, label }: LabelledPoint): readonly Box[] {
  const [width, height] = [label.length * CHARACTER + 4, LINE_HEIGHT];
  return CORNERS.map(([right, down]) => ({
    x: x + right * (GAP + width / 2),
    y: y + down * (GAP + height / 2),
    width,
    height,
  }));
}

function sampleLine([from, to]: readonly [Pixel, Pixel]): readonly Box[] {
  const length = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / GAP);
  return Array.from({ length }, (_, step) => ({
    x: from.x + ((to.x - from.x) * step) / length,
    y: from.y + ((to.y - from.y) * step) / length,
    width: 0,
    height: 0,
  }));
}
