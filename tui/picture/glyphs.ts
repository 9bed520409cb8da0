/** How the terminal shows the signs and tones of a scene. Without colours, the glyphs tell the same. */
import { CELLS, type Sign, toneOf } from '../../session/picture/legend.ts';
import type { RichText, SceneNode } from '../../sim/index.ts';
import { ACCENT, BAD, FAINT, GOOD, MUTED, PLAIN, type Span, WARN } from '../screen/style.ts';

export const LOOKS = {
  plain: PLAIN,
  quiet: MUTED,
  faded: FAINT,
  followed: ACCENT,
  sought: WARN,
  right: GOOD,
  wrong: BAD,
};
export const CELL_GLYPHS = {
  unknown: ' ',
  older: '·',
  behind: '▪',
  newest: '■',
  coming: '○',
  overdue: '!',
  suspected: '?',
};
const SHAPES = { dot: '●', hub: '◉', square: '■', diamond: '◆' };
const STATES = { new: '◌', apart: '○', leaving: '◍', paused: '◐', stopped: '✕', gone: '∘', stale: '✗' };

export function glyphOf({ shape = 'dot', state = 'up' }: SceneNode): string {
  return state === 'up' ? SHAPES[shape] : STATES[state];
}

export function spansOf(words: RichText): readonly Span[] {
  return words.map((each) => (typeof each === 'string' ? [each, PLAIN] : [each[0], LOOKS[each[1]]]));
}

export function spanOf(sign: Sign): Span {
  if ('mark' in sign) return [glyphOf(sign.mark), LOOKS[toneOf(sign.mark)]];
  if ('cell' in sign) return [CELL_GLYPHS[sign.cell], LOOKS[CELLS[sign.cell].tone]];
  return 'link' in sign ? (sign.link === 'wrong' ? ['┄', BAD] : ['┈', MUTED]) : [sign.text, WARN];
}
