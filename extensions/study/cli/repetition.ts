/**
 * The one rule for whether stored runs are valid: they are, unless a run of their code has had two
 * different results. Then all of them are made again.
 *
 * The hash of the code cannot show all that a user's module or program depends on. It may read a
 * data file or the environment, and the variables of a module carry data from run to run in a thread.
 * So a study repeats some such runs in new threads, both before it reuses runs and after it has made some.
 */

import type { EndSignal, Shell } from '../../../cli/shell/shell.ts';
import { findCode } from '../../../loader/code.ts';
import { Results } from '../results.ts';
import { disagree, isAborted, PlanCache, type RunResult, type RunTask } from '../run.ts';
import type { LoadedStudy } from './load.ts';
import { createThreadPool, type Runs, runMissing } from './runs.ts';
import type { Shard } from './shard.ts';

export const STALE_RUNS =
  'a stored run has had another result, so all runs are made again. Has a file or variable changed that your code reads?';

/** Whether the command has a module or a program of the user. */
export function hasOwnCode(shell: Shell): boolean {
  const kind = findCode(shell)?.kind;
  return kind === 'module' || kind === 'program';
}

/**
 * Repeats the newest stored run, and the first of each cell, since a data file may matter in only one.
 * Each of the many shards repeats only one run.
 * @param stored the lines of this code, in the order of the journal.
 */
export async function checkStoredRuns(
  { study, sources }: LoadedStudy,
  stored: readonly RunResult[],
  { shard, workers }: { readonly shard: Shard | null; readonly workers: number },
  shell: Shell,
) {
  if (stored.some(({ unrepeatable }) => unrepeatable)) return { signal: null, isStale: true };
  if (!hasOwnCode(shell) || stored.length === 0) return { signal: null, isStale: false };
  const results = new Results(study);
  results.addStored(stored);
  const texts = sources.map(({ text }) => text);
  const hasUserCode = await createUserCodeTest(texts, shell);
  const byCell = results
    .cells()
    .map(({ cell: { scenario, set }, runs }) => runs.map((run) => ({ ...run, scenario, set })))
    .filter(([first]) => first !== undefined && hasUserCode(first));
  const first = byCell.map(([run]) => run);
  const byHash = new Map(byCell.flat().map((run) => [run.run, run]));
  const newest = byHash.get(stored.findLast(({ run }) => byHash.has(run))?.run ?? '');
  const sample = shard === null ? first.concat(newest ?? []) : first.slice(-1);
  const { signal, changed } = await repeatRuns(sample, texts, Math.min(workers, Math.max(1, first.length)), shell);
  return { signal, isStale: changed.length > 0 };
}

/**
 * Like `runMissing`, and then repeats the last run and the first, since a file may have changed in
 * between. If one differs, `done` gets it once more, as `unrepeatable`.
 * @param texts the scenarios.
 */
export async function runAndCheck(runs: Runs, texts: readonly string[], shell: Shell): Promise<EndSignal | null> {
  if (!hasOwnCode(shell)) return runMissing(runs, shell);
  const batches: (readonly RunTask[])[] = [];
  const results = new Map<string, RunResult>();
  const missing = () => {
    const tasks = runs.missing();
    batches.push(tasks);
    return tasks;
  };
  const done = (result: RunResult) => {
    if (!isAborted(result)) results.set(result.run, result);
    runs.done(result);
  };
  const signal = await runMissing({ ...runs, missing, done }, shell);
  if (signal !== null) return signal;

  const hasUserCode = await createUserCodeTest(texts, shell);
  const isCandidate = (task: RunTask) => results.has(task.run) && hasUserCode(task);
  const ends = [batches.flat().findLast(isCandidate), batches.flat().find(isCandidate)];
  const sample = ends.flatMap((task) => (task ? { ...(results.get(task.run) as RunResult), ...task } : []));
  const again = await repeatRuns(sample, texts, 1, shell);
  for (const { run } of again.changed.slice(0, 1))
    runs.done({ ...(results.get(run) as RunResult), unrepeatable: true });
  return again.signal;
}

async function createUserCodeTest(texts: readonly string[], shell: Shell): Promise<(task: RunTask) => boolean> {
  const systems = await shell.systems();
  const plans = texts.map((text) => new PlanCache(text, systems));
  return (task) => plans[task.scenario ?? 0].planOf(task).code !== 'built-in';
}

async function repeatRuns(runs: readonly RunResult[], texts: readonly string[], workers: number, shell: Shell) {
  const byHash = new Map(runs.map((each) => [each.run, each]));
  const tasks = [...byHash.values()].map(({ run, seed, set, measure, scenario = 0 }) => ({
    run,
    seed,
    set,
    measure,
    scenario,
  }));
  const changed: RunResult[] = [];
  const done = (again: RunResult) => {
    const first = byHash.get(again.run) as RunResult;
    if (!isAborted(again) && disagree(first, again)) changed.push(first);
  };
  const open = () => createThreadPool(texts, workers, shell);
  return { signal: await runMissing({ open, missing: () => tasks.splice(0), done }, shell), changed };
}
