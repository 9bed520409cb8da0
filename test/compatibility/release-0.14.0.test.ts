/** What version 0.14.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runJson, testStoredRuns } from './stored-runs.ts';
import { copyOfRelease, runIn } from './support.ts';

const folder = copyOfRelease('0.14.0', temporaryFolder());

testStoredRuns('0.14.0', folder);

test('a lecture of version 0.14.0 shows its notes and its question once, with their vertical bars', async () => {
  const notes = ['A broadcast costs |S| messages.', 'How many for ten?', '11 is down.'];
  const { out } = await runIn(join(folder, 'lectures'), 'replay', 'bars.recording', '--lesson');
  expect(out.split('\n').flatMap((line) => notes.filter((note) => line.includes(note)))).toEqual(notes);
});

test('a finding of version 0.14.0 still fails, with its fingerprint', async () => {
  const { run } = await runJson(folder, 'hunt/found/chord-ideal-ring.yaml --set version=0.14.0', 1);
  expect(run.fingerprint).toBe('7371f60f12fcad73');
});
