// Programs on stdin and stdout, and how their files and packages are found.
import { describe, expect, test } from 'vitest';
import { loadScript } from '../../../../extensions/hosted/javascript/index.ts';
import { ProgramError } from '../../../../extensions/hosted/program.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { type Files, writeProgram } from '../../../support/cli/write-program.ts';
import { runProgram } from './harness.ts';

const root = temporaryFolder();
const load = (source: string | Files, args: string[] = []) => loadScript(writeProgram(root, source), args);

test.each(
  Object.entries({
    readline: `require('readline').createInterface({ input: process.stdin }).on('line', console.log)`,
    'for await': `import { createInterface } from 'node:readline';
      for await (const line of createInterface(process.stdin)) process.stdout.write(line + '\\n')`,
    question: `import readline from 'readline/promises';
      const lines = readline.createInterface({ input: process.stdin });
      for (;;) console.log(await lines.question(''))`,
    'data events': `process.stdin.setEncoding('utf8').on('data', (text) => require('fs').writeSync(1, text))`,
    'readable events': `process.stdin.on('readable', () => { for (let b; (b = process.stdin.read(1)); ) process.stdout.write(b) })`,
    pipe: 'process.stdin.pipe(process.stdout)',
    'a late listener': 'setTimeout(() => process.stdin.pipe(process.stdout), 100)',
    'fs.read': `const fs = require('fs'), b = Buffer.alloc(3);
      (function next() { fs.read(0, b, 0, 3, null, (_, n) => fs.write(1, b, 0, n, null, next)) })()`,
    'fs.readSync': `const fs = require('fs'), b = Buffer.alloc(3); for (;;) fs.writeSync(1, b, 0, fs.readSync(0, b))`,
  }),
)('a program that echoes with %s gets each line, and stays alive', (_, source) => {
  const inputs = ['one', 'twö', '{"id":18446744073709551615}'];
  expect(runProgram(load(source), inputs)).toMatchObject({ lines: inputs, exit: null });
});

test('stderr is the log, and the arguments are in argv', () => {
  const program = load(`console.error('%d', 1); console.log(process.argv.slice(2).join())`, ['--a', 'b']);
  expect(runProgram(program)).toMatchObject({ lines: ['--a,b'], log: ['1'] });
});

const DUAL = {
  'node_modules/dual/package.json':
    '{ "exports": { "browser": "./none.js", "import": "./a.mjs", "require": "./a.js" } }',
  'node_modules/dual/a.mjs': `export const kind = 'ok'`,
  'node_modules/dual/a.js': `exports.kind = 'OK'`,
};

test.each<[string, Files]>([
  [
    'CommonJS that is not strict',
    { 'a.js': `#!/usr/bin/env node\nword = require('./b'); console.log(word)`, 'b.json': '"ok"' },
  ],
  ['strict CommonJS', { 'a.js': `function f() { 'use strict'; return this ?? 'ok' }\nconsole.log(f())` }],
  ['a file without an extension', { a: `if (require.main === module) console.log('ok')` }],
  ['TypeScript', { 'a.ts': `import { E } from './b.js'; console.log(E[0])`, 'b.ts': 'export enum E { ok }' }],
  ['a package by import', { 'a.js': `import { kind } from 'dual'; console.log(kind)`, ...DUAL }],
  ['a package by require', { 'a.js': `console.log(require('dual').kind.replace('OK', 'ok'))`, ...DUAL }],
  ['import()', { 'a.js': `import('./b.mjs').then((b) => console.log(b.default))`, 'b.mjs': `export default 'ok'` }],
  [
    'await at the top of an imported file',
    { 'a.js': `import { b } from './b.js'; console.log(b)`, 'b.js': `export const b = await Promise.resolve('ok')` },
  ],
  [
    'createRequire and import.meta',
    {
      'a.mjs': `import { createRequire } from 'module';
        const require = createRequire(import.meta.url), __dirname = ''; console.log(require('./b.cjs'))`,
      'b.cjs': `module.exports = 'ok'`,
    },
  ],
  [
    'the default import of compiled CommonJS',
    {
      'a.mjs': `import b from './b.cjs'; console.log(b.word)`,
      'b.cjs': `exports.__esModule = true; exports.word = 'ok'`,
    },
  ],
  [
    'the imports of a package.json',
    { 'a.js': `import '#b'`, 'package.json': '{ "imports": { "#b": "./b.js" } }', 'b.js': `console.log('ok')` },
  ],
  [
    'a package with WebAssembly in a file',
    {
      'a.js': `require('w').exports && console.log('ok')`,
      'node_modules/w/index.js': `const bytes = require('fs').readFileSync(__dirname + '/lib/w.wasm');
        module.exports = new WebAssembly.Instance(new WebAssembly.Module(bytes))`,
      'node_modules/w/lib/w.wasm': '\0asm\x01\0\0\0',
    },
  ],
  ['a cycle', { 'a.js': `exports.word = 'ok'; require('./b')`, 'b.js': `console.log(require('./a').word)` }],
  ['a missing optional package', { 'a.js': `try { require('absent') } catch (e) { e.code && console.log('ok') }` }],
  [
    'loops and arrows without braces',
    { 'a.js': `x: for (const f of [() => () => ({})]) for (;;) { f()(); continue x }console.log('ok')` },
  ],
])('%s loads', (_, files) => {
  expect(runProgram(load(files))).toMatchObject({ lines: ['ok'], exit: { kind: 'exit' } });
});

test.each<[Files, RegExp]>([
  [{ 'a.js': 'let a;\nlet b = ;' }, /a\.js:2:\d+: syntax error: Unexpected token$/],
  [{ 'a.ts': `import './b'`, 'b.ts': '\n\nconst x: = 1' }, /b\.ts:3:\d+: syntax error/],
  [{ 'a.js': `\nimport 'absent'` }, /a\.js:2: cannot find "absent"\n {2}hint: install/],
])('a program that cannot be bundled is refused with the place', (files, message) => {
  expect(() => load(files).identity).toThrow(ProgramError);
  expect(() => load(files).identity).toThrow(message);
});

describe('the identity', () => {
  const files = { 'a.js': `require('dual')`, ...DUAL };

  test('is the same in another folder', () => {
    expect(load(files).identity).toBe(load(files).identity);
  });

  test('changes with a file of a package, and with the arguments', () => {
    const others = [load({ ...files, 'node_modules/dual/a.js': '' }), load(files, ['a'])];
    for (const other of others) expect(other.identity).not.toBe(load(files).identity);
  });
});
