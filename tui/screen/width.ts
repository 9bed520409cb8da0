/** How many columns a text takes in a terminal, by the same rules that Ink uses. */
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { escapeLine } from '../../sim/base/escape.ts';

/** ASCII, lines, blocks, braille and the common symbols: the usual case, with one column for each character. */
const NARROW = /^[\x20-\x7e·×…←→▸▾●✓✗\u2500-\u259f\u2800-\u28ff]*$/;

export const isNarrow = (text: string) => NARROW.test(text);

/** Of single characters. Pictures ask for the same few again and again. */
const widths = new Map<string, number>();

export function widthOf(text: string): number {
  if (isNarrow(text)) return text.length;
  return widths.get(text) ?? splitGraphemes(text).reduce((sum, character) => sum + widthOfOne(character), 0);
}

function widthOfOne(character: string): number {
  return widths.getOrInsertComputed(character, stringWidth);
}

const segmenter = new Intl.Segmenter();

/** ASCII, arrows, lines, blocks and braille: none of these joins with the next one. */
const SEPARATE = /^[\x20-\x7e·×–…‖Δ»•\u2190-\u28ff]*$/;

/** The characters as a reader sees them: a letter with its accents is one. */
export function splitGraphemes(text: string): readonly string[] {
  return SEPARATE.test(text) ? text.split('') : Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** Names and messages come from files: their control characters are written out. */
export function printable(text: string): string {
  return isNarrow(text) ? text : escapeLine(text);
}

/** Cut to that many columns, with `…` at the end if anything was cut. */
export function clip(text: string, columns: number): string {
  if (columns <= 0) return '';
  if (widthOf(text) <= columns) return text;
  return `${takeColumns(splitGraphemes(text), columns - 1)}…`;
}

/** The same, but the end stays: `…node-12`. */
export function clipStart(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  const reversed = takeColumns(splitGraphemes(text).toReversed(), columns - 1);
  return `…${splitGraphemes(reversed).toReversed().join('')}`;
}

/** The same, but the part stays in which the name differs from the most similar of the others: `…week-01.pdf`. */
export function clipAmong(name: string, others: readonly string[], columns: number): string {
  if (widthOf(name) <= columns) return name;
  const characters = splitGraphemes(name);
  // Both names end in an empty string, so they also differ where one is the beginning of the other.
  const own = [...characters, ''];
  const measureShared = (other: string) => [...splitGraphemes(other), ''].findIndex((each, at) => each !== own[at]);
  const shared = others.reduce((most, other) => Math.max(most, measureShared(other)), 0);
  if (widthOf(characters.slice(0, shared + 1).join('')) < columns || columns < MIN_FOR_BOTH_CUTS)
    return clip(name, columns);
  const rest = characters.slice(Math.max(1, shared - ((columns - 3) >> 1))).join('');
  return widthOf(rest) < columns ? clipStart(name, columns) : clip(`…${rest}`, columns);
}

/** A character between two `…`. */
const MIN_FOR_BOTH_CUTS = 3;

function takeColumns(characters: readonly string[], columns: number): string {
  let kept = '';
  let width = 0;
  for (const character of characters) {
    width += widthOf(character);
    if (width > columns) break;
    kept += character;
  }
  return kept;
}

/** Filled up with spaces to that many columns, or cut to them. */
export function pad(text: string, columns: number, align: 'left' | 'right' = 'left'): string {
  const cut = clip(text, columns);
  const space = ' '.repeat(Math.max(0, columns - widthOf(cut)));
  return align === 'left' ? cut + space : space + cut;
}

/** Wrapping is slow, and each frame has nearly the same texts as the one before. */
const wrapped = new Map<string, readonly string[]>();
const MAX_WRAPPED = 500;

/** Broken between words into lines of at most that many columns. */
export function wrap(text: string, columns: number): readonly string[] {
  if (columns <= 0) return [];
  const key = `${columns} ${text}`;
  if (wrapped.size > MAX_WRAPPED) wrapped.clear();
  return wrapped.getOrInsertComputed(key, () => wrapAnsi(text, columns, { hard: true }).split('\n'));
}

/** As many of its first sentences as fit into that many rows, which may be none. */
export function wrapSentences(text: string, columns: number, rows: number) {
  const ends = [...text.matchAll(/(?<!\b(?:e\.g|i\.e|al|vs))[.?!]["')]?(?= +[^a-z ])|$/g)];
  const forms = ends.map(({ index, 0: mark }) => wrap(text.slice(0, index + mark.length), columns));
  const lines = forms.findLast(({ length }) => length <= rows) ?? [];
  return { lines, isWhole: lines === forms.at(-1) };
}

/** Wrapped into at most that many rows. If the text goes on, the last row ends with `…`. */
export function wrapWithin(text: string, columns: number, rows: number): readonly string[] {
  const lines = wrap(text, columns);
  if (lines.length <= rows) return lines;
  if (rows < 1) return [];
  const [last] = widthOf(lines[rows - 1]) < columns ? [lines[rows - 1]] : wrap(lines[rows - 1], columns - 1);
  return [...lines.slice(0, rows - 1), `${last ?? ''}…`];
}
