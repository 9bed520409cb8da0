// Endless loops in WebAssembly. testdata/builtins.txt shows that a guarded module computes as before.
import vm from 'node:vm';
import { afterEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeProgram } from '../../../support/cli/write-program.ts';
import { runProgram } from './harness.ts';

const root = temporaryFolder();
afterEach(() => void vi.restoreAllMocks());

const ENDLESS = '0340 0c00 0b';
const START = '0801 00';

/** A program that calls a function with these instructions in its second step, or as a start function. */
function run(instructions: string, startSection = '') {
  const sized = (hex: string) => `${Buffer.of(hex.replaceAll(' ', '').length / 2).toString('hex')}${hex}`;
  // One function `f`, a table, a memory, and a global that is 60.
  const head =
    '0061736d 01000000  0104 01600000  0302 0100  0404 01700001  0503 010001  0606 017f01413c0b  0705 01016600 00';
  const hex = `${head} ${startSection} 0a${sized(`01${sized(`00 ${instructions} 0b`)}`)}`.replaceAll(' ', '');
  const source = `const start = () => new WebAssembly.Instance(new WebAssembly.Module(Buffer.from('${hex}', 'hex')));
    const early = ${startSection === ''} && start();
    setTimeout(() => { try { (early || start()).exports.f() } catch {} })`;
  return runProgram(writeProgram(root, source));
}

function speedUpRealTime(): void {
  let ms = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (ms += 1000));
}

/** Shortens the timeouts of Node's watchdog. @returns a list that gets one entry for each. */
function spyOnWatchdog(): unknown[] {
  const uses: unknown[] = [];
  const { runInContext } = vm.Script.prototype;
  vi.spyOn(vm.Script.prototype, 'runInContext').mockImplementation(function (context, options) {
    const isLater = options?.timeout !== undefined && uses.push(options) > 1;
    return runInContext.call(this, context, isLater ? { timeout: 50 } : options);
  });
  return uses;
}

// Most operands are 3, the opcode of `loop`: taken for an instruction, they would spoil the module.
test.each([
  ['nothing', ''],
  ['constants', `4103 1a 428303 1a 43${'03'.repeat(4)} 1a 44${'03'.repeat(8)} 1a`],
  ['memory instructions', '4100 4100 290303 370303 3f00 1a 4100 4100 4100 fc0a0000 4100 4100 4100 fc0b00'],
  ['branches', '0240 0240 0240 0240 4100 0e020303 03 0b0b0b0b 4100 0440 4100 110000 05 01 0b'],
  ['references', 'd070 4100 2500 4100 1c0170 d1 1a fc1000 1a'],
  ['vectors', `4100 fd0c${'03'.repeat(16)} fd54000303 4100 fd000303 fdae01 fd1503 1a`],
])('an endless loop after %s is stopped, with the line of its caller', (_, before) => {
  speedUpRealTime();
  const message = expect.stringMatching(/^an endless loop.*\n.*main\.js:3/);
  expect(run(`${before} ${ENDLESS}`).exit).toEqual({ kind: 'hang', isLimit: true, message });
});

test('an endless start function is stopped', () => {
  speedUpRealTime();
  expect(run(ENDLESS, START).exit?.kind).toBe('hang');
});

test('a recursion of 2⁶⁰ calls is stopped', () => {
  speedUpRealTime();
  expect(run('2300 0440 2300 4101 6b 2400 1000 1000 2300 4101 6a 2400 0b').exit?.kind).toBe('hang');
});

test('a step after the first starts no watchdog', () => {
  const uses = spyOnWatchdog();
  expect(run('').exit?.kind).toBe('exit');
  expect(uses.length).toBeLessThanOrEqual(1);
});

test('the watchdog stops a module with an instruction of threads', () => {
  spyOnWatchdog();
  expect(run(`fe0300 ${ENDLESS}`).exit?.kind).toBe('hang');
});
