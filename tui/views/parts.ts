import { ACCENT, FAINT, MUTED } from '../screen/style.ts';
import { type Size, type Span, Surface } from '../screen/surface.ts';
import { widthOf } from '../screen/width.ts';

export type Line = readonly Span[];

export function heading(text: string, note = ''): Line {
  return [
    [text, ACCENT],
    [note === '' ? '' : `  ${note}`, MUTED],
  ];
}

/** Lines from the top; what does not fit is counted in the last row, beside its line or, where that is too long, in its place. */
export function block(lines: readonly Line[], size: Size): Surface {
  const surface = new Surface(size);
  const { columns, rows } = surface;
  const hidden = Math.max(0, lines.length - rows);
  const last = lines[rows - 1];
  const isReplaced = hidden > 0 && last !== undefined && lengthOf(last) + widthOf(moreText(hidden)) > columns;
  lines.slice(0, isReplaced ? rows - 1 : rows).forEach((line, y) => {
    surface.spans(0, y, line, columns);
    if (lengthOf(line) > columns) surface.put(columns - 1, y, '…', FAINT);
  });
  if (rows > 0) moreAt(surface, rows - 1, isReplaced ? hidden + 1 : hidden);
  return surface;
}

function moreText(count: number): string {
  return ` +${count} more`;
}

/** "+3 more" at the end of a row. */
export function moreAt(surface: Surface, y: number, count: number): void {
  const text = moreText(count);
  if (count > 0 && widthOf(text) < surface.columns) surface.textEndingAt(surface.columns, y, text, MUTED);
}

export function lengthOf(line: Line): number {
  return line.reduce((sum, [text]) => sum + widthOf(text), 0);
}

export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
