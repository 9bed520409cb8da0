/** Which file an import of a user's module means, and how its text becomes JavaScript. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { ownScript } from '../../cli/page/own-script.ts';
import { load, resolve } from '../../cli/typescript/hooks.ts';
import { fileMeant, ownModuleNamed } from '../../cli/typescript/meaning.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';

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
    expect(fileMeant(specifier, importer)).toBe(name === null ? null : urlOf(name));
  });

  test('what the nearest tsconfig.json says', () => {
    expect(fileMeant('ring', urlOf('lib/deep/one.ts'))).toBe(urlOf('ring.ts'));
    expect(fileMeant('ring', urlOf('based/a.ts'))).toBe(urlOf('ring.ts'));
    expect(fileMeant('ring', urlOf('other/a.ts'))).toBeNull();
  });

  test('a module of Peerscope', () => {
    const names = ['peerscope', 'peerscope/protocol', 'peerscope/other', 'zod'];
    expect(names.map((name) => ownModuleNamed(name, importer)?.replace(/.*\/lib\//, '') ?? null)).toEqual([
      'index.ts',
      'protocol.ts',
      null,
      null,
    ]);
  });
});

describe("Node's hooks", () => {
  const next = (specifier: string) => ({ url: specifier, format: null });
  const context = { conditions: [], importAttributes: {}, parentURL: importer };

  test.each([
    ['./ring', importer, urlOf('ring.ts')],
    ['node:fs', importer, 'node:fs'],
    ['other', importer, 'other'],
    ['./ring', urlOf('node_modules/a/index.js'), './ring'],
    ['./ring', undefined, './ring'],
  ])('resolve %s', (specifier, parentURL, url) => {
    expect(resolve(specifier, { ...context, parentURL }, next)).toEqual({ url, format: null });
  });

  const loaded = (url: string, importAttributes = {}) =>
    load(url, { conditions: [], format: undefined, importAttributes }, () => ({ format: 'module', source: 'next' }));

  test('load TypeScript and JSON, and leave the rest to Node', () => {
    expect(loaded(urlOf('main.ts'))).toMatchObject({ source: expect.stringContaining('const all = [ring, data]') });
    expect(loaded(urlOf('data.json'))).toMatchObject({ source: 'export default { "a": 1 }', shortCircuit: true });
    const rest = [loaded(urlOf('data.json'), { type: 'json' }), loaded(urlOf('plain.js')), loaded('node:fs')];
    expect(rest).toEqual(rest.map(() => ({ format: 'module', source: 'next' })));
  });
});

test('a page gets one script with all modules, in which imports of Peerscope are what the page has', () => {
  const added: unknown[] = [];
  const modules = { zod: { z: 'zod' }, protocol: { defineSystem: 'defined' } };
  new Function('$peerscope', ownScript(join(folder, 'main.ts')))({ modules, add: (all: unknown) => added.push(all) });
  expect(added).toEqual([{ all: [['zod', 'defined'], { a: 1 }] }]);
  expect(() => ownScript(join(folder, 'builtin.ts'))).toThrow(
    'builtin.ts: the web UI cannot run this system: it imports node:fs',
  );
});
