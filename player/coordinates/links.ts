/** Draws the links of a scene: a line between two nodes, or a loop from a node to itself. */
import type { SceneLink } from '../../sim/index.ts';
import type { Curve, Point } from './geometry.ts';
import type { PlacedNode, SceneLayout } from './scene-layout.ts';

const [MIN_LOOP_RADIUS, MAX_LOOP_RADIUS] = [1.5, 3.5];
const ARCS_IN_LOOP = 4;

/** @param isCrowd there are so many nodes that their normal links would hide what is important. */
export function drawLink({ from, to, kind, tone }: SceneLink, layout: SceneLayout, isCrowd: boolean): void {
  const [a, b] = [layout.findNode(from), layout.findNode(to)];
  if (a === undefined || b === undefined) return;
  const isDense = layout.viewport.isTerminal && Math.min(a.space, b.space) < 2;
  if (kind === 'normal' && (isCrowd || isDense)) return;
  // That a node knows itself says nothing.
  if (a === b && kind === 'known') return;
  const line = kind === 'normal' ? layout.route(from, to) : layout.routeBetweenEdges(from, to);
  const curves = line === null ? loop(a, layout.outerRadius(a)) : [line];
  for (const curve of curves)
    layout.strokes.push({ curve, kind, ...(tone && { tone }), ends: [from, to], isContinued: curve !== curves.at(-1) });
}

/** The arcs of a circle from the edge of the node back to it, on the side away from its label. */
function loop({ x, y, side, space }: PlacedNode, edge: number): readonly Curve[] {
  const radius = Math.max(MIN_LOOP_RADIUS, edge + 0.6, Math.min(MAX_LOOP_RADIUS, space / 4));
  const toNode = Math.atan2(side.y, side.x);
  const at = (angle: number, far: number): Point => ({
    x: x - radius * Math.cos(toNode) + far * Math.cos(toNode + angle),
    y: y - radius * Math.sin(toNode) + far * Math.sin(toNode + angle),
  });
  const gap = (edge + 0.6) / radius;
  const step = (2 * (Math.PI - gap)) / ARCS_IN_LOOP;
  return Array.from({ length: ARCS_IN_LOOP }, (_, index) => {
    const start = gap + index * step;
    return [at(start, radius), at(start + step / 2, radius / Math.cos(step / 2)), at(start + step, radius)];
  });
}
