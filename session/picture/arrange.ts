/** Gives a scene its places. The form places the marks; lines and labels are the same for all forms. */
import type { Arrow, RichText } from '../../sim/index.ts';
import { circle, columns, lanes, plot } from './forms.ts';
import { matrix } from './matrix.ts';
import type { ShownScene } from './scene.ts';
import {
  along,
  distance,
  heading,
  type Point,
  partOf,
  type Room,
  Sheet,
  type Spot,
  straight,
  type Text,
} from './scene-layout.ts';

/** More would hide everything else. */
const MOST_ARROWS = 40;

const FORMS = { circle, ring: circle, columns, lanes, matrix, plot };

export function layOut(scene: ShownScene, room: Room, zoom = 1): Sheet {
  const whole = new Sheet(room);
  // A form returns the arrows that it has not drawn itself.
  const arrows = FORMS[scene.form](scene, whole).slice(-MOST_ARROWS);
  const sheet = zoom === 1 ? whole : whole.zoomed(zoom);
  writeFacts(scene, sheet);
  for (const { from, to, kind } of scene.links ?? []) {
    const curve = kind === 'normal' ? sheet.route(from, to) : shortened(from, to, sheet);
    const isCrowded = room.isGrid && kind === 'normal' && scene.marks.length > room.height;
    if (curve !== null && !isCrowded) sheet.strokes.push({ curve, kind, ends: [from, to] });
  }
  const numbers = drawArrows(arrows, sheet);
  const spots = sheet.spots
    .filter(({ mark, size }) => mark.label !== '' && size >= 0.4)
    .sort((a, b) => b.mark.weight - a.mark.weight);
  const write = (some: readonly Spot[]) => some.map((spot) => [spot, writeLabel(spot, sheet)] as const);
  // From the top down, so that labels of close neighbours keep their order.
  const first = write(spots.filter(({ mark }) => mark.weight >= 2).sort((a, b) => a.y - b.y));
  for (const places of numbers) places.some((text) => sheet.write(text));
  for (const [spot, label] of first) writeNotes(spot, label, sheet);
  const isFew = spots.length <= 24;
  const hasRoom = isFew && (room.width > 50 || scene.form === 'matrix');
  const others = write(spots.filter(({ mark }) => mark.weight < 2 && (hasRoom || mark.tone !== 'faded')));
  for (const [spot, label] of others)
    if (isFew || spot.mark.weight > 0 || spot.mark.shape !== 'dot') writeNotes(spot, label, sheet);
  const { ring } = sheet;
  if (ring !== null)
    sheet.write({ words: [['0 →', 'quiet']], x: ring.x - 0.5, y: ring.y - ring.radius - 2.4, align: 0 });
  return sheet;
}

/** In the middle of a terminal's ring, and otherwise in the first row. */
function writeFacts({ facts = [], stepsBack }: ShownScene, sheet: Sheet): void {
  const lines = facts.filter((words) => words.length > 0);
  const { ring, room } = sheet;
  if (ring !== null && room.isGrid)
    for (const [row, words] of (stepsBack ? [] : lines).entries())
      sheet.write({ words, x: ring.x, y: ring.y + 2 * row - lines.length + 1, align: 0.5 });
  else if (lines.length > 0)
    sheet.write({ words: lines.flatMap((words, index) => [index > 0 ? ' · ' : '', ...words]), x: 1, y: 1, align: 0 });
}

/** From the edge of one mark to the edge of the other. */
function shortened(from: number, to: number, sheet: Sheet) {
  const curve = sheet.route(from, to);
  if (curve === null) return null;
  const gap = (process: number, end: Point) =>
    Math.min(
      0.3,
      ((sheet.spotOf(process)?.size ?? 0) + (sheet.room.isGrid ? 1.2 : 0.6)) / (2 * distance(end, curve[1])),
    );
  return partOf(curve, gap(from, curve[0]), 1 - gap(to, curve[2]));
}

