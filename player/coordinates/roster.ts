/**
 * How something spreads in a graph without edges, for a terminal. A node that has it is a filled
 * tile. If there is room, the tiles form the tree of who told whom, and the other nodes wait below
 * it. Otherwise all stand in reading order, as in `● n10 ←n9`; with less room the senders are left
 * out, and then the names. A scene with a centre has that node in the middle, and the others around it.
 */
import { maxOf } from '../../sim/base/collections.ts';
import type { SceneTree } from '../../sim/contract/scene.ts';
import type { Address, Scene } from '../../sim/index.ts';
import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import { INVOLVED } from '../scene/weight.ts';
import { type Box, between, heading, type Point, straight } from './geometry.ts';
import { fitShape, isOnCircle } from './graph-positions.ts';
import type { SceneLayout } from './scene-layout.ts';

const [RIGHT, LEFT] = [0.25, 0.75].map(heading);
/** The bar of a timer, and its gap. */
const TIMER_COLUMNS = 5;
/** A tree is made as wide as so many levels allow, so that it need not shrink while it grows. */
const USUAL_LEVELS = 7;
/** Columns for the symbol and the gaps. */
const MARGIN = 4;
const MAX_ROW_PITCH = 6;
/** A tree of more nodes would outgrow its area before it is complete. */
const MAX_NODES_PER_ROW = 1.5;

export const isGraphWithSteps = ({ form, steps }: Scene) => form === 'graph' && steps !== undefined;

export function isRoster(scene: Scene): boolean {
  const { curves, links = [] } = scene;
  return isGraphWithSteps(scene) && curves !== undefined && links.every(({ kind }) => kind === 'known');
}

export function placeRoster(scene: ShownScene, area: Box, layout: SceneLayout): void {
  const { marks, links = [] } = scene;
  const [width, height] = [area.right - area.left, area.bottom - area.top];
  // The sign of a selected node must not move the others.
  const names = new Map(marks.map(({ process, label }) => [process, label.replace(/^[▸◆]/, '')]));
  const longest = maxOf([...names.values()].map(layout.viewport.widthOf));
  if (placeTree(scene, longest, area, layout) || placeAround(scene, longest, area, layout)) return;
  const countColumns = (length: number) => Math.floor((width + 2) / (length + MARGIN));
  const length = [2 * longest + 2, longest].find((each) => countColumns(each) * Math.floor(height / 2) >= marks.length);
  if (length === undefined) {
    // A small region would get a circle, and look like a ring beside the rows of a large one.
    const inRows = { kind: 'grid', columns: Math.ceil(Math.sqrt((marks.length * width) / height)) } as const;
    const isSmall = scene.region !== undefined && isOnCircle({ kind: 'set' }, marks.length);
    for (const [index, at] of fitShape(isSmall ? inRows : { kind: 'set' }, marks.length, area, true).entries())
      layout.put(marks[index].weight > INVOLVED ? marks[index] : { ...marks[index], label: '' }, at, at.side, at.space);
    return;
  }
  const rows = Math.ceil(marks.length / countColumns(length));
  const columns = Math.ceil(marks.length / rows);
  const across = Math.floor((width + 2) / columns);
  const down = Math.min(MAX_ROW_PITCH, 2 * Math.floor((height / 2 - 1) / Math.max(1, rows - 1)));
  const top = area.top + (height - down * (rows - 1)) / 2;
  for (const [index, node] of marks.entries()) {
    const at = { x: area.left + across * (index % columns), y: top + down * Math.floor(index / columns) };
    const sender = links.find(({ to }) => to === node.process);
    const note = node.timer === undefined ? sender && `←${names.get(sender.from)}` : node.note;
    placeTile(node, ` ${node.label}`, note && length > longest ? ` ${note}` : '', at, layout);
  }
}

/** @param side where the name and the note stand. */
function placeTile(node: ShownNode, name: string, note: string, at: Point, layout: SceneLayout, side = RIGHT): void {
  const isDead = node.state === 'stopped' && node.tone !== 'faded';
  const isPale = node.tone === 'faded' || node.tone === 'quiet';
  const isFilled = isDead || (node.state === 'up' && !node.isHollow && !isPale);
  layout.put({ ...node, label: '', emphasis: isFilled ? 'inverted' : undefined }, at, side, MARGIN);
  const of = layout.nodes[layout.nodes.length - 1];
  const label = { x: side === RIGHT ? at.x + 1 : at.x, y: of.y, align: Number(side !== RIGHT), isLabel: true, of };
  layout.add({ ...label, words: [[name, node.tone]], isFilled });
  const x = label.x + (side === RIGHT ? 1 : -1) * layout.viewport.widthOf(name);
  if (note !== '') layout.add({ ...label, x, words: [[note, node.timer === undefined ? 'quiet' : node.tone]] });
}

/**
 * Clockwise on an ellipse, with two nodes in a row and their names outside.
 * @returns false if the scene has no centre, or the ellipse has no room. Nothing is placed then.
 */
