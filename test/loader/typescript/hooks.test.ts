import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { load, resolve } from '../../../loader/typescript/hooks.ts';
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

  test.each([
    ['{ "a": 1, "b-c": 2, "default": 3 }', { a: 1, 'b-c': 2, default: { a: 1, 'b-c': 2, default: 3 } }],
    ['[1]', { default: [1] }],
    ['{ "a": 1 } // A comment.', { default: { a: 1 } }],
  ])('give the exports of %s', async (text, exports) => {
    writeFileSync(join(folder, 'keys.json'), text);
    const { source } = await loaded(urlOf('keys.json'));
    expect({ ...(await import(`data:text/javascript,${encodeURIComponent(String(source))}`)) }).toEqual(exports);
  });

  test('find what Node does not find, and otherwise keep its error', () => {
    const strict = (url: string) => ({ url: new URL(url).href });
    expect(resolve('./data', context, strict)).toEqual({ url: urlOf('data.json') });
    expect(() => resolve('./none', context, strict)).toThrow('Invalid URL');
  });

  test('load TypeScript, and leave the rest to Node', () => {
    expect(loaded(urlOf('main.ts'))).toMatchObject({ source: expect.stringContaining('const all = [ring, data]') });
    const rest = [loaded(urlOf('data.json'), { type: 'json' }), loaded(urlOf('plain.js')), loaded('node:fs')];
    expect(rest).toEqual(rest.map(() => ({ format: 'module', source: 'next' })));
  });
});

describe('in a project with aliases', () => {
  const folder = temporaryFolder();
  const urlOf = (name: string) => pathToFileURL(join(folder, name)).href;
  const paths = { fs: ['./ring.ts'], 'a/*.x': ['./*.ts'], 'any/*': ['./ring.ts'], exact: ['./ring.ts'] };
  writeFiles(folder, {
    'tsconfig.json': JSON.stringify({ compilerOptions: { paths } }),
    'ring.ts': '',
    'extends/tsconfig.json': '{ "extends": "../tsconfig.json" }',
    'node_modules/other/index.ts': 'export const a: number = 1;',
  });

  test('no alias hides a module of Node, and packages are left to Node unless they have TypeScript', () => {
    const context = { conditions: [], importAttributes: {}, parentURL: urlOf('main.ts') };
    expect(resolve('fs', context, (url) => ({ url }))).toEqual({ url: 'fs' });
    const next = () => ({ format: 'module', source: 'next' }) as const;
    const loadFile = (name: string) =>
      load(urlOf(`node_modules/other/${name}`), { ...context, format: undefined }, next);
    expect(loadFile('data.json')).toEqual(next());
    expect(loadFile('index.ts')).toMatchObject({ source: 'export const a = 1;' });
  });
});

test('`require` is left to Node', () => {
  const context = { conditions: ['require', 'node'], importAttributes: {}, parentURL: importer, format: undefined };
  expect(resolve('./plain.js', context, (url) => ({ url }))).toEqual({ url: './plain.js' });
  expect(load(urlOf('data.json'), context, () => ({ format: 'json' }))).toEqual({ format: 'json' });
});
