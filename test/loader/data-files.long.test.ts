/** A scenario names a file with measured delays. Its recording has them too. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';

const folder = temporaryFolder();

/** As many as in the King data set. */
const HOSTS = 1_740;

test('a ring of 1,740 hosts on a matrix runs, and its recording needs no other file', async () => {
  const [matrix, scenario, recording] = ['delays.csv', 'a.yaml', 'a.recording'].map((name) => join(folder, name));
  const hosts = Array.from({ length: HOSTS }, (_, host) => host);
  const rows = hosts.map((host) => hosts.map((other) => (host === other ? 0 : 10 + ((host * other) % 90))).join(','));
  writeFileSync(matrix, `# ms\n${rows.join('\n')}\n`);
  writeFileSync(
    scenario,
    `system: chord\nduration: 1s\nnodes: ${HOSTS}\nnetwork: { matrix: { file: delays.csv, round-trip: true } }`,
  );
  expect(await sim([scenario, '--quiet', '--record', recording], { systems })).toMatchObject({ code: 0, err: '' });
  rmSync(matrix);
  expect((await sim(['replay', recording, '--no-tui'], { systems })).out).toContain('The same run');
  const missing = await sim([scenario, '--quiet'], { systems });
  expect(missing).toMatchObject({ code: 2 });
  expect(missing.err).toContain('a.yaml:4:28: network.matrix.file: found "delays.csv", expected a file that exists');
});