function placeAround({ centre, marks }: ShownScene, longest: number, area: Box, layout: SceneLayout): boolean {
  const middle = marks.find(({ process }) => process === centre?.process);
  const others = marks.filter((node) => node !== middle);
  const [rows, levels] = [Math.floor((area.bottom - area.top) / 2), Math.ceil(others.length / 2)];
  const across = Math.min(2.4 * rows, (area.right - area.left) / 2 - longest - TIMER_COLUMNS - 2);
  if (centre === undefined || middle === undefined || levels > rows || across < longest + MARGIN) return false;
  const pitch = Math.min(MAX_ROW_PITCH / 2, (rows - 1) / Math.max(1, levels - 1));
  const cellAt = (column: number, level: number) => ({
    x: Math.floor((area.left + area.right) / 2) + Math.round(column),
    y: area.top + 2 * Math.round((rows - 1) / 2 + pitch * level) + 1,
  });
  // The whole tile of the centre is in the middle, and not its symbol.
  placeTile(middle, ` ${middle.label}`, '', cellAt(-Math.floor((longest + 1) / 2), 0), layout);
  for (const [index, node] of others.entries()) {
    const isRight = index < levels;
    const level = (isRight ? index : 2 * levels - 1 - index) - (levels - 1) / 2;
    const height = level / (levels / 2);
    const at = cellAt((isRight ? across : -across) * Math.sqrt(1 - height * height), level);
    const timer = node.timer === undefined ? '' : (node.note ?? '');
    if (isRight) placeTile(node, ` ${node.label}`, timer && ` ${timer}`, at, layout);
    else placeTile(node, `${node.label} `, timer && `${timer} `, at, layout, LEFT);
    if (centre.trustedBy.includes(node.process ?? -1))
      layout.strokes.push({
        curve: straight(between(at, cellAt(0, 0), 0.1), between(at, cellAt(0, 0), 0.75)),
        kind: 'known',
      });
  }
  return true;
}

interface Branch {
  readonly level: number;
  readonly row: number;
  readonly childRows: readonly number[];
}

/** The first child stands in its parent's row, and each other one as high as its line of first children allows. */
function listBranches(tree: SceneTree): ReadonlyMap<Address | undefined, Branch> {
  const branches = new Map<Address, Branch>();
  const freeRows: number[] = [];
  const findRow = (branch: SceneTree | undefined, level: number): number =>
    branch === undefined ? 0 : Math.max(freeRows[level] ?? 0, findRow(branch.children[0], level + 1));
  const visit = (branch: SceneTree, level: number, least: number): number => {
    const row = Math.max(least, findRow(branch, level));
    const childRows = branch.children.map((child) => visit(child, level + 1, row));
    // A node beside the fork would look like the parent.
    freeRows[level] = (childRows.at(-1) ?? row) + 1;
    branches.set(branch.process, { level, row, childRows });
    return row;
  };
  visit(tree, 0, 0);
  return branches;
}

/** @returns false if the tree has no room. Nothing is placed then. */
function placeTree({ tree, marks }: ShownScene, longest: number, area: Box, layout: SceneLayout): boolean {
  const [width, rows] = [area.right - area.left, Math.floor((area.bottom - area.top) / 2)];
  if (tree === undefined || marks.length > MAX_NODES_PER_ROW * rows) return false;
  const branches = listBranches(tree);
  const waiting = marks.filter(({ process }) => !branches.has(process));
  const perRow = Math.floor(width / (longest + 3));
  // Each node waits in a place of its own, so that it stays there when others join the tree.
  const firstWaitingRow = rows - Math.ceil(marks.length / perRow);
  const findWaitingRow = (node: ShownNode) => firstWaitingRow + Math.floor(marks.indexOf(node) / perRow);
  const treeRows = waiting.length === 0 ? rows : findWaitingRow(waiting[0]);
  const [lastLevel, lastRow] = (['level', 'row'] as const).map((key) =>
    maxOf([...branches.values()].map((each) => each[key])),
  );
  const wanted = Math.max(longest + 5, Math.floor(width / USUAL_LEVELS));
  const across = Math.min(wanted, Math.floor((width - longest - 1) / Math.max(1, lastLevel)));
  if (across < longest + 2 || lastRow >= treeRows) return false;
  // A whole tree has about one row for two nodes. Rows are left empty only if that will still fit.
  const hasRoom = marks.length <= rows && 2 * lastRow < treeRows;
  const down = hasRoom ? 2 : 1;
  const cellAt = (column: number, row: number) => ({ x: area.left + column, y: area.top + 2 * row + 1 });
  for (const node of marks) {
    const branch = branches.get(node.process);
    if (branch === undefined) continue;
    const end = across * (branch.level + 1);
    const name = across > longest + 3 ? ` ${node.label}` : node.label;
    const length = across - 1 - layout.viewport.widthOf(name);
    const offsets = branch.childRows.map((row) => down * (row - branch.row));
    for (const [row, line] of drawFork(offsets, length, across > longest + 2 ? '▶' : '').entries())
      layout.add({ words: [[line, 'plain']], ...cellAt(end, down * branch.row + row), align: 1 });
    placeTile(node, name, '', cellAt(end - across, down * branch.row), layout);
  }
  for (const node of waiting) {
    const at = cellAt((longest + 3) * (marks.indexOf(node) % perRow), findWaitingRow(node));
    placeTile(node, ` ${node.label}`, '', at, layout);
  }
  return true;
}

/** The lines from a parent in row 0 to its children in these rows. */
function drawFork(rows: readonly number[], length: number, head: string): readonly string[] {
  const last = rows.at(-1) ?? -1;
  return Array.from({ length: last + 1 }, (_, row) => {
    if (row === 0) return `${last === 0 ? '─' : '┬'}${head}`.padStart(length, '─');
    return rows.includes(row) ? `${row === last ? '└' : '├'}${head}` : '│'.padEnd(1 + head.length);
  });
}
