/** The files of version 0.16.0 whose commands take longer, load a user's code, or play in the dashboard. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { runJson } from './stored-runs.ts';
import { copyOfRelease } from './support.ts';

const folder = copyOfRelease('0.16.0', temporaryFolder());
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const { 'module/paced': paced, ...scenarios } = JSON.parse(read('expected.json'));
const PIN = '--set version=0.16.0';

test.each(Object.entries(scenarios))('%s gives the run of version 0.16.0', async (path, { exit, fingerprint }) => {
  expect((await runJson(folder, `${path}.yaml ${PIN}`, exit)).run.fingerprint).toBe(fingerprint);
});

test.each(['replay paced.recording', `paced.yaml ${PIN}`])(
  "a system's module of version 0.16.0 gives its fingerprint with `%s`",
  async (line) => {
    const out = expect.stringContaining(paced.fingerprint);
    expect(await run('module', `${line} --json`)).toMatchObject({ code: 0, out });
  },
);

test('a key script of version 0.16.0 still records the same bookmarks and fingerprints', async () => {
  const line = `ring.yaml ${PIN} --at 0s --keys ring.keys --cast ring.cast --record again`;
  expect(await run('branches', line)).toMatchObject({ code: 0 });
  const listMoments = (file: string) => read(`branches/${file}`).match(/^[ -]+(bookmark|us|fingerprint): .*/gm);
  expect(listMoments('again')).toEqual(listMoments('ring.recording'));
});

test('a study of version 0.16.0 verifies, and continues with the same keys, measures and means', async () => {
  const journal = join(folder, 'study/results/journal.ndjson');
  writeFileSync(journal, gunzipSync(readFileSync(`${journal}.gz`)));
  const verified = await run('study', 'verify results --sample 4');
  expect(verified).toMatchObject({ code: 0, out: expect.stringContaining('4 of 4') });

  const line = `study files.yaml ${PIN} --vary nodes=4..5 --repeat 2 --workers 1 --out results`;
  const [old, now] = [JSON.parse(read('study/expected.json')), await runJson(join(folder, 'study'), line)];
  const listMeans = ({ cells }) => cells.map(({ measures }) => measures.map(({ name, mean }) => [name, mean]));
  expect(missingKeys(old, now)).toEqual([]);
  expect(listMeans(now)).toEqual(listMeans(old));
});
