import { expect, onTestFinished, test } from 'vitest';
import { run, smallRepository } from '../../support/repository.ts';

const REFUSED = [
  "new URL('.', import.meta.url).pathname",
  // biome-ignore lint/suspicious/noTemplateCurlyInString: code for the linter
  '`file://${path}`',
  "'file://' + path",
  "url.replace('file://', '')",
  "url.replace(/^file:\\/\\//, '')",
];
const ALLOWED = ['fileURLToPath(url)', 'pathToFileURL(path).href', "url.startsWith('file:')"];

test('the linter refuses conversions by hand between paths and file URLs', () => {
  const all = [...REFUSED, ...ALLOWED];
  const files = Object.fromEntries(all.map((code, index) => [`test/case-${index}.ts`, `export const x = ${code};\n`]));
  const repository = smallRepository(['biome.jsonc', '.gitignore', 'scripts/lint'], files);
  onTestFinished(repository.remove);
  const { diagnostics } = JSON.parse(run('biome', ['lint', '--reporter=json'], repository).stdout);
  const refused = diagnostics
    .filter(({ message }) => message.includes('fileURLToPath'))
    .map(({ location }) => all[location.path.match(/\d+/)[0]]);
  expect(refused.sort()).toEqual(REFUSED.toSorted());
});
