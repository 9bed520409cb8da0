/**
 * A ring with the routing tables beside its nodes, as a textbook prints it. The tables stand around
 * the ring in the order of their nodes, each as near to its own as the others allow. The ring
 * shrinks until they fit; if they never do, they stand below it.
 */
import type { Arrow, SceneTable } from '../../sim/index.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { CHOSEN } from '../scene/weight.ts';
import { clipSegment, distanceToBox, nearestPoint } from './collisions.ts';
import { circle } from './forms.ts';
import { type Box, between, distance, heading, type Point, straight } from './geometry.ts';
import type { PlacedTable, SceneLayout } from './scene-layout.ts';

type TableSize = Omit<PlacedTable, keyof Point | 'table' | 'label'>;

/** Between the ring and a table, for the labels; and between two tables. */
const [RING_GAP, TABLE_GAP] = [4.4, 0.5];
const FONT_SCALE = 0.7;
const MIN_RADIUS = 11;
/** With its labels, above rows of tables. */
const MIN_RING_HEIGHT = 27;
const SLOT_STEP = 0.9;
/** The line from a table to its node: how long, and how near to other nodes. The best rule is first. */
const LEADER_RULES = [
  { maxLength: 13, clearance: 1 },
  { maxLength: 22, clearance: 1 },
  { maxLength: 22, clearance: 0 },
];
type LeaderRule = (typeof LEADER_RULES)[number];

export function ring(scene: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const owners = listOwners(scene, layout);
  if (owners.length === 0) return circle(scene, layout);
  const { viewport } = layout;
  const { width, height } = viewport;
  const nodes = scene.marks.filter(({ process }) => process !== undefined);
  const withTable = owners.map(({ node }) => node);
  // If all members have a table, a crashed one keeps the place of its own, so that nothing else moves.
  const places = nodes.every((node) => node.state !== 'up' || withTable.includes(node)) ? nodes : withTable;
  const size = measureTables(owners.map(({ table }) => table));
  const [turns, allTurns] = [places, nodes].map((some) => some.map(({ at }) => at));
  const plan = planRing({ width, height, table: size, turns, nodes: allTurns });
  if (plan !== null) {
    for (const { node, table, label } of owners)
      layout.tables.push({ ...plan.middles[places.indexOf(node)], ...size, table, label });
    return circle(scene, layout, plan.radius);
  }
  layout.viewport = { ...viewport, height: placeBelow(owners, places.length, size, layout) };
  const arrows = circle(scene, layout);
  layout.viewport = viewport;
  return arrows;
}

/**
 * In rows at the bottom. If not all fit, the selected table and those with a marked row stay.
 * @returns the height that is left for the ring.
 */
function placeBelow(
  owners: ReturnType<typeof listOwners>,
  places: number,
  size: TableSize,
  layout: SceneLayout,
): number {
  const { width, height } = layout.viewport;
  const pitch = { x: size.width + TABLE_GAP, y: size.height + TABLE_GAP };
  const most = Math.floor((width + TABLE_GAP) / pitch.x);
  const rows = Math.min(Math.ceil(places / most), Math.floor((height - MIN_RING_HEIGHT - 2) / pitch.y));
  if (rows <= 0 || most === 0) return height;
  const rank = ({ node, table }: (typeof owners)[number]) =>
    node.weight >= CHOSEN ? 2 : Number(table.rows.some((row) => row.isUsed || row.state));
  const kept = owners.toSorted((a, b) => rank(b) - rank(a)).slice(0, rows * most);
  const [across, top] = [Math.ceil(kept.length / rows), height - 2 - rows * pitch.y];
  for (const [index, { table, label }] of owners.filter((owner) => kept.includes(owner)).entries()) {
    const x = width / 2 + pitch.x * ((index % across) - (across - 1) / 2);
    layout.tables.push({
      x,
      y: top + pitch.y * (Math.floor(index / across) + 0.5),
      ...size,
      table,
      label,
      isBelow: true,
    });
  }
  if (kept.length < owners.length)
    layout.write({ words: [[`${kept.length}/${owners.length}`, 'quiet']], x: width - 1, y: top - 1, align: 1 });
  return top;
}

