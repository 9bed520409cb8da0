/** The forms of a scene (circle, columns, plot), and where each one places the nodes. */
import type { Arrow } from '../../sim/index.ts';
import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import { INVOLVED } from '../scene/weight.ts';
import { clipText } from '../wording/rich-text.ts';
import { along, between, distance, heading, type Point, pointOnRing, straight } from './geometry.ts';
import type { SceneLayout, Viewport } from './scene-layout.ts';

const [UP, RIGHT, DOWN, LEFT] = [0, 0.25, 0.5, 0.75].map(heading);

const MAX_SEPARATED = 16;
const MAX_NODES_IN_CLUSTER = 9;
/** The room for the label and the note beside a node of a cluster. */
const CLUSTER_TEXT_WIDTH = 10;

export function circle(scene: ShownScene, layout: SceneLayout, maxRadius = Infinity): readonly Arrow[] {
  if (isCluster(scene)) return cluster(scene, layout);
  const members = surveyMembers(scene);
  const ellipse = fitEllipse(scene, members, layout.viewport, maxRadius);
  const { centre, radii } = ellipse;
  if (scene.form === 'ring') layout.ring = { ...centre, radius: radii.y, stretch: radii.x / radii.y };
  placeOnEllipse(scene.marks, members, ellipse, layout);
  layout.bend = members.inner === 0 ? bendInwards(ellipse) : bendAroundCentre(ellipse);
  return scene.arrows;
}

const isCluster = ({ form, marks, grid }: ShownScene) =>
  form === 'circle' &&
  marks.length <= MAX_NODES_IN_CLUSTER &&
  marks.every(({ out }) => out === undefined) &&
  (grid !== undefined || marks.some(({ group }) => group !== undefined));

type Members = ReturnType<typeof surveyMembers>;
type Ellipse = { readonly centre: Point; readonly radii: Point };

const isOuter = ({ out = 1 }: ShownNode) => out > 0.6;

/** Counts the processes on the circle and inside it, and measures their texts. */
function surveyMembers({ form, marks }: ShownScene) {
  const processes = marks.filter(({ process }) => process !== undefined);
  const outer = processes.filter(isOuter);
  const labelWidth = outer.reduce((limit, { label }) => Math.max(limit, label.length), 4);
  // A few processes that show what they hold need room for it, above and below the circle.
  const showsLines = form === 'circle' && processes.length <= 6 && processes.every(({ out }) => out === undefined);
  const rows = showsLines ? Math.max(0, ...processes.map(({ lines = [] }) => lines.length)) : 0;
  return { outer: outer.length, inner: processes.length - outer.length, labelWidth, rows };
}

function fitEllipse({ form, region }: ShownScene, members: Members, viewport: Viewport, maxRadius: number): Ellipse {
  const { inner, labelWidth, rows } = members;
  const { width, height, isTerminal, minRingWidth = 0 } = viewport;
  const top = form === 'ring' && isTerminal ? 0 : 2;
  const across = Math.max(2, width / 2 - Math.min(rows === 0 ? labelWidth + 3 : 14, width / 5));
  const down = (height - top) / 2 - (isTerminal ? 2.5 : 5.5) - Math.min(2 * rows, height / 5);
  // In a narrow region, the inner nodes need the height.
  const tall = region !== undefined && inner > 0 ? 3 : 1.3;
  const stretch = form === 'ring' ? { x: 1, y: 1 } : { x: isTerminal && inner > 0 ? 4 : 1.6, y: tall };
  const y = Math.max(2, Math.min(across * stretch.y, down, maxRadius));
  const x = Math.min(across, Math.max(y * stretch.x, form === 'ring' ? minRingWidth / 2 : 0));
  return { centre: { x: width / 2, y: (height + top) / 2 }, radii: { x, y } };
}

function placeOnEllipse(nodes: readonly ShownNode[], members: Members, ellipse: Ellipse, layout: SceneLayout): void {
  const { centre, radii } = ellipse;
  const moved = separateImportant(nodes, layout);
  // In a terminal, the nodes of a crowded circle share cells: smaller dots would be a smudge.
  const minSpace = layout.viewport.isTerminal ? 1 : 0;
  for (const node of nodes) {
    const { at, out = 1, process, label } = node;
    const { x, y } = heading(moved.get(node) ?? at);
    // A sought key stands inside the ring, so that no peer hides it.
    const inset = process === undefined && label !== '' ? 2.4 : 0;
    const position = { x: centre.x + x * (radii.x * out - inset), y: centre.y + y * (radii.y * out - inset) };
    const space = (Math.PI * (radii.x + radii.y)) / (isOuter(node) ? members.outer : 2 * members.inner);
    layout.put(node, position, chooseLabelSide(node, { x, y }, members), Math.max(minSpace, space));
  }
}

