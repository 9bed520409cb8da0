/** The indexes of a scene, as tables side by side. */
import type { Texts } from '../../player/wording/texts.ts';
import { counted } from '../../sim/base/format.ts';
import type { SceneIndex } from '../../sim/contract/scene.ts';
import { firstFitting, ruleSpans } from '../screen/spans.ts';
import { BAD, FAINT, GOOD, MUTED, PLAIN, type Span, WARN } from '../screen/style.ts';
import { type Size, Surface } from '../screen/surface.ts';
import { pad, widthOf } from '../screen/width.ts';

const MIN_COLUMNS = 24;

const STATES = {
  valid: { symbol: [' ', PLAIN], word: '' },
  sought: { symbol: ['▸', WARN], word: 'searched for' },
  stale: { symbol: ['✗', BAD], word: 'stale entry' },
  new: { symbol: ['+', GOOD], word: 'just registered' },
} as const;

function countFittingIndexes(columns: number): number {
  return Math.max(1, Math.floor(columns / MIN_COLUMNS));
}

/** Draws as many as fit, from the first on, in the order of their processes. */
export function drawIndexes(indexes: readonly SceneIndex[], texts: Texts, size: Size): Surface {
  const surface = new Surface(size);
  const shown = indexes.slice(0, countFittingIndexes(size.columns)).sort((a, b) => a.process - b.process);
  const columns = Math.floor(size.columns / shown.length);
  for (const [place, index] of shown.entries())
    for (const [row, spans] of tableRows(index, texts.name(index.process), { columns, rows: size.rows }).entries())
      surface.spans(place * columns, row, spans, columns);
  return surface;
}

function tableRows({ rows: entries, size: count }: SceneIndex, name: string, { columns, rows }: Size) {
  const title: Span = [`Index of ${name}`, PLAIN];
  const heading = firstFitting([[title, [` ${counted(count, 'entry', 'entries')}`, MUTED]], [title]], columns - 2);
  const widest = (key: 'file' | 'node') => Math.max(4, ...entries.map((entry) => widthOf(entry[key])));
  const fileColumns = Math.max(4, Math.min(widest('file') + 1, columns - 4 - Math.min(12, widest('node'))));
  const head: (readonly Span[])[] = [ruleSpans(heading, columns)];
  if (rows > 6) head.push([[`   ${pad('file', fileColumns)} node`, FAINT]]);
  const room = rows - head.length;
  const shown = entries.slice(0, count > room && room > 1 ? room - 1 : room);
  const body = shown.map(({ file, node, state }): readonly Span[] => {
    const [glyph, style] = STATES[state].symbol;
    return [
      [` ${glyph} ${pad(file, fileColumns)} `, style],
      [node, state === 'valid' ? MUTED : style],
    ];
  });
  return [...head, ...body, [[`   ${describeRest(count, shown.length)}`, FAINT]] as const];
}

function describeRest(count: number, shown: number): string {
  if (count === 0) return 'empty';
  return count > shown ? `${count - shown} more` : '';
}

/** The symbols that the tables use, with their meanings. */
export function indexLegend(indexes: readonly SceneIndex[]): readonly (readonly [Span, string])[] {
  const used = new Set(indexes.flatMap(({ rows }) => rows.map(({ state }) => STATES[state])));
  return [...used].flatMap(({ symbol, word }) => (word === '' ? [] : [[symbol, word] as const]));
}
