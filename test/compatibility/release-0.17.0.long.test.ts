/** The files of version 0.17.0 whose commands take longer, load a user's code, or play in the dashboard. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { runJson } from './stored-runs.ts';
import { copyOfRelease, RELEASES } from './support.ts';

const folder = copyOfRelease('0.17.0', temporaryFolder());
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const { 'own/wide': wide, ...scenarios } = JSON.parse(read('expected.json'));
const PIN = '--set version=0.17.0';

const listResults = ({ expectations }) => expectations.map(({ result, measured }) => [result, measured]);

test.each(Object.entries(scenarios))('%s gives the run of version 0.17.0', async (path, { exit, ...expected }) => {
  const report = await runJson(folder, `${path}.yaml ${PIN}`, exit);
  expect({ fingerprint: report.run.fingerprint, expectations: listResults(report) }).toMatchObject(expected);
});

test("a system's module of version 0.17.0 replays, and gives the same run and results", async () => {
  const out = expect.stringContaining(wide.fingerprint);
  expect(await run('own', 'replay wide.recording --json')).toMatchObject({ code: 0, out });
  const again = await run('own', `wide.yaml ${PIN} --json`);
  expect(again).toMatchObject({ code: wide.exit, out });
  expect(listResults(JSON.parse(again.out))).toEqual(wide.expectations);
});

test('a test of version 0.17.0 with properties of its own still passes', async () => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  // The failure that the program expects writes its file into the current folder.
  const [before, { argv }] = [process.cwd(), process];
  onTestFinished(() => {
    process.chdir(before);
    process.argv = argv;
  });
  process.chdir(folder);
  process.argv = ['node', 'properties.mjs'];
  await import(join(RELEASES, '0.17.0/own/properties.mjs'));
  expect(print.mock.calls).toEqual([['passed']]);
});

test('a key script of version 0.17.0 still records the same bookmarks and fingerprints', async () => {
  const line = `rumor.yaml ${PIN} --at 0s --keys rumor.keys --cast rumor.cast --record again`;
  expect(await run('keys', line)).toMatchObject({ code: 0 });
  const listMoments = (file: string) => read(`keys/${file}`).match(/^[ -]+(bookmark|us|fingerprint): .*/gm);
  expect(listMoments('again')).toEqual(listMoments('rumor.recording'));
});

test('a study of version 0.17.0 verifies, and continues with the same keys, means and intervals', async () => {
  const journal = join(folder, 'study/results/journal.ndjson');
  writeFileSync(journal, gunzipSync(readFileSync(`${journal}.gz`)));
  const verified = await run('study', 'verify results --sample 6');
  expect(verified).toMatchObject({ code: 0, out: expect.stringContaining('6 of 6') });

  const line = `study outage.yaml ${PIN} --vary config.healthEvery=1s,4s --repeat 3 --workers 1 --out results`;
  const [old, now] = [JSON.parse(read('study/expected.json')), await runJson(join(folder, 'study'), line)];
  const keys = Object.keys(old.cells[0].measures[0]);
  const round = (value: unknown) => (typeof value === 'number' ? Number(value.toPrecision(9)) : value);
  const listValues = ({ cells }) =>
    cells.map(({ measures }) => measures.map((measure) => keys.map((key) => round(measure[key]))));
  expect(missingKeys(old, now)).toEqual([]);
  expect(listValues(now)).toEqual(listValues(old));
});
