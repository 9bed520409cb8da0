/** Plain text in columns. Widths count the cells of a terminal, where a Chinese letter takes two. */

import { stripVTControlCharacters } from 'node:util';
import { maxOf } from '../../sim/base/collections.ts';
import type { Shell, Sink } from '../shell/shell.ts';
import { type Palette, paletteFor } from '../shell/terminal.ts';
import { stringWidth } from './string-width.cjs';

export interface Layout {
  readonly palette: Palette;
  readonly width: number;
}

/** The layout of a report. */
export interface ReportLayout extends Layout {
  /** Whether to print all tables. */
  readonly details: boolean;
  /** Whether each name in them is followed by what it means. */
  readonly definitions: boolean;
}

/** For standard output. @param color false for `--no-color`. */
export function layoutFor({ out, env }: Shell, color: boolean, width = widthFor(out)): Layout {
  return { palette: paletteFor(out, color, env), width };
}

/** The width of a report: that of the terminal, unless lines would be hard to read. */
export function widthFor({ isTerminal, columns }: Sink): number {
  return isTerminal ? Math.max(60, Math.min(columns, 120)) : 80;
}

/** Latin and Greek letters, punctuation, arrows, mathematics, lines and blocks: each takes one cell. */
const NARROW = /^[ -~\xa0-\xac\xae-\u02ff\u0370-\u03ff\u2010-\u2027\u2190-\u22ff\u2500-\u25fc✓✗]*$/;

export function widthOf(text: string): number {
  const plain = stripVTControlCharacters(text);
  return NARROW.test(plain) ? plain.length : stringWidth(plain);
}

/** Breaks a text at spaces into lines of at most that width. A longer word has its own line. */
export function wrapText(text: string, width: number): readonly string[] {
  return fillLines(text.match(/\S+/g) ?? [], ' ', width);
}

/** Joins as many words as fit into each line. */
export function fillLines(words: readonly string[], gap: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of words) {
    if (line === '') line = word;
    else if (widthOf(line) + gap.length + widthOf(word) <= width) line += gap + word;
    else {
      lines.push(line);
      line = word;
    }
  }
  return line === '' ? lines : [...lines, line];
}

/** A paragraph with each line indented. */
export function paragraph(text: string, indent: number, width: number): readonly string[] {
  return wrapText(text, Math.max(20, width - indent)).map((line) => ' '.repeat(indent) + line);
}

/** A paragraph that begins with a prefix; its other lines are indented to the text. */
export function hangingIndent(prefix: string, text: string, indent: number, width: number): readonly string[] {
  const inner = indent + widthOf(prefix);
  const [first = '', ...rest] = wrapText(text, Math.max(20, width - inner));
  return [`${' '.repeat(indent)}${prefix}${first}`, ...rest.map((line) => ' '.repeat(inner) + line)];
}

/** The definition of a name, if `--definitions` is set. */
export function definitionLines(name: string, description: string, layout: ReportLayout): readonly string[] {
  if (!layout.definitions || description === '') return [];
  return hangingIndent(`${name}: `, description, 4, layout.width).map(layout.palette.dim);
}

export type Align = 'left' | 'right';

const GAP = 2;

/**
 * Rows in columns, each as wide as its widest cell. If a row does not fit, its first cell gets its
 * own line. Lines have no spaces at the end.
 */
export function table(
  rows: readonly (readonly string[])[],
  aligns: readonly Align[],
  indent: number,
  width: number,
): readonly string[] {
  const widths = aligns.map((_, column) => Math.max(0, maxOf(rows.map((row) => widthOf(row[column] ?? '')))));
  const others = widths.slice(1).reduce((sum, each) => sum + GAP + each, 0);
  const available = width - indent - others;
  // The first column gets the space that the others leave.
  const first = Math.min(widths[0], Math.max(available, 0));
  return rows.flatMap((row) => {
    const cells = row.slice(1).map((cell, index) => pad(cell, widths[index + 1], aligns[index + 1]));
    const tail = cells.map((cell) => ' '.repeat(GAP) + cell).join('');
    const head = ' '.repeat(indent);
    if (widthOf(row[0]) <= first) return [`${head}${pad(row[0], first, aligns[0])}${tail}`.trimEnd()];
    const below = `${head}${' '.repeat(first)}${tail}`.trimEnd();
    return [`${head}${row[0]}`, ...(below === '' ? [] : [below])];
  });
}

export function pad(text: string, width: number, align: Align): string {
  const space = ' '.repeat(Math.max(0, width - widthOf(text)));
  return align === 'left' ? text + space : space + text;
}
