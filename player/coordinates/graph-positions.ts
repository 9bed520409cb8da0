/** Fits the shape of a graph into an area of the picture. */

import { type Box, distance, heading, type Point } from './geometry.ts';
import type { GraphShape } from './graph-shapes.ts';

export interface Position extends Point {
  /** The direction to its label. */
  readonly side: Point;
  /** The distance to its nearest neighbours. */
  readonly space: number;
}

const [UP, UP_RIGHT, RIGHT, DOWN] = [0, 0.125, 0.25, 0.5].map(heading);

/** More nodes without edges stand in rows. */
const MAX_ON_CIRCLE = 24;
/** With less room for each leaf, a tree grows outwards from the middle. */
const MIN_LEAF_SPACE = 1.3;
const MAX_SPACE = 14;

export const isOnCircle = ({ kind }: GraphShape, size: number) => kind === 'set' && size <= MAX_ON_CIRCLE;

/** @param isTerminal rows and columns then have equal distances in whole cells. */
export function fitShape(shape: GraphShape, size: number, area: Box, isTerminal: boolean): readonly Position[] {
  const [width, height] = [area.right - area.left, area.bottom - area.top];
  switch (shape.kind) {
    case 'set':
      if (isOnCircle(shape, size)) return onCircle(size, area, isTerminal);
      // No edge is in the way of a label below its node.
      return inRows(size, chooseColumns(size, width, height, isTerminal), area, isTerminal).map((position) =>
        isTerminal ? position : { ...position, side: DOWN },
      );
    case 'grid':
      return inRows(size, shape.columns, area, isTerminal);
    case 'line':
      return inRows(size, size <= 8 ? size : Math.ceil(Math.sqrt((size * width) / height)), area, isTerminal, true);
    case 'tree':
      return width / shape.leaves < MIN_LEAF_SPACE ? radially(shape.points, area) : inLevels(shape.points, area);
    case 'other':
      // The web UI has its zoom buttons in the last rows.
      return freely(shape.points, isTerminal ? area : { ...area, bottom: area.bottom - 3 });
  }
}

const inset = ({ left, right, top, bottom }: Box, x: number, y: number): Box => {
  const [across, down] = [Math.min(x, (right - left) / 4), Math.min(y, (bottom - top) / 4)];
  return { left: left + across, right: right - across, top: top + down, bottom: bottom - down };
};

const scale = ({ x, y }: Point, { left, right, top, bottom }: Box): Point => ({
  x: left + x * (right - left),
  y: top + y * (bottom - top),
});

/** `out` goes from the middle (0) to the edge of the area (1). */
const polar = (turn: number, out: number, area: Box) =>
  scale({ x: 0.5 + (out * heading(turn).x) / 2, y: 0.5 + (out * heading(turn).y) / 2 }, area);

function onCircle(size: number, whole: Box, isTerminal: boolean): readonly Position[] {
  const free = inset(whole, isTerminal ? 9 : 7, isTerminal ? 2.5 : 6);
  const [width, height] = [free.right - free.left, free.bottom - free.top];
  const [across, down] = [Math.min(width, height * (isTerminal ? 2.2 : 1.5)), Math.min(height, width)];
  const middle = scale({ x: 0.5, y: 0.5 }, free);
  const area = {
    left: middle.x - across / 2,
    right: middle.x + across / 2,
    top: middle.y - down / 2,
    bottom: middle.y + down / 2,
  };
  const space = (Math.PI * (across + down)) / 2 / size;
  return Array.from({ length: size }, (_, i) => ({ ...polar(i / size, 1, area), side: heading(i / size), space }));
}

function chooseColumns(size: number, width: number, height: number, isTerminal: boolean): number {
  const square = Math.ceil(Math.sqrt((size * width) / height));
  if (!isTerminal) return square;
  // A row needs a line of its own, and a free column between nodes is easier to read.
  const least = Math.ceil(size / Math.max(1, Math.floor(height / 2)));
  return Math.max(least, Math.min(square, Math.floor(width / 2)));
}

