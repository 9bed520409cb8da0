// A release in a clone: the file that it packs is installed from a web address, and runs.
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

const folder = temporaryFolder();
const clone = join(folder, 'clone');
const server = createServer((_, response) => {
  response.end(readFileSync(join(clone, 'dist/peerscope-9.8.7.tgz')));
});

/** Waits without blocking the server. */
async function run(cwd: string, command: string, ...args: readonly string[]) {
  const { NODE_ENV, VITEST, ...env } = process.env;
  return promisify(execFile)(command, args, { cwd, env }).then(
    ({ stdout, stderr }) => ({ code: 0, stdout, stderr }),
    ({ code, stdout, stderr }) => ({ code, stdout, stderr }),
  );
}

const release = (version: string) => run(clone, process.execPath, '--import', 'tsx', 'scripts/release.ts', version);

async function commitChangelog(sections: string): Promise<void> {
  writeFileSync(join(clone, 'CHANGELOG.md'), `# Changelog\n\n${sections}`);
  await run(clone, 'git', 'commit', '--all', '--message', 'Describe the release');
}

beforeAll(async () => {
  await run(folder, 'git', 'clone', '--quiet', root, clone);
  for (const [key, value] of [
    ['user.name', 'Test'],
    ['user.email', 'test@localhost'],
  ])
    await run(clone, 'git', 'config', key, value);
  // `node_modules/` is ignored, a link of that name is not.
  writeFileSync(join(clone, '.git/info/exclude'), 'node_modules\n');
  symlinkSync(join(root, 'node_modules'), join(clone, 'node_modules'), 'junction');
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterAll(() => server.close());

test('what cannot be released is refused, and nothing changes', async () => {
  expect(await release('next')).toMatchObject({ code: 2, stderr: expect.stringContaining('found "next"') });
  expect(await release('0.1.9')).toMatchObject({ code: 2, stderr: expect.stringContaining('0.1.9 is older than') });
  await commitChangelog('## 9.8.7\n\n## 9.8.6\n\n- Faster.\n');
  expect(await release('9.8.7')).toMatchObject({ code: 2, stderr: expect.stringContaining('below "## 9.8.7"') });
  await commitChangelog('## 9.8.7\n\n- Faster.\n');
  writeFileSync(join(clone, 'README.md'), 'changed');
  expect(await release('9.8.7')).toMatchObject({ code: 2, stderr: expect.stringContaining(' M README.md') });
  await run(clone, 'git', 'checkout', 'README.md');
  expect((await run(clone, 'git', 'tag', '--list', 'v9*')).stdout).toBe('');
});

test('a release installs from a web address', async () => {
  expect(await release('9.8.7')).toMatchObject({ code: 0, stdout: expect.stringContaining('v9.8.7 is tagged') });
  expect((await run(clone, 'git', 'status', '--porcelain')).stdout).toBe('');
  expect((await run(clone, 'git', 'show', 'v9.8.7:CITATION.cff')).stdout).toContain('version: 9.8.7');
  expect(await release('9.8.7')).toMatchObject({ code: 2, stderr: 'v9.8.7 exists already\n' });

  const project = join(folder, 'project');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{ "private": true }');
  const { port } = server.address() as AddressInfo;
  const installed = await run(
    project,
    'npm',
    'install',
    '--allow-remote=root',
    `http://127.0.0.1:${port}/peerscope-9.8.7.tgz`,
  );
  // Peerscope, zod, esbuild and its binary.
  expect(installed).toMatchObject({ code: 0, stdout: expect.stringContaining('added 4 packages') });
  const command = join(project, 'node_modules/peerscope/build/peerscope.js');
  expect((await run(project, process.execPath, command, '--version')).stdout).toBe('9.8.7\n');
  expect(await run(project, process.execPath, command, 'chord-ring', '--quiet')).toMatchObject({ code: 0 });
});
