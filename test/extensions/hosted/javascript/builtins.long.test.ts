// The globals and built-in modules of a realm: like Node's, but deterministic.
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { loadScript } from '../../../../extensions/hosted/javascript/index.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeProgram } from '../../../support/cli/write-program.ts';
import { runInNode, runProgram, type Transcript } from './harness.ts';

const root = temporaryFolder();
const run = (source: string) => runProgram(writeProgram(root, source));

const urlOf = (path: string) => new URL(`../../../../${path}`, import.meta.url).href;
const readData = (name: string) => readFileSync(join(import.meta.dirname, 'testdata', name), 'utf8');

for (const section of readData('builtins.txt').split('\n# ').slice(1)) {
  const [title, ...entries] = section.trim().split(/\n(?! )/);
  const declarations = entries.filter((entry) => entry.startsWith('const '));
  const rows = entries.filter((entry) => !declarations.includes(entry));

  describe(`compared with the real Node: ${title}`, () => {
    let inNode: string[];
    let inRealm: Transcript;
    beforeAll(() => {
      const functions = rows.map((row) => `async (see) => ${row.replace(/^(throws|differs) /, '')}`);
      const file = writeProgram(root, {
        'main.cjs': `${declarations.join('\n')}\nrequire('./run-rows.cjs')([${functions.join(',\n')}])`,
        'run-rows.cjs': readData('run-rows.cjs'),
      });
      [inNode, inRealm] = [runInNode(file), runProgram(file)];
      expect(inRealm.exit).toEqual({ kind: 'exit', message: 'exit code 0' });
    });

    for (const [index, row] of rows.entries())
      test(row, () => {
        // A row with a typing error would fail in the same way on both sides.
        expect(inNode[index]).toMatch(row.startsWith('throws ') ? /^"throws / : /^"returns /);
        expect(inNode[index]).not.toContain('ReferenceError');
        if (row.startsWith('differs ')) expect(inRealm.lines[index]).not.toBe(inNode[index]);
        else expect(inRealm.lines[index]).toBe(inNode[index]);
      });
  });
}

const MODULES = `assert buffer crypto events path querystring readline readline/promises stream stream/consumers
  stream/promises string_decoder timers/promises url util zlib`.split(/\s+/);

test("the locale is en-US, whatever the computer's is", () => {
  const file = writeProgram(
    root,
    `for (const locales of [undefined, [], 'zz', ['und']]) {
    console.log([1234.5, 1234n, new Date(0)].toLocaleString(locales), 'i'.toLocaleUpperCase(locales), 'ç'.localeCompare('cz', locales));
    const zoned = new Temporal.ZonedDateTime(0n, 'UTC');
    const times = [zoned, zoned.toPlainDate(), zoned.toPlainTime(), zoned.toPlainDateTime(), Temporal.Duration.from('P2D')];
    console.log(times.map((time) => time.toLocaleString(locales)).join());
    for (const name of Object.getOwnPropertyNames(Intl).filter((name) => Intl[name].supportedLocalesOf).sort())
      console.log(new Intl[name](locales, name === 'DisplayNames' ? { type: 'region' } : {}).resolvedOptions().locale.slice(0, 2)) }`,
  );
  // A process reads its locale once, when it starts.
  const outer = writeProgram(root, {
    'main.mjs': `await import('${urlOf('scripts/typescript.mjs')}');
      const { loadScript } = await import('${urlOf('extensions/hosted/javascript/index.ts')}');
      for (const line of loadScript(${JSON.stringify(file)}).start({ name: 'n1', seed: 1 }).step(0, null).lines) console.log(line)`,
  });
  expect(runInNode(outer, 'tr_TR.UTF-8')).toEqual(runInNode(file));
});

test('a library that asks for the version of Node gets the one that Peerscope requires', () => {
  const { engines } = JSON.parse(readFileSync(new URL(urlOf('package.json')), 'utf8'));
  const major = engines.node.replace('>=', '');
  expect(run('console.log(process.version, process.versions.node)').lines).toEqual([`v${major}.0.0 ${major}.0.0`]);
});

