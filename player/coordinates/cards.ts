/**
 * For the web UI: the boxes of a small matrix as cards in a row. Each node stands on the top edge of
 * its card, and the current message is an arc above them.
 */
import type { Arrow, RichText } from '../../sim/index.ts';
import type { ShownBox } from '../scene/scene-parts.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { clipText, plainText, wrapText } from '../wording/rich-text.ts';
import { along, heading, type Point, straight, subcurve } from './geometry.ts';
import type { PictureWords } from './index-tables.ts';
import { GAP } from './regions.ts';
import type { SceneLayout, Viewport } from './scene-layout.ts';

/** The minimum width of a card grows with their number: each then has more rows, and fewer can wrap. */
const [BASE_WIDTH, MAX_WIDTH] = [12, 32];
/** The heights of the arcs above a card, of its name, of its timers, and of a row. */
const [ARCS, HEAD, FOOT, ROW] = [11, 5, 3.6, 2.5];

/** The content does not count, so that a run does not change between cards and the matrix. */
export function fitsCards({ form, boxes, marks, split }: ShownScene, { width, height }: Viewport): boolean {
  const walls = GAP * Math.max(0, (split?.regions.length ?? 0) - 1);
  const fits =
    (width - walls) / marks.length >= BASE_WIDTH + marks.length &&
    height >= ARCS + HEAD + FOOT + 2 * ROW * marks.length;
  return form === 'matrix' && boxes !== undefined && fits;
}

export function cards(scene: ShownScene, layout: SceneLayout, words: PictureWords): readonly Arrow[] {
  const { marks, boxes = [] } = scene;
  const { width, height } = layout.viewport;
  const each = Math.min(MAX_WIDTH, width / marks.length);
  // On one side of a partition, a card still has rows about all peers.
  const peers = Math.max(marks.length, scene.axis?.length ?? 0);
  const count = Math.min(4 * peers, Math.floor((height - ARCS - HEAD - FOOT) / ROW));
  const size = { width: each - 1, height: HEAD + count * ROW + FOOT };
  const top = (height + ARCS - size.height) / 2;
  for (const [index, node] of marks.entries()) {
    const { process = -1, state, word } = node;
    const { rows = [], timers = [] } = boxes.find((box) => box.process === process) ?? {};
    const x = width / 2 + each * (index - (marks.length - 1) / 2);
    layout.put(node, { x, y: top }, heading(0.5), each);
    layout.cards.push({ x, y: top + size.height / 2, ...size, process, tone: node.tone, timers });
    const status = state === 'up' ? [] : [{ words: [[word, 'quiet']] as const, isMarked: true }];
    const lines = fitRows([...status, ...rows], layout.countLetters(each - 2), count, words);
    writeRows(lines, { x: x - size.width / 2 + 1, y: top + HEAD }, size.width - 2, layout);
  }
  layout.bend = (a, b) => ({ x: (a.x + b.x) / 2, y: top - 8 - (8 * Math.abs(a.x - b.x)) / width });
  drawCurrentMessage(scene, layout, words);
  return [];
}

/** A row that is not indented begins a group, below a rule. */
function writeRows(lines: readonly RichText[], { x, y: top }: Point, width: number, layout: SceneLayout): void {
  for (const [row, words] of lines.entries()) {
    const y = top + ROW * row;
    const isIndented = plainText(words).startsWith(' ');
    if (!isIndented) layout.strokes.push({ curve: straight({ x, y }, { x: x + width, y }), kind: 'route' });
    layout.add({ words, x: isIndented ? x + 0.6 : x, y: y + ROW / 2, align: 0 });
  }
}

/** At most `count` lines. Rows wrap while there is room, first the marked ones, and the others are clipped. */
function fitRows(given: NonNullable<ShownBox['rows']>, letters: number, count: number, ui: PictureWords) {
  const rows = given.map((row) => ({ ...row, words: translateParts([...row.words, ...(row.aside ?? [])], ui) }));
  const clip = ({ words }: { words: RichText }) => clipText(words, letters);
  const marked = rows.filter(({ isMarked }) => isMarked).slice(0, count - 1);
  if (rows.length > count) return [...marked.map(clip), [ui.more(rows.length - marked.length)]];
  const wrapped = new Map<object, readonly RichText[]>();
  let free = count - rows.length;
  for (const row of new Set([...marked, ...rows])) {
    const lines = wrapText(row.words, letters);
    if (lines.length - 1 > free) continue;
    wrapped.set(row, lines);
    free -= lines.length - 1;
  }
  return rows.flatMap((row) => wrapped.get(row) ?? [clip(row)]);
}

function translateParts(words: RichText, { translate }: PictureWords): RichText {
  return words.map((part) => (typeof part === 'string' ? part : [translate(part[0]), part[1]]));
}

/** A message in flight carries its own label. An earlier change of a repair is not current any more. */
function drawCurrentMessage({ steps = [], showsChanges }: ShownScene, layout: SceneLayout, ui: PictureWords): void {
  const step = steps.slice(showsChanges ? -1 : 0).findLast(({ from, to }) => from !== to);
  const curve = step && layout.routeBetweenEdges(step.from, step.to);
  if (step === undefined || curve == null) return;
  const { from, to, fate, number, words, sequence } = step;
  layout.strokes.push({ curve: fate === 'lost' ? subcurve(curve, 0, 0.7) : curve, kind: fate, ends: [from, to] });
  if (fate === 'sent' && sequence !== undefined) return;
  const { x, y } = along(curve, 0.5);
  const label: RichText = [[`${number}. ${ui.translate(words[0] ?? '')}`, fate === 'lost' ? 'wrong' : 'followed']];
  layout.write({ words: clipText(label, layout.viewport.width), x, y: y - 1.8, align: 0.5 });
}
