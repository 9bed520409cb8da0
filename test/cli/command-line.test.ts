/** The command line itself: the width of its help, what npm leaves of it, and how its process begins and ends. */
import inspector from 'node:inspector';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import v8 from 'node:v8';
import { expect, onTestFinished, test, vi } from 'vitest';
import { optionsOfAll, takenByNpm } from '../../cli/commands/npm-flags.ts';
import { createProgram } from '../../cli/program.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { replace, withShell, writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();

test.each([
  ['out', ['--help'], 0],
  ['err', ['help', 'nothing'], 2],
] as const)('the help on std%s has the width of the terminal', async (stream, args, exitCode) => {
  const first = 'Peerscope simulates peer-to-peer systems: a scenario and a';
  const answers = [await sim(args, { columns: 60 }), await sim(args, { columns: 120 })];
  expect(answers.map((answer) => [answer.code, answer[stream].split('\n')[2]])).toEqual([
    [exitCode, first],
    [exitCode, `${first} seed give one run, always the same.`],
  ]);
});

test.each([
  [['chord-ring', '3'], 'chord-ring --seed 3'],
  [['a.yaml', 'reseed'], 'a.yaml --seed reseed'],
  [['3', 'a.yml'], 'a.yml --seed 3'],
  [['a.yaml'], 'a.yaml --seed …'],
])('npm took --seed and left %j, so the user meant %s', async (args, meant) => {
  const { result: options } = await withShell((shell) => optionsOfAll(createProgram(shell, () => {})));
  const told = takenByNpm(args, options, { npm_lifecycle_event: 'sim', npm_config_seed: 'true' });
  expect(told?.split('./peerscope ')[1]).toBe(meant);
});

test('a command does not run if npm has taken an option', async () => {
  const { code, out, err } = await sim(['greet.yaml'], { env: { npm_config_json: 'true' } });
  expect([code, out, err.split(',')[0]]).toEqual([2, '', 'npm took --json as its own option']);
});

test('a process tunes V8, guards its memory once, and ends a second after its output', async () => {
  writeFiles(folder, { 'a.yaml': 'system: gossip\nnodes: 2\nduration: 1s\n' });
  const [stdout, stderr] = [new PassThrough({ encoding: 'utf8' }), new PassThrough({ encoding: 'utf8' })];
  vi.spyOn(process, 'stdout', 'get').mockReturnValue(stdout as never);
  vi.spyOn(process, 'stderr', 'get').mockReturnValue(stderr as never);
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(new PassThrough() as never);
  vi.spyOn(inspector.Session.prototype, 'connect').mockReturnValue();
  const post = vi.spyOn(inspector.Session.prototype, 'post').mockReturnValue();
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const flags: string[] = [];
  replace(v8, 'setFlagsFromString', () => (flag: string) => flags.push(flag));
  const { argv, exitCode } = process;
  const listeners = process.listeners('uncaughtException');
  const added = () => process.listeners('uncaughtException').filter((listener) => !listeners.includes(listener));
  const timers = vi.spyOn(globalThis, 'setTimeout');
  const last = () => timers.mock.calls.findLastIndex(([, ms]) => ms === 1_000);
  onTestFinished(() => {
    Object.assign(process, { argv, exitCode });
    for (const listener of added()) process.off('uncaughtException', listener);
  });

  process.argv = ['node', 'peerscope', 'diff', join(folder, 'a.yaml')];
  await import('../../cli/main.ts');
  const timer: NodeJS.Timeout = timers.mock.results[last()].value;
  const keepsProcess = timer.hasRef();
  clearTimeout(timer);

  expect([process.exitCode, stdout.read(), stderr.read()]).toEqual([0, expect.stringMatching(/^No different/), null]);
  expect(flags).toContain('--no-allocation-site-pretenuring');
  expect([post.mock.calls.length, added().length, keepsProcess, exit.mock.calls]).toEqual([1, 1, false, []]);
  const exited = new Promise((resolve) => exit.mockImplementation(resolve as never));
  (timers.mock.calls[last()][0] as () => void)();
  expect(await exited).toBeUndefined();
});
