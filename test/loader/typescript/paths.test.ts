import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { hintAtAliases, resolveTypeScriptImport } from '../../../loader/typescript/paths.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const folder = temporaryFolder();
const urlOf = (name: string) => pathToFileURL(join(folder, name)).href;
const importer = urlOf('main.ts');

for (const [name, text] of Object.entries({
  'main.ts':
    "import { ring } from './ring.js';\nimport data from './data.json';\nexport const all: unknown = [ring, data];\n",
  'ring.ts':
    "import { z } from 'zod';\nimport { defineSystem } from 'peerscope/protocol';\nexport const ring = [z, defineSystem];\n",
  'data.json': '{ "a": 1 }',
  'plain.js': 'export const a = 1;\n',
  'view.tsx': '',
  'parts/index.ts': '',
  'lib/deep/one.ts': '',
  'tsconfig.json': `{
  // Names of our own.
  "compilerOptions": { "paths": { "@/*": ["./none/*", "./lib/*"], "ring": ["./ring.ts"], "x*/one": ["./lib/*/one.ts"], } }, /* the end */
}`,
  'other/tsconfig.json': 'none',
  'based/tsconfig.json': '{ "compilerOptions": { "baseUrl": "..", "paths": { "ring": ["ring"] } } }',
  'builtin.ts': "import 'node:fs';\n",
})) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

describe('an import means', () => {
  test.each([
    ['./ring.ts', 'ring.ts'],
    ['./ring.js', 'ring.ts'],
    ['./ring', 'ring.ts'],
    ['./plain', 'plain.js'],
    ['./view.jsx', 'view.tsx'],
    ['./parts', 'parts/index.ts'],
    [urlOf('ring.js'), 'ring.ts'],
    ['./none', null],
    ['@/deep/one', 'lib/deep/one.ts'],
    ['@/none', null],
    ['ring', 'ring.ts'],
    ['rings', null],
    ['xdeep/one', 'lib/deep/one.ts'],
    ['xdeep/two', null],
    ['zod', null],
  ])('%s: %s', (specifier, name) => {
    expect(resolveTypeScriptImport(specifier, importer)).toBe(name === null ? null : urlOf(name));
  });

  test('what the nearest tsconfig.json says', () => {
    expect(resolveTypeScriptImport('ring', urlOf('lib/deep/one.ts'))).toBe(urlOf('ring.ts'));
    expect(resolveTypeScriptImport('ring', urlOf('based/a.ts'))).toBe(urlOf('ring.ts'));
    expect(resolveTypeScriptImport('ring', urlOf('other/a.ts'))).toBeNull();
  });
});

describe('aliases that almost match', () => {
  const folder = temporaryFolder();
  const urlOf = (name: string) => pathToFileURL(join(folder, name)).href;
  const paths = { fs: ['./ring.ts'], 'a/*.x': ['./*.ts'], 'any/*': ['./ring.ts'], exact: ['./ring.ts'] };
  writeFiles(folder, {
    'tsconfig.json': JSON.stringify({ compilerOptions: { paths } }),
    'ring.ts': '',
    'ring.js': '',
    'extends/tsconfig.json': '{ "extends": "../tsconfig.json" }',
    'extends-nothing/tsconfig.json': '{ "extends": "absent", "compilerOptions": { "paths": { "a": ["../ring.ts"] } } }',
    'bare/tsconfig.json': '{ "compilerOptions": { "paths": { "a": ["ring.ts"] } } }',
    'bare/ring.ts': '',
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
    expect(resolveTypeScriptImport(specifier, urlOf('main.ts'))).toBe(name && urlOf(name));
  });

  test('a tsconfig.json may have its aliases from another', () => {
    expect(resolveTypeScriptImport('exact', urlOf('extends/main.ts'))).toBe(urlOf('ring.ts'));
    expect(hintAtAliases(join(folder, 'extends/main.ts'))).toBe('');
  });

  test.each([
    ['extends a package that is not installed', 'extends-nothing', 'absent'],
    ['has a target without ./', 'bare', './'],
  ])('a tsconfig.json that %s has no aliases, and the hint says why', (_, project, cause) => {
    expect(resolveTypeScriptImport('a', urlOf(`${project}/main.ts`))).toBeNull();
    expect(hintAtAliases(join(folder, project, 'main.ts'))).toContain(cause);
  });
});
