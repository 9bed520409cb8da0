/**
 * Positions for any graph. d3 seeds its own random numbers, so the same graph always gets the same
 * positions. Only a large graph whose links keep changing cannot afford a whole layout for each
 * frame: its nodes move one step from their last positions.
 */
// @ts-expect-error: the package has no types.
import { forceLink, forceManyBody, forceSimulation, forceX, forceY } from 'd3-force';
import { boundingBox } from './collisions.ts';
import { heading, type Point } from './geometry.ts';

/** The indexes of two nodes, the smaller one first. */
export type Edge = readonly [number, number];

/** The steps of a whole layout, times the nodes: a large graph gets fewer steps. */
const BUDGET = 40_000;
const MAX_STEPS = 300;
/** For a single step: its length, and how coarsely far nodes are merged (Barnes and Hut). */
const [STEP_ALPHA, STEP_THETA] = [0.3, 2];

/** @param earlier the last positions, by index; undefined for a new node. */
export function layOutByForces(
  size: number,
  edges: readonly Edge[],
  earlier?: readonly (Point | undefined)[],
): Point[] {
  const radius = 20 * Math.sqrt(size);
  // The nodes start on a circle, so that a ring with a few chords stays untangled.
  const nodes = Array.from({ length: size }, (_, index) => {
    const { x, y } = heading(index / size);
    return { x: earlier?.[index]?.x ?? radius * x, y: earlier?.[index]?.y ?? radius * y };
  });
  const charge = forceManyBody().strength(-150);
  const simulation = forceSimulation(nodes)
    .stop()
    .force('link', forceLink(edges.map(([source, target]) => ({ source, target }))))
    .force('charge', earlier === undefined ? charge : charge.theta(STEP_THETA))
    // These two keep the parts of a disconnected graph together.
    .force('x', forceX().strength(0.04))
    .force('y', forceY().strength(0.04));
  const steps = Math.min(MAX_STEPS, Math.ceil(BUDGET / size));
  if (earlier === undefined) simulation.alphaDecay(7 / Math.max(14, steps)).tick(steps);
  else simulation.alpha(STEP_ALPHA).tick();
  return nodes;
}

/** Scales both coordinates to the range from 0 to 1. */
export function normalize(points: readonly Point[]): readonly Point[] {
  const { left, right, top, bottom } = boundingBox(points);
  return points.map(({ x, y }) => ({ x: (x - left) / (right - left || 1), y: (y - top) / (bottom - top || 1) }));
}
