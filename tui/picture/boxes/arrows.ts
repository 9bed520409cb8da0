/** Draws messages as arrows between boxes. A message in flight is a label that moves along its arrow. */
import type { Arrow } from '../../../sim/index.ts';
import { bold, inverted, type Style } from '../../screen/style.ts';
import { clip, pad, widthOf, wrap } from '../../screen/width.ts';
import { joinLabel } from '../steps.ts';
import { type Area, type Board, findDirection, isVertical, LINES, type Path } from './board.ts';
import { findPath, findTrack, type MayPass } from './route.ts';

export interface Message extends Pick<Arrow, 'from' | 'to' | 'fate' | 'words'> {
  /** Before its words: the number of its step. Empty for other traffic, which has a thin line. */
  readonly prefix: string;
  /** From 0 (sent) to 1 (arrives). */
  readonly progress: number;
  readonly style: Style;
}

export interface DrawnArrow extends Message {
  readonly path: Path;
  /** The copies of a multicast have one label. */
  readonly label?: Area | null;
}

const HEADS = '▲▶▼◀';
const MAX_ARROWS = 12;
const MAX_LABEL_COLUMNS = 36;
const LINE_LENGTHS = [15, 11, 8];
/** What makes the place of a label worse, in cells of distance from its message. */
const COSTS = { beside: 12, vertical: 10, line: 8 };

/** @param messages the most important first. One that has no free path is left out. */
export function drawArrows(messages: readonly Message[], board: Board): readonly DrawnArrow[] {
  const arrows = routeMessages(messages, board);
  for (const { path, fate, prefix, style } of arrows.toReversed())
    board.trace(path, 'arrows', fate === 'sent' || prefix === '' ? LINES.dashed : LINES.heavy, style);
  for (const arrow of arrows.toReversed()) {
    const { path, fate, prefix, style } = arrow;
    if (fate === 'sent' && prefix !== '')
      board.trace(path.slice(0, findPosition(arrow) + 2), 'arrows', LINES.heavy, style);
  }
  for (const { path, fate, style } of arrows) {
    const [head, end] = path.slice(-2);
    if (board.isFree(head.x, head.y))
      board.write(head, [[fate === 'lost' ? '×' : HEADS[findDirection(head, end)], bold(style)]], 1);
  }
  const labelled = new Set<string>();
  return arrows.map((arrow) => {
    const key = `${arrow.prefix} ${arrow.words[0]}`;
    const isProminent = arrow.prefix !== '' && (arrow.fate === 'sent' || arrow === arrows[0]);
    const label = labelled.has(key) ? null : writeLabel(arrow, isProminent, board);
    if (label !== null) labelled.add(key);
    return { ...arrow, label };
  });
}

/** Only arrows in flight or of one step may meet: they cross, or form a tree from one sender or to one receiver. */
function routeMessages(messages: readonly Message[], board: Board): readonly DrawnArrow[] {
  const arrows: DrawnArrow[] = [];
  const uses = new Map<number, (Passage & Pick<Message, 'from' | 'to' | 'fate' | 'prefix'>)[]>();
  const pairs = new Set<string>();
  for (const message of messages) {
    const [from, to] = [board.anchors.get(message.from), board.anchors.get(message.to)];
    const pair = board.namePair(message);
    if (from === undefined || to === undefined || pairs.has(pair) || pairs.size === MAX_ARROWS) continue;
    if (from.area === to.area && (message.fate === 'arrived' || from.row === to.row)) continue;
    pairs.add(pair);
    const mayPass: MayPass = (index, entering, leaving) =>
      (uses.get(index) ?? []).every((use) => {
        const isBranch =
          (use.from === message.from && use.entering === entering && !use.isHead) ||
          (use.to === message.to && use.leaving === leaving);
        const isCrossing =
          !use.isHead && use.entering === use.leaving && entering === leaving && (entering ^ use.entering) % 2 === 1;
        const isFlying = message.fate === 'sent' && use.fate === 'sent';
        return message.prefix !== '' && (isFlying || use.prefix === message.prefix) && (isCrossing || isBranch);
      });
    const path = findTrack(from, to, board) ?? findPath(from, to, board, mayPass) ?? [];
    const passages = listPassages(path, board);
    const isClear = ({ index, entering, leaving, isHead }: Passage) =>
      mayPass(index, entering, leaving) &&
      (!isHead ||
        (uses.get(index) ?? []).every(
          (use) => use.isHead && use.leaving === leaving && (use.fate === 'lost') === (message.fate === 'lost'),
        ));
    // An earlier step is not worth a detour.
    const isDetour =
      arrows.length > 0 &&
      message.fate === 'arrived' &&
      passages.filter(({ entering, leaving }) => entering !== leaving).length > 2;
    if (isDetour || passages.length === 0 || !passages.every(isClear)) continue;
    for (const passage of passages) uses.getOrInsert(passage.index, []).push({ ...message, ...passage });
    arrows.push({ ...message, path });
  }
  return arrows;
}

