/**
 * What a step of a lesson may show besides its note and the picture of the run: a sequence diagram,
 * a second run, and changed lines of code. This file has their form in a recording.
 */
import { z } from 'zod';
import { parseDuration } from '../../scenario/language/units.ts';
import { MAX_DIFF_LINES, parseDiff } from './code-diff.ts';

export interface StepFigures {
  /** A sequence diagram replaces the picture. */
  readonly sequence?: SequenceFigure | undefined;
  /** A second run stands beside that of the lesson. */
  readonly compare?: ComparisonFigure | undefined;
  readonly code?: CodeFigure | undefined;
}

/** As the author wrote it, such as `1m30s`. */
export type TimeText = string | 0;

export interface SequenceFigure {
  /** Default: the beginning of the run. */
  readonly from?: TimeText | undefined;
  /** The names of the lanes, from left to right. Default: the processes that take part. */
  readonly processes?: readonly string[] | undefined;
  /** The kinds of messages to show. Default: all. */
  readonly messages?: readonly string[] | undefined;
}

export interface ComparisonFigure {
  /** How the second run differs from that of the lesson, as for `--set`. */
  readonly set: readonly string[];
  /** The time that both sides show. Default: that of the step. */
  readonly at?: TimeText | undefined;
  /** For the lesson's run and for the second one. */
  readonly labels?: readonly [string, string] | undefined;
}

/** Only text: no reader of a lesson opens the file. */
export interface CodeFigure {
  /** Relative to the lesson. */
  readonly file: string;
  /** See `parseDiff`. */
  readonly diff: string;
}

export const MAX_LANES = 6;

export const DEFAULT_LABELS = ['With the bug', 'With the fix'] as const;

/** The time in microseconds. The schema has checked the text. */
export const parseTime = (time: TimeText): number => (time === 0 ? 0 : (parseDuration(time) ?? 0));

const TIME = { error: 'expected a time, such as 20s or 1m30s' };
export const zTime = z.union([z.string().refine((text) => parseDuration(text) !== null, TIME), z.literal(0)], TIME);

/** YAML reads the name `52` as a number. */
export const zName = z.union([z.string(), z.number().transform(String)], { error: 'expected a name' });

const sequence = z.strictObject({
  from: zTime.optional(),
  processes: z
    .array(zName)
    .min(1, { error: 'expected at least one process' })
    .max(MAX_LANES, { error: `expected at most ${MAX_LANES} processes` })
    .refine((all) => new Set(all).size === all.length, { error: 'expected different processes' })
    .optional(),
  messages: z.array(zName).optional(),
});

const compare = z.strictObject({
  set: z
    .array(z.string().regex(/^[^=]+=/, { error: 'expected key=value, such as variant=fixed' }), {
      error: 'expected a list, such as [variant=fixed]',
    })
    .min(1, { error: 'expected at least one change' }),
  at: zTime.optional(),
  labels: z.tuple([zName, zName], { error: 'expected two labels' }).optional(),
});

const code = z.strictObject({
  file: z.string().min(1, { error: 'expected the name of a file' }),
  diff: z
    .string()
    .refine((diff) => parseDiff(diff).some(({ kind }) => kind === 'added' || kind === 'removed'), {
      error: 'expected a line that begins with + or -',
    })
    .refine((diff) => parseDiff(diff).length <= MAX_DIFF_LINES, { error: `expected at most ${MAX_DIFF_LINES} lines` }),
});

/** The keys of a step. */
export const zFigures = z.object({ sequence: sequence.optional(), compare: compare.optional(), code: code.optional() });

/** Only the figures that the step has, so that a file gets no empty keys. */
export function pickFigures({ sequence, compare, code }: StepFigures): StepFigures {
  return { ...(sequence && { sequence }), ...(compare && { compare }), ...(code && { code }) };
}
