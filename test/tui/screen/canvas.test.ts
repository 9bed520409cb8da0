import { describe, expect, it } from 'vitest';
import { Canvas } from '../../../tui/screen/canvas.ts';
import { ACCENT, BAD, PLAIN, style } from '../../../tui/screen/style.ts';
import { Surface } from '../../../tui/screen/surface.ts';

describe('dots', () => {
  it('make lines', () => {
    const canvas = new Canvas(4, 2);
    canvas.line(0, 0, 7, 7, PLAIN);
    const surface = new Surface({ columns: 4, rows: 2 });
    canvas.drawOn(surface);
    expect(surface.plain()).toBe('⠑⢄\n  ⠑⢄');
  });

  it('outside are not drawn', () => {
    const canvas = new Canvas(2, 1);
    for (const at of [-1, 100, Number.NaN]) canvas.dot(at, at, PLAIN);
    const surface = new Surface({ columns: 2, rows: 1 });
    canvas.drawOn(surface);
    expect(surface.plain()).toBe('');
  });

  it('of one cell take the look of the highest rank', () => {
    const canvas = new Canvas(1, 1);
    canvas.dot(0, 0, style('bad'), 2);
    canvas.dot(1, 1, style('good'), 1);
    const surface = new Surface({ columns: 1, rows: 1 });
    canvas.drawOn(surface);
    expect(surface.styleAt(0, 0)).toBe(style('bad'));
  });

  const surface = () => new Surface({ columns: 4, rows: 2 });

  it('of the same rank take the later look, and none is drawn beyond the edge', () => {
    const [canvas, cells] = [new Canvas(2, 2), surface()];
    canvas.dot(0, 0, BAD);
    canvas.dot(1, 3, ACCENT);
    canvas.dot(4, 0, BAD);
    canvas.line(2, 4, 2, 4, BAD);
    canvas.drawOn(cells);
    expect(cells.plain()).toBe('⢁\n ⠁');
    expect(cells.styleAt(0, 0)).toEqual(ACCENT);
  });
});
