/** Places what a node says besides its label: its queue, its note, and further lines. */
import type { RichText, SceneTone } from '../../sim/index.ts';
import type { ShownNode } from '../scene/shown-scene.ts';
import type { PlacedNode, PlacedText, SceneLayout, Viewport } from './scene-layout.ts';

/** Rows of text that begin at a label, and lead away from its node. */
interface Stack {
  readonly label: PlacedText;
  readonly isAbove: boolean;
}

export function writeNotes(placed: PlacedNode, label: PlacedText | null, layout: SceneLayout): void {
  writeQueue(placed, layout);
  if (label === null) return;
  const { isTerminal } = layout.viewport;
  const note = chooseNote(placed.node, layout.viewport);
  const words: RichText = [[note, chooseNoteTone(placed.node)]];
  const lines = listLines(placed.node);
  const isCentred = label.align === 0.5;
  const prefersBeside = isCentred ? layout.isTight : isTerminal;
  const isNoteDone = note === '' || (prefersBeside && writeBeside(words, label, layout));
  const rows = isNoteDone ? lines : [words, ...lines];
  const stack = { label, isAbove: isCentred && label.y < placed.y };
  if (lines.length > 0 && !isTerminal) {
    writeLongestForm(rows, lines.length, stack, layout);
    return;
  }
  const hasWritten = writeWhileFitting(rows, stack, layout);
  if (!isNoteDone && !hasWritten && lines.length === 0) writeBeside(words, label, layout);
}

function writeQueue({ node: { queue = 0 }, x, y, size }: PlacedNode, layout: SceneLayout): void {
  if (queue > 0)
    layout.write({ words: [[queue > 3 ? `${queue}▮` : '▮'.repeat(queue), 'sought']], x: x - size - 1, y, align: 1 });
}

function chooseNote({ status = '', note = '', label }: ShownNode, { isTerminal }: Viewport): string {
  if (status !== '') return status;
  // A database that is named after its duty would read "standby standby". A terminal draws it as a box.
  return note === label && !isTerminal ? '' : note;
}

function chooseNoteTone({ tone, state }: ShownNode): SceneTone {
  if (tone === 'faded') return tone;
  return state === 'paused' ? 'sought' : 'quiet';
}

/** A status takes the place of the note, which then becomes the first line. */
function listLines({ status = '', note = '', lines = [] }: ShownNode): readonly RichText[] {
  return status !== '' && note !== '' ? [[[note, 'quiet']], ...lines] : lines;
}

function placeBeside(words: RichText, label: PlacedText, layout: SceneLayout): PlacedText {
  const { left, right } = layout.boxOf(label);
  return label.align === 1
    ? { words, x: left - 1, y: label.y, align: 1 }
    : { words, x: right + 1, y: label.y, align: 0 };
}

/** @returns whether there was room. */
function writeBeside(words: RichText, label: PlacedText, layout: SceneLayout): boolean {
  const text = placeBeside(words, label, layout);
  // At the edge of the picture, it would be pushed against the label.
  const { left, right } = layout.boxOf(text);
  return left >= 0 && right <= layout.viewport.width && layout.write(text) !== null;
}

/** The row next to the label comes first. Above a label too, rows are read from the top. */
function placeRows(rows: readonly RichText[], { label, isAbove }: Stack): readonly PlacedText[] {
  const step = isAbove ? -2 : 2;
  const outwards = isAbove ? rows.toReversed() : rows;
  return outwards.map((words, row) => ({ words, x: label.x, y: label.y + step * (row + 1), align: label.align }));
}

/** Stops at the first row that has no room. @returns whether any row was written. */
function writeWhileFitting(rows: readonly RichText[], stack: Stack, layout: SceneLayout): boolean {
  // At the top of the picture, the last rows are left out.
  const inPicture = stack.isAbove ? rows.slice(0, Math.max(0, (stack.label.y - 1) / 2)) : rows;
  let hasWritten = false;
  for (const text of placeRows(inPicture, stack)) {
    if (layout.write(text) === null) break;
    hasWritten = true;
  }
  return hasWritten;
}

/** If not even the shortest form fits, the entries are only counted beside the label. */
function writeLongestForm(rows: readonly RichText[], entries: number, stack: Stack, layout: SceneLayout): void {
  const fits = (form: readonly RichText[]) => placeRows(form, stack).every((text) => layout.fit(text) !== null);
  const form = listShorterForms(rows, entries).find(fits);
  if (form === undefined) layout.write(placeBeside([[`+${entries}`, 'quiet']], stack.label, layout));
  else for (const text of placeRows(form, stack)) layout.write(text);
}

/**
 * The lines in ever fewer rows. The last row names or else counts those without a row, so that no
 * file or area vanishes in silence.
 * @param entries how many of the lines are entries. A note comes before these.
 */
function listShorterForms(lines: readonly RichText[], entries: number): readonly (readonly RichText[])[] {
  const forms = [lines];
  for (let rows = lines.length - 1; rows > 0; rows--) {
    const [kept, rest] = [lines.slice(0, rows - 1), lines.slice(rows - 1)];
    const count = (omitted: number): RichText => [[` +${Math.min(entries, omitted)}`, 'quiet']];
    if (rest.length === 2) forms.push([...kept, [...rest[0], [', ', 'quiet'], ...rest[1]]]);
    forms.push([...kept, [...rest[0], ...count(rest.length - 1)]], [...kept, count(rest.length)]);
  }
  return forms;
}
