/** What a textbook exercise consists of, and how its fields are read. */
import { plainText } from '../../../../player/wording/rich-text.ts';
import type { ResponseTable } from '../../../../sim/contract/describe.ts';
import { t } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';
import type { Solution } from '../worker/solve.ts';

/** The texts of the fields, by name. */
export type Fields = Readonly<Record<string, string>>;

export interface Exercise {
  /** In the URL. */
  readonly name: string;
  readonly title: string;
  readonly question: string;
  /** The shipped scenario that its card shows, in `scenarios/textbook/`. */
  readonly pictured: string;
  readonly fields: readonly Field[];
  /** The first one is the default. */
  readonly examples: readonly (readonly [title: string, fields: Fields])[];
  /** The time between two steps of the solution. */
  readonly everyUs: number;
  /** Paths in the outcome of the last operation. The solution has their `numbers`. */
  readonly paths?: readonly string[];
  /** @returns the lines of the scenario after its title. @throws FieldError */
  writeScenario(fields: Fields): string;
  /** Takes all results from the run. */
  readAnswer(solution: Solution, fields: Fields): Answer;
  /** In place of the scene's own sentence; null keeps that. */
  explainStep?(step: PageState, fields: Fields, solution: Solution): string | null;
}

export interface Field {
  readonly name: string;
  readonly label: string;
  /** Without them, it is a text field. */
  readonly options?: readonly (readonly [value: string, label: string])[];
  /** It takes a whole row, and more than digits. */
  readonly isWide?: boolean;
}

export interface Answer {
  readonly text: string;
  readonly detail?: string | undefined;
  readonly table?: ResponseTable | undefined;
}

/** The steps with their sentences; null for the scene's own. Of several that say the same, the last one stays. */
export function listSteps({ explainStep }: Exercise, solution: Solution, fields: Fields) {
  const all = solution.steps.map((page, index) => ({
    page,
    sentence: index === 0 ? t('Before it begins.') : (explainStep?.(page, fields, solution) ?? null),
  }));
  const texts = all.map(({ page, sentence }) => sentence ?? plainText(page.scene.now));
  return all.filter((_, index) => texts[index] !== texts[index + 1]);
}

export class FieldError extends Error {
  override readonly name = 'FieldError';
  readonly field: string;

  constructor(field: string, message: string) {
    super(message);
    this.field = field;
  }
}

export function parseNumber(field: string, text: string, min: number, max: number): number {
  const value = /^\s*\d+\s*$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  const message =
    text.trim() === ''
      ? t('Enter a whole number from {min} to {max}.', { min, max })
      : t('{found} is not a whole number from {min} to {max}.', { found: `"${text.trim()}"`, min, max });
  throw new FieldError(field, message);
}

export const readNumber = (fields: Fields, name: string, min: number, max: number): number =>
  parseNumber(name, fields[name], min, max);

/** The example, with the fields that a URL gives. An unknown option keeps the example's. */
export function readFields({ fields, examples: [[, example]] }: Exercise, query: URLSearchParams): Fields {
  const read = ({ name, options }: Field) => {
    const text = query.get(name);
    return text === null || options?.every(([value]) => value !== text) ? example[name] : text;
  };
  return Object.fromEntries(fields.map((field) => [field.name, read(field)]));
}
