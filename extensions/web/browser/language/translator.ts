/** Looks up texts in one translation file. What the file lacks stays English. */
import {
  asKey,
  type Entry,
  interpolate,
  PLACEHOLDER,
  splitPluralForms,
  type TranslationFile,
  type Values,
} from '../../translations/translation-file.ts';

/** A key of `run`, compiled for matching. */
interface Pattern {
  readonly matches: RegExp;
  /**
   * The number of characters outside its placeholders. The most specific pattern is tried first.
   */
  readonly fixed: number;
  readonly phrases: ReadonlySet<string>;
  readonly entry: Entry;
}

/**
 * Frames mostly repeat the same texts. A long run keeps adding new ones, so the cache is bounded.
 */
const MAX_CACHED = 5000;

export class Translator {
  private readonly translations: TranslationFile;
  private readonly plurals: Intl.PluralRules;
  private readonly patterns: readonly Pattern[];
  private readonly cache = new Map<string, string>();

  /** @param code as in `<html lang>`. */
  constructor(code: string, translations: TranslationFile) {
    this.translations = translations;
    this.plurals = new Intl.PluralRules(code);
    this.patterns = Object.entries(translations.run)
      .flatMap(([key, entry]) => splitPluralForms(key).map((form) => compilePattern(form, entry)))
      .sort((a, b) => b.fixed - a.fixed);
  }

  /** A text of the UI or of a lesson, or a title; null if it is not translated. */
  translateUi(text: string, values: Values): string | null {
    const { page, lessons, titles } = this.translations;
    return this.format(getOwn(page, text) || getOwn(lessons, asKey(text)) || getOwn(titles, text), values);
  }

  /** The name or the description of a verdict. */
  translateVerdict(text: string): string {
    return this.format(getOwn(this.translations.verdicts, text), {}) ?? text;
  }

  /** A text that a system or the session has generated. Surrounding whitespace stays. */
  translateRun(text: string): string {
    let known = this.cache.get(text);
    if (known === undefined) {
      const core = text.trim();
      known = /[a-z]/i.test(core) ? text.replace(core, () => this.matchPattern(core)) : text;
      known = respaceThousands(known);
      if (this.cache.size >= MAX_CACHED) this.cache.clear();
      this.cache.set(text, known);
    }
    return known;
  }

  private matchPattern(text: string): string {
    for (const { matches, phrases, entry } of this.patterns) {
      const match = matches.exec(text);
      if (match === null) continue;
      const values = Object.entries(match.groups ?? {}).map(([name, value]) => {
        if (name === 'verdict') return [name, this.translateVerdict(value)];
        return [name, phrases.has(name) && value !== text ? this.translateRun(value) : value];
      });
      const translated = this.format(entry, Object.fromEntries(values));
      if (translated !== null) return translated;
    }
    return text;
  }

  /** The value `n` chooses the plural form. */
  private format(entry: Entry = '', values: Values): string | null {
    const count = Number(String(values.n).replaceAll(',', ''));
    const text = typeof entry === 'string' ? entry : entry[this.plurals.select(count)] || entry.other;
    return text ? interpolate(text, values) : null;
  }
}

/**
 * `5,528` is a decimal in most languages, and so is `5.528` beside a time such as `1.5s`. All read a
 * space between thousands alike. A quoted text is the user's, and stays.
 */
export const respaceThousands = (text: string) =>
  text.replace(/".*?"|«.*?»|(?<![\w,.-])[1-9]\d{0,2}(?:,\d{3})+(?!,?\d)/g, (part) =>
    /^\d/.test(part) ? part.replaceAll(',', '\u00a0') : part,
  );

/** A key such as `constructor` must not be found on the prototype. */
const getOwn = (section: TranslationFile['page'], key: string) =>
  Object.hasOwn(section, key) ? section[key] : undefined;

/** What placeholders with these names match. Any other matches one word. */
const SPECIAL: Readonly<Record<string, string>> = { n: '\\d[\\d,.]*', verdict: '[a-z]+(?: [a-z]+)?' };

function compilePattern(form: string, entry: Entry): Pattern {
  const phrases = new Set<string>();
  const escaped = form.replace(/\{\w+(?:\.\.\.)?\}|[^\w\s]/g, (part) => (part.length > 1 ? part : `\\${part}`));
  const source = escaped.replace(PLACEHOLDER, (_, name: string, isPhrase?: string) => {
    if (isPhrase !== undefined) phrases.add(name);
    return `(?<${name}>${isPhrase === undefined ? (SPECIAL[name] ?? '\\S+') : '.+?'})`;
  });
  return { matches: new RegExp(`^${source}$`), fixed: form.replace(PLACEHOLDER, '').length, phrases, entry };
}
