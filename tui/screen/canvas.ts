/**
 * Braille graphics: each cell has 2 × 4 dots, so that lines and circles come out fine. Dots of one
 * cell share its colour; the dot that was set last with the highest rank gives it.
 */
import type { Style } from './style.ts';
import type { Surface } from './surface.ts';

const DOTS_X = 2;
const DOTS_Y = 4;
/** Bits of the dots in a Braille character, by row and column (Unicode, block 2800). */
const BITS: readonly (readonly [number, number])[] = [
  [0x01, 0x08],
  [0x02, 0x10],
  [0x04, 0x20],
  [0x40, 0x80],
];

export class Canvas {
  /** In dots. */
  readonly width: number;
  readonly height: number;
  private readonly columns: number;
  private readonly rows: number;
  private readonly bits: Uint8Array;
  private readonly ranks: Int16Array;
  private readonly styles: (Style | null)[];

  /** @param columns @param rows in cells. */
  constructor(columns: number, rows: number) {
    this.columns = Math.max(0, Math.floor(columns));
    this.rows = Math.max(0, Math.floor(rows));
    this.width = this.columns * DOTS_X;
    this.height = this.rows * DOTS_Y;
    this.bits = new Uint8Array(this.columns * this.rows);
    this.ranks = new Int16Array(this.columns * this.rows).fill(-1);
    this.styles = new Array<Style | null>(this.columns * this.rows).fill(null);
  }

  /**
   * Sets a dot; outside nothing happens.
   * @param rank what gives its cell the colour when several share it.
   */
  dot(x: number, y: number, style: Style, rank = 0): void {
    const column = Math.floor(x);
    const row = Math.floor(y);
    // In this form, NaN is outside too.
    if (!(column >= 0 && row >= 0 && column < this.width && row < this.height)) return;
    const cell = (row >> 2) * this.columns + (column >> 1);
    this.bits[cell] |= BITS[row & 3][column & 1];
    if (rank >= this.ranks[cell]) {
      this.ranks[cell] = rank;
      this.styles[cell] = style;
    }
  }

  /** A straight line. @param every the distance between dots: 1 is solid, 3 is dotted. */
  line(x0: number, y0: number, x1: number, y1: number, style: Style, rank = 0, every = 1): void {
    const steps = Math.max(1, Math.ceil(Math.max(Math.abs(x1 - x0), Math.abs(y1 - y0))));
    for (let i = 0; i <= steps; i += every) {
      this.dot(x0 + ((x1 - x0) * i) / steps, y0 + ((y1 - y0) * i) / steps, style, rank);
    }
  }

  /** Puts the cells that have dots on a surface; the others leave what is there. */
  drawOn(surface: Surface): void {
    for (let row = 0; row < this.rows; row++) {
      for (let column = 0; column < this.columns; column++) {
        const cell = row * this.columns + column;
        const style = this.styles[cell];
        if (style !== null) surface.put(column, row, String.fromCharCode(0x2800 + this.bits[cell]), style);
      }
    }
  }
}
