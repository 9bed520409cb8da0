/** The steps of a counterexample as lines of text, for the commands, the dashboard and `fuzz`. */

import type { StepText } from './question.ts';

export interface TraceRow {
  /** The marker and the time, or spaces. A text that is wrapped continues below its own beginning. */
  readonly prefix: string;
  readonly text: string;
  readonly kind: 'step' | 'faulty step' | 'detail';
}

const FAULTY_MARKER = '> ';

/** Each step has a row, and each of its details an indented one. */
export function toTraceRows(steps: readonly StepText[]): readonly TraceRow[] {
  const width = Math.max(0, ...steps.map(({ time }) => time.length));
  return steps.flatMap(({ time, text, details, isFaulty }): TraceRow[] => {
    const prefix = `${isFaulty ? FAULTY_MARKER : '  '}${time.padStart(width)}  `;
    const indent = ' '.repeat(prefix.length + 2);
    return [
      { prefix, text, kind: isFaulty ? 'faulty step' : 'step' },
      ...details.map((detail): TraceRow => ({ prefix: indent, text: detail, kind: 'detail' })),
    ];
  });
}

/** The rows without wrapping. */
export function formatSteps(steps: readonly StepText[]): readonly string[] {
  return toTraceRows(steps).map(({ prefix, text }) => prefix + text);
}

type Titled = { readonly steps: readonly Pick<StepText, 'isFaulty'>[]; readonly isFailure?: boolean };

/** The steps that led to a correct result, or to a message, are no counterexample. */
export function traceTitle({ steps, isFailure }: Titled): string {
  if (isFailure === false) return 'Causal trace';
  return steps.some(({ isFaulty }) => isFaulty)
    ? `Counterexample (${FAULTY_MARKER}marks the faulty step)`
    : 'Counterexample';
}
