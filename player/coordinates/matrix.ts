/** A row of cells for each node. Where there is no room for all, a cell stands for several. */
import type { Arrow, RichText, SceneCell, SceneTone } from '../../sim/index.ts';
import { CELLS } from '../scene/legend.ts';
import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import { findRegion, type ShownSplit } from '../scene/shown-split.ts';
import { INVOLVED } from '../scene/weight.ts';
import { clipText } from '../wording/rich-text.ts';
import { heading, type Point, straight } from './geometry.ts';
import { chooseTitles } from './regions.ts';
import type { SceneLayout, Viewport } from './scene-layout.ts';

/** Below the facts and the names of the columns. */
const TOP = 4;
const MIN_WIDTH_FOR_LINES = 10;
/** The room for a wall between columns, and for the title of a side above its rows. */
const WALL = 2;

/** The largest size of a cell. */
const MAX_CELL = {
  terminal: { x: 16, y: 6 },
  web: { x: 7, y: 5 },
  webWithLines: { x: 24, y: 14 },
};

/** The nodes that share a row. */
type Row = readonly ShownNode[];
/** The entries of the axis that share a column. */
type Column = NonNullable<ShownScene['axis']>;

interface MatrixGeometry {
  readonly rows: readonly Row[];
  readonly columns: readonly Column[];
  /** The size of a cell. */
  readonly cell: Point;
  /** Where the nodes stand. */
  readonly left: number;
  /** Whether cells have lines of text below their symbols. A terminal shows none. */
  readonly hasLines: boolean;
  /** Whether the columns are too narrow for their lines. */
  readonly isTight: boolean;
  /** The index of the column that is then widened for its lines; −1 if none is. */
  readonly wide: number;
  /** The additional width of that column. */
  readonly extra: number;
  /** Whether a cell may have a text beside its symbol. */
  readonly hasTexts: boolean;
  readonly split: ShownSplit | undefined;
  /** The height between the rows of two sides. If room is short, the wall shares the row of the title. */
  readonly between: number;
}

export function matrix(scene: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const geometry = measureMatrix(scene, layout.viewport);
  writeHeadings(geometry, layout);
  for (const index of geometry.rows.keys()) placeRow(index, geometry, layout);
  writeGroupSizes(geometry, layout);
  drawSides(geometry, layout);
  layout.bend = (a, b) => ({ x: a.x + 5, y: (a.y + b.y) / 2 });
  return scene.arrows;
}

function measureMatrix({ marks: nodes, axis = [], split }: ShownScene, viewport: Viewport): MatrixGeometry {
  const { width, height, isTerminal, widthOf } = viewport;
  const names = Math.min(width / 3, Math.max(3, ...nodes.map(({ label }) => widthOf(label)))) + (isTerminal ? 1.5 : 4);
  const walls = WALL * (split?.regions.length ?? 0);
  const between = height - TOP - 2 * walls + WALL >= 2 * nodes.length ? 2 * WALL : WALL;
  const area = { x: width - names - 4 - walls, y: height - TOP - WALL - between * ((split?.regions.length ?? 1) - 1) };
  // No row and no column mixes two sides.
  const group = <T extends { readonly process?: number }>(
    all: readonly T[],
    limit: number,
    isAlone: (item: T) => boolean,
  ) =>
    [...Map.groupBy(all, ({ process }) => findRegion(split, process)).values()].flatMap((own) =>
      groupNeighbours(own, (limit * own.length) / all.length, isAlone),
    );
  const rows = group(nodes, area.y / (isTerminal ? 2 : 0.8), ({ weight }) => weight >= INVOLVED);
  const columns = group(axis, area.x / (isTerminal ? 1 : 0.8), ({ isFollowed }) => isFollowed === true);
  const hasLines = !isTerminal && nodes.some(({ cells }) => cells?.some(({ lines }) => lines !== undefined));
  // If not all columns have room for their lines, the followed one gets it.
  const isTight = hasLines && area.x < MIN_WIDTH_FOR_LINES * columns.length;
  const wide = isTight ? columns.findIndex(([{ isFollowed }]) => isFollowed) : -1;
  const extra = wide < 0 ? 0 : Math.min(area.x / 3, MIN_WIDTH_FOR_LINES);
  const room = { x: (area.x - extra) / Math.max(1, columns.length), y: area.y / rows.length };
  const cell = isTerminal ? fitTerminalCell(room) : limitSize(room, hasLines ? MAX_CELL.webWithLines : MAX_CELL.web);
  const left = names + (isTerminal ? Math.max(0, Math.floor((area.x - cell.x * columns.length) / 2)) : 0);
  const hasTexts = !isTerminal || rows.length === nodes.length;
  return { rows, columns, cell, left, hasLines, isTight, wide, extra, hasTexts, split, between };
}

