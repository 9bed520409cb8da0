/**
 * The form `graph`: the links decide where the nodes stand. It draws its arrows itself, because a
 * flood has hundreds, and their order is told by their direction.
 */
import type { Address, Arrow, SceneLink, SceneSet } from '../../sim/index.ts';
import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import { INVOLVED, ORDINARY } from '../scene/weight.ts';
import { drawCurves, splitForCurves } from './curves.ts';
import type { Edge } from './force-layout.ts';
import { type Box, between, type Curve, distance, heading, type Point, subcurve } from './geometry.ts';
import { fitShape, isOnCircle, type Position } from './graph-positions.ts';
import { findShape } from './graph-shapes.ts';
import { isRoster, placeRoster } from './roster.ts';
import type { PlacedNode, SceneLayout, Stroke, Viewport } from './scene-layout.ts';

/** With more nodes, those on the route of a request get no label of their own. */
const MAX_NAMED = 12;
/** In a larger graph, a node has a label if it has this much room besides the label. */
const [MAX_ALL_LABELLED, LABEL_MARGIN] = [24, 4];
/** Where attached nodes may stand, the best first. */
const TURNS = [14, 10, 6, 2, 12, 0, 8, 4, 13, 15, 11, 9, 7, 5, 3, 1].map((sixteenths) => sixteenths / 16);
const MAX_RADIUS = 1.4;
/** The width of the band of the first set, and how much narrower each further band is. */
const [BAND_WIDTH, BAND_STEP] = [5.6, 1.5];

export function graph(scene: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height, isTerminal } = layout.viewport;
  const { curves } = scene;
  // The first row is for the facts.
  const whole = { left: 1, right: width - 1, top: isTerminal ? 2 : 3, bottom: height };
  const [area, chart] =
    curves === undefined || scene.region !== undefined
      ? [whole, null]
      : splitForCurves(whole, isTerminal, curves.title !== undefined);
  if (isTerminal && isRoster(scene)) placeRoster(scene, area, layout);
  else placeNodes(scene, area, layout);
  if (curves !== undefined && chart !== null) drawCurves(curves, chart, layout);
  return [];
}

function placeNodes(scene: ShownScene, area: Box, layout: SceneLayout): void {
  const { width, isTerminal } = layout.viewport;
  const { marks, sets = [] } = scene;
  const nodes = marks.filter(({ beside }) => beside === undefined);
  const edges = listEdges(nodes, scene);
  const ids = nodes.map(({ process }, index) => process ?? -1 - index);
  const shape = findShape(nodes.length, edges, ids, scene.isMoving, scene.region);
  const positions = fitShape(shape, nodes.length, area, isTerminal);
  const centre = isOnCircle(shape, nodes.length)
    ? { x: (area.left + area.right) / 2, y: (area.top + area.bottom) / 2 }
    : null;
  if (centre !== null) layout.bend = (a, b) => between(between(a, b, 0.5), centre, 0.4);
  const bandWidth = Math.min(BAND_WIDTH, 0.95 * (positions[0]?.space ?? 0));
  if (sets.length > 0 && !isTerminal) layout.halo = Math.max(0, bandWidth / 2 - MAX_RADIUS);
  const put = (node: ShownNode, at: Position) => layout.put(adapt(node, at.space, marks.length), at, at.side, at.space);
  for (const [index, node] of nodes.entries()) put(node, positions[index]);
  for (const [process, attached] of groupAttached(marks)) {
    const index = nodes.findIndex((node) => node.process === process);
    const host = positions[index] ?? { x: width - 1, y: 7, side: heading(0.375), space: 12 };
    const neighbours = edges.filter((edge) => edge.includes(index)).map(([a, b]) => positions[a === index ? b : a]);
    const fan = fanOut(host, findFreeTurn(host, neighbours), attached.length, layout.viewport);
    for (const [place, node] of attached.entries()) put(node, fan[place]);
  }
  for (const [index, set] of sets.entries())
    drawSet(set, bandWidth * (1 - (index * BAND_STEP) / BAND_WIDTH), centre, layout);
}

/** Links of the kind `known` come and go, so they must not move the nodes. */
function listEdges(nodes: readonly ShownNode[], { links = [] }: ShownScene): readonly Edge[] {
  const indexes = new Map(nodes.map(({ process }, index) => [process, index]));
  const edges = new Map<number, Edge>();
  for (const { from, to, kind } of links) {
    const [one, other] = [indexes.get(from) ?? -1, indexes.get(to) ?? -1];
    const [a, b] = [Math.min(one, other), Math.max(one, other)];
    if (a >= 0 && a !== b && kind !== 'known') edges.set(a * nodes.length + b, [a, b]);
  }
  return [...edges.values()].sort((a, b) => a[0] - b[0] || a[1] - b[1]);
}

function groupAttached(marks: readonly ShownNode[]): ReadonlyMap<Address, readonly ShownNode[]> {
  const groups = new Map<Address, ShownNode[]>();
  for (const node of marks) {
    if (node.beside === undefined) continue;
    if (!groups.has(node.beside)) groups.set(node.beside, []);
    groups.get(node.beside)?.push(node);
  }
  return groups;
}

/** The direction, as a share of a turn, that is farthest from the node's links and its label. */
function findFreeTurn(host: Position, neighbours: readonly Point[]): number {
  const directions = [host.side, ...neighbours.map(({ x, y }) => ({ x: x - host.x, y: y - host.y }))];
  const closeness = (turn: number) =>
    Math.max(...directions.map(({ x, y }) => (x * heading(turn).x + y * heading(turn).y) / (Math.hypot(x, y) || 1)));
  return TURNS.reduce((best, turn) => (closeness(turn) < closeness(best) - 0.05 ? turn : best));
}

