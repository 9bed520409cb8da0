/**
 * Finds the shape of a graph, and positions for its nodes: a tree is drawn as a tree, a grid as a
 * grid, and any other graph by a force layout.
 */
// @ts-expect-error: the package has no types.
import { hierarchy, tree } from 'd3-hierarchy';
import { indices } from '../../sim/base/collections.ts';
import { type Edge, layOutByForces, normalize } from './force-layout.ts';
import type { Point } from './geometry.ts';

/** `points` are by index, with both coordinates from 0 to 1. */
export type GraphShape =
  /** Without edges. */
  | { readonly kind: 'set' }
  /** Each node is linked to the next one, and to no other. */
  | { readonly kind: 'line' }
  | { readonly kind: 'grid'; readonly columns: number }
  /** Its root is the first node. */
  | { readonly kind: 'tree'; readonly points: readonly Point[]; readonly leaves: number }
  | { readonly kind: 'other'; readonly points: readonly Point[] };

type Neighbours = readonly (readonly number[])[];

/** A larger graph keeps its positions when its links change, unless the run has jumped. */
const MAX_LAID_OUT_ANEW = 48;
/** In a run that stands still, a graph with this share of the last edges is the same one, changed. */
const MIN_SHARED = 0.8;

interface Drawn {
  readonly ids: readonly number[];
  readonly edges: readonly Edge[];
  readonly shape: GraphShape;
  /** Of a force layout, by the ids of the nodes. */
  readonly positions?: ReadonlyMap<number, Point>;
}

/** The last graph of the whole picture, and of each region. Most frames have the same, and a force layout is slow. */
const lastDrawn = new Map<number | undefined, Drawn>();

/**
 * @param edges each only once.
 * @param ids what identifies each node from frame to frame.
 */
export function findShape(
  size: number,
  edges: readonly Edge[],
  ids = indices(size),
  isMoving = false,
  region?: number,
): GraphShape {
  const last = lastDrawn.get(region);
  const isAsBefore = ([a, b]: Edge, index: number) => last?.edges[index][0] === a && last.edges[index][1] === b;
  if (last?.ids.length === size && last.edges.length === edges.length && edges.every(isAsBefore)) return last.shape;
  const shape = classify(size, edges);
  const drawn = shape === null ? placeFreely(ids, edges, isMoving, last) : { ids, edges, shape };
  lastDrawn.set(region, drawn);
  return drawn.shape;
}

function placeFreely(ids: readonly number[], edges: readonly Edge[], isMoving: boolean, last?: Drawn): Drawn {
  const earlier = ids.map((id) => last?.positions?.get(id));
  const continues =
    ids.length > MAX_LAID_OUT_ANEW &&
    last?.positions !== undefined &&
    (isMoving ? earlier.filter(Boolean).length / ids.length : shareOfLastEdges(ids, edges, last)) >= MIN_SHARED;
  const points = layOutByForces(ids.length, edges, continues ? earlier : undefined);
  const positions = new Map(ids.map((id, index) => [id, points[index]]));
  return { ids, edges, shape: { kind: 'other', points: normalize(points) }, positions };
}

function shareOfLastEdges(ids: readonly number[], edges: readonly Edge[], last: Drawn): number {
  const known = new Set(last.edges.map(([a, b]) => `${last.ids[a]} ${last.ids[b]}`));
  return edges.filter(([a, b]) => known.has(`${ids[a]} ${ids[b]}`)).length / Math.max(known.size, edges.length);
}

/** Null if the graph has no regular shape. */
function classify(size: number, edges: readonly Edge[]): GraphShape | null {
  if (edges.length === 0) return { kind: 'set' };
  const neighbours = Array.from({ length: size }, (): number[] => []);
  for (const [a, b] of edges) {
    neighbours[a].push(b);
    neighbours[b].push(a);
  }
  if (edges.length === size - 1) {
    if (edges.every(([a, b]) => b === a + 1)) return { kind: 'line' };
    const children = findChildren(neighbours);
    if (children.size === size) return layOutTree(children);
  }
  // A grid may have one more link for each node, as a torus or a small world has.
  const columns = edges.length > 3 * size ? undefined : neighbours[0].find((next) => hasGrid(neighbours, next));
  return columns === undefined ? null : { kind: 'grid', columns };
}

function hasGrid(neighbours: Neighbours, columns: number): boolean {
  const isLinked = (near: readonly number[], index: number) =>
    (index % columns === 0 || near.includes(index - 1)) && (index < columns || near.includes(index - columns));
  return columns > 1 && neighbours.length >= 2 * columns && neighbours.every(isLinked);
}

/** The children of each node that a breadth-first search from the first node reaches. */
function findChildren(neighbours: Neighbours): ReadonlyMap<number, readonly number[]> {
  const children = new Map<number, number[]>([[0, []]]);
  for (const [parent, own] of children)
    for (const next of neighbours[parent].toSorted((a, b) => a - b)) {
      if (children.has(next)) continue;
      own.push(next);
      children.set(next, []);
    }
  return children;
}

function layOutTree(children: ReadonlyMap<number, readonly number[]>): GraphShape {
  type TreeNode = Point & { readonly data: number; readonly parent: unknown };
  const root = hierarchy(0, (index: number) => children.get(index));
  tree().separation((a: TreeNode, b: TreeNode) => (a.parent === b.parent ? 1 : 1.3))(root);
  const nodes: TreeNode[] = root.descendants();
  const points = nodes.sort((a, b) => a.data - b.data).map(({ x, y }) => ({ x, y }));
  return { kind: 'tree', points, leaves: root.leaves().length };
}
