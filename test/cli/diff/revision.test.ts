import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadRevision } from '../../../cli/diff/revision.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { needs } from '../../support/needs.ts';
import { commitAll } from './support.ts';

test('a commit must be there, and build', async () => {
  needs('git');
  const folder = temporaryFolder();
  await expect(loadRevision('HEAD', folder)).rejects.toThrow(
    `--against needs earlier versions, but ${folder} is not a git repository`,
  );
  mkdirSync(join(folder, 'sim'));
  writeFileSync(join(folder, 'sim/index.ts'), 'export const Simulation = ;\n');
  commitAll(folder);
  const problem = await loadRevision('HEAD', folder).catch((error: Error) => error.message);
  expect(problem).toMatchInlineSnapshot(`
    "--against HEAD: this version does not build
      <stdin>:2: there is no file protocols/registry.ts
      <stdin>:4: there is no file sim/scenario/load.ts
      <stdin>:5: there is no file sim/report/report.ts
      sim/index.ts:1: Unexpected ";""
  `);
});
