/** Compares a catalogue with the English texts. The command and the test both use this. */
import {
  type Entry,
  PLACEHOLDER,
  SECTIONS,
  type SectionName,
  splitPluralForms,
  type TranslationFile,
} from '../../extensions/web/translations/translation-file.ts';
import type { Texts } from './texts.ts';

export interface TranslationProblem {
  readonly kind: 'missing' | 'unused' | 'wrong';
  readonly section: SectionName;
  readonly key: string;
  /** What is wrong. */
  readonly why?: string;
}

/** Rewording an English text outdates its key in every translation file, also in a user's own. */
export const isWarning = ({ kind }: TranslationProblem): boolean => kind === 'unused';

/** The languages that Peerscope ships. Any other file is a user's, and sets no demands on these. */
export const SHIPPED_LANGUAGES = ['es', 'pt'];

export type Keys = Readonly<Record<SectionName, readonly string[]>>;

/**
 * The sentences of a run are put together in many places, so they cannot be listed. A catalogue should
 * have those that a shipped one has, as long as one source file still has all their words.
 */
export function keysOf(texts: Texts, catalogues: Iterable<TranslationFile>, sources: readonly string[]): Keys {
  const isSaid = (form: string) => {
    const stems = (form.replace(PLACEHOLDER, ' ').match(/[a-z]+/gi) ?? []).map((word) => word.replace(/(?<=..)s$/, ''));
    // A phrase gets its capital letter where it begins a sentence.
    const isIn = (source: string) =>
      stems.every((stem, index) => source.includes(stem) || (index === 0 && source.includes(stem.toLowerCase())));
    return sources.some(isIn);
  };
  const known = new Set([...catalogues].flatMap(({ run }) => Object.keys(run)));
  return { ...texts, run: [...known].filter((key) => splitPluralForms(key).some(isSaid)) };
}

export function review(catalogue: TranslationFile, keys: Keys): readonly TranslationProblem[] {
  return SECTIONS.flatMap((section): TranslationProblem[] => {
    const entries = new Map(Object.entries(catalogue[section]));
    const missing = keys[section].filter((key) => (entries.get(key) ?? '') === '');
    const unused = [...entries.keys()].filter((key) => !keys[section].includes(key));
    return [
      ...missing.map((key) => ({ kind: 'missing', section, key }) as const),
      ...unused.map((key) => ({ kind: 'unused', section, key }) as const),
      ...[...entries].flatMap(([key, entry]) => {
        const why = unused.includes(key) ? null : findProblem(key, entry);
        return why === null ? [] : ({ kind: 'wrong', section, key, why } as const);
      }),
    ];
  });
}

const PLURALS = ['zero', 'one', 'two', 'few', 'many', 'other'];

function findProblem(key: string, entry: Entry): string | null {
  if (entry === '') return null;
  const forms = typeof entry === 'string' ? { other: entry } : (entry ?? {});
  const isForm = ([name, text]: [string, unknown]) => PLURALS.includes(name) && typeof text === 'string' && text !== '';
  if (forms.other === undefined || !Object.entries(forms).every(isForm) || splitPluralForms(forms.other).length > 1)
    return 'expected a text, or plural forms such as { "one": "…", "other": "…" }';
  const expected = valuesIn(key);
  // "One file" needs no number.
  const found = Object.entries(forms).map(([name, text]) => valuesIn(name === 'other' ? text : `${text}{n}`));
  const other = found.find((values) => values !== expected);
  return other === undefined ? null : `expected the values ${expected}, but found ${other}`;
}

function valuesIn(text: string): string {
  return [...new Set([...text.matchAll(PLACEHOLDER)].map(([, name]) => `{${name}}`))].sort().join(' ') || '(none)';
}

/** With an empty text for each missing key. Unused entries stay at the end, unless they are to go. */
export function addMissingKeys(catalogue: TranslationFile, keys: Keys, prunes: boolean): TranslationFile {
  const sections = SECTIONS.map((section) => {
    const entries = new Map(Object.entries(catalogue[section]));
    const all = prunes ? keys[section] : [...keys[section], ...entries.keys()];
    return [section, Object.fromEntries(all.map((key) => [key, entries.get(key) ?? '']))];
  });
  return Object.fromEntries(sections);
}
