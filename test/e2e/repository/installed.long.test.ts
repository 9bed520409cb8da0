// What the scripts that run before `npm run sim` and `npm test` take for installed.

import { spawn, spawnSync } from 'node:child_process';
import fs, { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { reasonToInstall } from '../../../scripts/installed.mjs';
import { root, type SmallRepository, smallRepository } from '../../support/repository.ts';

const a = { version: '1.0.0', integrity: 'sha512-a' };
const b = { version: '2.0.0', integrity: 'sha512-b' };
const pin = { version: '24.0.0', integrity: 'sha512-pin', optional: true };

let repository: SmallRepository;
beforeEach(() => {
  repository = smallRepository([], {});
});
afterEach(() => repository.remove());

/** A lock whose main `package.json` lists the packages that are not optional. */
function lockOf(packages: Record<string, object>): string {
  const dependencies = Object.fromEntries(Object.entries(packages).filter(([, entry]) => !('optional' in entry)));
  return JSON.stringify({ packages: { '': { dependencies }, ...prefixed(packages) } });
}

const prefixed = (packages: Record<string, object>) =>
  Object.fromEntries(Object.entries(packages).map(([name, entry]) => [`node_modules/${name}`, entry]));

/** Writes the lock, what npm says it installed, and the folders of that. */
function write(wanted: Record<string, object>, installed: Record<string, object> | 'half written'): string | undefined {
  const { path } = repository;
  writeFileSync(join(path, 'package-lock.json'), lockOf(wanted));
  mkdirSync(join(path, 'node_modules'), { recursive: true });
  if (installed === 'half written') {
    writeFileSync(join(path, 'node_modules', '.package-lock.json'), '{ "packages": { "node_mod');
  } else {
    for (const name of Object.keys(installed)) mkdirSync(join(path, 'node_modules', name), { recursive: true });
    writeFileSync(join(path, 'node_modules', '.package-lock.json'), JSON.stringify({ packages: prefixed(installed) }));
  }
  return reasonToInstall(path);
}

test('nothing to do when everything is there', () => {
  expect(write({ a, b }, { a, b })).toBeUndefined();
});

test('nothing installed', () => {
  writeFileSync(join(repository.path, 'package-lock.json'), '{"packages":{}}');
  expect(reasonToInstall(repository.path)).toBe('the packages are not installed yet');
});

test('an install that was interrupted', () => {
  expect(write({ a }, 'half written')).toBe('the packages are not installed yet');
});

test('a package that the lock file has gained', () => {
  expect(write({ a, b }, { a })).toBe('node_modules/b is missing');
});

test('another version', () => {
  expect(write({ a }, { a: b })).toBe('node_modules/a is not the locked version 1.0.0');
});

test('the same version with another content', () => {
  expect(write({ a }, { a: { ...a, integrity: 'sha512-x' } })).toMatch('a is not the locked version');
});

test('a folder that someone has removed', () => {
  expect(write({ a, '@scope/b': b }, { a, '@scope/b': b })).toBeUndefined();
  rmSync(join(repository.path, 'node_modules', '@scope', 'b'), { recursive: true });
  expect(reasonToInstall(repository.path)).toBe('node_modules/@scope/b is missing');
});

test('an optional package may be absent, but not of another version', () => {
  expect(write({ a, pin }, { a })).toBeUndefined();
  expect(write({ a, pin }, { a, pin: b })).toMatch('pin is not the locked version');
});

test.each([
  ['run', undefined],
  ['pack', 'node_modules/b is missing'],
  ['all', 'node_modules/b is missing'],
])('with only the packages of a run, the reason to install for "%s" is %s', (wanted, reason) => {
  write({}, { a });
  const lists = { '': { devDependencies: { a, b } }, 'scripts/run': { dependencies: { a } } };
  const packages = { ...lists, ...prefixed({ a, b }) };
  writeFileSync(join(repository.path, 'package-lock.json'), JSON.stringify({ packages }));
  expect(reasonToInstall(repository.path, wanted)).toBe(reason);
});

test('a package beside what the lock asks for is left alone', () => {
  expect(write({ a }, { a, b })).toBeUndefined();
});

test('without a lock file npm has the word', () => {
  write({ a }, { a });
  rmSync(join(repository.path, 'package-lock.json'));
  expect(reasonToInstall(repository.path)).toBeUndefined();
});

test('two commands at the same moment install one after the other, and the second finds all there', async () => {
  const { path, remove } = smallRepository(['scripts'], {
    'package-lock.json': '{"packages":{}}',
    'npm.mjs': `
      import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
      import { setTimeout } from 'node:timers/promises';
      appendFileSync('log', 'begins ');
      await setTimeout(1000);
      mkdirSync('node_modules', { recursive: true });
      writeFileSync('node_modules/.package-lock.json', '{"packages":{}}');
      appendFileSync('log', 'ends ');`,
  });
  const env = { ...process.env, npm_execpath: join(path, 'npm.mjs'), npm_node_execpath: process.execPath };
  const command = () =>
    new Promise((resolve) => {
      spawn(process.execPath, ['scripts/ensure-installed.mjs'], { cwd: path, env }).on('close', resolve);
    });
  expect(await Promise.all([command(), command()])).toEqual([0, 0]);
  expect(readFileSync(join(path, 'log'), 'utf8')).toBe('begins ends ');
  remove();
});

test('the counter of an install counts unpacked packages, and not their empty folders', async () => {
  const { path, remove } = smallRepository(['scripts'], {
    'package-lock.json': lockOf({ a, b }),
    'terminal.mjs': 'process.stderr.isTTY = true;',
    'npm.mjs': `
      import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
      for (const name of 'ab') mkdirSync('node_modules/' + name, { recursive: true });
      writeFileSync('node_modules/a/package.json', '{}');
      setInterval(() => existsSync('seen') && process.exit(), 20);`,
  });
  const env = { ...process.env, npm_execpath: join(path, 'npm.mjs') };
  const args = ['--import', './terminal.mjs', 'scripts/ensure-installed.mjs'];
  let shown = '';
  for await (const text of spawn(process.execPath, args, { cwd: path, env }).stderr) {
    shown += text;
    if (/[12] of 2/.test(shown)) writeFileSync(join(path, 'seen'), '');
  }
  remove();
  expect(shown).toContain('1 of 2');
  expect(shown).not.toContain('2 of 2');
});

test.each(['sim', 'dev', 'package', 'prepare'])(
  'in a new clone, scripts/%s.mjs starts the install before it imports a package',
  (name) => {
    const { path, remove } = smallRepository(['scripts', 'loader'], { 'npm.mjs': 'process.exit(7);' });
    const env = { ...process.env, npm_execpath: join(path, 'npm.mjs'), npm_command: 'pack' };
    const { status, stderr } = spawnSync(process.execPath, [`scripts/${name}.mjs`], { cwd: path, env });
    remove();
    expect(status, String(stderr)).toBe(7);
  },
);

test('under Yarn, pnpm or Bun, the install is still done by npm', () => {
  const { path, remove } = smallRepository(['scripts'], {
    'package.json': '{}',
    'package-lock.json': '{ "lockfileVersion": 3, "packages": {} }',
    'scripts/tools/package.json': '{ "name": "tools", "version": "1.0.0" }',
    'yarn.js': "console.error('Yarn was started');",
  });
  const env = { ...process.env, npm_execpath: join(path, 'yarn.js') };
  const { stderr } = spawnSync(process.execPath, ['scripts/ensure-installed.mjs'], {
    cwd: path,
    env,
    encoding: 'utf8',
  });
  remove();
  expect(stderr).toMatch(/added 1 package/);
  expect(stderr).not.toContain('Yarn');
});

test.each([
  ['.modules.yaml', false],
  ['.package-lock.json', true],
])('node_modules with %s is kept: %s', (file, isKept) => {
  const { path, remove } = smallRepository(['scripts'], {
    'package-lock.json': lockOf({ a }),
    [`node_modules/${file}`]: '{ "packages": {} }',
    'npm.mjs': `import { existsSync } from 'node:fs'; console.error('kept', existsSync('node_modules/${file}'));`,
  });
  const env = { ...process.env, npm_execpath: join(path, 'npm.mjs') };
  const { stderr } = spawnSync(process.execPath, ['scripts/ensure-installed.mjs'], { cwd: path, env });
  remove();
  expect(String(stderr)).toContain(`kept ${isKept}\n`);
});

test('npm installs the workspaces on a drive without links', () => {
  const manifest = (name: string, more = {}) => JSON.stringify({ name, version: '1.0.0', ...more });
  const { path, remove } = smallRepository(['scripts', '.npmrc'], {
    'package.json': manifest('small', { workspaces: ['scripts/run', 'scripts/tools'] }),
    'scripts/run/package.json': manifest('peerscope-run'),
    'scripts/tools/package.json': manifest('peerscope-tools', { bin: 'tool.js' }),
    'scripts/tools/tool.js': '#!/usr/bin/env node',
    'no-links.cjs': `
      const fs = require('node:fs');
      fs.symlinkSync = () => { throw Object.assign(new Error('no links'), { code: 'EPERM' }); };
      fs.promises.symlink = async () => fs.symlinkSync();
      require('node:module').syncBuiltinESMExports();`,
  });
  const env = { ...process.env, NODE_OPTIONS: '--require ./no-links.cjs', npm_config_offline: 'true' };
  const { status, stderr } = spawnSync(process.execPath, ['scripts/ensure-installed.mjs'], { cwd: path, env });
  const hasTool = fs.existsSync(join(path, 'node_modules/peerscope-tools-copy/tool.js'));
  remove();
  expect([status, hasTool], String(stderr)).toEqual([0, true]);
}, 60_000);

const pretendNode = (version: string) =>
  `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${version}'})`;

test.each([
  ['20.20.0', 2],
  ['25.9.0', 2],
  ['26.0.0', 0],
  ['100.0.0', 0],
])('Node %s gives exit code %i, and a message only if it is too old', (version, code) => {
  const args = ['--import', pretendNode(version), 'scripts/ensure-installed.mjs'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  expect(status).toBe(code);
  const message = `Peerscope needs Node 26 or newer, and this is Node ${version}.`;
  expect(stderr.split('\n')[0]).toBe(code === 0 ? '' : message);
});

test('this repository is installed, which costs each run of a user two files and one look at each package', () => {
  const read = vi.spyOn(fs, 'readFileSync');
  const looked = vi.spyOn(fs, 'existsSync');
  syncBuiltinESMExports();
  try {
    expect(reasonToInstall(root)).toBeUndefined();
    expect(read).toHaveBeenCalledTimes(2);
    const paths = looked.mock.calls.map(([path]) => path);
    expect(paths.length).toBeGreaterThan(50);
    expect(new Set(paths).size).toBe(paths.length);
  } finally {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  }
});
