/**
 * The format of a translation file, such as `es.json`. The English text is the key of each entry.
 * `docs/how-to/change-peerscope.md` explains it.
 */

/** A text, or one text for each plural form of the language. An empty text is not translated yet. */
export type Entry = string | Readonly<Partial<Record<Intl.LDMLPluralRule, string>>>;
export type Section = Readonly<Record<string, Entry>>;

/**
 * - `page`: the first argument of each call of `t`.
 * - `run`: what the systems and the session say. A key with values matches every sentence of its form.
 * - `verdicts`: their names and descriptions.
 * - `titles`: those of scenarios.
 * - `lessons`: their titles, notes, questions, choices and exercises, and the texts of play.
 */
export const SECTIONS = ['page', 'run', 'verdicts', 'titles', 'lessons'] as const;
export type SectionName = (typeof SECTIONS)[number];
export type TranslationFile = Readonly<Record<SectionName, Section>>;

export type Values = Readonly<Record<string, string | number>>;

/** `{name}`, or `{name...}` in a key of `run` for a value of several words. */
export const PLACEHOLDER = /\{(\w+)(\.\.\.)?\}/g;

/** A key with a plural has both forms: `{n} step|{n} steps`. */
export const splitPluralForms = (key: string): readonly string[] => key.split(/(?<=\S)\|(?=\S)/);

/** Line breaks in a note are insignificant, so keys have none. */
export const asKey = (text: string) => text.replace(/\s+/g, ' ').trim();

/** A choice must agree with its question in gender and case, so its key has both. */
export const choiceKey = (question: string, choice: string) => asKey(`${question} → ${choice}`);

export function interpolate(text: string, values: Values): string {
  return text.replace(PLACEHOLDER, (whole, name: string) =>
    String((Object.hasOwn(values, name) ? values[name] : null) ?? whole),
  );
}
