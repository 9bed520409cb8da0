/** The translation files of the web UI. Each JSON file in `extensions/web/browser/language/` is a language. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeError, InputError } from '../../../loader/process/errors.ts';
import { PROJECT } from '../../../loader/process/installation.ts';
import { decodeText } from '../../../sim/files/text.ts';
import type { TranslationFile } from '../translations/translation-file.ts';

export const LANGUAGE_FOLDER = join(PROJECT, 'extensions/web/browser/language');

export const EMPTY_TRANSLATIONS: TranslationFile = { page: {}, run: {}, verdicts: {}, titles: {}, lessons: {} };

/** By the code of the language, which is the name of the file. */
export function readTranslationFiles(folder = LANGUAGE_FOLDER): ReadonlyMap<string, TranslationFile> {
  return new Map(listLanguages(folder).map((code) => [code, readTranslationFile(join(folder, `${code}.json`))]));
}

function listLanguages(folder: string): readonly string[] {
  return readdirSync(folder)
    .flatMap((file) => /^([a-z]{2,3}(?:-\w+)*)\.json$/.exec(file)?.[1] ?? [])
    .sort();
}

function readTranslationFile(file: string): TranslationFile {
  try {
    return { ...EMPTY_TRANSLATIONS, ...JSON.parse(decodeText(readFileSync(file))) };
  } catch (error) {
    throw new InputError(`${file}: ${describeError(error)}`);
  }
}

/** For `<html>`: tells the UI which languages are available. */
export const languagesAttribute = () => ` data-languages="${listLanguages(LANGUAGE_FOLDER).join(' ')}"`;
