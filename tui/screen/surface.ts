/**
 * A rectangle of cells that pictures and panels draw on. Everything is cut at the edges, and a wide
 * character takes two cells. So no row is ever wider than the surface.
 */
import { toAscii } from './ascii.ts';
import { PLAIN, type Span, type Style } from './style.ts';
import type { Theme } from './theme.ts';
import { clip, isNarrow, printable, splitGraphemes, widthOf } from './width.ts';

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** The right half of a wide character. */
const CONTINUED = '';

export type { Span };

export class Surface {
  readonly columns: number;
  readonly rows: number;
  private readonly characters: string[];
  private readonly styles: Style[];

  constructor({ columns, rows }: Size) {
    this.columns = Math.max(0, Math.floor(columns));
    this.rows = Math.max(0, Math.floor(rows));
    this.characters = new Array<string>(this.columns * this.rows).fill(' ');
    this.styles = new Array<Style>(this.columns * this.rows).fill(PLAIN);
  }

  get size(): Size {
    return { columns: this.columns, rows: this.rows };
  }

  /**
   * Writes a text from that cell to the right, cut at `limit` columns and at the edge; returns the
   * column after it.
   */
  text(x: number, y: number, text: string, style: Style = PLAIN, limit = Infinity): number {
    const fitting = limit === Infinity ? text : clip(text, limit);
    let at = Math.floor(x);
    if (isNarrow(fitting)) {
      for (let i = 0; i < fitting.length; i++) this.place(at++, y, fitting[i], 1, style);
      return at;
    }
    for (const character of splitGraphemes(printable(fitting))) {
      const width = widthOf(character);
      if (width > 0) this.place(at, y, character, width, style);
      at += width;
    }
    return at;
  }

  /** Writes a text so that it ends before column `x`; returns the column where it begins. */
  textEndingAt(x: number, y: number, text: string, style: Style = PLAIN): number {
    const start = x - widthOf(text);
    this.text(start, y, text, style);
    return start;
  }

  /**
   * Writes pieces one after the other, cut together at `limit` columns or at the edge; returns the
   * column after them.
   */
  spans(x: number, y: number, spans: readonly Span[], limit = this.columns - x): number {
    const end = x + limit;
    let at = x;
    for (const [text, style] of spans) {
      if (text === '') continue;
      if (at >= end) {
        this.put(end - 1, y, '…', this.styleAt(end - 1, y));
        break;
      }
      at = this.text(at, y, text, style, end - at);
    }
    return at;
  }

  /** Writes one cell. */
  put(x: number, y: number, character: string, style: Style = PLAIN): void {
    this.place(Math.floor(x), y, character, widthOf(character), style);
  }

  /** The character in that cell, and '' outside. */
  at(x: number, y: number): string {
    return this.contains(x, y) ? this.characters[y * this.columns + x] : '';
  }

  styleAt(x: number, y: number): Style {
    return this.contains(x, y) ? this.styles[y * this.columns + x] : PLAIN;
  }

  /** Gives all cells of that tone another style. */
  restyle(tone: Style['tone'], style: Style): void {
    for (const [index, old] of this.styles.entries()) if (old.tone === tone) this.styles[index] = style;
  }

  /** Copies another surface onto this one, with its top left corner at that cell. */
  blit(other: Surface, x: number, y: number): void {
    for (let row = 0; row < other.rows; row++) this.copyRow(other, row, other.columns, x, y + row);
  }

  /** The same, but the blanks at the end of each row cover nothing. */
  overlay(other: Surface, x: number, y: number): void {
    for (let row = 0; row < other.rows; row++) this.copyRow(other, row, other.rowLength(row), x, y + row);
  }

  private copyRow(other: Surface, row: number, length: number, x: number, y: number): void {
    for (let column = 0; column < length; column++) {
      const from = row * other.columns + column;
      const character = other.characters[from];
      if (character === CONTINUED) continue;
      const isWide = column + 1 < other.columns && other.characters[from + 1] === CONTINUED;
      this.place(x + column, y, character, isWide ? 2 : 1, other.styles[from]);
    }
  }

  /** The row without styles. */
  plainRow(y: number): string {
    return this.characters.slice(y * this.columns, (y + 1) * this.columns).join('');
  }

  /** All rows without styles and without spaces at their ends, for tests and for people. */
  plain(): string {
    return Array.from({ length: this.rows }, (_, y) => this.plainRow(y).trimEnd()).join('\n');
  }

  /** The rows as texts for a terminal. */
  styledRows(theme: Theme): readonly string[] {
    return Array.from({ length: this.rows }, (_, y) => this.styledRow(y, theme));
  }

  private styledRow(y: number, theme: Theme): string {
    let text = '';
    let current: Style | null = null;
    const first = y * this.columns;
    const end = first + this.rowLength(y);
    for (let i = first; i < end; i++) {
      const style = this.styles[i];
      if (style !== current) text += theme.change(current, style);
      current = style;
      text += this.characters[i];
    }
    return (theme.ascii ? toAscii(text) : text) + theme.change(current, null);
  }

  /** The columns of a row, without the invisible ones at its end. */
  private rowLength(y: number): number {
    const first = y * this.columns;
    let end = first + this.columns;
    while (end > first && this.characters[end - 1] === ' ' && !this.styles[end - 1].inverse) end--;
    return end - first;
  }

  private contains(x: number, y: number): boolean {
    return x >= 0 && y >= 0 && x < this.columns && y < this.rows;
  }

  private place(x: number, y: number, character: string, width: number, style: Style): void {
    if (y < 0 || y >= this.rows || x < 0 || x + width > this.columns) {
      // Of a wide character that hangs over the edge, the half inside stays empty.
      if (width === 2 && this.contains(x, y)) this.place(x, y, ' ', 1, style);
      return;
    }
    const index = y * this.columns + x;
    this.clearHalves(index, x, width);
    this.characters[index] = character;
    this.styles[index] = style;
    if (width === 2) {
      this.characters[index + 1] = CONTINUED;
      this.styles[index + 1] = style;
    }
  }

  /** A wide character of which one half is overwritten leaves a space in the other. */
  private clearHalves(index: number, x: number, width: number): void {
    if (this.characters[index] === CONTINUED && x > 0) this.characters[index - 1] = ' ';
    const after = index + width;
    if (x + width < this.columns && this.characters[after] === CONTINUED) this.characters[after] = ' ';
  }
}
