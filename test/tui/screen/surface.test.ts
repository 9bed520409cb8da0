import * as fc from 'fast-check';
import { renderToString, Text } from 'ink';
import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { ACCENT, BAD, bold, inverted, MUTED, PLAIN, style } from '../../../tui/screen/style.ts';
import { Surface } from '../../../tui/screen/surface.ts';
import { getTheme } from '../../../tui/screen/theme.ts';
import { widthOf } from '../../../tui/screen/width.ts';
import { runs } from '../../support/long.ts';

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

describe('a surface', () => {
  it('is never wider than it is, whatever is written wherever', async () => {
    const writes = fc.array(fc.tuple(fc.integer({ min: -10, max: 30 }), fc.integer({ min: -2, max: 6 }), anyText), {
      maxLength: 12,
    });
    await fc.assert(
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

  const surface = () => new Surface({ columns: 4, rows: 2 });

  it('has nothing outside', () => {
    const cells = surface();
    for (const y of [0, 1]) cells.text(0, y, 'abcd', BAD);
    const outside = [
      [-1, 1],
      [4, 0],
      [0, -1],
      [0, 2],
    ];
    expect(outside.map(([x, y]) => [cells.at(x, y), cells.styleAt(x, y)])).toEqual(Array(4).fill(['', PLAIN]));
    expect(cells.at(0, 0)).toBe('a');
    expect(cells.at(3, 1)).toBe('d');
    expect(cells.styleAt(0, 0)).toEqual(BAD);
    expect(cells.styleAt(3, 1)).toEqual(BAD);
  });

  it('says where a text ends or begins', () => {
    const cells = surface();
    expect(cells.text(1, 0, 'ab')).toBe(3);
    expect(cells.textEndingAt(4, 1, 'xy')).toBe(2);
    expect(cells.spans(0, 1, [['q', BAD]])).toBe(1);
    expect(cells.plain()).toBe(' ab\nq xy');
  });

  it('shows that more would follow, but not for an empty piece', () => {
    const cells = surface();
    cells.spans(1, 0, [
      ['abc', BAD],
      ['d', ACCENT],
    ]);
    cells.spans(1, 1, [
      ['abc', BAD],
      ['', ACCENT],
    ]);
    expect(cells.plain()).toBe(' ab…\n abc');
    expect(cells.styleAt(3, 0)).toEqual(BAD);
  });

  it('leaves no half of a wide character', () => {
    const [cells, other] = [surface(), surface()];
    cells.text(0, 0, '世界', BAD);
    cells.put(1, 0, '文', ACCENT);
    cells.text(0, 1, 'abcd');
    cells.put(3, 1, '世');
    other.blit(cells, 0, 0);
    other.put(1, 0, 'x');
    expect(cells.plain()).toBe(' 文\nabc');
    expect(cells.styleAt(2, 0)).toEqual(ACCENT);
    expect(other.plainRow(0)).toBe(' x  ');
  });

  it('gives a mark without a width no cell', () => {
    const cells = surface();
    cells.text(0, 0, 'ab');
    cells.text(0, 0, '\u0301');
    expect(cells.plainRow(0)).toBe('ab  ');
  });

  it('keeps blanks at the end of a row only where they are seen', () => {
    const cells = surface();
    cells.text(0, 0, 'a ', inverted(PLAIN));
    expect(cells.styledRows(getTheme('none'))).toEqual(['\u001b[7ma \u001b[27m', '']);
  });
});
