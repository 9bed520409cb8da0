/** The files of version 0.9.0 whose commands start threads, load a user's code, or play in the dashboard. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { eachNth } from '../support/long.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, FIVE_SYSTEMS, parseCsv } from './support.ts';

const folder = copyOfRelease('0.9.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const list = (where: string, end = '') => readdirSync(join(folder, where)).filter((name) => name.endsWith(end));
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const PIN = '--set version=0.9.0';
const WITH_CODE = Object.entries(JSON.parse(read('expected.json'))).filter(([, expected]) => expected.with);

// The recordings below are of the same scenarios.
test.each(eachNth(4, WITH_CODE))(
  '%s, pinned to version 0.9.0, gives the fingerprint and the mean values that this release gave',
  async (path, { with: options, ...expected }) => {
    const [where, file] = path.split('/');
    const { code, out } = await run(where, `${file} ${options} ${PIN} --json`);
    const report = JSON.parse(out);
    const means = Object.fromEntries(report.measures.map(({ name, distribution }) => [name, distribution.mean]));
    expect({ exit: code, ...report.run, means }).toMatchObject(expected);
  },
);

test.each([
  ...list('modify', '.recording').map((file) => ['modify', file, 'changes.ts']),
  ['own', 'shelf.recording', 'shelf.ts'],
])("%s/%s of version 0.9.0 still replays with the user's module %s", async (where, file, module) => {
  expect(await run(where, `replay ${file} --systems ${module}`)).toMatchObject({ code: 0 });
});

test.each(eachNth(5, FIVE_SYSTEMS))(
  'a key script that version 0.9.0 ran in the %s demonstration still records the same four actions',
  async (name) => {
    await run('demos', `${name}.yaml ${PIN} --paused --keys ${name}.keys --cast ${name}.cast --record ${name}.again`);
    const [now, old] = ['again', 'recording'].map((end) => read(`demos/${name}.${end}`).match(/action: .*/g));
    expect(now).toHaveLength(4);
    expect(now).toEqual(old);
  },
);

test('resuming a finished hunt of version 0.9.0 leaves its journal unchanged', async () => {
  const journal = read('findings/out/journal.ndjson');
  const { code, out, err } = await run('findings', 'hunt hunt.yaml --seeds 4 --out out --resume --quiet');
  expect(out + err).toContain(code === 2 ? 'because it has other runs' : '4 seeds');
  expect(read('findings/out/journal.ndjson')).toBe(journal);
});

test('the JSON result of a hunt has all keys that it had in version 0.9.0', async () => {
  const { out } = await run('findings', `hunt hunt.yaml ${PIN} --seeds 4 --out new --workers 1 --json`);
  expect(missingKeys(JSON.parse(read('outputs/hunt.json')), JSON.parse(out))).toEqual([]);
});

test('`verify` reproduces each run of a study of three scenarios that version 0.9.0 stored', async () => {
  const { code, out } = await run('study', 'verify out --sample 12');
  expect(out).not.toContain('older code');
  expect(code).toBe(0);
});

/** Runs a study, and compares its tables with the stored ones. New rows and columns are allowed. */
async function expectSameTables(file: string, stored: string, target: string) {
  const { code, out } = await run('study', `study ${file} ${PIN} --out ${target} --workers 1 --json`);
  expect(code).toBe(0);
  for (const table of list(`study/${stored}`, '.csv')) {
    const rows = parseCsv(read(`study/${target}/${table}`));
    for (const row of parseCsv(read(`study/${stored}/${table}`)))
      expect(rows).toContainEqual(expect.objectContaining(row));
  }
  return JSON.parse(out);
}

test.each(
  eachNth(2, [
    ['systems.yaml', 'new'],
    ['out/study.yaml', 'again'],
  ]),
)('the study %s writes the files, values and JSON keys that it wrote in version 0.9.0', async (file, target) => {
  const result = await expectSameTables(file, 'out', target);
  expect(missingKeys(JSON.parse(read('outputs/study.json')), result)).toEqual([]);
  expect(list(`study/${target}`)).toEqual(expect.arrayContaining(read('study/files.txt').match(/.+/g)));
});

test('a study with pending operations and an inconclusive result writes the values of version 0.9.0', async () => {
  await expectSameTables('list.yaml', 'list', 'new-list');
});