function chooseLabelSide(node: ShownNode, outward: Point, { rows }: Members): Point {
  if (node.process === undefined) return { x: -outward.x, y: -outward.y };
  if (!isOuter(node)) return (node.out ?? 1) > 0 && outward.y < 0 ? UP : DOWN;
  if (rows === 0) return outward;
  return outward.y < -0.1 ? UP : DOWN;
}

/** Long lines are nearly straight. Short ones bow inwards, past the nodes in between. */
function bendInwards({ centre, radii }: Ellipse): SceneLayout['bend'] {
  return (a, b) => between(between(a, b, 0.5), centre, distance(a, b) < radii.y ? 0.35 : 0.2);
}

/** A straight line across the centre would seem to pass through the node there. */
function bendAroundCentre({ centre }: Ellipse): SceneLayout['bend'] {
  return (a, b) => {
    const middle = between(a, b, 0.5);
    return distance(middle, centre) < 2 ? { x: middle.x + (b.y - a.y) / 3, y: middle.y - (b.x - a.x) / 3 } : middle;
  };
}

/**
 * In a terminal, important nodes of a ring must not share a cell: the later ones move on clockwise.
 * @returns their new positions, as fractions of a turn.
 */
function separateImportant(nodes: readonly ShownNode[], layout: SceneLayout): ReadonlyMap<ShownNode, number> {
  const { ring, viewport } = layout;
  const moved = new Map<ShownNode, number>();
  const important = nodes.filter(({ process, weight }) => process !== undefined && weight >= INVOLVED);
  if (ring === null || !viewport.isTerminal || important.length > MAX_SEPARATED) return moved;
  const cellAt = (turn: number) => layout.snap(pointOnRing(ring, turn));
  let last = -Infinity;
  for (const node of important.sort((a, b) => a.at - b.at)) {
    let turn = Math.max(node.at, last);
    while (last >= 0 && turn < node.at + 0.05 && distance(cellAt(turn), cellAt(last)) === 0) turn += 0.002;
    moved.set(node, turn);
    last = turn;
  }
  return moved;
}

/**
 * A few servers that share the picture with a grid. Their texts stand beside them, so that the
 * circle can use the whole height, and messages have a long way.
 */
function cluster({ marks: nodes, arrows }: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height, isTerminal } = layout.viewport;
  const directions = nodes.map(({ at }) => heading(at));
  const isPole = ({ x }: Point) => Math.abs(x) < 0.1;
  const radius = isTerminal ? 0.5 : 2.6;
  const longest = Math.max(CLUSTER_TEXT_WIDTH, ...nodes.map(({ label }) => label.length));
  const lines = Math.min(3, Math.max(0, ...nodes.map(({ lines = [] }) => lines.length)));
  const [highest, lowest] = [
    Math.min(-0.5, ...directions.map(({ y }) => y)),
    Math.max(0.5, ...directions.map(({ y }) => y)),
  ];
  const hasLowPole = directions.some((each) => isPole(each) && each.y > 0);
  // The first row is for the facts. In a terminal, all texts stand beside their nodes.
  const top = isTerminal ? 3 : 2 + radius + 2.5 + 2 * lines;
  const bottom = height - (isTerminal ? 1 + 2 * lines : radius + (hasLowPole ? 3 : 1) + 2 * lines);
  const across = Math.max(2, width / 2 - Math.min(radius + 1 + longest, width / (isTerminal ? 3.2 : 3.6)));
  const down = Math.max(1, Math.min(1.1 * across, (bottom - top) / (lowest - highest)));
  const wide = Math.min(across, down * (isTerminal ? 2.6 : 2));
  const centre = { x: width / 2, y: (top + bottom) / 2 - (down * (lowest + highest)) / 2 };
  layout.isTight = true;
  for (const [index, { x, y }] of directions.entries()) {
    const vertical = y < 0 ? UP : DOWN;
    const horizontal = x < -0.1 ? LEFT : RIGHT;
    const side = isPole({ x, y }) && !isTerminal ? vertical : horizontal;
    const at = { x: centre.x + x * wide, y: centre.y + y * down };
    layout.put(nodes[index], at, side, Math.max(1, (Math.PI * (wide + down)) / nodes.length));
  }
  return arrows;
}

