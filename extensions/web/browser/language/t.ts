/**
 * Translates the UI's texts. The English text is the key in a translation file.
 *
 * Call these functions during rendering, not when a module is loaded: the translation file arrives
 * later, and the user can switch languages.
 */
import {
  choiceKey,
  interpolate,
  splitPluralForms,
  type TranslationFile,
  type Values,
} from '../../translations/translation-file.ts';
import { Translator } from './translator.ts';

export const ENGLISH = 'en';

let code = ENGLISH;
/** Null for English, which needs no translation file. */
let translator: Translator | null = null;

export const language = () => code;

export function setLanguage(next: string, translations: TranslationFile | null): void {
  translator = translations === null ? null : new Translator(next, translations);
  code = next;
}

/**
 * `t('Stop {n} of {all}', { n: 1, all: 6 })`. Write whole sentences, because languages order their words differently.
 * A plural has both forms, and its number is `n`: `t('{n} step|{n} steps', { n })`.
 * It also takes a text of a lesson or of play, or the title of a scenario.
 */
export function t(english: string, values: Values = {}): string {
  const [one, other = one] = 'n' in values ? splitPluralForms(english) : [english];
  return translator?.translateUi(english, values) ?? interpolate(Number(values.n) === 1 ? one : other, values);
}

/** Translates a choice of this question. The choice alone is the key for all other questions. */
export const tChoice = (question: string, choice: string) =>
  translator?.translateUi(choiceKey(question, choice), {}) ?? t(choice);

/** Translates a text that a system or the session has generated about a run: `8 members`. */
export const tRun = (english: string) => translator?.translateRun(english) ?? english;

/** For the name and the description of a verdict. */
export const tVerdict = (english: string) => translator?.translateVerdict(english) ?? english;
