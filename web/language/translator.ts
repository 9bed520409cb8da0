/** Finds the texts of one language in its catalogue. What the catalogue lacks stays English. */
import {
  asKey,
  type Entry,
  interpolate,
  PLACEHOLDER,
  splitPluralForms,
  type TranslationFile,
  type Values,
} from './translation-file.ts';

/** A key of `run`, ready to be compared with a sentence. */
interface Pattern {
  readonly matches: RegExp;
  /** Letters outside its values. The pattern with most is tried first. */
  readonly fixed: number;
  readonly phrases: ReadonlySet<string>;
  readonly entry: Entry;
}

/** Each frame says nearly the same again. But a long run says ever new things, so the cache has an end. */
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

  /** Words of the page, a text of a lesson, or a title; null if it is not translated. */
  translateUi(text: string, values: Values): string | null {
    const { page, lessons, titles } = this.translations;
    return this.format(getOwn(page, text) || getOwn(lessons, asKey(text)) || getOwn(titles, text), values);
  }

  /** The name or the description of a verdict. */
  translateVerdict(text: string): string {
    return this.format(getOwn(this.translations.verdicts, text), {}) ?? text;
  }

  /** What a system or the session has said. Spaces around it stay. */
  translateRun(text: string): string {
    let known = this.cache.get(text);
    if (known === undefined) {
      const core = text.trim();
      known = /[a-z]/i.test(core) ? text.replace(core, () => this.matchPattern(core)) : text;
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

/** A text may be `constructor`, which every object has. */
const getOwn = (section: TranslationFile['page'], key: string) =>
  Object.hasOwn(section, key) ? section[key] : undefined;

/** What a value with one of these names matches. Any other is one word. */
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
