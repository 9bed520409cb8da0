import fc from 'fast-check';
import { renderToString, Text } from 'ink';
import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { downsample, sparkline } from '../../session/view/sparkline.ts';
import { Canvas } from '../../tui/screen/canvas.ts';
import { bold, inverted, MUTED, PLAIN, style } from '../../tui/screen/style.ts';
import { Surface } from '../../tui/screen/surface.ts';
import { getTheme } from '../../tui/screen/theme.ts';
import { clip, pad, widthOf, wrap } from '../../tui/screen/width.ts';
import { runs } from '../support/long.ts';

const anyText = fc.oneof(
  fc.string({ maxLength: 30 }),
  fc.string({ unit: 'grapheme-ascii', maxLength: 20 }),
  fc.constantFrom(
    '北京 上海',
    'naïve café',
    'a👩‍👩‍👧b',
    'x\u0301y',
    'tab\there',
    '한국어',

    'ｆｕｌｌ',
  ),
);

/** Whether a terminal's width rules (those of string-width, which Ink cuts by) let the row into that many columns. */
function fits(row: string, columns: number): boolean {
  return renderToString(createElement(Text, { wrap: 'truncate' }, `${row}|`), { columns: columns + 1 }).endsWith('|');
}

describe('the width of a text', () => {
  it.each([
    ['plain', 5],
    ['北京', 4],
    ['e\u0301', 1],
    ['👍', 2],
    ['⣿●▸', 3],
  ])('%j takes %i columns', (text, columns) => {
    expect(widthOf(text)).toBe(columns);
  });

  it('is what is left of a text that is cut, and never more than asked for', () => {
    fc.assert(
      fc.property(anyText, fc.nat(24), (text, columns) => {
        const cut = clip(text, columns);
        expect(widthOf(cut)).toBeLessThanOrEqual(columns);
        if (widthOf(text) <= columns) expect(cut).toBe(columns === 0 ? '' : text);
        expect(widthOf(pad(text, columns))).toBe(columns);
        for (const line of wrap(text, Math.max(2, columns)))
          expect(widthOf(line)).toBeLessThanOrEqual(Math.max(2, columns));
      }),
      { numRuns: runs(200) },
    );
  });

  it('breaks lines between words', () => {
    expect(wrap('the quick brown fox', 10)).toEqual(['the quick', 'brown fox']);
    expect(wrap('incomprehensible', 6)).toEqual(['incomp', 'rehens', 'ible']);
  });
});

describe('a surface', () => {
  it('is never wider than it is, whatever is written wherever', () => {
    const writes = fc.array(fc.tuple(fc.integer({ min: -10, max: 30 }), fc.integer({ min: -2, max: 6 }), anyText), {
      maxLength: 12,
    });
    fc.assert(
      fc.property(writes, (all) => {
        const surface = new Surface({ columns: 20, rows: 4 });
        for (const [x, y, text] of all) surface.text(x, y, text, bold(style('warn')));
        for (let y = 0; y < 4; y++) {
          expect(widthOf(surface.plainRow(y))).toBe(20);
          expect(fits(surface.styledRows(getTheme('dark'))[y], 20)).toBe(true);
        }
      }),
      { numRuns: runs(150) },
    );
  });

  it('keeps both halves of a wide character together', () => {
    const surface = new Surface({ columns: 6, rows: 1 });
    surface.text(0, 0, '北京好');
    surface.put(1, 0, 'x');
    expect(surface.plainRow(0)).toBe(' x京好');
    surface.put(2, 0, 'y');
    expect(surface.plainRow(0)).toBe(' xy 好');
    surface.text(5, 0, '北');
    expect(surface.plainRow(0)).toBe(' xy   ');
  });

  it('lays one over another, cut at the edges', () => {
    const below = new Surface({ columns: 6, rows: 2 });
    below.text(0, 0, '......');
    const above = new Surface({ columns: 4, rows: 1 });
    above.text(0, 0, 'a北b');
    below.blit(above, 1, 0);
    below.blit(above, 4, 1);
    expect(below.plain()).toBe('.a北b.\n    a');
  });

  it('writes no more escape sequences than it needs', () => {
    const surface = new Surface({ columns: 6, rows: 1 });
    surface.text(0, 0, 'ab', style('bad'));
    surface.text(2, 0, 'cd', MUTED);
    expect(surface.styledRows(getTheme('dark'))[0]).toBe('\u001b[38;5;210mab\u001b[38;5;247mcd\u001b[39m');
    // Without colours these two are the same.
    expect(surface.styledRows(getTheme('none'))[0]).toBe('abcd');
  });
});

describe('a theme', () => {
  it('shows bold and reverse video without colours, and no colour', () => {
    const theme = getTheme('none');
    expect(theme.change(null, bold(style('bad')))).toBe('\u001b[1m');
    expect(theme.change(null, inverted(style('accent')))).toBe('\u001b[7m');
    expect(theme.change(null, PLAIN)).toBe('');
  });

  it('has nothing faint in large type', () => {
    expect(getTheme('dark', true).change(null, style('muted'))).toBe('\u001b[1m');
  });
});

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
});

describe('numbers as bars', () => {
  it('go from the least to the greatest', () => {
    expect(sparkline([0, 1, 2, 3, 4, 5, 6, 7], 8)).toBe('▁▂▃▄▅▆▇█');
    expect(sparkline([5, 5, 5], 3)).toBe('▄▄▄');
    expect(sparkline([1, Number.NaN, 2], 3)).toBe('▁ █');
    expect(sparkline([], 3)).toBe('');
  });

  it('are thinned to means', () => {
    expect(downsample([1, 3, 5, 7], 2)).toEqual([2, 6]);
  });
});