test("the legacy API of url causes no warning on the simulator's own terminal", () => {
  const file = writeProgram(
    root,
    `const url = require('url'); url.parse('/a').resolve('b'); url.format('/a'); url.resolve('/a', 'b'); url.resolveObject('/a', 'b')`,
  );
  const outer = writeProgram(root, {
    'main.mjs': `await import('${urlOf('scripts/typescript.mjs')}');
      const { loadScript } = await import('${urlOf('extensions/hosted/javascript/index.ts')}');
      process.on('warning', ({ code }) => console.log(code));
      console.log(loadScript(${JSON.stringify(file)}).start({ name: 'n1', seed: 1 }).step(0, null).exit.message)`,
  });
  expect(runInNode(outer)).toEqual(['exit code 0']);
});

test.each([
  'Math.random()',
  'crypto.randomUUID()',
  'crypto.getRandomValues(new Uint32Array(2))',
  'require("crypto").randomBytes(8)',
  'require("crypto").randomInt(1e9)',
  'require("crypto").generateKeyPairSync("x25519").publicKey.export({ format: "jwk" }).x',
  'process.pid',
  'process.hrtime.bigint()',
])('%s depends on the seed, and on nothing else', (expression) => {
  const program = loadScript(writeProgram(root, `console.log(${expression})`));
  const [first, again, other] = [1, 1, 2].map((seed) => runProgram(program, [], seed).lines);
  expect(again).toEqual(first);
  expect(other).not.toEqual(first);
});

describe('clocks', () => {
  test('show virtual time', () => {
    const { lines } = run(`setTimeout(() => console.log(new Date(), Math.floor(performance.now())), 50_000)`);
    expect(lines).toEqual(['2025-01-01T00:00:50.000Z 50000']);
  });

  test('a jump of the wall clock moves Date, and neither performance.now nor a timer', () => {
    const source = `setTimeout(() => console.log(new Date(), Math.floor(performance.now())), 10)`;
    const process = loadScript(writeProgram(root, source)).start({ name: 'n1', seed: 1 });
    expect(process.step(5000, null).wakeUs).toBe(15_000);
    expect(process.step(15_000, null, -1_000_000).lines).toEqual(['2024-12-31T23:59:59.015Z 10']);
  });

  test("are in UTC, whatever the computer's time zone is", () => {
    vi.stubEnv('TZ', 'Asia/Tokyo');
    const source = `const date = new Date(); console.log(date.getHours(), date.toLocaleString('sv'),
      new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'short' }).format())`;
    expect(run(source).lines).toEqual(['0 2025-01-01 00:00:00 2025-01-01 00:00']);
  });

  test("Temporal shows virtual time in UTC, whatever the computer's time zone is", () => {
    vi.stubEnv('TZ', 'Asia/Tokyo');
    const source = `setTimeout(() => {
      for (const name of Object.getOwnPropertyNames(Temporal.Now).sort()) console.log(String(Temporal.Now[name]()));
      console.log(String(Temporal.Now.plainTimeISO('Europe/Madrid')), Temporal.Now.instant().toLocaleString('sv'));
    }, 50_000)`;
    expect(run(source).lines).toEqual([
      '2025-01-01T00:00:50Z',
      '2025-01-01',
      '2025-01-01T00:00:50',
      '00:00:50',
      'UTC',
      '2025-01-01T00:00:50+00:00[UTC]',
      '01:00:50 2025-01-01 00:00:50',
    ]);
  });

  test('a loop that waits for the clock ends', () => {
    expect(run(`const end = Date.now() + 5; while (Date.now() < end); console.log('done')`).lines).toEqual(['done']);
  });

  test('a loop of setImmediate lets time pass', () => {
    const source = `let done; setTimeout(() => (done = true), 5); (function poll() { done || setImmediate(poll) })()`;
    expect(run(source)).toMatchObject({ exit: { kind: 'exit' }, nowUs: 5000 });
  });
});

