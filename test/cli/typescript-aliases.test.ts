/** Aliases of a user's project that almost match, and the forms of a module as a script. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { load, resolve } from '../../cli/typescript/hooks.ts';
import { fileMeant } from '../../cli/typescript/meaning.ts';
import { scriptOf } from '../../cli/typescript/script.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();
const urlOf = (name: string) => pathToFileURL(join(folder, name)).href;
const paths = { fs: ['./ring.ts'], 'a/*.x': ['./*.ts'], 'any/*': ['./ring.ts'], exact: ['./ring.ts'] };
writeFiles(folder, {
  'tsconfig.json': JSON.stringify({ compilerOptions: { paths } }),
  'ring.ts': '',
  'ring.js': '',
  'read-once/tsconfig.json': JSON.stringify({ compilerOptions: { paths: { mine: ['../ring.ts'] } } }),
  'extends/tsconfig.json': '{ "extends": "../tsconfig.json" }',
  'extends-nothing/tsconfig.json': '{ "extends": "absent", "compilerOptions": { "paths": { "a": ["../ring.ts"] } } }',
  'bare/tsconfig.json': '{ "compilerOptions": { "paths": { "a": ["ring.ts"] } } }',
  'bare/ring.ts': '',
  'node_modules/other/index.ts': 'export const a: number = 1;',
});

test.each([
  ['a/ring.x', 'ring.ts'],
  ['b/ring.x', null],
  ['a/ring.y', null],
  ['any/thing', 'ring.ts'],
  ['any', null],
  ['exact', 'ring.ts'],
  ['./ring.js', 'ring.js'],
  ['./ring', 'ring.ts'],
])('%s means %s', (specifier, name) => {
  expect(fileMeant(specifier, urlOf('main.ts'))).toBe(name && urlOf(name));
});

test.each([
  ['has its aliases from another', 'extends', 'exact', 'ring.ts'],
  ['extends a package that is not installed', 'extends-nothing', 'a', 'ring.ts'],
  ['has a target without ./', 'bare', 'a', 'bare/ring.ts'],
])('a tsconfig.json that %s is read', (_, project, specifier, file) => {
  expect(fileMeant(specifier, urlOf(`${project}/main.ts`))).toBe(urlOf(file));
});

test('the aliases of a folder are read once', () => {
  const meant = () => fileMeant('mine', urlOf('read-once/main.ts'));
  const first = meant();
  rmSync(join(folder, 'read-once/tsconfig.json'));
  expect([first, meant()]).toEqual([urlOf('ring.ts'), urlOf('ring.ts')]);
});

test('no alias hides a module of Node, and packages are left to Node unless they have TypeScript', () => {
  const context = { conditions: [], importAttributes: {}, parentURL: urlOf('main.ts') };
  expect(resolve('fs', context, (url) => ({ url }))).toEqual({ url: 'fs' });
  const next = () => ({ format: 'module', source: 'next' }) as const;
  const loadFile = (name: string) => load(urlOf(`node_modules/other/${name}`), { ...context, format: undefined }, next);
  expect(loadFile('data.json')).toEqual(next());
  expect(loadFile('index.ts')).toMatchObject({ source: 'export const a = 1;' });
});

test('a script keeps its imports unless it becomes a function, and only TypeScript loses unused ones', () => {
  const text = "import { a } from 'a';\nexport const b = null ?? 1;";
  expect([scriptOf(text, 'a.js'), scriptOf(text, 'a.mts')]).toEqual([text, '\nexport const b = null ?? 1;']);
  expect(scriptOf(text, 'a.js', true)).toMatch(/require\('a'\).*exports\.b = b/s);
});
