/** What is wrong with a picture of boxes, read from its characters. */
import { type Area, contains } from '../../../../tui/picture/boxes/board.ts';
import type { drawBoxes } from '../../../../tui/picture/boxes/boxes.ts';

/** By the direction of a move: the characters that a line can leave that way, and the arrowhead. */
const MOVES: Readonly<Record<string, readonly [string, string]>> = {
  '0,-1': ['┃┗┛┣┫┻╋╎╰╯├┤┴┼', '▲'],
  '0,1': ['┃┏┓┣┫┳╋╎╭╮├┤┬┼', '▼'],
  '1,0': ['━┗┏┣┳┻╋╌╰╭├┬┴┼', '▶'],
  '-1,0': ['━┛┓┫┳┻╋╌╯╮┤┬┴┼', '◀'],
};

const overlap = (a: Area, b: Area) =>
  a.x < b.x + b.columns && b.x < a.x + a.columns && a.y < b.y + b.rows && b.y < a.y + a.rows;

export function listFlaws({ board, arrows }: ReturnType<typeof drawBoxes>): readonly string[] {
  const { surface, anchors } = board;
  const areas = board.areas.filter(({ columns }) => columns > 0);
  const flaws: string[] = [];
  for (const [index, area] of areas.entries()) {
    const { x, y, columns, rows } = area;
    if (x < 0 || y < 0 || x + columns > surface.columns || y + rows > surface.rows) flaws.push(`${x},${y} is cut off`);
    if (areas.slice(0, index).some((other) => overlap(area, other))) flaws.push(`${x},${y} overlaps`);
  }
  for (const arrow of arrows) {
    const { from, to, path } = arrow;
    if (!contains(anchors.get(from).area, path[0]) || !contains(anchors.get(to).area, path.at(-1)))
      flaws.push(`${from} → ${to} misses an end`);
    // An arrow passes behind its own label, and that of another branch of its tree.
    const labels = arrows.flatMap((other) => ((other.from === from || other.to === to) && other.label) || []);
    const isWhole = path.slice(1, -1).every((cell, i) => {
      const [back, ahead] = [path[i], path[i + 2]].map(({ x, y }) => MOVES[`${x - cell.x},${y - cell.y}`]);
      const glyph = surface.at(cell.x, cell.y);
      if (i === path.length - 3) return glyph === (arrow.fate === 'lost' ? '×' : ahead[1]);
      return labels.some((label) => contains(label, cell)) || (back[0].includes(glyph) && ahead[0].includes(glyph));
    });
    if (!isWhole) flaws.push(`${from} → ${to} is broken`);
  }
  return flaws;
}
