/** What version 0.13.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { testStoredRuns } from './stored-runs.ts';
import { copyOfRelease, runIn } from './support.ts';

const folder = copyOfRelease('0.13.0', temporaryFolder());

testStoredRuns('0.13.0', folder);

test('a lecture of version 0.13.0 shows each note once and in order, and not the deleted one', async () => {
  const { code, out } = await runIn(join(folder, 'lectures'), 'replay', 'back.recording', '--lesson');
  expect(code).toBe(0);
  expect(out.match(/27 is down\.|All are back\.|Not meant\./g)).toEqual(['27 is down.', 'All are back.']);
});
