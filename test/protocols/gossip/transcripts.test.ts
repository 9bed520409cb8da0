// Plays each script in `testdata/transcripts/` and compares what came of it. After a wanted change: `npx vitest run
// test/protocols/gossip -u`, and read the difference.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from './transcript-harness.ts';

const folder = join(import.meta.dirname, 'testdata/transcripts');
const scripts = readdirSync(folder).sort();

test('there are transcripts', () => {
  expect(scripts.length).toBeGreaterThan(0);
});

test.each(scripts)('%s', async (name) => {
  const path = join(folder, name);
  await expect(play(readFileSync(path, 'utf8'))).toMatchFileSnapshot(path);
});
