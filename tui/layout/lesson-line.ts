/** Breaks a line of a lesson into rows, with the styles of its markup. */
import { parseMarkup, type Segment, segmentText } from '../../player/lesson/markup.ts';
import type { LessonLine } from '../../player/lesson/text-lines.ts';
import { type Line, styled, wrapSpans } from '../screen/spans.ts';
import { ACCENT, BAD, bold, GOOD, INFO, MUTED, PLAIN, type Span, type Style, WARN } from '../screen/style.ts';
import { printable, widthOf } from '../screen/width.ts';

const STYLES: Readonly<Record<LessonLine['tone'], Style>> = {
  plain: PLAIN,
  dim: MUTED,
  heading: bold(ACCENT),
  warning: bold(WARN),
  good: GOOD,
  bad: BAD,
};

/** With less room beside its prefix, a text begins in the next row. */
const MIN_COLUMNS = 16;

/** A text keeps its line breaks, and each of its lines its indentation. */
export function wrapLessonLine(line: LessonLine, columns: number): readonly Line[] {
  const { prefix = '', title = '' } = line;
  return line.text.split('\n').flatMap((text, row) => {
    const indent = ' '.repeat(Math.min(text.search(/[^ ]|$/), Math.max(0, columns - MIN_COLUMNS)));
    const before = row === 0 ? prefix : ' '.repeat(widthOf(prefix));
    return wrapLine(
      { ...line, title: row === 0 ? title : '', prefix: before + indent, text: text.trimStart() },
      columns,
    );
  });
}

function wrapLine(line: LessonLine, columns: number): readonly Line[] {
  const { tone, title, prefix = '', isCode = false } = line;
  const style = STYLES[tone];
  const text = printable(line.text).normalize();
  const room = columns - widthOf(prefix);
  if (widthOf(prefix) > 3 && room < Math.min(MIN_COLUMNS, widthOf(text)))
    return [[styled(prefix.trimEnd(), style)], ...wrapLine({ ...line, prefix: '   ' }, columns)];
  const segments = isCode ? [{ kind: 'plain', text } as const] : parseMarkup(text);
  const spans = segments.map((segment): Span => [segmentText(segment), styleOf(segment, style)]);
  if (title) spans.unshift(styled(printable(title).normalize(), bold(style)), styled('  ', style));
  // Each row of changed code has its sign, or it would look like an unchanged line.
  const indent = isCode && prefix !== '' ? `${prefix}  ` : ' '.repeat(widthOf(prefix));
  const width = widthOf(text) > room ? columns - indent.length : room;
  return wrapSpans(spans, Math.max(1, width)).map((row, index) => [
    styled(index === 0 ? prefix : indent, style),
    ...row,
  ]);
}

function styleOf({ kind }: Segment, around: Style): Style {
  if (kind === 'plain') return around;
  if (kind === 'code') return INFO;
  if (kind === 'link') return ACCENT;
  return bold(around);
}
