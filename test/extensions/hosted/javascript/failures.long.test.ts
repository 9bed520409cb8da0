// How a process ends: uncaught errors, unhandled rejections, endless loops.
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { type Files, writeProgram } from '../../../support/cli/write-program.ts';
import { runProgram } from './harness.ts';

const root = temporaryFolder();
const run = (source: string | Files) => runProgram(writeProgram(root, source));

test("an uncaught error is a crash, with the lines of the user's TypeScript", () => {
  const { exit } = run({
    'main.ts': `import { check } from './lib/check';\ninterface Unused {\n  a: 1;\n}\nsetTimeout(() => check(1), 5);`,
    'lib/check.ts': `type N = number;\nexport function check(n: N): void {\n  throw new RangeError('too small');\n}`,
  });
  expect(exit).toEqual({
    kind: 'crash',
    message: 'uncaught RangeError: too small\n    at check (lib/check.ts:3)\n    at main.ts:5',
  });
});

test.each([
  'process.nextTick(fail)',
  'queueMicrotask(fail)',
  'setImmediate(fail)',
  'AbortSignal.timeout(1).onabort = fail; setTimeout(() => {}, 5)',
  'new (require("events"))().emit("error", new Error("bug"))',
])('an error in %s is a crash', (source) => {
  expect(run(`const fail = () => { throw new Error('bug') }; ${source}`).exit?.message).toMatch(/^uncaught Error: bug/);
});

describe('a native addon', () => {
  const withPackage = (index: string, main = '') => ({
    'main.cjs': `require('fast'); ${main}`,
    'node_modules/fast/index.js': index,
    'node_modules/fast/fast.node': '',
    'node_modules/bindings/index.js': "module.exports = () => { throw new Error('not found') }",
  });

  test.each([
    "require('./fast.node')",
    "require('bindings')('fast')",
    "try { require('./fast.node') } catch { throw new Error('no build') }",
  ])('is named, and is no crash: %s', (index) => {
    expect(() => run(withPackage(index))).toThrow(/needs a native addon \(.*fast/);
  });

  test("that is optional does not hide the user's crash", () => {
    expect(run(withPackage("try { require('./fast.node') } catch {}", 'null.x')).exit?.kind).toBe('crash');
  });
});

describe('a rejection', () => {
  const prefix = `const error = new Error('bug'), fail = async () => { await null; throw error };\n`;

  test.each([
    'fail()',
    'Promise.reject(error)',
    'fail().then(() => {})',
    'fail().finally(() => {})',
    'Promise.resolve(fail())',
    'Promise.all([fail()])',
    '(async () => { await { then: (_, reject) => reject(error) } })()',
    '(async () => fail())()',
    'new Promise((resolve) => resolve(new Promise((_, reject) => setTimeout(reject, 5, error))))',
    'const late = fail(); setTimeout(() => late.catch(() => {}))',
  ])('is a crash in %s', (source) => {
    expect(run(prefix + source).exit).toEqual({
      kind: 'crash',
      message: 'unhandled rejection: Error: bug\n    at main.js:1',
    });
  });

  test.each([
    'fail().catch(() => {})',
    'Promise.allSettled([fail()])',
    'Promise.race([1, fail()])',
    '(async () => { try { await { then: (_, reject) => reject(error) } } catch {} })()',
    '(async () => { try { await fail() } catch {} })()',
    '(async () => { try { for await (const _ of [fail()]); } catch {} })()',
    'const early = Promise.reject(error); queueMicrotask(() => process.nextTick(() => early.catch(() => {})))',
    'process.on("unhandledRejection", () => {}); fail()',
    'process.on("uncaughtException", () => {}); fail()',
  ])('is handled in %s', (source) => {
    expect(run(prefix + source).exit?.kind).toBe('exit');
  });
});

test('nothing runs after process.exit, even if the program catches', () => {
  const source = `process.on('exit', (code) => console.log('code', code));
    for (;;) try { process.exit(3) } catch { console.log('caught') }`;
  expect(run(source)).toMatchObject({ lines: ['code 3'], exit: { kind: 'crash', message: 'exit code 3' } });
});

test('a script ends when nothing keeps it alive, as in Node', () => {
  const source = 'setInterval(() => {}, 1).unref(); setTimeout(() => {}, 7)';
  expect(run(source)).toMatchObject({ exit: { kind: 'exit' }, nowUs: 7000 });
});

test.each([
  ['a loop', 'while (true);'],
  ['a loop that catches', 'for (;;) try { for (;;) {} } catch {}'],
  ['a loop that prints', 'do process.stdout.write("again\\n"); while (true)'],
  ['a loop that fills the memory', 'const all = []; for (;;) all.push(new Array(100).fill(0))'],
  ['a chain of nextTick', 'const again = () => process.nextTick(again); again()'],
  ['a chain of promises', 'const again = () => void Promise.resolve().then(again); again()'],
])('%s without end is stopped, with its line', (_, source) => {
  const { exit, lines } = run(`\n${source}`);
  expect(exit).toEqual({
    kind: 'hang',
    isLimit: true,
    message: expect.stringMatching(/^an endless loop.*\n.*main\.js:2/),
  });
  expect(lines).toEqual([]);
});

test.each(['function f() { f() }', 'async function f() { await f() }', 'function f() { Promise.resolve(); f() }'])(
  'the endless recursion %s is a crash of that process alone',
  (source) => {
    expect(run(`${source}; f()`).exit?.message).toMatch(/RangeError: Maximum call stack size exceeded\n {4}at f/);
  },
);

test('the limit is for each step, not for the run', () => {
  const source =
    'let n = 0; const t = setInterval(() => { for (let i = 0; i < 4e7; i++); ++n < 3 || clearInterval(t) })';
  expect(run(source).exit?.kind).toBe('exit');
});

test.each([
  ['try { fetch("/") } catch { process.exit(1) }', true],
  ['try { fetch("/") } catch (e) { setTimeout(() => { throw new Error("no peers: " + e.message) }, 5) }', true],
  ['Deno.stdin', true],
  ['try { fetch("/") } catch { setTimeout(() => null.x, 5) }', false],
  ['throw new Error("the leader is not available in a simulation")', false],
])('the crash of %s is a limit of the simulator: %s', (source, isLimit) => {
  const { exit } = run(source);
  expect([exit.kind, exit.isLimit ?? false]).toEqual(['crash', isLimit]);
});
