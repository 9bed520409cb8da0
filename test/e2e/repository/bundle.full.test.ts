// `npm run sim` starts from a bundle. None of this may be noticed, but for the speed.

import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'acorn';
import { simple } from 'acorn-walk';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { lendPackages, type SmallRepository, smallRepository } from '../../support/repository.ts';

const PROJECT = [
  'loader',
  'cli',
  'lib',
  'protocols',
  'extensions',
  'player',
  'sim',
  'tui',
  'scripts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
];

let copy: SmallRepository;
beforeEach(() => {
  copy = smallRepository([...PROJECT, 'scenarios/supernode-search.yaml'], {});
  lendPackages(copy);
});
afterEach(() => copy.remove());

const BUILDING = 'Building Peerscope (once)...\n';
const sim = async (...args: string[]) => (await start(...args)).replace(BUILDING, '');

/** What the command prints, started as `npm run sim` does. */
function start(...args: string[]): Promise<string> {
  const child = spawn(process.execPath, ['scripts/sim.mjs', ...args], { cwd: copy.path });
  let printed = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      printed += text;
    });
  return new Promise((resolve) => child.on('close', () => resolve(printed)));
}

/** Changes a source, and sets its time back as some tools do. */
function change(file: string, from: string, to: string): void {
  const path = join(copy.path, file);
  const { atime, mtime } = statSync(path);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(from);
  writeFileSync(path, text.replace(from, to));
  utimesSync(path, atime, mtime);
}

const bundles = () => readdirSync(join(copy.path, 'dist')).filter((name) => name !== 'newest.json');

test('the first start says that it builds, before all else, and the second does not', async () => {
  const [first, second] = [await start('--version'), await start('--version')];
  expect(first).toBe(BUILDING + second);
});

test('the first command after a change of a source runs the change', async () => {
  expect(await sim('--help')).toContain('Peerscope is a deterministic simulator');
  await sim('--help');
  expect(bundles(), 'the second command starts from the bundle of the first').toHaveLength(1);
  change('cli/program.ts', 'Peerscope is a deterministic', 'Peerscope is a changed');
  expect(await sim('--help')).toContain('Peerscope is a changed simulator');
  change('package.json', '"version": "', '"version": "9');
  expect(await sim('--version')).toMatch(/^9/);
  expect(bundles()).toHaveLength(3);
});

test('two first commands at the same moment both work', async () => {
  const [one, other] = await Promise.all([sim('--help'), sim('--help')]);
  expect(one).toContain('Peerscope is a');
  expect(other).toBe(one);
});

test('where no bundle can be written, the sources run', async () => {
  writeFileSync(join(copy.path, 'dist'), 'a file in the place of the folder');
  expect(await sim('--help')).toContain('Peerscope is a');
});

test('what a protocol throws is told with the line of its source', async () => {
  change(
    'protocols/supernode/node.ts',
    'ctx: SupernodeContext): NodeState {',
    "ctx: SupernodeContext): NodeState { throw new Error('oh');",
  );
  const line = readFileSync(join(copy.path, 'protocols/supernode/node.ts'), 'utf8')
    .split("throw new Error('oh')")[0]
    .split('\n').length;
  const report = await sim('scenarios/supernode-search.yaml', '--quiet');
  expect(report).toContain(`protocols/supernode/node.ts:${line}:`);
  expect(existsSync(join(copy.path, 'dist'))).toBe(true);
});

test('the second command uses the compiled code of the first, and replaces it if it is damaged', async () => {
  const run = () => sim('scenarios/supernode-search.yaml', '--quiet');
  const report = await run();
  const folder = join(copy.path, 'dist', bundles()[0], 'compiled');
  const [cache] = readdirSync(folder).map((name) => join(folder, name));
  const { ino } = statSync(cache);
  expect(await run()).toBe(report);
  expect(statSync(cache).ino, 'code that V8 refuses is written again').toBe(ino);
  const damaged = readFileSync(cache).fill(7, 100_000, 200_000);
  writeFileSync(cache, damaged);
  expect(await Promise.all([run(), run()])).toEqual([report, report]);
  expect(readdirSync(folder)).toHaveLength(1);
  expect(readFileSync(cache).equals(damaged)).toBe(false);
});

test('the bundle is a script, and calls no import()', async () => {
  await sim('--version');
  const text = readFileSync(join(copy.path, 'dist', bundles()[0], 'bundle.js'), 'utf8');
  const calls: string[] = [];
  simple(parse(text, { ecmaVersion: 'latest' }), {
    ImportExpression: ({ start, end }) => calls.push(text.slice(start, end)),
  });
  expect(calls, 'use importExternal').toEqual([]);
});