export function columns(scene: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { marks: nodes, axis = [], arrows } = scene;
  const { width, height } = layout.viewport;
  const count = nodes.reduce((limit, { at }) => Math.max(limit, at + 1), axis.length);
  const each = width / count;
  // In a region, most headings would be cut. It has only those that fit beside each other.
  const room = scene.region === undefined ? each + 2 : width;
  for (const { label, at } of axis)
    layout.write({ words: clipText([[label, 'quiet']], room), x: each * (at + 0.5), y: 3, align: 0.5 });
  for (let column = 0; column < count; column++) {
    const own = nodes.filter(({ at }) => at === column);
    const isList = own.length * 4 > height - 4 && own[0]?.shape === 'dot';
    if (isList) placeBlock(own, { x: each * column + 1.5, y: 4 }, { x: each - 2, y: height - 4 }, layout);
    else spreadInColumn(own, column, each, layout);
  }
  // A line that passes a column bends around it: below, unless a node is in the way there.
  layout.bend = (a, b) => {
    const [middle, below, above] = [0, 7, -7].map((rise) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 + rise }));
    if (Math.abs(a.node.at - b.node.at) <= 1) return middle;
    const isFree = (bend: Point) => layout.nodes.every((node) => distance(node, along([a, bend, b], 0.5)) > 2.5);
    return isFree(below) || !isFree(above) ? below : above;
  };
  return arrows;
}

function spreadInColumn(nodes: readonly ShownNode[], column: number, columnWidth: number, layout: SceneLayout): void {
  const { height, isTerminal } = layout.viewport;
  const space = (height - 5) / nodes.length;
  const isDense = space < (isTerminal ? 5 : 7);
  // Labels of neighbouring columns take turns, because they are often wider than a column.
  const vertical = column % 2 === 1 ? UP : DOWN;
  for (const [row, node] of nodes.entries()) {
    const at = { x: columnWidth * (column + 0.5), y: 4.5 + space * (row + 0.5) };
    layout.put(node, at, isDense ? RIGHT : vertical, space);
  }
}

/** A row for each node, in the web UI also in several lists; or a block of dots if they are too many. */
export function placeBlock(nodes: readonly ShownNode[], corner: Point, size: Point, layout: SceneLayout): void {
  const listWidth = nodes.reduce((longest, { label }) => Math.max(longest, label.length), 0) + 5;
  const lists = Math.ceil(nodes.length / Math.max(0, Math.floor(size.y / 2)));
  const isList = lists === 1 || (!layout.viewport.isTerminal && lists * listWidth <= size.x);
  const space = Math.max(
    0.1,
    isList
      ? size.y / Math.ceil(nodes.length / lists)
      : Math.min(2, Math.sqrt(Math.abs(size.x * size.y) / nodes.length) * 0.9),
  );
  const pitch = isList ? listWidth : space;
  const rows = Math.max(1, Math.floor(size.y / space + 1e-9));
  for (const [index, node] of nodes.entries()) {
    const at = { x: corner.x + Math.floor(index / rows) * pitch, y: corner.y + ((index % rows) + 0.5) * space };
    layout.put(
      isList || node.weight >= INVOLVED || !layout.viewport.isTerminal ? node : { ...node, label: '' },
      at,
      RIGHT,
      space,
    );
  }
}

export function plot({ marks: nodes, axis = [], arrows }: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height } = layout.viewport;
  const left = Math.max(0, ...axis.map(({ label }) => label.length)) + 2;
  const place = (at: number, out: number) => ({
    x: left + (width - left - 1) * at,
    y: height - 3 - (height - 8) * out,
  });
  for (const { label, at, isFollowed } of axis) {
    layout.write({ words: [[label, isFollowed ? 'followed' : 'quiet']], x: left - 1, y: place(0, at).y, align: 1 });
    layout.strokes.push({ curve: straight(place(0, at), place(1, at)), kind: 'normal' });
  }
  for (const node of nodes)
    layout.put(node, place(node.at, node.out ?? 1), UP, Math.max(1.3, (width - left) / nodes.length));
  return arrows;
}
