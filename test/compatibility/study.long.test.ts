/** The studies of earlier releases continue, and `verify` repeats their runs. */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { JournalLine } from '../../extensions/study/cli/journal.ts';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { isFull } from '../support/long.ts';
import { OLD, parseCsv, RELEASES, runIn, textOf } from './support.ts';

const folder = temporaryFolder();
const [old, continued] = ['old', 'continued'].map((name) => join(folder, name));
const journal = join(continued, 'journal.ndjson');

const linesIn = (text: string) => text.match(/.+/g)?.map((line) => JSON.parse(line) as JournalLine) ?? [];
const runsIn = (text: string) => new Set(linesIn(text).map(({ run, fingerprint }) => `${run} ${fingerprint}`));

test('a study continues, and no line of older code counts as a difference', async () => {
  for (const study of [old, continued]) cpSync(join(OLD, 'study'), study, { recursive: true });
  const interrupted = textOf('study/interrupted.ndjson');
  writeFileSync(journal, interrupted);
  expect(
    await simProcess(['study', join(continued, 'study.yaml'), '--out', continued, '--workers', '1']),
  ).toMatchObject({ code: 0 });
  expect(runsIn(readFileSync(journal, 'utf8'))).toEqual(runsIn(textOf('study/journal.ndjson')));

  const otherwise = { code: 'older', fingerprint: '0123456789abcdef' };
  const older = linesIn(interrupted).map((line) => `${JSON.stringify({ ...line, ...otherwise })}\n`);
  writeFileSync(journal, older.join('') + readFileSync(journal, 'utf8'));
  expect(await simProcess(['verify', old, continued, '--sample', '1'])).toEqual({
    code: 0,
    out: '1 of 10 runs repeated: no difference.\n'.repeat(2),
    err: '',
  });
});

const STUDIES = readdirSync(RELEASES, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('CITATION.cff'))
  .map(dirname);

test.each(isFull ? STUDIES : ['0.8.0/corrected-study'])(
  '`verify` reproduces the stored study %s, and fails after one of its fingerprints is altered',
  async (study) => {
    const copy = join(folder, study);
    cpSync(join(RELEASES, study), copy, { recursive: true });
    const file = join(copy, 'journal.ndjson');
    // A large fixture is compressed in the repository.
    if (existsSync(`${file}.gz`)) writeFileSync(file, gunzipSync(readFileSync(`${file}.gz`)));
    const verify = (sample: string) => runIn(copy, 'verify', '.', '--sample', sample);
    expect(await verify('20')).toMatchObject({ code: 0, out: expect.stringMatching(/^(\d+) of \1 runs/m) });
    writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<="fingerprint":")\w+/, '0123456789abcdef'));
    expect(await verify('1')).toMatchObject({ code: 3 });
  },
);

test('an old study warns if a bug fix has changed its runs, and gives a command for the old results', async () => {
  const original = join(RELEASES, '0.8.0/corrected-study');
  cpSync(original, join(folder, 'again'), { recursive: true });
  const { err } = await runIn(folder, 'study', 'again/study.yaml', '--out', 'again', '--workers', '1');
  expect(err).toMatch(/4 of 4 runs have changed since version 0\.8\.0/);
  const lines = linesIn(readFileSync(join(folder, 'again/journal.ndjson'), 'utf8'));
  expect(lines.filter(({ version }) => version === '0.8.0')).toHaveLength(4);
  const hint = /study again.*/.exec(err)[0].split(' ');
  await runIn(folder, ...hint, '--workers', '1');
  const readResults = (out: string) => parseCsv(readFileSync(join(out, 'results.csv'), 'utf8'));
  expect(readResults(join(folder, hint.at(-1)))).toMatchObject(readResults(original));
});
