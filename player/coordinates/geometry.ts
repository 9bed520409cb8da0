/** Points, rings and curves, in the units of a layout. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** A ring around its centre. */
export interface Ring extends Point {
  /** Half of its height. */
  readonly radius: number;
  /** Its width over its height: 1 for a circle. */
  readonly stretch: number;
}

/** A part of a ring, in turns. */
export interface Arc {
  readonly start: number;
  readonly length: number;
}

export const WHOLE_RING: readonly Arc[] = [{ start: 0, length: 1 }];

/** A quadratic Bézier curve. */
export type Curve = readonly [from: Point, towards: Point, to: Point];

const mix = (a: number, b: number, share: number) => a + (b - a) * share;
export const between = (a: Point, b: Point, share: number): Point => ({
  x: mix(a.x, b.x, share),
  y: mix(a.y, b.y, share),
});
export const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y);
export const straight = (a: Point, b: Point): Curve => [a, between(a, b, 0.5), b];
export const along = (curve: Curve, share: number): Point => ({
  x: mix(mix(curve[0].x, curve[1].x, share), mix(curve[1].x, curve[2].x, share), share),
  y: mix(mix(curve[0].y, curve[1].y, share), mix(curve[1].y, curve[2].y, share), share),
});
/** The direction of a share of a turn, clockwise from the top. */
export const heading = (turn: number): Point => ({ x: Math.sin(2 * Math.PI * turn), y: -Math.cos(2 * Math.PI * turn) });

/** The point of a ring at a share of a turn. */
export const pointOnRing = ({ x, y, radius, stretch }: Ring, turn: number): Point => ({
  x: x + stretch * radius * heading(turn).x,
  y: y + radius * heading(turn).y,
});

/** The share of a turn at which a point lies, from −½ to ½. */
export const turnOnRing = (ring: Ring, { x, y }: Point): number =>
  Math.atan2((x - ring.x) / ring.stretch, ring.y - y) / (2 * Math.PI);

/** The part of a curve between two shares of it. */
export function subcurve(curve: Curve, from: number, to: number): Curve {
  const [a, b, c] = curve;
  return [along(curve, from), between(between(a, b, from), between(b, c, from), to), along(curve, to)];
}
