/** The form `lanes`: heads side by side, each with its members, and their messages as rows. */
import type { Address, Arrow, RichText, Scene } from '../../sim/index.ts';
import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import { CHOSEN, INVOLVED, UNUSUAL } from '../scene/weight.ts';
import { clipText, wrapText } from '../wording/rich-text.ts';
import { placeBlock } from './forms.ts';
import { heading, type Point, straight } from './geometry.ts';
import { isBlocked } from './partitions.ts';
import type { SceneLayout } from './scene-layout.ts';

const MAX_ROW_HEIGHT = 7;

/** With more nodes, the web UI has no room for their names. */
const MAX_WITHOUT_CROWD = 60;
/** In units: a lane of this width has room for the name of its head, and for that of a file. */
const MIN_WIDTH_FOR_NAMES = 14;

/** Whether the web UI draws the members as small dots, and names only those of the current request. */
export const hasCrowdedLanes = ({ form, marks }: Pick<Scene, 'form' | 'marks'>) =>
  form === 'lanes' && marks.length > MAX_WITHOUT_CROWD;

const [UP, RIGHT] = [0, 0.25].map(heading);

/**
 * From the top: the members of each lane, its head, the messages between heads, and what each head
 * holds.
 */
export function lanes(scene: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { marks: nodes, arrows } = scene;
  const heads = nodes.filter(({ shape }) => shape === 'square');
  const members = heads.map((head) => nodes.filter((node) => node.at === head.at && node !== head));
  const isCrowd = !layout.viewport.isTerminal && hasCrowdedLanes(scene);
  const isNarrow = isCrowd && layout.viewport.width < MIN_WIDTH_FOR_NAMES * heads.length;
  const { firstY, rowHeight, rows } = placeLanes(isNarrow ? abbreviate(heads) : heads, members, isCrowd, layout);
  layout.bend = (a, b) => {
    if (a.y === b.y) return { x: (a.x + b.x) / 2, y: a.y + 6 };
    return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y) };
  };
  const isAcross = ({ from, to }: Arrow) => [from, to].every((end) => layout.findNode(end)?.node.shape === 'square');
  const across = arrows.filter(isAcross);
  // If there are too many, the first message and the one that misled keep their rows.
  const ranked = [...across.filter(({ isWrong }, index) => isWrong || index === 0), ...across.toReversed()];
  const steps = [...new Set(ranked.map(({ step }) => step))].slice(0, rows).sort((a, b) => a - b);
  for (const [row, step] of steps.entries())
    drawRow(
      across.filter((arrow) => arrow.step === step),
      firstY + row * rowHeight,
      rowHeight,
      scene,
      layout,
    );
  return arrows.filter((arrow) => !isAcross(arrow));
}

/** Such as `12 files`, which stands above the entries. */
const isCount = (line: RichText) => line.every((span) => typeof span !== 'string' && span[1] === 'quiet');

/** Heads that differ only in their numbers show these inside. Of their lines, the counts stay. */
function abbreviate(heads: readonly ShownNode[]): readonly ShownNode[] {
  const stems = new Set(heads.map(({ label }) => label.replace(/\d{1,2}$/, '')));
  return heads.map((head) => ({
    ...head,
    lines: head.lines?.filter(isCount) ?? [],
    ...(stems.size === 1 && { label: '', symbol: head.label.slice([...stems][0].length), least: 1.5 }),
  }));
}

/** Small dots stand above their head. A member of the current request leaves its place, and gets a row for its name. */
function placeCrowd(members: readonly ShownNode[], lane: number, foot: Point, size: Point, layout: SceneLayout): void {
  const space = Math.min(2.2, Math.sqrt((size.x * size.y) / 2 / members.length));
  const columns = Math.max(1, Math.round(size.x / space));
  let named = 0;
  for (const [index, node] of members.entries()) {
    const [column, row] = [index % columns, Math.floor(index / columns)];
    if (node.weight < INVOLVED)
      layout.put(node, { x: foot.x + 1.6 + column * space, y: foot.y - row * space }, RIGHT, space);
    else {
      // The names of neighbouring lanes are in different rows.
      const at = { x: foot.x + 2 * named, y: 4 + (((lane % 2) + 2 * named++) % 4) * (size.y / 9) };
      layout.put(node, at, UP, 3);
      layout.strokes.push({ curve: straight(at, { x: foot.x, y: foot.y + 2 }), kind: 'normal' });
    }
  }
}

type Members = readonly (readonly ShownNode[])[];

/** Where the messages between the heads of lanes are drawn. */
interface MessageRows {
  readonly firstY: number;
  readonly rowHeight: number;
  readonly rows: number;
}

