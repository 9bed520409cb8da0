/** The files of version 0.8.0 whose commands start threads, or load a user's code. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, parseCsv } from './support.ts';

const folder = copyOfRelease('0.8.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));

test.each(Object.entries(JSON.parse(read('expected.json'))).filter(([, expected]) => expected.with))(
  '%s gives the same run under its version',
  async (path, { with: options, ...expected }) => {
    const [where, file] = path.split('/');
    const { code, out } = await run(where, `${file} ${options} --set version=0.8.0 --json`);
    const { events, fingerprint } = JSON.parse(out).run;
    expect({ exit: code, events, fingerprint }).toEqual(expected);
  },
);

test.each([
  ['nothing', 0],
  ['wording', 0],
  ['field', 0],
  ['result', 3],
  ['violation', 3],
])("after a change of %s in a user's system, its replay ends with %i", async (edit, code) => {
  vi.stubEnv('EDIT', edit);
  expect(await run('own', 'replay tickets.recording --systems tickets.ts')).toMatchObject({ code });
});

test('hosted code replays', async () => {
  expect(await run('hosted', 'replay echo.recording --systems system.ts')).toMatchObject({ code: 0 });
});

test('a finished hunt runs nothing again, or says why it cannot continue', async () => {
  const journal = read('findings/out/journal.ndjson');
  const { code, out, err } = await run('findings', 'hunt hunt.yaml --seeds 6 --out out --resume --quiet');
  expect(out + err).toContain(code === 2 ? 'because it has other runs' : '6 seeds');
  expect(read('findings/out/journal.ndjson')).toBe(journal);
});

test('the result of a hunt keeps its keys', async () => {
  const { out } = await run('findings', 'hunt hunt.yaml --set version=0.8.0 --seeds 6 --out new --json');
  expect(missingKeys(JSON.parse(read('outputs/hunt.json')), JSON.parse(out))).toEqual([]);
});

test('a journal with series and distributions is verified', async () => {
  expect(await run('study', 'verify out --sample 4')).toMatchObject({ code: 0 });
});

test('an interrupted study writes the same files and values', async () => {
  cpSync(join(folder, 'study/interrupted.ndjson'), join(folder, 'study/new/journal.ndjson'));
  const { out } = await run('study', 'study curves.yaml --set version=0.8.0 --out new --workers 1 --json');
  expect(missingKeys(JSON.parse(read('outputs/study.json')), JSON.parse(out))).toEqual([]);
  expect(readdirSync(join(folder, 'study/new'))).toEqual(expect.arrayContaining(read('study/files.txt').match(/.+/g)));
  for (const name of ['results', 'curves', 'differences'])
    expect(parseCsv(read(`study/new/${name}.csv`))).toMatchObject(parseCsv(read(`study/out/${name}.csv`)));
});