/** Keeps texts away from the tables, and joins each to its node. A line below them says what is marked. */
export function connectTables({ tableNote = [] }: ShownScene, layout: SceneLayout): void {
  for (const placed of layout.tables) {
    layout.reserve(placed, placed.width / 2, placed.height / 2);
    const own = layout.findNode(placed.table.process);
    if (own === undefined || placed.isBelow) continue;
    const end = nearestPoint(boxAround(placed, placed), own);
    layout.strokes.push({ curve: straight(between(own, end, own.size / distance(own, end)), end), kind: 'route' });
  }
  if (layout.tables.length > 0) layout.write({ words: tableNote, x: 1, y: layout.viewport.height - 1, align: 0 });
}

export const shortenHeading = (heading: string) => (heading.length > 6 ? `${heading.slice(0, 4)}.` : heading);

function listOwners({ tables = [], showsAllTables, marks }: ShownScene, { viewport }: SceneLayout) {
  if (viewport.isTerminal || showsAllTables !== true) return [];
  return marks.flatMap((node) =>
    tables
      .filter(({ process }) => process === node.process)
      .map((table) => ({ node, table, label: node.note ? `${node.label} (${node.note})` : node.label })),
  );
}

/** All tables get one size. It has room for marks, so that the ring stays when they come. */
function measureTables(tables: readonly SceneTable[]): TableSize {
  const allCells = tables.flatMap(({ rows }) => rows.map(({ cells }) => cells));
  const allHeadings = tables.map(({ columns }) => columns.map(shortenHeading));
  const count = Math.max(...[...allCells, ...allHeadings].map(({ length }) => length));
  const scale = FONT_SCALE;
  const columnWidths = Array.from({ length: count }, (_, column) => {
    const measure = (lines: readonly (readonly string[])[]) =>
      Math.max(0, ...lines.map((line) => line[column]?.length ?? 0));
    const letters = column === count - 1 ? 2 * measure(allCells) + 1.6 : measure(allCells);
    return scale * (Math.max(letters, 0.75 * measure(allHeadings)) + 0.9);
  });
  const rowCount = Math.max(...tables.map(({ rows }) => rows.length));
  const rowHeight = 2 * scale;
  const width = columnWidths.reduce((sum, each) => sum + each, 0.6 * scale);
  return { scale, columnWidths, rowHeight, width, height: rowHeight * (rowCount + 2.2) };
}

interface Problem {
  readonly width: number;
  readonly height: number;
  readonly table: Pick<TableSize, 'width' | 'height'>;
  /** Where the nodes with a table are, in ascending order; and where all are. */
  readonly turns: readonly number[];
  readonly nodes: readonly number[];
}

interface Plan {
  readonly radius: number;
  readonly middles: readonly Point[];
}

/** Nearly every frame has the same problems as the one before. */
const plans = new Map<string, Plan | null>();
const MAX_CACHED = 16;

function planRing(problem: Problem): Plan | null {
  const key = JSON.stringify(problem);
  if (plans.size > MAX_CACHED) plans.clear();
  if (!plans.has(key)) plans.set(key, findLargestRing(problem));
  return plans.get(key) ?? null;
}

/**
 * The largest ring whose tables are near their nodes; or else one whose tables fit at all. A smaller
 * ring leaves more room, so a binary search finds the radius.
 */
function findLargestRing(problem: Problem): Plan | null {
  const largest = Math.min(problem.width, problem.height) / 2 - 6.5;
  for (const rule of LEADER_RULES) {
    let best: Plan | null = null;
    for (let [low, high] = [0, Math.floor(largest - MIN_RADIUS)]; low <= high;) {
      const shrink: number = best === null ? high : (low + high) >> 1;
      const middles = assignSlots(problem, largest - shrink, rule);
      if (middles === null) low = shrink + 1;
      else [best, high] = [{ radius: largest - shrink, middles }, shrink - 1];
    }
    if (best !== null) return best;
  }
  return null;
}

/** A position for a table. `turn` is its direction from the centre of the ring. */
interface Slot extends Point {
  readonly turn: number;
  readonly box: Box;
}

