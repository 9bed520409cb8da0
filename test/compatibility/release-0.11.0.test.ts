/** What version 0.11.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { decodeRun } from '../../extensions/web/browser/link.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys, typesIn } from './compare.ts';
import { copyOfRelease, runIn } from './support.ts';

const folder = copyOfRelease('0.11.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (where: string, line: string) => runIn(join(folder, where), ...line.split(' '));
const PIN = '--set version=0.11.0';

async function runJson(where: string, line: string, exit = 0) {
  const { code, out, err } = await run(where, `${line} --json`);
  expect(code, err).toBe(exit);
  return JSON.parse(out);
}

// Each scenario is a right input that lies close to a corrected one, so a stricter rule could break it.
test.each(readdirSync(join(folder, 'right-results')))('%s still passes without a `version`', async (file) => {
  const { code, out, err } = await run('right-results', `${file} --quiet`);
  expect(code, out + err).toBe(0);
});

describe.each(Object.entries(JSON.parse(read('runs/expected.json'))))('%s of version 0.11.0', (name, expected) => {
  test('still replays', async () => {
    expect((await runJson('runs', `replay ${name}.recording`)).fingerprint).toBe(expected.fingerprint);
  });

  test('gives the fingerprint, values and keys that this release gave', async () => {
    const report = await runJson('runs', `${name}.yaml ${PIN} --results wrong`, expected.exit);
    expect(report.run.fingerprint).toBe(expected.fingerprint);
    expect(Object.fromEntries(report.values.map(({ name, value }) => [name, value]))).toMatchObject(expected.values);
    expect(typesIn(report)).toEqual(expect.arrayContaining(typesIn(expected.excerpt)));
  });
});

test.each([
  ['replay', 'lectures', 'ring.recording'],
  ['list', 'lectures', '.'],
  ['why', 'runs', `superpeer.yaml ${PIN}`],
])('the JSON result of `%s` has all keys that it had in version 0.11.0', async (command, where, rest) => {
  const old = JSON.parse(read(`outputs/${command}.json`));
  expect(missingKeys(old, await runJson(where, `${command} ${rest}`))).toEqual([]);
});

describe('a lecture of version 0.11.0', () => {
  const RING_NOTES = ['Who owns key 25?', '19 was on the route.', 'Who notices?', '11 is only paused.'];

  async function expectNotes(file: string, notes: readonly string[]) {
    const lines = (await run('lectures', `replay ${file} --lesson`)).out.split('\n');
    expect(lines.flatMap((line) => notes.filter((note) => line.includes(note)))).toEqual(notes);
  }

  test.each([
    ['ring.recording', RING_NOTES],
    ['orphan.recording', ['Nothing recovers.', 'Without the crash.']],
  ])('shows each note once and in order: %s', expectNotes);

  test('keeps all parts when an edited note is rewritten', async () => {
    writeFileSync(join(folder, 'lectures/edited'), read('lectures/ring.recording').replace('only paused', 'asleep'));
    expect(await run('lectures', 'replay edited --rewrite')).toMatchObject({ code: 0 });
    await expectNotes('edited', RING_NOTES.with(3, '11 is asleep.'));
  });

  test('has all parts in its link', async () => {
    const { recording } = await decodeRun(read('lectures/ring.link').trim().split('#')[1]);
    writeFileSync(join(folder, 'lectures/linked'), recording);
    const ends = JSON.parse(read('outputs/replay.json')).parts.map(({ fingerprint }) => ({ fingerprint }));
    expect((await runJson('lectures', 'replay linked')).parts).toMatchObject(ends);
  });
});
