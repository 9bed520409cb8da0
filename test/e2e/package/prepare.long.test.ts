/** What npm's `prepare` changes, with the real npm. Only the build itself is left out. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { needs } from '../../support/needs.ts';
import { smallRepository } from '../../support/repository.ts';
import { type } from './user.ts';

const MANIFEST = { name: 'small', version: '1.0.0', type: 'module' };
const FILES = {
  'package.json': JSON.stringify({ ...MANIFEST, scripts: { prepare: 'node scripts/prepare.mjs' } }),
  'README.md': '[manual](docs/a.md)',
  'CHANGELOG.md': '',
  'build/docs/a.md': '',
  'scripts/package.mjs': '',
};

function createFolders() {
  const clone = smallRepository(['scripts/prepare.mjs', 'cli/new/pack.ts', 'loader/process'], FILES);
  const project = smallRepository([], { 'package.json': '{}' });
  onTestFinished(clone.remove);
  onTestFinished(project.remove);
  return { clone: clone.path, project: project.path };
}

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');

test.each(['', '--install-links'])('"npm install FOLDER %s" leaves the clone as it was', async (flag) => {
  const { clone, project } = createFolders();
  await type(project, `npm install --offline ${flag} "${clone}"`);
  expect(read(clone, 'package.json')).toBe(FILES['package.json']);
  expect(read(clone, 'README.md')).toBe(FILES['README.md']);
});

test('"npm pack" into a folder that is missing fails, and leaves the README as it was', async () => {
  const { clone } = createFolders();
  expect(await type(clone, 'npm pack --pack-destination missing', [1, 254])).toMatch(/ENOENT.*missing/);
  expect(read(clone, 'README.md')).toBe(FILES['README.md']);
});

test.each(['missing --dry-run', 'out'])('"npm pack FOLDER --pack-destination %s" packs', async (flags) => {
  const { clone, project } = createFolders();
  mkdirSync(join(project, 'out'));
  await type(project, `npm pack "${clone}" --pack-destination ${flags}`);
  // This clone has no `postpack`, which would restore them.
  expect(read(clone, 'README.md')).toBe('[manual](build/docs/a.md)');
});

test('an install from git has no scripts, and its links lead into build/', async () => {
  needs('git');
  const { clone, project } = createFolders();
  await type(clone, 'git init -q && git add . && git -c user.name=Test -c user.email=test@localhost commit -qm All');
  await type(project, `npm install --offline --allow-git=root "git+${pathToFileURL(clone)}"`);
  expect(JSON.parse(read(project, 'node_modules/small/package.json'))).toEqual(MANIFEST);
  expect(read(project, 'node_modules/small/README.md')).toBe('[manual](build/docs/a.md)');
});