const findCentre = ({ width, height }: Problem): Point => ({ x: width / 2, y: height / 2 + 1 });

/** All positions outside the ring. The first row is for the facts, and the last one for the note. */
function listSlots(problem: Problem, radius: number): readonly Slot[] {
  const { width, height, table } = problem;
  const centre = findCentre(problem);
  const spread = (from: number, to: number, size: number) => {
    const steps = Math.floor((to - from - size) / SLOT_STEP);
    return Array.from({ length: steps + 1 }, (_, i) => from + size / 2 + ((to - from - size) * i) / Math.max(1, steps));
  };
  const [slots, xs] = [[] as Slot[], spread(0, width, table.width)];
  for (const y of spread(2.2, height - 2.2, table.height))
    for (const x of xs) {
      const box = boxAround({ x, y }, table);
      if (distanceToBox(box, centre) >= radius + RING_GAP)
        slots.push({ x, y, box, turn: Math.atan2(x - centre.x, centre.y - y) / (2 * Math.PI) });
    }
  return slots;
}

/** A table in a slot, with its leader line from `node` to `end`. `cost` includes the previous tables. */
interface Placement extends Slot {
  readonly node: Point;
  readonly end: Point;
  cost: number;
  previous: Placement | undefined;
}

/** Dynamic programming: for each slot of the next table, the cheapest series of tables that ends there. */
function assignSlots(problem: Problem, radius: number, rule: LeaderRule): readonly Point[] | null {
  const slots = listSlots(problem, radius);
  const [first, ...others] = problem.turns;
  let series = listPlacements(problem, radius, rule, slots, first);
  for (const turn of others) {
    if (series.length === 0) return null;
    series = listPlacements(problem, radius, rule, slots, turn).filter((next) => {
      next.previous = series.find((last) => last.turn < next.turn && canFollow(last, next));
      next.cost += next.previous?.cost ?? 0;
      return next.previous !== undefined;
    });
    series.sort((a, b) => a.cost - b.cost);
  }
  const middles: Point[] = [];
  for (let each = series.at(0); each !== undefined; each = each.previous) middles.unshift({ x: each.x, y: each.y });
  return middles.length === 0 ? null : middles;
}

/** The slots that the rule allows for the table of the node at `turn`, the nearest first. */
function listPlacements(problem: Problem, radius: number, rule: LeaderRule, slots: readonly Slot[], turn: number) {
  const centre = findCentre(problem);
  const locate = (at: number) => ({ x: centre.x + radius * heading(at).x, y: centre.y + radius * heading(at).y });
  const node = locate(turn);
  const obstacles = problem.nodes
    .map(locate)
    .filter((other) => distance(other, node) > 1.5)
    .map((other) => boxAround(other, { width: 2 * rule.clearance, height: 2 * rule.clearance }));
  const placements: Placement[] = [];
  for (const { x, y, box, turn: own } of slots) {
    const end = nearestPoint(box, node);
    if (
      (end.x - node.x) ** 2 + (end.y - node.y) ** 2 > rule.maxLength ** 2 ||
      obstacles.some((other) => crosses(node, end, other))
    )
      continue;
    const cost = (x - node.x) ** 2 + (y - node.y) ** 2;
    placements.push({ x, y, box, turn: own + Math.round(turn - own), node, end, cost, previous: undefined });
  }
  return placements.sort((a, b) => a.cost - b.cost);
}

/** Whether no table of a series collides with the next one. Most collisions are with the last table. */
function canFollow(last: Placement, { x, y, box, node, end }: Placement): boolean {
  for (let each: Placement | undefined = last; each !== undefined; each = each.previous) {
    const isOverlapping =
      Math.abs(each.x - x) < box.right - box.left + TABLE_GAP &&
      Math.abs(each.y - y) < box.bottom - box.top + TABLE_GAP;
    if (isOverlapping || crosses(node, end, each.box) || crosses(each.node, each.end, box)) return false;
  }
  return true;
}

const crosses = (a: Point, b: Point, box: Box) => clipSegment(a, b, box) !== null;

export function boxAround({ x, y }: Point, { width, height }: Problem['table']): Box {
  return { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}