/** A fan of `count` positions around the direction `turn`. */
function fanOut(host: Position, turn: number, count: number, { width, height, isTerminal }: Viewport): Position[] {
  const radius = Math.max(isTerminal ? 3 : 1.5, Math.min(5, (count === 1 ? 0.7 : 0.38) * host.space));
  const step = Math.min(1 / 12, 1 / count);
  const space = Math.max(Number(isTerminal), Math.min(1.8, 2 * Math.PI * radius * step));
  return Array.from({ length: count }, (_, index) => {
    const side = heading(turn + step * (index - (count - 1) / 2));
    const x = Math.max(0.5, Math.min(width - 1, host.x + radius * side.x));
    return { x, y: Math.max(3, Math.min(height - 1, host.y + radius * side.y)), side, space };
  });
}

/** In a terminal, the short labels of a large graph could not be told from its symbols. */
export function hasLabelInGraph({ node, space }: PlacedNode, { nodes, viewport }: SceneLayout): boolean {
  if (node.weight > ORDINARY) return true;
  if (nodes.length <= MAX_ALL_LABELLED) return node.beside === undefined;
  return (
    space >= Math.max(3, node.label.length) + LABEL_MARGIN && !(viewport.isTerminal && node.shortLabel !== undefined)
  );
}

function adapt(node: ShownNode, space: number, count: number): ShownNode {
  const isImportant = node.weight > INVOLVED || node.isNamed === true;
  // A spread that adds a field is slow, and a graph may have thousands of nodes.
  return Object.assign({}, node, {
    label: isImportant ? node.label : (node.shortLabel ?? node.label),
    weight: !isImportant && count > MAX_NAMED && node.weight === INVOLVED ? ORDINARY : node.weight,
    least: Math.max(node.least ?? 0, Math.min(MAX_RADIUS, 0.25 * space), Math.min(1, 0.38 * space)),
  });
}

/**
 * A band under its members, which joins those that stand next to each other.
 * @param centre of the circle that the nodes stand on; null if they do not.
 */
function drawSet({ members, tone }: SceneSet, width: number, centre: Point | null, layout: SceneLayout): void {
  const { nodes, viewport } = layout;
  const inside = new Set<Address | undefined>(members);
  // An arc of a circle bends where the tangents at its ends meet.
  const outward = nodes.length < 4 ? 1 : 2 / (1 + Math.cos((2 * Math.PI) / nodes.length));
  for (const [index, from] of nodes.entries()) {
    if (!inside.has(from.node.process)) continue;
    const next = nodes[(index + 1) % nodes.length];
    const to = inside.has(next.node.process) && distance(from, next) < 1.6 * from.space ? next : from;
    const middle = between(from, to, 0.5);
    const towards = centre === null || to === from ? middle : between(centre, middle, outward);
    layout.strokes.push({ curve: [from, towards, to], kind: 'set', tone, width: viewport.isTerminal ? 0 : width });
  }
}

/** An arrow takes the place of its link. Arrows in both directions stand side by side. */
export function drawGraphLines(scene: ShownScene, layout: SceneLayout): void {
  const latest = new Map(scene.arrows.map((arrow) => [`${arrow.from} ${arrow.to}`, arrow]));
  // A roster shows its links itself. An arrow across it would seem to start at each name that it passes.
  const isShownAsRoster = layout.viewport.isTerminal && isRoster(scene);
  if (!isShownAsRoster) drawLinks(scene, latest, layout);
  drawLatestArrows(latest, layout);
}

/** The latest arrow from each sender to each receiver, by their addresses: `3 7`. */
type LatestArrows = ReadonlyMap<string, Arrow>;

function drawLinks({ links = [], steps = [] }: ShownScene, latest: LatestArrows, layout: SceneLayout): void {
  const all: readonly (Pick<SceneLink, 'from' | 'to'> & Pick<Stroke, 'kind' | 'tone'>)[] = [
    ...links.map((link) => (link.isNew ? { from: link.from, to: link.to, kind: 'arrived' as const } : link)),
    ...steps.flatMap(({ from, to, fate }) => (fate === 'sent' ? { from, to, kind: fate } : [])),
  ];
  const hasArrow = (from: Address, to: Address) => latest.get(`${from} ${to}`)?.fate === 'arrived';
  for (const { from, to, kind, tone } of all) {
    if (kind === 'normal' && (hasArrow(from, to) || hasArrow(to, from))) continue;
    const curve = kind === 'normal' ? layout.route(from, to) : layout.routeBetweenEdges(from, to);
    if (curve !== null) layout.strokes.push({ curve, kind, ...(tone && { tone }), ends: [from, to] });
  }
}

function drawLatestArrows(latest: LatestArrows, layout: SceneLayout): void {
  for (const arrow of latest.values()) {
    const { from, to } = arrow;
    const route = layout.routeBetweenEdges(from, to);
    if (route === null || distance(route[0], route[2]) === 0) continue;
    const whole = latest.has(`${to} ${from}`) ? shift(route, 0.5) : route;
    const kind = chooseStrokeKind(arrow);
    layout.strokes.push({ curve: kind === 'lost' ? subcurve(whole, 0, 0.7) : whole, kind, ends: [from, to] });
  }
}

function chooseStrokeKind({ fate, isWrong, isDuplicate }: Arrow): Stroke['kind'] {
  if (isWrong) return 'misleading';
  return isDuplicate === true ? 'duplicate' : fate;
}

/** Moves a curve to its right. */
function shift([a, b, c]: Curve, by: number): Curve {
  const share = by / distance(a, c);
  const move = ({ x, y }: Point) => ({ x: x + share * (a.y - c.y), y: y + share * (c.x - a.x) });
  return [move(a), move(b), move(c)];
}