function placeLanes(heads: readonly ShownNode[], members: Members, isCrowd: boolean, layout: SceneLayout): MessageRows {
  const { width, height, isTerminal } = layout.viewport;
  const [each, pitch] = [width / heads.length, 2.6];
  const top = Math.min(
    2 * Math.floor(height * (isTerminal ? 0.18 : 0.21)),
    pitch * Math.max(0, ...members.map(({ length }) => length)),
  );
  // Heads without members have more space: each is centred in its lane, below its label.
  const isWide = heads.length <= 6 && members.every(({ length }) => length === 0);
  const held = pitch * Math.max(0, ...heads.map(({ lines = [] }) => lines.length));
  // The rows of messages get the height that members and indexes leave.
  const free = Math.min(MAX_ROW_HEIGHT, (height - top - held - 10) / 4);
  const isRoomy = free >= 4;
  const headY = top + (isWide || isRoomy ? 6 : 3);
  const defaultHeight = Math.max(height < 44 ? 2 : height / 14, isRoomy ? free : 0);
  const [rowHeight, rows] = [isWide ? Math.max(2, (height - 18) / 4.5) : defaultHeight, height < 28 ? 3 : 4];
  const firstY = headY + rowHeight + 1.5;
  const bottom = firstY + rowHeight * (rows - 1) + 1;
  heads.forEach((head, lane) => {
    const x = each * lane + (isWide ? each / 2 : 3);
    const rise = Math.min(top, pitch * members[lane].length);
    if (isCrowd) placeCrowd(members[lane], lane, { x, y: headY - 3.5 }, { x: each - 3.5, y: top }, layout);
    else placeBlock(members[lane], { x: x + 3, y: top - rise }, { x: each - 5, y: rise }, layout);
    const weight = heads.length > 8 && head.weight < CHOSEN ? UNUSUAL : head.weight;
    layout.put({ ...head, lines: [], weight }, { x, y: headY }, isWide ? UP : RIGHT, each);
    layout.strokes.push({ curve: straight({ x, y: headY }, { x, y: bottom - 0.5 }), kind: 'normal' });
    writeLines(
      head,
      { x: isWide ? x : x - (isTerminal ? 0.5 : 2), y: bottom + 1 },
      { width: isWide ? each : each - 1, pitch, align: isWide ? 0.5 : 0 },
      layout,
    );
  });
  return { firstY, rowHeight, rows };
}

/** Writes what a head holds, as far as it fits. The web UI wraps a line, so that its names stay whole. */
function writeLines(
  { lines = [] }: ShownNode,
  { x, y }: Point,
  { width, pitch, align }: { readonly width: number; readonly pitch: number; readonly align: number },
  layout: SceneLayout,
): void {
  if (width < 7) return;
  const { height, isTerminal } = layout.viewport;
  const count = Math.max(0, (height - y + 1) / pitch);
  const fit = (line: RichText) => (isTerminal ? [clipText(line, width)] : wrapText(line, layout.countLetters(width)));
  const wrapped = lines.slice(0, count).map(fit);
  const isWhole = lines.length <= count && wrapped.flat().length <= count;
  const hasEntries = () => !lines.slice(0, wrapped.length).every(isCount);
  // The last row counts the lines that have no room, unless the head's own counts are all that is left.
  while (!isTerminal && !isWhole && hasEntries() && wrapped.flat().length + 1 > count) wrapped.pop();
  const isCounted = isTerminal || isWhole || (wrapped.length > 0 && !hasEntries());
  const rest: readonly RichText[] = isCounted ? [] : [[[`${lines.length - wrapped.length} more`, 'quiet']]];
  const rows = [...wrapped.flat(), ...rest].slice(0, count);
  for (const [row, words] of rows.entries()) layout.write({ words, x, y: y + pitch * row, align });
}

/** Draws the copies of one multicast, with their text above or on the longest arrow. */
function drawRow(arrows: readonly Arrow[], y: number, rowHeight: number, scene: ShownScene, layout: SceneLayout): void {
  const [{ from, words, isWrong }] = arrows;
  const xOf = (process: number) => layout.findNode(process)?.x ?? 0;
  const x = xOf(from);
  let longest = 0;
  for (const { to, fate } of arrows) {
    const wall = fate === 'lost' && isBlocked(scene, from, to) ? findWall(from, to, scene, layout) : null;
    const length = (wall ?? xOf(to)) - x - Math.sign(xOf(to) - x) * (fate === 'lost' && wall === null ? 3 : 1);
    const curve = straight({ x, y }, { x: x + length, y });
    layout.strokes.push({ curve, kind: isWrong ? 'misleading' : fate, ends: [from, to] });
    if (Math.abs(length) > Math.abs(longest)) longest = length;
    layout.reserve({ x: x + length, y }, 0.5);
  }
  const at = { x: x + Math.sign(longest) * 1.5, y: y - (rowHeight > 2 ? 1.6 : 0), align: Number(longest < 0) };
  words.some((text) => layout.write({ words: [[text, isWrong ? 'wrong' : 'followed']], ...at }));
  // A label on the arrow would be read as its text.
  layout.reserve({ x: x + longest / 2, y }, Math.abs(longest) / 2, 0.5);
}

/** The position of the first partition between two lanes. */
function findWall(from: Address, to: Address, scene: ShownScene, layout: SceneLayout): number {
  const heads = layout.nodes.filter(({ node }) => node.shape === 'square');
  const [start, end] = [from, to].map((address) => heads.findIndex(({ node }) => node.process === address));
  const step = Math.sign(end - start);
  let lane = start;
  while (!isBlocked(scene, from, heads[lane + step].node.process ?? -1)) lane += step;
  return (heads[lane].x + heads[lane + step].x) / 2;
}