describe('what cannot be virtual', () => {
  test.each([
    ['fetch("/")', 'fetch is not available in a simulation: write messages to stdout'],
    ['new (require("net").Socket)()', 'net.Socket is not available in a simulation: write messages to stdout'],
    ['require("node:fs").readFileSync("a")', 'fs.readFileSync is not available in a simulation: keep data in memory'],
    ['require("fs/promises").writeFile("a")', 'fs.promises.writeFile is not available in a simulation'],
    ['require("fs").readFileSync(0)', 'it waits for the end of stdin, which never comes'],
    ['require("child_process").fork("a")', 'child_process.fork is not available in a simulation: a node is one thread'],
    ['require("crypto").generateKeyPairSync("rsa")', 'crypto.generateKeyPair for rsa is not available'],
    [
      'require("crypto").generateKeyPairSync("x25519", { privateKeyEncoding: { cipher: "aes128" } })',
      'with a cipher is not',
    ],
    ['require("stream").Readable.toWeb()', 'stream.Readable.toWeb is not available'],
    ['URL.createObjectURL()', 'URL.createObjectURL is not available'],
    ['crypto.subtle.wrapKey()', 'crypto.subtle.wrapKey is not available'],
    ['Atomics.wait()', 'Atomics.wait is not available in a simulation: wait with setTimeout'],
  ])('%s is refused by name', (call, message) => {
    expect(run(call).exit).toEqual({ kind: 'crash', isLimit: true, message: expect.stringContaining(message) });
  });

  test('names the package that asked, and the package that the program called', () => {
    const files = {
      'main.js': 'require("@scope/outer")()',
      'node_modules/@scope/outer/index.js': 'module.exports = () => require("inner")()',
      'node_modules/inner/index.js': 'module.exports = () => require("tls").createServer()',
    };
    const { exit } = runProgram(writeProgram(root, files));
    expect(exit?.message).toContain('tls.createServer (called by the package inner for @scope/outer) is not');
  });

  test('may be imported', () => {
    expect(run(`import http, { STATUS_CODES } from 'node:http'; console.log(STATUS_CODES[404])`).lines).toEqual([
      'Not Found',
    ]);
  });

  test('loads, for each module that packages import', () => {
    const isInternal = (name: string) => /^(_|node:|sys|wasi|punycode|repl|domain|trace_events|inspector)/.test(name);
    const names = JSON.stringify(builtinModules.filter((name) => !isInternal(name)));
    expect(run(`for (const name of ${names}) require(name)`).exit?.kind).toBe('exit');
  });

  test('is logged once if the program catches the refusal', () => {
    expect(run('for (const _ of [1, 2]) try { fetch("/") } catch {}').log).toEqual([expect.stringMatching(/^fetch /)]);
  });
});

test('what one realm changes, another one does not see', () => {
  const source = `for (const shared of [globalThis, Buffer.prototype, require('events').prototype, require('util'), URL.prototype]) {
    console.log(shared.mark); shared.mark = 1 }`;
  const program = loadScript(writeProgram(root, source));
  for (const _ of [1, 2]) expect(runProgram(program).lines).toEqual(Array(5).fill('undefined'));
});

test('no global and no export leads to an object of the real Node, which all realms would share', () => {
  const source = `const seen = new Set();
    function visit(value, path) {
      if (Object(value) !== value || seen.has(value)) return;
      seen.add(value);
      if (Object.getPrototypeOf(value) !== null && !(value instanceof Object)) return console.log(path);
      for (const key of Reflect.ownKeys(value))
        for (const part of Object.values(Object.getOwnPropertyDescriptor(value, key))) visit(part, path + '.' + String(key));
    }
    for (const name of Object.getOwnPropertyNames(globalThis)) visit(globalThis[name], name);
    for (const name of ${JSON.stringify(MODULES)}) visit(require(name), name)`;
  expect(run(source)).toMatchObject({ lines: [], exit: { kind: 'exit' } });
});
