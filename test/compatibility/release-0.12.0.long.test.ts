/** The files of version 0.12.0 whose commands start threads, load a user's code, or play in the dashboard. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { copyOfRelease, RELEASES, runIn } from './support.ts';

const folder = copyOfRelease('0.12.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const PIN = '--set version=0.12.0';

async function readLecture(file: string) {
  const replay = (flag: string) => runIn(join(folder, 'lectures'), 'replay', file, flag);
  const ends = JSON.parse((await replay('--json')).out).parts.map(({ fingerprint }) => fingerprint);
  return { ends, notes: (await replay('--lesson')).out.match(/Four peers|One \w+|\d+ is gone|A typo|Not meant/g) };
}

test('a key script of version 0.12.0 still records the same parts and notes', async () => {
  const line = `edited.yaml ${PIN} --at 2s --keys edited.keys --cast edited.cast --record again`;
  expect(await run('lectures', line)).toMatchObject({ code: 0 });
  expect(await readLecture('again')).toEqual(await readLecture('edited.recording'));
});

test("a user's system of version 0.12.0 still replays, and each of its hooks has its effect", async () => {
  expect(await run('own', 'replay desk.recording --systems desk.ts')).toMatchObject({ code: 0 });
  const { out } = await run('own', `desk.yaml ${PIN} --systems desk.ts --json`);
  const { transcript, values, warningDetails } = JSON.parse(out);
  expect(transcript.reactions).toMatchObject([{ what: 'is back at its desk' }]);
  expect(values).toContainEqual(expect.objectContaining({ name: 'leavers', value: 1 }));
  expect(warningDetails.map(({ evidence }) => evidence)).toContain('The script had 2 jobs.');
  expect(warningDetails.flatMap(({ metrics }) => metrics)).toContain('pace');
});

test("a test of version 0.12.0 with `calm: 'never'` still passes", async () => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  // The failure that the program expects writes its files into the current folder.
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(folder);
  await import(join(RELEASES, '0.12.0/program/calm.mjs'));
  expect(print.mock.calls).toEqual([['passed']]);
});

test('a hunt that is pinned to version 0.12.0 has the runs of this release', async () => {
  await run('hunt', `hunt hunt.yaml ${PIN} --seeds 2 --workers 1 --out again`);
  const [now, old] = ['again', 'out'].map((name) => read(`hunt/${name}/journal.ndjson`).match(/"fingerprint":"\w+"/g));
  expect(now).toHaveLength(2);
  expect(now).toEqual(old);
});

test('resuming a finished hunt of version 0.12.0 leaves its journal unchanged', async () => {
  const journal = read('hunt/out/journal.ndjson');
  const { code, out, err } = await run('hunt', 'hunt hunt.yaml --seeds 2 --out out --resume --quiet');
  expect(out + err).toContain(code === 2 ? 'because it has other runs' : '2 seeds');
  expect(read('hunt/out/journal.ndjson')).toBe(journal);
});
