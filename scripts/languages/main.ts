/** `npm run maintain languages`: lists what each catalogue lacks, and what it has in vain. `docs/how-to/change-peerscope.md` explains it. */
import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { EMPTY_TRANSLATIONS, LANGUAGE_FOLDER, readTranslationFiles } from '../../extensions/web/page/languages.ts';
import { counted } from '../../sim/base/format.ts';
import { leftInPictures } from './pictures.ts';
import { addMissingKeys, isWarning, keysOf, review, SHIPPED_LANGUAGES, type TranslationProblem } from './review.ts';
import { englishTexts, listedLessons, shippedRuns, sourcesOfRuns } from './texts.ts';

const USAGE = `usage: npm run maintain -- languages [CODE ...] [--add] [--prune]
  CODE     a language, such as es or pt-BR; by default all that have a catalogue
  --add    writes each missing key with an empty text; begins the catalogue of a new language
  --prune  the same, and deletes the unused entries`;

function main(): boolean {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { add: { type: 'boolean' }, prune: { type: 'boolean' }, help: { type: 'boolean' } },
  });
  if (values.help === true) {
    console.log(USAGE);
    return true;
  }
  const [all, writes] = [readTranslationFiles(), values.add === true || values.prune === true];
  for (const code of positionals) {
    if (!/^(?!en$)[a-z]{2,3}(-[A-Za-z]{2}|-[A-Za-z]{4})?$/.test(code))
      throw new Error(`"${code}" is not the code of a language other than English`);
    if (!all.has(code) && !writes) throw new Error(`there is no catalogue for ${code}; --add begins one`);
  }
  const runs = shippedRuns();
  const [texts, sources] = [englishTexts(runs), sourcesOfRuns()];
  const shipped = SHIPPED_LANGUAGES.flatMap((code) => all.get(code) ?? []);
  const counts = (positionals.length > 0 ? positionals : [...all.keys()]).map((code) => {
    const file = relative('.', join(LANGUAGE_FOLDER, `${code}.json`));
    const found = all.get(code) ?? EMPTY_TRANSLATIONS;
    const keys = keysOf(texts, [...shipped, found], sources);
    const catalogue = writes ? addMissingKeys(found, keys, values.prune === true) : found;
    if (writes) writeFileSync(file, `${JSON.stringify(catalogue, null, 2)}\n`);
    const findings = review(catalogue, keys);
    const left = new Set(listedLessons(runs).flatMap((recording) => leftInPictures(recording, catalogue)));
    for (const finding of findings) console.log(`${file}: ${formatProblem(finding)}`);
    for (const text of left) console.log(`${file}: no key in run matches ${JSON.stringify(text)}`);
    const count = (kind: TranslationProblem['kind']) =>
      `${findings.filter((each) => each.kind === kind).length} ${kind}`;
    const pictures = `${counted(left.size, 'English text')} in the pictures of lessons`;
    console.log(`${file}: ${count('missing')}, ${count('unused')}, ${count('wrong')}; ${pictures}`);
    return findings.filter((each) => !isWarning(each)).length;
  });
  return counts.every((count) => count === 0);
}

function formatProblem(problem: TranslationProblem): string {
  const { kind, section, key, why } = problem;
  return `${isWarning(problem) ? 'warning: ' : ''}${kind} in ${section}: ${JSON.stringify(key)}${why === undefined ? '' : `: ${why}`}`;
}

try {
  process.exitCode = main() ? 0 : 1;
} catch (error) {
  console.error(`${(error as Error).message}\n${USAGE}`);
  process.exitCode = 2;
}
