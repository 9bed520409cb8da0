import * as fc from 'fast-check';
import stringWidth from 'string-width';
import { describe, expect, it } from 'vitest';
import { clip, clipAmong, clipStart, isNarrow, pad, widthOf, wrap, wrapWithin } from '../../../tui/screen/width.ts';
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

  it('is what is left of a text that is cut, and never more than asked for', async () => {
    await fc.assert(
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

describe('a text', () => {
  it('is cut at either end', () => {
    expect([0, 1, 3, 4].map((columns) => clip('abcd', columns))).toEqual(['', '…', 'ab…', 'abcd']);
    expect([1, 3, 4].map((columns) => clipStart('abcd', columns))).toEqual(['…', '…cd', 'abcd']);
    expect([pad('ab', 3), pad('ab', 3, 'right'), pad('abcd', 3)]).toEqual(['ab ', ' ab', 'ab…']);
  });

  it('is broken inside a long word', () => {
    expect([0, 1, 2].map((columns) => wrap('abc', columns))).toEqual([[], ['a', 'b', 'c'], ['ab', 'c']]);
  });
});

it.each([
  [3, ['one two', 'three a', 'four']],
  [2, ['one two', 'three…']],
  [0, []],
])('a text within %i rows shows that it goes on', (rows, lines) => {
  expect(wrapWithin('one two three a four', 7, rows)).toEqual(lines);
});

it('each character that counts as narrow has one column for Ink', () => {
  const narrow = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code)).filter(isNarrow);
  expect(new Set(narrow.map((character) => stringWidth(character)))).toEqual(new Set([1]));
});

it.each([
  ['at the start', ['01-lecture-slides.pdf', '02-lecture-slides.pdf'], ['01-lecture-…', '02-lecture-…']],
  ['at the end', ['lecture-slides-01.pdf', 'lecture-slides-02.pdf'], ['…ides-01.pdf', '…ides-02.pdf']],
  ['in the middle', ['lecture-slides-1-handout.pdf', 'lecture-slides-2-handout.pdf'], ['…des-1-hand…', '…des-2-hand…']],
  [
    'after the whole of another name',
    ['lecture-slides.pdf', 'lecture-slides.pdf.bak'],
    ['…-slides.pdf', '…des.pdf.bak'],
  ],
])('a shortened name keeps the part that differs: %s', (_, names, expected) => {
  expect(names.map((name) => clipAmong(name, names, 12))).toEqual(expected);
});