/** How many walls lie before a row or a column. */
const countWalls = ([first]: Row | Column, split?: ShownSplit) => Math.max(0, findRegion(split, first.process));

/** The title of each side stands above its rows. The walls divide the matrix into blocks. */
function drawSides(geometry: MatrixGeometry, layout: SceneLayout): void {
  const { split, rows, columns, cell, hasLines, between } = geometry;
  const { viewport } = layout;
  if (split === undefined) return;
  const titles = chooseTitles(
    split.regions.map((region) => ({ region, left: 0, right: viewport.width })),
    viewport.widthOf,
  );
  const topOf = (row: number) => TOP + cell.y * row + between * countWalls(rows[Math.min(row, rows.length - 1)], split);
  const isFirst = (all: readonly (Row | Column)[], index: number) =>
    index === 0 || countWalls(all[index - 1], split) !== countWalls(all[index], split);
  for (const row of [...rows.keys()].filter((index) => isFirst(rows, index))) {
    const [words, y] = [titles[countWalls(rows[row], split)][0], topOf(row) + 1];
    layout.add({ words, x: 1, y, align: 0, isLabel: true, isTitle: true });
    const start = between > WALL ? { x: 1, y: y - WALL } : { x: 2 + layout.measure({ words, isLabel: true }), y };
    if (row > 0) layout.strokes.push({ curve: straight(start, { ...start, x: viewport.width - 1 }), kind: 'wall' });
  }
  for (const column of [...columns.keys()].filter((index) => index > 0 && isFirst(columns, index))) {
    const x = columnX(column, geometry, viewport) - WALL - (viewport.isTerminal ? 0 : hasLines ? 0.5 : cell.x / 2 - 1);
    layout.strokes.push({ curve: straight({ x, y: 2 }, { x, y: topOf(rows.length) + WALL }), kind: 'wall' });
  }
}

function limitSize(size: Point, max: Point): Point {
  return { x: Math.min(max.x, size.x), y: Math.min(max.y, size.y) };
}

/** In whole characters, each of which is one unit wide and two units high. */
function fitTerminalCell(room: Point): Point {
  const { x, y } = limitSize(room, MAX_CELL.terminal);
  return { x: Math.max(1, Math.floor(x)), y: 2 * Math.max(1, Math.floor(y / 2)) };
}

/** Where the symbols of a column stand. */
function columnX(index: number, geometry: MatrixGeometry, { isTerminal }: Viewport): number {
  const { left, cell, wide, extra, hasLines, columns, split } = geometry;
  const start = left + 3.5 + cell.x * index + (index > wide ? extra : 0) + WALL * countWalls(columns[index], split);
  if (isTerminal) return start;
  return start + (hasLines ? 1.5 : cell.x / 2);
}

/** Where the symbols of a row stand. */
function rowY(
  index: number,
  { cell, hasLines, rows, split, between }: MatrixGeometry,
  { isTerminal }: Viewport,
): number {
  const titles = split === undefined ? 0 : WALL + between * countWalls(rows[index], split);
  const inset = hasLines ? Math.min(2, cell.y / 2) : cell.y / 2;
  return TOP + titles + cell.y * index + inset - Number(isTerminal && cell.y === 4);
}

/** The headings of followed columns are written first, so that they always have room. */
function writeHeadings(geometry: MatrixGeometry, layout: SceneLayout): void {
  const align = layout.viewport.isTerminal ? 0 : 0.5;
  for (const isFirst of [true, false]) {
    const tone = isFirst ? 'followed' : 'quiet';
    for (const [index, [{ label, isFollowed = false }]] of geometry.columns.entries()) {
      if (isFollowed !== isFirst) continue;
      layout.write({ words: [[label, tone]], x: columnX(index, geometry, layout.viewport), y: 3, align });
    }
  }
}

