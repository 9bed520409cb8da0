/** A row of cells for each node. Where there is no room for all, a cell stands for several. */
import type { Arrow, RichText, SceneCell } from '../../sim/index.ts';
import { CELLS, clipText } from './legend.ts';
import type { ShownScene } from './scene.ts';
import { heading, type Point, type SceneLayout } from './scene-layout.ts';
import { INVOLVED } from './weight.ts';

/** Below the facts and the names of the columns. */
const TOP = 4;
const MIN_WIDTH_FOR_LINES = 10;

export function matrix({ marks: nodes, axis = [], arrows }: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height, isTerminal, widthOf } = layout.viewport;
  const names = Math.min(width / 3, Math.max(3, ...nodes.map(({ label }) => widthOf(label)))) + (isTerminal ? 1.5 : 4);
  const area = { x: width - names - 4, y: height - TOP - 2 };
  const rows = groupNeighbours(nodes, area.y / (isTerminal ? 2 : 0.8), ({ weight }) => weight >= INVOLVED);
  const columns = groupNeighbours(axis, area.x / (isTerminal ? 1 : 0.8), ({ isFollowed }) => isFollowed === true);
  const hasLines = !isTerminal && nodes.some(({ cells }) => cells?.some(({ lines }) => lines !== undefined));
  // If not all columns have room for their lines, the followed one gets it.
  const isTight = hasLines && area.x < MIN_WIDTH_FOR_LINES * columns.length;
  const wide = isTight ? columns.findIndex(([{ isFollowed }]) => isFollowed) : -1;
  const extra = wide < 0 ? 0 : Math.min(area.x / 3, MIN_WIDTH_FOR_LINES);
  const fitting = {
    x: Math.min(isTerminal ? 16 : hasLines ? 24 : 7, (area.x - extra) / Math.max(1, columns.length)),
    y: Math.min(isTerminal ? 6 : hasLines ? 14 : 5, area.y / rows.length),
  };
  const cell = isTerminal
    ? { x: Math.max(1, Math.floor(fitting.x)), y: 2 * Math.max(1, Math.floor(fitting.y / 2)) }
    : fitting;
  const left = names + (isTerminal ? Math.max(0, Math.floor((area.x - cell.x * columns.length) / 2)) : 0);
  const xOf = (column: number) =>
    left + 3.5 + cell.x * column + (column > wide ? extra : 0) + (isTerminal ? 0 : hasLines ? 1.5 : cell.x / 2);
  for (const isFirst of [true, false]) {
    for (const [column, [{ label, isFollowed = false }]] of columns.entries())
      if (isFollowed === isFirst)
        layout.write({
          words: [[label, isFirst ? 'followed' : 'quiet']],
          x: xOf(column),
          y: 3,
          align: isTerminal ? 0 : 0.5,
        });
  }
  rows.forEach((group, row) => {
    // The symbol of a crashed node covers the others of its row, so the name must be its own.
    const [first] = group.toSorted((a, b) => b.weight - a.weight);
    const y =
      TOP + cell.y * row + (hasLines ? Math.min(2, cell.y / 2) : cell.y / 2) - Number(isTerminal && cell.y === 4);
    for (const node of group.toReversed())
      layout.put(node === first ? node : { ...node, label: '' }, { x: left, y }, heading(0.75), Math.max(1.5, cell.y));
    columns.forEach((folders, column) => {
      const {
        kind,
        text,
        lines = [],
      } = mergeCells(group.flatMap(({ cells = [] }) => folders.map(({ at }) => cells[at])));
      const isFollowed = folders[0].isFollowed && LEVELS.includes(kind);
      const tone =
        first.tone === 'faded' && !folders[0].isFollowed ? 'faded' : isFollowed ? 'followed' : CELLS[kind].tone;
      layout.cells.push({ kind, tone, x: xOf(column), y, size: Math.min(cell.x, cell.y, 3) });
      if (text !== undefined && cell.x >= text.length + 3 && (!isTerminal || rows.length === nodes.length))
        layout.write({ words: [[text, 'quiet']], x: xOf(column) + 1.6, y, align: 0 });
      if (hasLines && (!isTight || column === wide))
        writeLines(lines, { x: xOf(column) - 1, y: y + 2.3 }, { x: cell.x + extra - 1.5, y: cell.y - 3 }, layout);
    });
  });
  const [down, across] = [rows, columns].map((groups) => Math.max(1, ...groups.map(({ length }) => length)));
  if (down * across > 1)
    layout.write({
      words: [[`a cell is the mean of up to ${down} × ${across}`, 'quiet']],
      x: 1,
      y: height - 1,
      align: 0,
    });
  layout.bend = (a, b) => ({ x: a.x + 5, y: (a.y + b.y) / 2 });
  return arrows;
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
  const wrong = cells.find(({ kind }) => kind === 'overdue' || kind === 'suspected');
  const sum = cells.reduce((total, { kind }) => total + Math.max(0, LEVELS.indexOf(kind)), 0);
  return { kind: wrong?.kind ?? LEVELS[Math.round(sum / cells.length)] };
}
