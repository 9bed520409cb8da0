/** Hit testing: the identifier or the link at a point of the picture. */

import { along, type Curve, distance, heading, type Point } from '../../../../player/coordinates/geometry.ts';
import type { Peer } from '../../../../player/view-model/peers.ts';
import type { PageState } from '../worker/page-state.ts';
import type { PictureView } from './viewport.ts';

export type Target =
  /** `at` is its point on the ring, in pixels. */
  | { readonly kind: 'identifier'; readonly identifier: number; readonly at: Point }
  | { readonly kind: 'link'; readonly ends: readonly [Peer, Peer]; readonly curve: Curve };

/** @param tolerance the maximum distance from the pointer, in pixels. */
export function targetAt(pointer: Point, page: PageState, view: PictureView, tolerance: number): Target | null {
  return identifierAt(pointer, page, view, tolerance) ?? linkAt(pointer, page, view, tolerance);
}

function identifierAt(
  pointer: Point,
  { scene }: PageState,
  { layout, unit, pixel }: PictureView,
  tolerance: number,
): Target | null {
  const ring = layout.rings.find(
    (each) => Math.abs(distance(pointer, pixel(each)) - each.radius * unit) <= tolerance + 3,
  );
  if (ring === undefined || scene.places === undefined) return null;
  const [centre, radius] = [pixel(ring), ring.radius * unit];
  const { count } = scene.places;
  const turn = Math.atan2(pointer.x - centre.x, centre.y - pointer.y) / (2 * Math.PI);
  const identifier = Math.round((turn < 0 ? turn + 1 : turn) * count) % count;
  const { x, y } = heading(identifier / count);
  return { kind: 'identifier', identifier, at: { x: centre.x + radius * x, y: centre.y + radius * y } };
}

function linkAt(
  pointer: Point,
  { peers }: PageState,
  { layout, pixel }: PictureView,
  tolerance: number,
): Target | null {
  let nearest: Target | null = null;
  let least = tolerance;
  for (const { ends, curve: points } of layout.strokes) {
    if (ends === undefined) continue;
    const curve = inPixels(points, pixel);
    const gap = distanceTo(curve, pointer);
    if (gap >= least) continue;
    least = gap;
    nearest = { kind: 'link', ends: [peers[ends[0]], peers[ends[1]]], curve };
  }
  return nearest;
}

const inPixels = ([a, b, c]: Curve, pixel: PictureView['pixel']): Curve => [pixel(a), pixel(b), pixel(c)];

/** Samples the curve every few pixels. */
function distanceTo(curve: Curve, pointer: Point): number {
  const steps = Math.ceil(Math.min(2000, distance(curve[0], curve[2]) / 4 + 1));
  let least = Infinity;
  for (let step = 0; step <= steps; step++) least = Math.min(least, distance(along(curve, step / steps), pointer));
  return least;
}
