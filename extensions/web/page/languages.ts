/** The translation files of the web UI. Each JSON file in `extensions/web/browser/language/` is a language. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeError, InputError } from '../../../loader/process/errors.ts';
import { PROJECT } from '../../../loader/process/installation.ts';
import { decodeText } from '../../../sim/files/text.ts';
import type { TranslationFile } from '../translations/translation-file.ts';

export const LANGUAGE_FOLDER = join(PROJECT, 'extensions/web/browser/language');

/** A teacher's own file may be in the second folder: an upgrade does not move it. */
const FOLDERS: readonly string[] = [LANGUAGE_FOLDER, join(PROJECT, 'web/language')];

export const EMPTY_TRANSLATIONS: TranslationFile = { page: {}, run: {}, verdicts: {}, titles: {}, lessons: {} };

/** By the code of the language, which is the name of the file. */
export function readTranslationFiles(folders = FOLDERS): ReadonlyMap<string, TranslationFile> {
  return new Map(findFiles(folders).map(([code, file]) => [code, readTranslationFile(file)]));
}

/** The code and the file of each language, in order. If several folders have one, the first counts. */
function findFiles(folders: readonly string[]): readonly (readonly [code: string, file: string])[] {
  const files = new Map<string, string>();
  for (const folder of folders.filter((each) => existsSync(each)))
    for (const name of readdirSync(folder)) {
      const code = /^([a-z]{2,3}(?:-\w+)*)\.json$/.exec(name)?.[1];
      if (code !== undefined && !files.has(code)) files.set(code, join(folder, name));
    }
  return [...files].sort(([a], [b]) => (a < b ? -1 : 1));
}

function readTranslationFile(file: string): TranslationFile {
  try {
    return { ...EMPTY_TRANSLATIONS, ...JSON.parse(decodeText(readFileSync(file))) };
  } catch (error) {
    throw new InputError(`${file}: ${describeError(error)}`);
  }
}

/** For `<html>`: tells the UI which languages are available. */
export const languagesAttribute = () =>
  ` data-languages="${findFiles(FOLDERS)
    .map(([code]) => code)
    .join(' ')}"`;
