/** Rows that are made for their width. */
import { FAINT, PLAIN, type Span } from './style.ts';
import { widthOf, wrap } from './width.ts';

export function spansWidth(spans: readonly Span[]): number {
  return spans.reduce((sum, [text]) => sum + widthOf(text), 0);
}

/** Rows of whole groups, with a gap between them. */
export function flowGroups(
  groups: readonly (readonly Span[])[],
  columns: number,
  gap = '  ',
): readonly (readonly Span[])[] {
  const rows: Span[][] = [[]];
  for (const group of groups) {
    const row = rows[rows.length - 1];
    const added: readonly Span[] = row.length === 0 ? group : [[gap, PLAIN], ...group];
    if (spansWidth(row) + spansWidth(added) <= columns) row.push(...added);
    else rows.push([...group]);
  }
  return rows;
}

/** As many whole groups as fit in one row, from the first on. */
export function fitGroups(groups: readonly (readonly Span[])[], columns: number): readonly Span[] {
  return flowGroups(groups, columns)[0];
}

/** The first version of a row that fits, or else the last one. */
export function firstFitting(versions: readonly (readonly Span[])[], columns: number): readonly Span[] {
  return versions.find((spans) => spansWidth(spans) <= columns) ?? versions.at(-1) ?? [];
}

/** A heading with a line up to the edge. */
export function ruleSpans(heading: readonly Span[], columns: number): readonly Span[] {
  const rest = columns - spansWidth(heading) - 2;
  return [[' ', PLAIN], ...heading, [rest > 0 ? ` ${'┄'.repeat(rest)}` : '', FAINT]];
}

/** Wraps the plain text, and then cuts the spans where its rows begin and end. */
export function wrapSpans(spans: readonly Span[], columns: number): readonly (readonly Span[])[] {
  const whole = spans.map(([text]) => text).join('');
  let end = 0;
  return wrap(whole, columns).map((row) => {
    const start = whole.indexOf(row, end);
    if (start < 0) return [[row, spans[0][1]]];
    end = start + row.length;
    return sliceSpans(spans, start, end);
  });
}

function sliceSpans(spans: readonly Span[], start: number, end: number): readonly Span[] {
  let offset = 0;
  return spans.map(([text, style]) => {
    const part = text.slice(Math.max(0, start - offset), Math.max(0, end - offset));
    offset += text.length;
    return [part, style];
  });
}
