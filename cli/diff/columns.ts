/** Two runs in two columns. */

import wrapAnsi from 'wrap-ansi';
import { escapeText } from '../../sim/base/escape.ts';
import { formatFlow } from '../../sim/base/flow-style.ts';
import { counted } from '../../sim/base/format.ts';
import type { Difference } from '../../sim/tools/compare/differences.ts';
import type { Shell } from '../shell/shell.ts';
import { type Layout, layoutFor, pad } from '../text/layout.ts';

export function columnLayout(shell: Shell, color: boolean): Layout {
  return layoutFor(shell, color, shell.out.isTerminal ? Math.max(60, shell.out.columns) : 100);
}

/** Puts the lines of both sides next to each other. */
export function pairs(left: readonly string[], right: readonly string[], width: number): readonly string[] {
  const rows = Math.max(left.length, right.length);
  return Array.from({ length: rows }, (_, i) =>
    sideBySide(left[i] ?? '(nothing)', right[i] ?? '(nothing)', width),
  ).flat();
}

/** Two texts in two columns, with a mark between them where they differ. */
export function sideBySide(left: string, right: string, width: number): readonly string[] {
  const half = Math.floor((width - 5) / 2);
  const lefts = wrapHard(left, half);
  const rights = wrapHard(right, half);
  const mark = left === right ? ' ' : '|';
  return Array.from({ length: Math.max(lefts.length, rights.length) }, (_, i) => {
    return `  ${pad(lefts[i] ?? '', half, 'left')} ${mark} ${rights[i] ?? ''}`.trimEnd();
  });
}

/** Wrapped at spaces; a word that is too long is broken. */
function wrapHard(text: string, width: number): readonly string[] {
  return wrapAnsi(escapeText(text), width, { hard: true }).split('\n');
}

const MAX_DIFFERENCES = 12;
const LEAF_CHARACTERS = 200;

/** The parts in which two values differ. */
export function leafLines(differences: readonly Difference[], width: number): readonly string[] {
  const rest = differences.length - MAX_DIFFERENCES;
  return [
    ...differences.slice(0, MAX_DIFFERENCES).flatMap(({ path, left, right }) => {
      const name = path === '' ? '' : `${path}: `;
      return sideBySide(`${name}${leafText(left)}`, `${name}${leafText(right)}`, width);
    }),
    ...(rest > 0 ? [`  and ${counted(rest, 'other difference')}`] : []),
  ];
}

function leafText(value: unknown): string {
  if (value === undefined) return '(nothing)';
  const text = formatFlow(value);
  return text.length <= LEAF_CHARACTERS ? text : `${text.slice(0, LEAF_CHARACTERS)}…`;
}