/** @param isWinding every second row goes from right to left. */
function inRows(size: number, columns: number, area: Box, isTerminal: boolean, isWinding = false): readonly Position[] {
  const rows = Math.ceil(size / columns);
  const room = { x: (area.right - area.left) / columns, y: (area.bottom - area.top) / rows };
  const side = Math.min(MAX_SPACE, room.x, room.y);
  const inCells = (length: number, cell: number) => (length < cell ? length : cell * Math.floor(length / cell));
  const step = isTerminal
    ? { x: inCells(Math.min(MAX_SPACE, room.x, 2 * room.y), 1), y: inCells(Math.min(MAX_SPACE, room.y), 2) }
    : { x: side, y: side };
  const middle = scale({ x: 0.5, y: 0.5 }, area);
  const sideInWeb = rows === 1 ? DOWN : UP_RIGHT;
  return Array.from({ length: size }, (_, index) => {
    const row = Math.floor(index / columns);
    const column = isWinding && row % 2 === 1 ? columns - 1 - (index % columns) : index % columns;
    return {
      x: middle.x + step.x * (column - (columns - 1) / 2),
      y: middle.y + step.y * (row - (rows - 1) / 2),
      side: isTerminal ? RIGHT : sideInWeb,
      space: isTerminal && step.y >= 2 ? step.x : Math.min(step.x, step.y),
    };
  });
}

/** For each node of a tree: how far its nearest neighbour on the same level is, from 0 to 1. */
function measureGaps(points: readonly Point[]): readonly number[] {
  const order = points.map((point, index) => ({ ...point, index })).sort((a, b) => a.y - b.y || a.x - b.x);
  const gaps: number[] = [];
  for (const [i, { x, y, index }] of order.entries())
    gaps[index] = Math.min(...[order[i - 1], order[i + 1]].map((next) => (next?.y === y ? Math.abs(next.x - x) : 1)));
  return gaps;
}

const countLevels = (points: readonly Point[]) => new Set(points.map(({ y }) => y)).size;

function inLevels(points: readonly Point[], whole: Box): readonly Position[] {
  const steps = countLevels(points) - 1;
  // Nodes that are attached to the root stand above it.
  const below = { ...whole, top: whole.top + 2 };
  const area = inset(below, 0, Math.max(1, (below.bottom - below.top - steps * MAX_SPACE) / 2));
  const gaps = measureGaps(points);
  return points.map((point, index) => ({
    ...scale(point, area),
    side: point.y > 0.999 ? DOWN : RIGHT,
    space: Math.min(gaps[index] * (area.right - area.left), (1.5 * (area.bottom - area.top)) / steps),
  }));
}

function radially(points: readonly Point[], whole: Box): readonly Position[] {
  const area = inset(whole, 1, 1);
  const radius = (area.right - area.left + area.bottom - area.top) / 4;
  const [gaps, step] = [measureGaps(points), radius / (countLevels(points) - 1)];
  return points.map(({ x: turn, y: out }, index) => ({
    ...polar(turn, out, area),
    side: out === 0 ? UP : heading(turn),
    space: out === 0 ? step : Math.min(step, 2 * Math.PI * radius * out * gaps[index]),
  }));
}

function freely(points: readonly Point[], whole: Box): readonly Position[] {
  const area = inset(whole, points.length > 40 ? 2 : 6, points.length > 40 ? 1 : 5);
  const middle = scale({ x: 0.5, y: 0.5 }, area);
  const space = Math.sqrt((0.6 * (area.right - area.left) * (area.bottom - area.top)) / points.length);
  return points.map((point) => {
    const at = scale(point, area);
    const far = distance(at, middle);
    return { x: at.x, y: at.y, space, side: far < 1 ? UP : { x: (at.x - middle.x) / far, y: (at.y - middle.y) / far } };
  });
}
