/** Executes the missing runs of a study, in threads or through a queue. */

import { codeHash } from '../../../cli/cores/code-hash.ts';
import { Pool, withPool } from '../../../cli/cores/pool.ts';
import { resolveEntry } from '../../../cli/shell/modules.ts';
import type { EndSignal, Shell } from '../../../cli/shell/shell.ts';
import { findCode } from '../../../loader/code.ts';
import { abortedResult, type RunResult, type RunTask } from '../run.ts';
import type { StudyJob, WorkerData } from './thread.ts';

export interface Runs {
  /** The next runs; results may ask for more. */
  readonly missing: () => readonly RunTask[];
  readonly done: (result: RunResult) => void;
  /** Called only if a run is missing. */
  readonly open: () => RunPool | Promise<RunPool>;
}

/** Executes runs. */
export interface RunPool {
  readonly run: (tasks: readonly RunTask[], done: (result: RunResult) => void) => Promise<void>;
  /** Ends unfinished runs too. */
  readonly close: () => Promise<void>;
}

/**
 * A run has ended, but still counts as missing. Without this error the study would repeat it
 * forever.
 */
export class RepeatedRunError extends Error {
  override readonly name = 'RepeatedRunError';

  constructor({ seed, set }: RunTask) {
    super(`the run with seed ${seed} and ${set.join(', ')} has ended, but is still missing`);
  }
}

/**
 * Runs until none is missing. Each run is executed once, so this terminates.
 * @returns the signal that ended it earlier.
 * @throws RepeatedRunError
 */
export async function runMissing({ missing, done, open }: Runs, shell: Shell): Promise<EndSignal | null> {
  let tasks = missing();
  if (tasks.length === 0) return null;
  const pool = await open();
  const made = new Set<string>();
  return withPool(pool, shell, async (goesOn) => {
    for (; tasks.length > 0 && goesOn(); tasks = missing()) {
      const again = tasks.find(({ run }) => made.has(run));
      if (again !== undefined) throw new RepeatedRunError(again);
      for (const { run } of tasks) made.add(run);
      await pool.run(tasks, done);
    }
  });
}

/** Threads for the runs of any study. */
export async function studyThreads(workers: number, shell: Shell): Promise<Pool<StudyJob, RunResult>> {
  shell.beforeStudy?.();
  const code = findCode(shell);
  const unstarted = new Int32Array(new SharedArrayBuffer(4)).fill(workers);
  const data: WorkerData = { code, hash: await codeHash(code, shell.extensions), unstarted };
  const fatal = ({ task }: StudyJob, message: string) => abortedResult(task, message);
  return new Pool({ workers, worker: resolveEntry('./thread.ts', import.meta.url), data, fatal });
}

/** @param texts the scenarios. */
export async function createThreadPool(texts: readonly string[], workers: number, shell: Shell): Promise<RunPool> {
  const pool = await studyThreads(workers, shell);
  const jobs = (tasks: readonly RunTask[]) =>
    tasks.map(({ scenario = 0, ...task }) => ({ text: texts[scenario], task }));
  return { run: (tasks, done) => pool.run(jobs(tasks), done), close: () => pool.close() };
}
