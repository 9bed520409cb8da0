import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { renderHtmlFile, runData } from '../../../../extensions/web/page/html.ts';
import { EMPTY_TRANSLATIONS, readTranslationFiles } from '../../../../extensions/web/page/languages.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { messageOf, writeFiles } from '../../../support/cli/outside.ts';
import { SCENARIO } from '../../../support/cli/small-course.ts';

const folder = temporaryFolder();

describe('languages', () => {
  test('are the JSON files with a code as their name, in order, with or without a byte order mark', () => {
    writeFiles(folder, {
      'words/pt-BR.json': '{}',
      'words/de.json': '\ufeff{ "page": { "a": "b" } }',
      'words/notes.json': '',
    });
    expect([...readTranslationFiles([join(folder, 'words')])]).toEqual([
      ['de', { ...EMPTY_TRANSLATIONS, page: { a: 'b' } }],
      ['pt-BR', EMPTY_TRANSLATIONS],
    ]);
    writeFiles(folder, { 'words/fr.json': '{' });
    expect(messageOf(() => readTranslationFiles([join(folder, 'words')]))).toMatch(/words\/fr\.json: .*JSON/);
  });

  test('are also read from a second folder, unless the first folder has them', () => {
    writeFiles(folder, { 'new/es.json': '{}', 'old/es.json': '{ "page": { "a": "b" } }', 'old/ca.json': '{}' });
    const found = readTranslationFiles(['new', 'old', 'missing'].map((name) => join(folder, name)));
    expect([...found]).toEqual(['ca', 'es'].map((code) => [code, EMPTY_TRANSLATIONS]));
  });

  test('are all in a page, which has less of each if it has its run', () => {
    const bundle = { page: '', engine: '', style: '' };
    const [whole, narrow] = [null, runData({ file: '', text: SCENARIO }, {})].map((run) =>
      renderHtmlFile('', run, bundle),
    );
    const codes = [...readTranslationFiles().keys()];
    for (const page of [whole, narrow]) expect(page.match(/(?<= id="language-)[\w-]+/g)).toEqual(codes);
    expect(whole).toContain(` data-languages="${codes.join(' ')}">`);
    expect(narrow.length).toBeLessThan(whole.length);
  });
});
