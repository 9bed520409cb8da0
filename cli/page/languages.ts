/** The catalogues of the page. Each JSON file in `web/language/` is a language. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Catalogue } from '../../web/language/translation-file.ts';
import { InputError, reasonOf } from '../shell/errors.ts';
import { PROJECT } from '../shell/modules.ts';

export const LANGUAGE_FOLDER = join(PROJECT, 'web/language');

export const EMPTY_CATALOGUE: Catalogue = { page: {}, run: {}, verdicts: {}, titles: {}, lessons: {} };

/** By the code of the language, which is the name of the file. */
export function catalogues(folder = LANGUAGE_FOLDER): ReadonlyMap<string, Catalogue> {
  return new Map(codesIn(folder).map((code) => [code, catalogueIn(join(folder, `${code}.json`))]));
}

function codesIn(folder: string): readonly string[] {
  return readdirSync(folder)
    .flatMap((file) => /^([a-z]{2,3}(?:-\w+)*)\.json$/.exec(file)?.[1] ?? [])
    .sort();
}

function catalogueIn(file: string): Catalogue {
  try {
    return { ...EMPTY_CATALOGUE, ...JSON.parse(readFileSync(file, 'utf8')) };
  } catch (error) {
    throw new InputError(`${file}: ${reasonOf(error)}`);
  }
}

/** For `<html>`: tells the page what it can offer. */
export const languagesAttribute = () => ` data-languages="${codesIn(LANGUAGE_FOLDER).join(' ')}"`;
