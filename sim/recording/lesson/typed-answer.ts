/**
 * A typed answer: its form in a lesson, and how a student's text is read and compared.
 * `player/lesson/instance.ts` runs it.
 */

export const ANSWER_KINDS = ['number', 'route', 'table'] as const;

/** `table` is one column of a table, from top to bottom. */
export type AnswerKind = (typeof ANSWER_KINDS)[number];

/** The key `answer` of a step. It has either `result` or `metric`. */
export interface TypedAnswer {
  readonly kind: AnswerKind;
  /** By the name that the question and the scenario use in braces. They are drawn in this order. */
  readonly draw: Readonly<Record<string, Draw>>;
  readonly scenario: string;
  /** Paths in the outcome of the run's last operation, or names of `draw`. */
  readonly result?: readonly string[] | undefined;
  readonly metric?: string | undefined;
  /** How the answer is found. The student gets it after the first attempt. */
  readonly because?: string | undefined;
  /** Overrides of its scenario, as for `--set`. */
  readonly set?: readonly string[] | undefined;
}

/** `count` different whole numbers from a range, in ascending order; or one of an earlier draw. */
export type Draw =
  { readonly min: number; readonly max: number; readonly count?: number | undefined } | { readonly among: string };

export interface Instance {
  /** The drawn numbers as text. */
  readonly values: Readonly<Record<string, string>>;
  /** Empty if there is a problem. */
  readonly right: readonly number[];
  /** Why the run gives no answer; null if it gives one. */
  readonly problem: string | null;
}

/** What a UI must know to read an answer. */
export interface AnswerFormat {
  readonly kind: AnswerKind;
  /** How many numbers it has; null for a route, whose length is a part of the answer. */
  readonly count: number | null;
}

export const MAX_ANSWER_LENGTH = 200;

/** @returns null if the text is no answer of this format. That costs the student no attempt. */
export function parseAnswer(text: string, { kind, count }: AnswerFormat): readonly number[] | null {
  const words = text.split(kind === 'route' ? /[\s,;>→-]+/ : /[\s,;]+/).filter((word) => word !== '');
  const isValid =
    text.length <= MAX_ANSWER_LENGTH &&
    (count === null ? words.length > 0 : words.length === count) &&
    words.every((word) => /^\d{1,15}(\.\d{1,6})?$/.test(word));
  return isValid ? words.map(Number) : null;
}

export const formatAnswer = (numbers: readonly number[], kind: AnswerKind): string =>
  numbers.join(kind === 'route' ? ' → ' : ', ');

/** A route may leave out its start, which the question names. */
export function isRightAnswer(given: readonly number[], right: readonly number[], kind: AnswerKind): boolean {
  return given.join() === right.join() || (kind === 'route' && given.join() === right.slice(1).join());
}

/** For terminals. The web UI has the same sentences in the student's language. */
export function describeFormat({ kind, count }: AnswerFormat): string {
  if (kind === 'number') return 'Type one number.';
  if (kind === 'route') return 'Type the nodes in order, with spaces between them.';
  return `Type ${count} numbers, one for each row, with spaces between them.`;
}

/** Replaces each `{name}` that has a value. */
export const fillIn = (template: string, values: Readonly<Record<string, string>>): string =>
  template.replace(/\{(\w+)\}/g, (whole, name: string) => (Object.hasOwn(values, name) ? values[name] : whole));
