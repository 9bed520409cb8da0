/** What npm's `prepare` and `postpack` change, with the real npm. Only the build itself is left out. */
import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { needs } from '../../support/needs.ts';
import { smallRepository } from '../../support/repository.ts';
import { type } from './user.ts';

const MANIFEST = { name: 'small', version: '1.0.0', type: 'module' };
const scripts = { prepare: 'node scripts/prepare.mjs', postpack: 'node scripts/postpack.mjs' };
const FILES = {
  'package.json': JSON.stringify({ ...MANIFEST, scripts }),
  'README.md': '[manual](docs/a.md)',
  'CHANGELOG.md': '',
  'build/docs/a.md': '',
  LICENSE: '',
  'scripts/package.mjs': '',
  'scripts/typescript.mjs': '',
};

function createFolders() {
  const clone = smallRepository(
    ['scripts/prepare.mjs', 'scripts/postpack.mjs', 'cli/new/pack.ts', 'loader/process', 'loader/disk'],
    FILES,
  );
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

test.each([
  ['', 'small-1.0.0.tgz'],
  ['--json --pack-destination out', 'out/small-1.0.0.tgz'],
])('"npm pack FOLDER %s" adapts the package, and writes to no source file', async (flags, file) => {
  const { clone, project } = createFolders();
  mkdirSync(join(project, 'out'));
  // A file that is never written is right whenever the command is interrupted.
  const readTimes = () => Object.keys(FILES).map((name) => statSync(join(clone, name)).ctimeMs);
  const before = readTimes();
  await type(project, `npm pack "${clone}" ${flags} && tar -xf ${file}`);
  expect(readTimes()).toEqual(before);
  expect(read(project, 'package/README.md')).toBe('[manual](build/docs/a.md)');
  expect(JSON.parse(read(project, 'package/package.json'))).toEqual(MANIFEST);
});

test('"npm pack --dry-run" writes no package', async () => {
  const { clone } = createFolders();
  await type(clone, 'npm pack --dry-run');
  expect(existsSync(join(clone, 'small-1.0.0.tgz'))).toBe(false);
});

test('an install from git has no scripts, and its links lead into build/', async () => {
  needs('git');
  const { clone, project } = createFolders();
  await type(clone, 'git init -q && git add . && git -c user.name=Test -c user.email=test@localhost commit -qm All');
  await type(project, `npm install --offline --allow-git=root "git+${pathToFileURL(clone)}"`);
  expect(JSON.parse(read(project, 'node_modules/small/package.json'))).toEqual(MANIFEST);
  expect(read(project, 'node_modules/small/README.md')).toBe('[manual](build/docs/a.md)');
});
