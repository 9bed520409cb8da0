// Random asynchronous programs run their callbacks in the same order in a realm as in the real Node.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeProgram } from '../../../support/cli/write-program.ts';
import { runs } from '../../../support/long.ts';
import { runInNode, runProgram } from './harness.ts';

const root = temporaryFolder();

/** Ways to run the statements `$` later. `later` is a timer or an immediate. */
const FORMS = [
  'process.nextTick(() => { $ });',
  'queueMicrotask(() => { $ });',
  'Promise.resolve().then(() => { $ });',
  'Promise.reject().catch(() => { $ });',
  'Promise.resolve().finally(() => {}).then(() => { $ });',
  'new Promise((resolve) => resolve(Promise.resolve())).then(() => { $ });',
  'Promise.all([1, (async () => {})()]).then(() => { $ });',
  'Promise.race([new Promise(later), new Promise(process.nextTick)]).then(() => { $ });',
  '(async () => { await null; $ })();',
  '(async () => { await { then: (resolve) => resolve() }; $ })();',
  '(async () => { await new Promise(later); $ })();',
  '(async () => { try { await (async () => { throw 1 })() } catch { $ } })();',
  '(async () => { for await (const _ of (async function* () { yield 1; yield 2 })()) { $ } })();',
  'Promise.reject(() => { $ });',
  'later(() => { $ });',
  'later(() => { $ }); later(() => {});',
  '{ const handle = later(() => { $ }); process.nextTick(() => cancel(handle)); }',
  '{ later(() => cancel(handle)); const handle = later(() => { $ }); }',
];

interface Task {
  readonly form: string;
  readonly tasks: readonly Task[];
}

const tasks = (depth: number): fc.Arbitrary<Task[]> =>
  depth === 0
    ? fc.constant([])
    : fc.array(fc.record({ form: fc.constantFrom(...FORMS), tasks: tasks(depth - 1) }), { minLength: 1, maxLength: 3 });

/**
 * Node does not define whether a timer or an immediate comes first, nor the order of timers with
 * different delays: both depend on real time. So each program has one kind.
 */
const KINDS = ['[setImmediate, clearImmediate]', '[(call) => setTimeout(call, 1), clearTimeout]'];

function writeTasks(list: readonly Task[], path: string): string {
  const write = ({ form, tasks }: Task, i: number) =>
    form.replace('$', `log('${path}${i}'); ${writeTasks(tasks, path + i)}`);
  return list.map(write).join('\n');
}

/** One process for all programs, because Node takes long to start. Each prints one line. */
const RUNNER = `
process.on('unhandledRejection', (call) => call());
(async () => {
  for (const [[schedule, clear], program] of programs) {
    const [seen, pending] = [[], new Set()];
    const later = (call) => {
      const handle = schedule(() => { pending.delete(handle); call(); });
      return pending.add(handle), handle;
    };
    later(() => program(later, (handle) => { pending.delete(handle); clear(handle); }, (name) => seen.push(name)));
    while (pending.size > 0) await new Promise((resolve) => setTimeout(resolve, 1));
    console.log(seen.join(' '));
  }
})();`;

test('callbacks, promises and unhandled rejections come in the order of the real Node', async () => {
  const programs = await fc.sample(fc.tuple(fc.constantFrom(...KINDS), tasks(4)), { numRuns: runs(600) });
  const sources = programs.map(([kind, list]) => `[${kind}, (later, cancel, log) => {\n${writeTasks(list, '')}\n}]`);
  const file = writeProgram(root, { 'programs.cjs': `const programs = [${sources.join(',\n')}];${RUNNER}` });
  const [expected, { lines }] = [runInNode(file), runProgram(file)];
  expect(lines).toHaveLength(programs.length);
  for (const [i, source] of sources.entries()) expect(lines[i], source).toBe(expected[i]);
});

const TICK_AND_PROMISE = `Promise.resolve().then(() => console.log('promise')); process.nextTick(console.log, 'tick')`;

test.each([
  ['main.cjs', TICK_AND_PROMISE],
  ['main.mjs', TICK_AND_PROMISE],
  ['main.mjs', `${TICK_AND_PROMISE}; await 0`],
])('the top level of %s has the order of the real Node: %s', (name, source) => {
  const file = writeProgram(root, { [name]: source });
  expect(runProgram(file).lines).toEqual(runInNode(file));
});

test('timers fire by their time, and at one time in the order in which they were set', () => {
  const source = `for (const [name, ms] of [['c', 3], ['a', 0], ['d', 3.9], ['b', NaN]]) setTimeout(console.log, ms, name);
    const late = setTimeout(console.log, 2, 'e'); setTimeout(() => late.refresh(), 1)`;
  expect(runProgram(writeProgram(root, source)).lines).toEqual(['a', 'b', 'c', 'd', 'e']);
});
