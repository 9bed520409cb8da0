// The loader of a user's own systems.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { simProcess } from '../../support/cli/as-process.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { writeProgram } from '../../support/cli/write-program.ts';
import { root as repository } from '../../support/repository.ts';
import { ERROR } from './forms.ts';
import { testForms, writeForms } from './test-forms.ts';

const root = temporaryFolder();
const mains = writeForms(root);

/** Only the command has Node's hooks. It imports all forms as one module, and saves what they print. */
const IMPORT_ALL = `import { writeFileSync } from 'node:fs';
  import { format } from 'node:util';
  const printed = {};
  for (const [main, url] of ${JSON.stringify(mains.map(([, main]) => [main, pathToFileURL(main)]))}) {
    const lines = [];
    console.log = (...values) => lines.push(format(...values));
    printed[main] = await import(url).then(() => lines.join('\\n'), () => '${ERROR}');
  }
  writeFileSync(new URL('./printed.json', import.meta.url), JSON.stringify(printed));`;

beforeAll(async () => {
  writeFiles(root, { 'all.mjs': IMPORT_ALL });
  await simProcess(['schema', '--systems', join(root, 'all.mjs')]);
});

testForms('own', mains, async (main) => JSON.parse(readFileSync(join(root, 'printed.json'), 'utf8'))[main]);

test.each([
  ['a decorator', 'const twice = (m) => m;\nclass A { @twice m() {} }', /main\.ts:2:11\n.*hint:.*decorators/],
  ['a re-export of a type', "export { T } from './types';", /hint:.*export type/],
])('the module of a system with %s is refused with a hint', async (_, text, message) => {
  const main = writeProgram(root, { 'main.ts': text, 'types.ts': 'export type T = 1;' });
  expect(await simProcess(['schema', '--systems', main])).toMatchObject({
    code: 2,
    err: expect.stringMatching(message),
  });
});

test("run from its sources, Peerscope can still load its dashboard after a user's module", () => {
  const program = `
    (await import('./loader/typescript/hooks.ts')).runTypeScript();
    console.log(typeof (await import('./tui/index.ts')).dashboard);`;
  const options = ['--import', './scripts/typescript.mjs', '--input-type=module', '--eval', program];
  expect(execFileSync(process.execPath, options, { cwd: repository, encoding: 'utf8' })).toBe('function\n');
});
