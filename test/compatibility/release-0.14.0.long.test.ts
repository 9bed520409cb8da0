/** The files of version 0.14.0 whose commands search, load a user's code, or play in the dashboard. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { copyOfRelease, parseCsv, RELEASES } from './support.ts';

const folder = copyOfRelease('0.14.0', temporaryFolder());
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const PIN = '--set version=0.14.0';

test('a key script of version 0.14.0 still records the same notes and fingerprints', async () => {
  const line = `bars.yaml ${PIN} --at 1s --keys bars.keys --cast bars.cast --record again`;
  expect(await run('lectures', line)).toMatchObject({ code: 0 });
  const listMoments = (file: string) => read(`lectures/${file}`).match(/^ +(note|ask|fingerprint): .*/gm);
  expect(listMoments('again')).toEqual(listMoments('bars.recording'));
});

// The times are those that the release gives.
test.each([
  [')\n'.repeat(5), 30_000_000],
  ['wait 3s\n', 2_750_000],
])('after %j, a key script of version 0.14.0 injects its fault when it did, despite a pause', async (keys, us) => {
  writeFileSync(join(folder, 'pause.keys'), `version 0.14.0\n${keys}x\nc\ntype 57\nenter\nq\n`);
  writeFileSync(
    join(folder, 'pause.yaml'),
    `{ system: chord, variant: paper, duration: 30s, pace: demonstration,
       config: { idBits: 6, ids: [2, 9, 16, 23, 30, 36, 45, 52, 57, 61], routeBy: fingers },
       faults: { at: 1.9s, pause: { nodes: 36, for: 400ms } }, script: { at: 2s, lookup: { node: 2, key: 59 } } }`,
  );
  await run('.', 'pause.yaml --keys pause.keys --cast pause.cast --record pause.recording --force');
  expect(/inject: crash 57.*?us: (\d+)/s.exec(read('pause.recording'))[1]).toBe(String(us));
});

test('a study of version 0.14.0 that varies a data file is verified, and gives its means again', async () => {
  const journal = join(folder, 'study/out/journal.ndjson');
  writeFileSync(journal, gunzipSync(readFileSync(`${journal}.gz`)));
  expect(await run('.', 'verify study/out --sample 4')).toMatchObject({ code: 0 });
  expect(await run('study', `study files.yaml ${PIN} --workers 1 --out again`)).toMatchObject({ code: 0 });
  const listMeans = (out: string) => parseCsv(read(`study/${out}/results.csv`)).map(({ mean }) => mean);
  expect(listMeans('again')).toEqual(listMeans('out'));
});

test('a hunt of version 0.14.0 gives the same finding', async () => {
  const line = `hunt list.yaml ${PIN} --from 1 --seeds 3 --workers 1 --out again`;
  expect(await run('hunt', line)).toMatchObject({ code: 1, out: expect.stringContaining('upload') });
  expect(read('hunt/again/chord-ideal-ring.yaml')).toContain('7371f60f12fcad73');
});

test('a test of version 0.14.0 with a function, a Map and a Set as its properties still passes', async () => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  // The failures that the program expects write their files into the current folder.
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(folder);
  await import(join(RELEASES, '0.14.0/own/functions.mjs'));
  expect(print.mock.calls).toEqual([['passed']]);
});