/** How a path goes through one cell. */
interface Passage {
  readonly index: number;
  readonly entering: number;
  readonly leaving: number;
  readonly isHead: boolean;
}

function listPassages(path: Path, board: Board): readonly Passage[] {
  return path.slice(1, -1).map((cell, i) => ({
    index: board.indexOf(cell),
    entering: findDirection(path[i], cell),
    leaving: findDirection(cell, path[i + 2]),
    isHead: i === path.length - 3,
  }));
}

/** The index in its path at which the message is now. */
const findPosition = ({ path, fate, progress }: DrawnArrow) =>
  1 + Math.round((path.length - 3) * (fate === 'sent' ? progress : 0.5));

/**
 * Writes the longest words that have room, or else only the number. A prominent label may take
 * several lines, stand above or below its arrow, and cover links.
 */
function writeLabel(arrow: DrawnArrow, isProminent: boolean, board: Board): Area | null {
  const { prefix, words, fate, style } = arrow;
  const texts = [...(isProminent ? words : words.slice(0, 1)), ''].map((text) =>
    clip(joinLabel(prefix, text), MAX_LABEL_COLUMNS),
  );
  for (const text of texts.filter(Boolean)) {
    const narrower = isProminent
      ? LINE_LENGTHS.filter(
          (columns) => columns < widthOf(text) && text.split(' ').every((word) => widthOf(word) <= columns),
        )
      : [];
    const [best] = [[text], ...narrower.map((columns) => wrap(text, columns))]
      .flatMap((lines) => (lines.length > 3 ? [] : (placeLabel(arrow, lines, isProminent, board) ?? [])))
      .sort((a, b) => a.cost - b.cost);
    if (best === undefined) continue;
    const { x, y, columns } = board.take(best.area);
    for (const [row, line] of best.lines.entries())
      board.surface.text(
        x,
        y + row,
        pad(` ${line}`, columns),
        fate === 'sent' && isProminent ? inverted(bold(style)) : style,
      );
    return best.area;
  }
  return null;
}

/** The free area on the arrow or beside it that is nearest to the message. It covers no bend and no other arrow. */
function placeLabel(arrow: DrawnArrow, lines: readonly string[], isProminent: boolean, board: Board) {
  const [columns, rows] = [Math.max(...lines.map(widthOf)) + 2, lines.length];
  const { arrows, links } = board.sides;
  const passages = listPassages(arrow.path, board);
  const isCoverable = ({ index, entering, leaving }: Passage, i: number) => {
    if (entering !== leaving) return false;
    const glyph = LINES.light[arrows[index]];
    if (glyph === '─') return i > 0;
    return isProminent && arrow.fate === 'sent' && glyph !== '┼';
  };
  const own = new Set(passages.filter(isCoverable).map(({ index }) => index));
  const isUsable = (index: number) => own.has(index) || (arrows[index] === 0 && (isProminent || links[index] === 0));
  const position = findPosition(arrow) - 1;
  // `dx` and `dy` lead from the top left corner of the label to a cell of the arrow.
  const rateSide = (dx: number, dy: number) => (dx < 0 || dx === columns || dy < 0 || dy === rows ? COSTS.beside : 0);
  const middle = (columns - 1) / 2;
  let best: Area | null = null;
  let least = Infinity;
  for (const [i, { entering }] of passages.entries()) {
    const cell = arrow.path[i + 1];
    const distanceCost = (arrow.fate === 'sent' ? 1 : 2) * Math.abs(i - position);
    const directionCost = isVertical(entering) ? COSTS.vertical : 0;
    // A text above or below a line could belong to the next line too.
    const reach = Number(isProminent && !isVertical(entering));
    for (let dy = -reach; dy < rows + reach; dy++)
      for (let dx = -1; dx <= columns; dx++) {
        const area = { x: cell.x - dx, y: cell.y - dy, columns, rows };
        const cost = distanceCost + Math.abs(dx - middle) / 2 + Math.abs(dy) / 4 + rateSide(dx, dy) + directionCost;
        if (cost < least && board.hasRoom(area, isUsable)) [best, least] = [area, cost];
      }
  }
  return best && { area: best, lines, cost: least + COSTS.line * rows };
}