function placeRow(row: number, geometry: MatrixGeometry, layout: SceneLayout): void {
  const { rows, columns, cell, left, hasLines, hasTexts, isTight, wide, extra } = geometry;
  const nodes = rows[row];
  const y = rowY(row, geometry, layout.viewport);
  // The symbol of a crashed node covers the others of its row, so the name must be its own.
  const [named] = nodes.toSorted((a, b) => b.weight - a.weight);
  // The row of a stopped node is empty, so its first line stands there.
  const [line] = named.state === 'stopped' && nodes.length === 1 ? (named.lines ?? []) : [];
  const shown = line === undefined ? named : { ...named, lines: named.lines?.slice(1) ?? [] };
  for (const node of nodes.toReversed())
    layout.put(node === named ? shown : { ...node, label: '' }, { x: left, y }, heading(0.75), Math.max(1.5, cell.y));
  if (line !== undefined) layout.write({ words: line, x: left + 3.5, y, align: 0 });
  for (const [index, column] of columns.entries()) {
    const x = columnX(index, geometry, layout.viewport);
    const { kind, text, lines = [] } = mergeCells(nodes.flatMap(({ cells = [] }) => column.map(({ at }) => cells[at])));
    layout.cells.push({ kind, tone: chooseTone(kind, named, column), x, y, size: Math.min(cell.x, cell.y, 3) });
    if (hasTexts && text !== undefined && cell.x >= text.length + 3)
      layout.write({ words: [[text, kind === 'forgotten' ? 'wrong' : 'quiet']], x: x + 1.6, y, align: 0 });
    if (hasLines && (!isTight || index === wide))
      writeLines(lines, { x: x - 1, y: y + 2.3 }, { x: cell.x + extra - 1.5, y: cell.y - 3 }, layout);
  }
}

function chooseTone(kind: SceneCell['kind'], node: ShownNode, [{ isFollowed }]: Column): SceneTone {
  if (isFollowed) return LEVELS.includes(kind) ? 'followed' : CELLS[kind].tone;
  return node.tone === 'faded' ? 'faded' : CELLS[kind].tone;
}

function writeGroupSizes({ rows, columns }: MatrixGeometry, layout: SceneLayout): void {
  const [down, across] = [rows, columns].map((groups) => Math.max(1, ...groups.map(({ length }) => length)));
  if (down * across === 1) return;
  const words: RichText = [[`a cell is the mean of up to ${down} × ${across}`, 'quiet']];
  layout.write({ words, x: 1, y: layout.viewport.height - 1, align: 0 });
}

/** If not all lines fit, the last one counts the rest. */
function writeLines(lines: readonly RichText[], { x, y }: Point, room: Point, layout: SceneLayout): void {
  const shown = lines.slice(0, Math.max(0, room.y / 2));
  for (const [row, words] of shown.entries()) {
    const more = row === shown.length - 1 && lines.length > shown.length ? ` +${lines.length - shown.length}` : '';
    layout.add({
      words: [...clipText(words, room.x / 0.8 - more.length), [more, 'quiet']],
      x,
      y: y + 2 * row,
      align: 0,
    });
  }
}

/** Forms at most `limit` groups of neighbours. Important items get a group of their own. */
function groupNeighbours<T>(
  items: readonly T[],
  limit: number,
  isAlone: (item: T) => boolean,
): readonly (readonly T[])[] {
  const alone = items.filter(isAlone).slice(0, Math.max(0, limit - 1));
  const others = items.length - alone.length;
  const count = Math.min(others, Math.max(1, Math.floor(limit) - alone.length));
  const groups: T[][] = [];
  let open: T[] = [];
  let [grouped, closed] = [0, 0];
  for (const item of items) {
    if (alone.includes(item)) {
      groups.push([item]);
      continue;
    }
    if (open.push(item) === 1) groups.push(open);
    // Their sizes differ by at most one, so that they fill the room.
    if (++grouped * count >= (closed + 1) * others) [open, closed] = [[], closed + 1];
  }
  return groups;
}

const LEVELS: readonly SceneCell['kind'][] = ['unknown', 'older', 'behind', 'newest'];

/** What is wrong in one of them, or else their mean. */
function mergeCells(cells: readonly SceneCell[]): SceneCell {
  if (cells.length === 1) return cells[0];
  const wrong = cells.find(({ kind }) => kind === 'overdue' || kind === 'suspected' || kind === 'forgotten');
  const sum = cells.reduce((total, { kind }) => total + Math.max(0, LEVELS.indexOf(kind)), 0);
  return { kind: wrong?.kind ?? LEVELS[Math.round(sum / cells.length)] };
}
