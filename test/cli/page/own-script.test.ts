import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundleOwnSystems } from '../../../cli/page/own-script.ts';
import { resolve } from '../../../cli/typescript/hooks.ts';
import { resolveTypeScriptImport } from '../../../cli/typescript/resolve.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const folder = temporaryFolder();

test("a page has each of a user's modules once, also those of packages", () => {
  writeFiles(join(folder, 'code'), {
    'main.js':
      "import { a } from './a.js';\nimport { b } from 'b';\nimport { x } from 'peerscope';\nimport './main.js';\nexport const all = [a, b, x];",
    'a.js': 'export const a = 1;',
    'node_modules/b/index.js': 'exports.b = 2;',
    'tsconfig.json': '{}',
  });
  const added: unknown[] = [];
  const page = { modules: { index: { x: 3 } }, add: (all: unknown) => added.push(all) };
  new Function('$peerscope', bundleOwnSystems(join(folder, 'code/main.js')))(page);
  expect(added).toEqual([{ all: [1, 2, 3] }]);
  expect(resolveTypeScriptImport('b', `file://${folder}/main.js`)).toBeNull();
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

  test('a page gets one script with all modules, in which imports of Peerscope are what the page has', () => {
    const added: unknown[] = [];
    const modules = { zod: { z: 'zod' }, protocol: { defineSystem: 'defined' } };
    new Function('$peerscope', bundleOwnSystems(join(folder, 'main.ts')))({
      modules,
      add: (all: unknown) => added.push(all),
    });
    expect(added).toEqual([{ all: [['zod', 'defined'], { a: 1 }] }]);
    expect(() => bundleOwnSystems(join(folder, 'builtin.ts'))).toThrow(
      'builtin.ts: the web UI cannot run this system: it imports node:fs',
    );
  });
});
