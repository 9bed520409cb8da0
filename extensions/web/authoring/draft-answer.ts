/** A typed answer as its author edits it: one text for each key of `answer`. */
import { parse, stringify } from 'yaml';
import { zAnswer } from '../../../sim/recording/lesson/schema.ts';
import type { AnswerKind, TypedAnswer } from '../../../sim/recording/lesson/typed-answer.ts';

export type AnswerField = 'draw' | 'scenario' | 'result' | 'metric' | 'because';

export interface DraftAnswer extends Readonly<Record<AnswerField, string>>, Pick<TypedAnswer, 'set'> {
  readonly kind: AnswerKind;
}

export interface AnswerError {
  readonly field: AnswerField;
  readonly message: string;
}

export function toDraftAnswer({ kind, draw, scenario, result = [], metric = '', because = '', set }: TypedAnswer) {
  const lines = Object.entries(draw).map(([name, how]) => `${name}: ${stringify(how, { collectionStyle: 'flow' })}`);
  return { kind, draw: lines.join('').trim(), scenario, result: result.join(', '), metric, because, set };
}

export function parseDraftAnswer({ kind, draw, scenario, set, ...texts }: DraftAnswer): TypedAnswer | AnswerError {
  const [result, metric, because] = [texts.result, texts.metric, texts.because].map((text) => text.trim() || undefined);
  let draws: unknown;
  try {
    draws = parse(draw, { logLevel: 'error' }) ?? {};
  } catch {
    return { field: 'draw', message: 'expected lines such as key: { min: 0, max: 63 }' };
  }
  const { data, error } = zAnswer.safeParse({
    ...{ kind, draw: draws, scenario },
    ...(result && { result: result.split(/[\s,]+/) }),
    ...(metric && { metric }),
    ...(because && { because }),
    ...(set && { set }),
  });
  if (error === undefined) return data;
  const [{ path, message }] = error.issues;
  const [field = 'result', ...inside] = path.map(String);
  return { field: field as AnswerField, message: [...inside, message].join(': ') };
}
