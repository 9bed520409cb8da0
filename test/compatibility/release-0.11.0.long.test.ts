/** The files of version 0.11.0 whose commands start threads, load a user's code, or play in the dashboard. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, runIn } from './support.ts';

const folder = copyOfRelease('0.11.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const PIN = '--set version=0.11.0';

async function listEnds(file: string) {
  const { out } = await runIn(join(folder, 'lectures'), 'replay', file, '--json');
  return JSON.parse(out).parts.map(({ fingerprint }) => fingerprint);
}

test.each([
  ['ring', '--at 2s --speed x2'],
  ['orphan', '--at 2s'],
])('the key script %s.keys of version 0.11.0 still records the same parts', async (name, options) => {
  const line = `${name}.yaml ${PIN} ${options} --keys ${name}.keys --cast ${name}.cast --record ${name}.again`;
  expect(await run('lectures', line)).toMatchObject({ code: 0 });
  expect(await listEnds(`${name}.again`)).toEqual(await listEnds(`${name}.recording`));
});

test("a recording of version 0.11.0 still replays with the user's hooks", async () => {
  expect(await run('modify', 'replay hooks.recording --systems hooks.ts')).toMatchObject({ code: 0 });
});

test('a hunt that is pinned to version 0.11.0 has the runs and the JSON keys of this release', async () => {
  const { out } = await run('hunt', `hunt hunt.yaml ${PIN} --seeds 3 --workers 1 --out again --json`);
  expect(missingKeys(JSON.parse(read('outputs/hunt.json')), JSON.parse(out))).toEqual([]);
  const [now, old] = ['again', 'out'].map((name) => read(`hunt/${name}/journal.ndjson`).match(/"fingerprint":"\w+"/g));
  expect(now).toHaveLength(3);
  expect(now).toEqual(old);
});

test('resuming a finished hunt of version 0.11.0 leaves its journal unchanged', async () => {
  const journal = read('hunt/out/journal.ndjson');
  const { code, out, err } = await run('hunt', 'hunt hunt.yaml --seeds 3 --out out --resume --quiet');
  expect(out + err).toContain(code === 2 ? 'because it has other runs' : '3 seeds');
  expect(read('hunt/out/journal.ndjson')).toBe(journal);
});

test('`verify` reproduces each run of a study that version 0.11.0 stored', async () => {
  const { code, out } = await run('study', 'verify out --sample 2');
  expect(out).not.toMatch(/Not checked|other metrics/);
  expect(code).toBe(0);
});
