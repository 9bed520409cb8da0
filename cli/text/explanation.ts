/** The sections of an explanation, as `why` and `shrink` print them. */

import { escapeLine } from '../../sim/base/escape.ts';
import type { StepText } from '../../sim/tools/why/question.ts';
import { toTraceRows } from '../../sim/tools/why/trace-text.ts';
import { hangingIndent, type Layout, paragraph } from './layout.ts';

/** A sentence that is wrapped continues with a deeper indent, so that each one stands out. */
export function sentenceLines(texts: readonly string[], { width }: Layout): readonly string[] {
  return texts
    .flatMap((text) => text.split('\n'))
    .flatMap((text) =>
      paragraph(escapeLine(text), 4, width).map((line, index) => (index === 0 ? line.slice(2) : line)),
    );
}

export function stepLines(steps: readonly StepText[], { palette, width }: Layout): readonly string[] {
  const paint = { step: (line: string) => line, 'faulty step': palette.bad, detail: palette.dim };
  return toTraceRows(steps).flatMap(({ prefix, text, kind }) =>
    hangingIndent(prefix, escapeLine(text), 0, width).map(paint[kind]),
  );
}

/** No lines if the section is empty. */
export function section(title: string, lines: readonly string[], { palette }: Layout): readonly string[] {
  return lines.length === 0 ? [] : ['', palette.heading(title), ...lines];
}
