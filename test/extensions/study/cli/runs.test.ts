import { describe, expect, test } from 'vitest';
import type { Shell } from '../../../../cli/shell/shell.ts';
import { RepeatedRunError, runMissing } from '../../../../extensions/study/cli/runs.ts';
import type { RunTask } from '../../../../extensions/study/run.ts';
import { type Setting, temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { inShell } from '../../support/shell.ts';

const env = { npm_lifecycle_event: 'sim', INIT_CWD: temporaryFolder() };

async function withShell<T>(work: (shell: Shell) => Promise<T>, setting: Setting = {}): Promise<T> {
  let result!: T;
  await inShell(
    async (shell) => {
      result = await work(shell);
      return 0;
    },
    { env, ...setting },
  );
  return result;
}

describe('making the missing runs', () => {
  const task = (run: string): RunTask => ({ run, seed: '4', set: ['a=1', 'b=2'] });

  async function made(rounds: readonly (readonly string[])[], setting: Setting = {}) {
    const log: string[] = [];
    let round = 0;
    const run = async (tasks: readonly RunTask[]) => void log.push(tasks.map((each) => each.run).join());
    const open = () => {
      log.push('open');
      return { run, close: async () => {} };
    };
    const runs = { missing: () => (rounds[round++] ?? []).map(task), done: () => {}, open };
    return [await withShell((shell) => runMissing(runs, shell), setting), ...log];
  }

  test('needs no pool if none is missing, and goes on while results ask for more', async () => {
    expect(await made([])).toEqual([null]);
    expect(await made([['a', 'b'], ['c']])).toEqual([null, 'open', 'a,b', 'c']);
  });

  test('ends after a signal', async () => {
    const rounds = [...'abcdefghijklmnopqrstuvwxyz'].map((run) => [run]);
    const [signal, ...log] = await made(rounds, { signal: { name: 'SIGTERM', once: async () => {} } });
    expect(signal).toBe('SIGTERM');
    expect(log.includes('z')).toBe(false);
  });

  test('names a run that does not count', () => {
    expect(String(new RepeatedRunError(task('a')))).toBe(
      'RepeatedRunError: the run with seed 4 and a=1, b=2 has ended, but is still missing',
    );
  });
});

test('a run that is still missing after it was made ends the study with an error', async () => {
  const task: RunTask = { run: 'a', seed: '1', set: ['nodes=8'] };
  const made: string[] = [];
  const closed: string[] = [];
  const pool = {
    run: async (tasks: readonly RunTask[]) => void made.push(...tasks.map(({ run }) => run)),
    close: async () => void closed.push('pool'),
  };
  let error: unknown = null;
  await inShell(async (shell) => {
    error = await runMissing({ missing: () => [task], done: () => {}, open: () => pool }, shell).catch((why) => why);
    return 0;
  });
  expect(error).toBeInstanceOf(RepeatedRunError);
  expect(made).toEqual(['a']);
  expect(closed).toEqual(['pool']);
});
