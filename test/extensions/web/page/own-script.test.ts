import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { bundleOwnSystems } from '../../../../extensions/web/page/own-script.ts';
import { resolve } from '../../../../loader/typescript/hooks.ts';
import { resolveTypeScriptImport } from '../../../../loader/typescript/paths.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { writeProgram } from '../../../support/cli/write-program.ts';
import { evaluateInNode, PORTABLE_FORMS } from '../../hosted/javascript/module-forms.ts';

const folder = temporaryFolder();

/** Runs the script as the worker does. @returns the exports of the module. */
async function runInPage(entry: string, modules = {}) {
  const script = new Function('$peerscope', await bundleOwnSystems(entry));
  return new Promise((add, fail) => script({ modules, add, load: (run) => run().catch(fail) }));
}

test.each([...evaluateInNode(folder, PORTABLE_FORMS)])('as in Node: %s', async (_, { file, printed }) => {
  expect(await runInPage(join(file, '../a.mjs')).then(({ result }) => JSON.stringify(result))).toBe(printed);
});

test.each([
  { exports: { browser: './browser.js', default: './index.js' } },
  { browser: './browser.js' },
  { browser: { util: false } },
])('a package with %j needs no module of Node', async (manifest) => {
  const entry = writeProgram(folder, {
    'main.ts': "export { step } from 'dual'",
    'node_modules/dual/package.json': JSON.stringify(manifest),
    'node_modules/dual/browser.js': 'exports.step = 1',
    'node_modules/dual/index.js': "require('util'); exports.step = 1",
  });
  expect(await runInPage(entry)).toEqual({ step: 1 });
});

test('CommonJS is not strict, an ES module is, and a default import is `module.exports`', async () => {
  const entry = writeProgram(folder, {
    'main.ts':
      "import { self } from './first.ts'; import lib from './lib.cjs'; import strict from './strict.cjs'; export const all = [self, lib.default, strict]",
    'first.ts': 'export const self = (function () { return typeof this })()',
    'lib.cjs': 'exports.__esModule = true; exports.default = (function () { return typeof this })()',
    'strict.cjs': "'use strict'; module.exports = (function () { return typeof this })()",
  });
  expect(await runInPage(entry)).toEqual({ all: ['undefined', 'object', 'undefined'] });
});

test("a page has the command's NODE_ENV, and refuses any other variable that is set", async () => {
  const entry = writeProgram(folder, { 'main.ts': 'export const all = [process.env.NODE_ENV, process.env.QUORUM]' });
  expect(await runInPage(entry)).toEqual({ all: [process.env.NODE_ENV, undefined] });
  await expect(bundleOwnSystems(entry, { QUORUM: '3' })).rejects.toThrow('the environment variable QUORUM');
});

test('the folders of modules outside the project stay secret, and a native addon is named', async () => {
  writeFiles(folder, {
    'app/main.ts': "export * from '../private-folder/a.mjs'",
    'private-folder/a.mjs': "export { b } from './b.cjs'",
    'private-folder/b.cjs': 'exports.b = 1',
    'app/native.cjs': "require('./fast.node')",
    'app/fast.node': '',
  });
  expect(await bundleOwnSystems(join(folder, 'app/main.ts'))).not.toContain('private-folder');
  await expect(bundleOwnSystems(join(folder, 'app/native.cjs'))).rejects.toThrow('the native addon ./fast.node');
});

test('an alias works, strings stay as they are, and the folder stays secret', async () => {
  const entry = writeProgram(folder, {
    'main.ts': "export * from '@/texts'",
    'lib/texts.ts': `export const all = ["require('fs')", 'import.meta', import.meta.url]`,
    'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./lib/*"] } } }',
  });
  expect(await runInPage(entry)).toEqual({ all: ["require('fs')", 'import.meta', 'file:///'] });
  expect(await bundleOwnSystems(entry)).not.toContain(folder);
});

test("a page has each of a user's modules once, also those of packages", async () => {
  writeFiles(join(folder, 'code'), {
    'main.js':
      "import { a } from './a.js';\nimport { b } from 'b';\nimport { x } from 'peerscope';\nimport './main.js';\nexport const all = [a, b, x];",
    'a.js': 'export const a = 1;',
    'node_modules/b/index.js': 'exports.b = 2;',
    'tsconfig.json': '{}',
  });
  expect(await runInPage(join(folder, 'code/main.js'), { index: { x: 3 } })).toEqual({ all: [1, 2, 3] });
  expect(resolveTypeScriptImport('b', pathToFileURL(`${folder}/main.js`).href)).toBeNull();
  const context = { conditions: [], importAttributes: {}, parentURL: undefined };
  expect(resolve('peerscope', context, (url) => ({ url }))).toEqual({
    url: expect.stringMatching(/\/lib\/index\.ts$/),
  });
});

describe('a project in TypeScript', () => {
  const folder = temporaryFolder();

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

  test('a page gets one script with all modules, in which imports of Peerscope are what the page has', async () => {
    const modules = { zod: { z: 'zod' }, protocol: { defineSystem: 'defined' } };
    expect(await runInPage(join(folder, 'main.ts'), modules)).toEqual({ all: [['zod', 'defined'], { a: 1 }] });
    await expect(bundleOwnSystems(join(folder, 'builtin.ts'))).rejects.toThrow(
      'builtin.ts:1:8: the web UI cannot run this system: it imports node:fs',
    );
  });
});
