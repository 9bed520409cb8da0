/** Paints the cells of a grid: `[2:x=1]` is committed, `(2:x=1)` is not, and `┃` is the commit mark. */

import type { PlacedGridCell, SceneLayout } from '../../player/coordinates/scene-layout.ts';
import type { SceneGridCell } from '../../sim/index.ts';
import { ACCENT, BAD, bold, FAINT, inverted, MUTED, STRONG, type Style } from '../screen/style.ts';
import type { Surface } from '../screen/surface.ts';
import { pad } from '../screen/width.ts';
import { groupStyle } from './glyphs.ts';

const STATE_SIGNS = { followed: '', right: '✓', wrong: '✗', lost: '†' };

export function paintGrid({ gridCells, commitMarks }: SceneLayout, surface: Surface): void {
  for (const placed of gridCells) {
    const { left, right, top, cell, hasBrackets } = placed;
    const row = Math.floor(top / 2);
    const [open, close] = chooseBrackets(placed);
    if (cell === null) surface.put(hasBrackets ? Math.floor((left + right) / 2) : left, row, '·', FAINT);
    else surface.text(left, row, open + pad(cellText(cell), right - left - 2 * open.length) + close, cellStyle(placed));
  }
  for (const { left, top } of commitMarks) surface.put(left, Math.floor(top / 2), '┃', STRONG);
}

function chooseBrackets({ cell, isCommitted, hasBrackets }: PlacedGridCell): readonly [open: string, close: string] {
  if (!hasBrackets) return ['', ''];
  if (cell?.state === 'followed') return ['»', '«'];
  return isCommitted === false ? ['(', ')'] : ['[', ']'];
}

function cellText({ group, text, state }: SceneGridCell): string {
  return [group ?? '', text].filter((part) => part !== '').join(':') + (state === undefined ? '' : STATE_SIGNS[state]);
}

function cellStyle({ cell, isCommitted, hasBrackets }: PlacedGridCell): Style {
  if (cell?.state === 'lost') return MUTED;
  if (cell?.state === 'followed' && !hasBrackets) return inverted(ACCENT);
  const colour = cell?.state === 'wrong' ? BAD : groupStyle(cell?.group);
  const style = cell?.state === undefined ? colour : bold(colour);
  return isCommitted ? inverted(style) : style;
}
