/** What version 0.12.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runJson, testStoredRuns } from './stored-runs.ts';
import { copyOfRelease, runIn } from './support.ts';

const folder = copyOfRelease('0.12.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (where: string, line: string) => runIn(join(folder, where), ...line.split(' '));
const PIN = '--set version=0.12.0';

testStoredRuns('0.12.0', folder);

describe('a lecture of version 0.12.0', () => {
  const NOTES = ['Four peers.', 'One ring.', '11 is gone.', '27 is gone.', 'One step later.'];
  const REMOVED = ['A typo.', 'Not meant.', '19 is gone.'];

  async function expectNotes(file: string, notes: readonly string[]) {
    const lines = (await run('lectures', `replay ${file} --lesson`)).out.split('\n');
    expect(lines.flatMap((line) => [...notes, ...REMOVED].filter((note) => line.includes(note)))).toEqual(notes);
  }

  test('shows each note once and in order, and none that was replaced or deleted', () =>
    expectNotes('edited.recording', NOTES));

  test('keeps all parts when an edited note is rewritten', async () => {
    writeFileSync(join(folder, 'lectures/changed'), read('lectures/edited.recording').replace('27 is gone', '27 left'));
    expect(await run('lectures', 'replay changed --rewrite')).toMatchObject({ code: 0 });
    await expectNotes('changed', NOTES.with(3, '27 left.'));
  });

  test('that is shipped is exported by its name', async () => {
    expect(await run('lectures', 'export lectures/chord-crash --shiviz log')).toMatchObject({ code: 0 });
  });
});

test('the finding of a hunt of version 0.12.0 still fails, with its fingerprint', async () => {
  const [, fingerprint] = /fingerprint (\w+)/.exec(read('hunt/out/chord-ideal-ring.yaml'));
  const report = await runJson(join(folder, 'hunt'), `out/chord-ideal-ring.yaml ${PIN}`, 1);
  expect(report.run.fingerprint).toBe(fingerprint);
});
