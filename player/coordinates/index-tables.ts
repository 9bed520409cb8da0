/**
 * The indexes of a small network, as tables beside their nodes. A table's position does not depend
 * on the followed request, so the table stays while a search plays. If one table finds no room, none
 * is placed, and the UI lists the indexes beside the picture.
 */
import type { SceneIndex, SceneTable, SceneTableRow } from '../../sim/index.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { plainText } from '../wording/rich-text.ts';
import { clipSegment, distanceToBox, nearestPoint, overlaps, widen } from './collisions.ts';
import { type Box, distance, type Point } from './geometry.ts';
import { boxAround } from './ring-tables.ts';
import type { PlacedNode, PlacedTable, SceneLayout } from './scene-layout.ts';

const [MAX_INDEXES, MAX_NODES, MAX_ROWS] = [5, 20, 4];
const FONT_SCALE = 0.85;
const MAX_LEADER_LENGTH = 16;

const ROW_MARKS: Readonly<Record<SceneIndex['rows'][number]['state'], Partial<SceneTableRow>>> = {
  sought: { isUsed: true },
  stale: { state: 'stale' },
  new: { state: 'changed' },
  valid: {},
};

/** The words of indexes and cards, in the user's language. */
export interface PictureWords {
  readonly title: (name: string) => string;
  readonly more: (count: number) => string;
  readonly translate: (text: string) => string;
}

/** Lanes list their indexes themselves. */
const isSmallIndexScene = ({ form, indexes = [], marks }: ShownScene) =>
  form !== 'lanes' && indexes.length > 0 && indexes.length <= MAX_INDEXES && marks.length <= MAX_NODES;

export function placeIndexes(scene: ShownScene, layout: SceneLayout, words: PictureWords): void {
  if (!isSmallIndexScene(scene)) return;
  const taken = layout.nodes.flatMap(listOccupiedBoxes);
  const links = (scene.links ?? []).map(({ from, to }) => layout.route(from, to)).filter((curve) => curve !== null);
  const tables: PlacedTable[] = [];
  for (const owner of layout.nodes) {
    const index = scene.indexes?.find(({ process }) => process === owner.node.process);
    if (index === undefined) continue;
    const measured = measureTable(toTable(index, words.title(owner.node.label), words));
    const isFree = (box: Box) =>
      !taken.some((other) => overlaps(box, other)) &&
      !links.some(([from, , to]) => clipSegment(from, to, widen(box, 1.5))) &&
      !layout.nodes.some((node) => node !== owner && clipSegment(owner, nearestPoint(box, owner), boxOfNode(node)));
    const middle = listPositions(owner, measured, layout).find((point) => isFree(boxAround(point, measured)));
    if (middle === undefined) return;
    tables.push({ ...measured, ...middle });
    taken.push(widen(boxAround(middle, measured), 1));
  }
  layout.tables.push(...tables);
}

/** An index has the entries of the sought file first, so they are never among the omitted ones. */
function toTable({ process, rows, size }: SceneIndex, title: string, words: PictureWords): SceneTable {
  const shown = rows
    .slice(0, size > MAX_ROWS ? MAX_ROWS - 1 : MAX_ROWS)
    .map(({ file, node, state }): SceneTableRow => ({ cells: [file, node], ...ROW_MARKS[state] }));
  if (size > shown.length) shown.push({ cells: [words.more(size - shown.length), ''] });
  return { process, title, columns: [], rows: shown };
}

function measureTable(table: SceneTable): Omit<PlacedTable, keyof Point> {
  const [file, node] = [0, 1].map((column) => Math.max(0, ...table.rows.map(({ cells }) => cells[column].length)));
  // The second column has room for the cross of a stale entry.
  const columnWidths = [file + 0.5, Math.max(node + 3, table.title.length - file - 1)].map((n) => n * FONT_SCALE);
  const rowHeight = 2.3 * FONT_SCALE;
  const [width, height] = [columnWidths[0] + columnWidths[1] + 0.6, rowHeight * (Math.max(1, table.rows.length) + 1.2)];
  return { table, label: table.title, scale: FONT_SCALE, columnWidths, rowHeight, width, height };
}

const boxOfNode = (placed: PlacedNode) => boxAround(placed, { width: 2 * placed.size, height: 2 * placed.size });

/** The surroundings of a node, and the area in which its label and notes will be written. */
function listOccupiedBoxes(placed: PlacedNode): readonly Box[] {
  const { node, side, size } = placed;
  const texts = [node.label, node.note ?? '', ...(node.lines ?? []).map(plainText)].filter((text) => text !== '');
  const area = { width: Math.max(0, ...texts.map(({ length }) => length)) + 2, height: 2 * texts.length + 1 };
  const middle = { x: placed.x + side.x * (size + area.width / 2), y: placed.y + side.y * (size + area.height / 2) };
  return [widen(boxOfNode(placed), 2), boxAround(middle, area)];
}

/** The middles that a table can have, the nearest to its owner first. The first row is for the facts. */
function listPositions(owner: Point, size: Pick<PlacedTable, 'width' | 'height'>, { viewport }: SceneLayout): Point[] {
  const positions: Point[] = [];
  for (let y = 2.2 + size.height / 2; y <= viewport.height - size.height / 2; y++)
    for (let x = size.width / 2; x <= viewport.width - size.width / 2; x++)
      if (distanceToBox(boxAround({ x, y }, size), owner) <= MAX_LEADER_LENGTH) positions.push({ x, y });
  return positions.sort((a, b) => distance(a, owner) - distance(b, owner));
}