/** Arrows between the same two share a line. @returns for each line where its numbers and words could stand, the best first. */
function drawArrows(arrows: readonly Arrow[], sheet: Sheet): readonly (readonly Text[])[] {
  return arrows.map((arrow) => {
    const same = arrows.filter(({ from, to }) => from === arrow.from && to === arrow.to);
    const whole = shortened(arrow.from, arrow.to, sheet);
    if (whole === null || arrow !== same.at(-1)) return [];
    const kind = same.some(({ isWrong }) => isWrong) ? 'misleading' : arrow.fate;
    const curve = kind === 'lost' ? partOf(whole, 0, 0.7) : whole;
    sheet.strokes.push({ curve, kind, ends: [arrow.from, arrow.to] });
    sheet.reserve(sheet.snap(curve[2]), 0.5);
    const steps = [...new Set(same.map(({ step }) => step))].slice(-3).join(',');
    const length = sheet.ring === null && arrows.length <= 12 ? distance(curve[0], curve[2]) : 0;
    const texts = [
      ...arrow.words.filter((text) => text.length < 0.6 * length).map((text) => `${steps} ${text}`),
      steps,
    ];
    const tone = kind === 'misleading' || kind === 'lost' ? 'wrong' : 'followed';
    return texts.flatMap((text) =>
      [0.55, 0.7, 0.35, 0.2].map((share): Text => ({ words: [[text, tone]], ...along(curve, share), align: 0.5 })),
    );
  });
}

const AROUND = [0.25, 0.75, 0.5, 0, 0.125, 0.375, 0.625, 0.875].map(heading);

/** A label has one place or none. Only one that must be there looks further, and gets a line if it is far. */
function writeLabel(spot: Spot, sheet: Sheet): Text | null {
  const { mark, side, size } = spot;
  const isNeeded = mark.weight >= 2;
  const sides = isNeeded
    ? [side, ...AROUND.toSorted((a, b) => distance(a, side) - distance(b, side))]
    : mark.shape === 'dot'
      ? [side]
      : [side, { x: -side.x, y: -side.y }];
  for (let far = 0; far <= (isNeeded ? 40 : 0); far += 2) {
    for (const { x, y } of sides) {
      const isBeside = Math.abs(x) > 0.35;
      const at = {
        x: spot.x + (isBeside ? Math.sign(x) * (size + 1) : 0) + x * far,
        y: spot.y + y * (size + 1.5 + far),
      };
      const label = sheet.write({
        words: [[mark.label, mark.tone]],
        ...at,
        align: isBeside ? Number(x < 0) : 0.5,
        isLabel: true,
      });
      if (label !== null && far > 0) sheet.strokes.push({ curve: straight(spot, label), kind: 'normal' });
      if (label !== null) return label;
    }
  }
  return null;
}

function writeNotes({ mark, x, y, size }: Spot, label: Text | null, sheet: Sheet): void {
  const { note = '', lines = [], queue = 0, tone } = mark;
  if (queue > 0)
    sheet.write({ words: [[queue > 3 ? `${queue}▮` : '▮'.repeat(queue), 'sought']], x: x - size - 1, y, align: 1 });
  if (label === null) return;
  const { align } = label;
  const words: RichText = [[note, tone === 'faded' ? tone : 'quiet']];
  const outside = label.x + (1 - 2 * align) * (sheet.room.widthOf(mark.label) + 1);
  const isBeside = note === '' || (sheet.room.isGrid && sheet.write({ words, x: outside, y: label.y, align }) !== null);
  const step = align === 0.5 && label.y < y ? -2 : 2;
  const all = isBeside ? lines : [words, ...lines];
  // Above a label too, lines are read from the top.
  const isBelow = (step < 0 ? all.toReversed() : all).every((line, row) =>
    sheet.write({ words: line, x: label.x, y: label.y + step * (row + 1), align }),
  );
  if (!isBeside && !isBelow && lines.length === 0) sheet.write({ words, x: outside, y: label.y, align });
}
