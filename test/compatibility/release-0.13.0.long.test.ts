/** The files of version 0.13.0 whose commands load a user's code, or play in the dashboard. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runJson } from './stored-runs.ts';
import { copyOfRelease, RELEASES, runIn } from './support.ts';

const folder = copyOfRelease('0.13.0', temporaryFolder());
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));
const PIN = '--set version=0.13.0';

async function readLecture(file: string) {
  const lectures = join(folder, 'lectures');
  return {
    injections: readFileSync(join(lectures, file), 'utf8').match(/(?<=action: '\{"kind":")\w+/g),
    notes: (await runIn(lectures, 'replay', file, '--lesson')).out.match(/27 is down\.|All are back\.|Not meant\./g),
    fingerprint: (await runJson(lectures, `replay ${file}`)).fingerprint,
  };
}

test('a key script of version 0.13.0 still records the same injections, notes and fingerprint', async () => {
  const line = `back.yaml ${PIN} --at 1s --keys back.keys --cast back.cast --record again`;
  expect(await run('lectures', line)).toMatchObject({ code: 0 });
  const again = await readLecture('again');
  expect(again.injections).toHaveLength(7);
  expect(again).toEqual(await readLecture('back.recording'));
});

test("a user's system of version 0.13.0 still replays, and has its reactions and its warning", async () => {
  expect(await run('own', 'replay bell.recording --systems bell.ts')).toMatchObject({ code: 0 });
  const { transcript, warnings } = JSON.parse((await run('own', `bell.yaml ${PIN} --systems bell.ts --json`)).out);
  const texts = transcript.reactions.map(({ what }) => what);
  expect(texts.sort()).toEqual(['meets its friend', 'misses peer-1', 'waits in vain']);
  expect(transcript.reactions.some(({ startUs, untilUs }) => untilUs > startUs)).toBe(true);
  expect(warnings.join()).toContain('hides the nodes');
});

test('a test of version 0.13.0 with `allowsUnderLoss` still passes', async () => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  // The failure that the program expects writes its files into the current folder.
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(folder);
  await import(join(RELEASES, '0.13.0/own/loss.mjs'));
  expect(print.mock.calls).toEqual([['passed']]);
});
