/** Making the runs of a study comes to an end, whatever its results ask for. */
import { expect, test } from 'vitest';
import { RepeatedRunError, runMissing } from '../../cli/study/runs.ts';
import type { RunTask } from '../../sim/study/run.ts';
import { inShell } from '../support/cli/fake-shell.ts';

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
  expect([made, closed]).toEqual([['a'], ['pool']]);
});
