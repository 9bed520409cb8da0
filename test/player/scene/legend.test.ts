import { describe, expect, it } from 'vitest';
import { buildLegend, CELLS, toneOf } from '../../../player/scene/legend.ts';
import { clipSentence, clipText, plainText } from '../../../player/wording/rich-text.ts';
import type { RichText } from '../../../sim/index.ts';
import { markWith } from '../fixtures.ts';

describe('signs and words', () => {
  const WORDS: RichText = ['abc', ['def', 'wrong'], 'g'];

  it.each([
    [7, 'abcdefg'],
    [6.9, 'abcde…'],
    [4, 'abc…'],
    [2, 'a…'],
  ])('words in %d letters are %s', (length, text) => {
    expect(plainText(clipText(WORDS, length))).toBe(text);
  });

  it.each([
    ['no node responded', 17, 'no node responded'],
    ['no node responded, but one is up', 22, 'no node responded…'],
    ['no node responded, but one is up', 23, 'no node responded, but…'],
    ['at http://eva:8000/files/map', 14, 'at http://eva…'],
  ])('the sentence "%s" in %d letters is "%s"', (text, length, clipped) => {
    expect(clipSentence(text, length)).toBe(clipped);
  });

  it('clipped words keep their tones', () => {
    expect(clipText(WORDS, 5).map(String)).toEqual(['abc,plain', 'd,wrong', ',plain', '…,quiet']);
  });

  it('a tone comes from the state, and a diamond is always sought', () => {
    const states = ['up', 'new', 'apart', 'leaving', 'paused', 'stopped', 'gone', 'stale'] as const;
    expect(states.map((state) => toneOf({ at: 0, state })).join(' ')).toBe(
      'plain plain wrong quiet wrong wrong quiet wrong',
    );
    expect([toneOf({ at: 0 }), toneOf({ at: 0, shape: 'diamond', state: 'stale' })]).toEqual(['plain', 'sought']);
  });

  it('the legend has each sign of the scene once, the unusual ones first', () => {
    const cells = (['unknown', 'coming', 'older', 'behind', 'newest', 'suspected', 'overdue'] as const).map((kind) => ({
      kind,
    }));
    const marks = [
      markWith({ word: 'peer', cells, queue: 1 }),
      markWith({ word: 'peer', waits: 0.5 }),
      markWith({ word: 'crashed', state: 'stopped' }),
      { at: 0 },
    ];
    const link = { from: 0, to: 1, kind: 'known' } as const;
    const links = [{ ...link, word: 'finger' }, { ...link, word: 'finger' }, link];
    expect(buildLegend({ form: 'matrix', marks, links })).toEqual([
      { word: 'should have expired', tone: 'wrong', cell: 'overdue' },
      { word: 'falsely suspected', tone: 'sought', cell: 'suspected' },
      { word: 'latest', tone: 'plain', cell: 'newest' },
      { word: 'one behind', tone: 'quiet', cell: 'behind' },
      { word: 'older', tone: 'quiet', cell: 'older' },
      { word: 'in flight', tone: 'quiet', cell: 'coming' },
      { word: 'empty: unknown', tone: 'faded', cell: 'unknown' },
      { word: 'crashed', node: marks[2] },
      { word: 'finger', link: 'known' },
      { word: 'peer', node: marks[1] },
      { word: 'queued request', text: '▮' },
      { word: 'waits for responses', text: '◕' },
    ]);
    expect(buildLegend({ form: 'matrix', marks: [{ at: 0, queue: 0, cells: [{ kind: 'older' }] }] })).toEqual([
      { ...CELLS.older, cell: 'older' },
    ]);
  });
});
