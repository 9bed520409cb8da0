/** The files of version 0.15.0 whose commands search, load a user's code, or play in the dashboard. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { runJson } from './stored-runs.ts';
import { copyOfRelease } from './support.ts';

const folder = copyOfRelease('0.15.0', temporaryFolder());
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const PIN = '--set version=0.15.0';

test('a key script of version 0.15.0 still records the same bookmarks and fingerprints', async () => {
  const line = `retry.yaml ${PIN} --at 0s --keys retry.keys --cast retry.cast --record again`;
  expect(await run('lectures', line)).toMatchObject({ code: 0 });
  const listMoments = (file: string) => read(`lectures/${file}`).match(/^[ -]+(bookmark|us|fingerprint): .*/gm);
  expect(listMoments('again')).toEqual(listMoments('retry.recording'));
});

test.each(['replay chunks.recording', `chunks.yaml ${PIN}`])(
  'the hosted module of version 0.15.0 gives its fingerprint with `%s`',
  async (line) => {
    const { fingerprint } = JSON.parse(read('expected.json'))['hosted/chunks'];
    expect(await run('hosted', `${line} --json`)).toMatchObject({ code: 0, out: expect.stringContaining(fingerprint) });
  },
);

test('`why --json` has the keys of version 0.15.0, and its experiment without the pause', async () => {
  const result = await runJson(join(folder, 'why'), `why slow.yaml ${PIN}`);
  const old = JSON.parse(read('why/expected.json'));
  expect(missingKeys(old, result)).toEqual([]);
  const [{ changes, measured }] = old.controls;
  expect(result.controls).toContainEqual(expect.objectContaining({ changes, measured }));
});
