/**
 * Runs tasks in worker threads. If a thread crashes, another one retries its task; a task that
 * crashes three threads gets the result of `fatal`. Results do not depend on the number or speed of
 * threads. A thread that ends while it loads is not replaced, and without any thread all tasks fail.
 */

import { availableParallelism } from 'node:os';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Piscina } from 'piscina';
import { InputError } from '../../loader/process/errors.ts';
import { attributeStrayError } from '../../loader/process/stray-errors.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import { parseInteger } from '../commands/options.ts';
import { MODULE_OPTIONS } from '../shell/modules.ts';
import { type EndSignal, type Shell, withSignalHandler } from '../shell/shell.ts';

/** How often a task is attempted if its thread crashes. */
const MAX_ATTEMPTS = 3;

/**
 * Node gives a thread with a full heap 16 MiB more, in which it must end. With the default size of
 * the young generation, one scavenge can promote more than that, and abort the whole process.
 */
const YOUNG_GENERATION_MIB = 48;

export interface PoolOptions<Task, Result> {
  readonly workers: number;
  /** The module whose default export runs one task. */
  readonly worker: string;
  /** What all tasks need. */
  readonly data: unknown;
  /** The result of a task that crashes every thread. */
  readonly fatal: (task: Task, message: string) => Result;
}

/** What `import-worker.cjs` returns for a task. */
interface Finished<Result> {
  readonly result: Result;
  /** The first error in the thread that nothing has caught, if there was one. */
  readonly strayErrors: readonly unknown[];
}

export class Pool<Task, Result> {
  /** Threads that crashed and were replaced. */
  crashes = 0;
  private readonly piscina: Piscina<Task, Finished<Result>>;
  private readonly workers: number;
  private readonly fatal: PoolOptions<Task, Result>['fatal'];
  private closing: Promise<void> | null = null;
  /** Why the last thread that reported an error has ended. */
  private lastError: Error | null = null;
  private hasLostAllThreads = false;

  constructor({ workers, worker, data, fatal }: PoolOptions<Task, Result>) {
    this.workers = workers;
    this.fatal = fatal;
    this.piscina = new Piscina({
      filename: fileURLToPath(new URL('./import-worker.cjs', import.meta.url)),
      argv: [pathToFileURL(worker).href],
      minThreads: workers,
      maxThreads: workers,
      execArgv: [...MODULE_OPTIONS],
      workerData: data,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MIB },
    });
    // The error of a thread without a task, or a result that arrives after `close`.
    this.piscina.on('error', (error) => {
      this.lastError = error;
    });
    // Piscina would leave the queued tasks unsettled. A replacement or a retry comes before the check.
    this.piscina.on('workerDestroy', () => setImmediate(() => this.closeIfEmpty()));
  }

  /** Runs tasks until none is left or the pool is closed, and waits for the last ones. */
  async run(tasks: Iterable<Task>, done: (result: Result) => void): Promise<void> {
    const iterator = tasks[Symbol.iterator]();
    // Two tasks for each thread, so that no thread waits.
    const lane = async () => {
      for (let next = iterator.next(); !next.done; next = iterator.next()) {
        const result = await this.runOne(next.value);
        if (result === null) return;
        done(result);
      }
    };
    await Promise.all(Array.from({ length: this.workers * 2 }, lane));
  }

  /** Ends the threads, also in the middle of their runs. */
  close(): Promise<void> {
    // Once only: a second time would let Piscina replace the threads that are ending.
    this.closing ??= this.piscina.destroy();
    return this.closing;
  }

  /** Runs one task. Null if the pool was closed in the meantime. @throws InputError if no thread is left. */
  async runOne(task: Task): Promise<Result | null> {
    for (let attempt = 1; this.closing === null; attempt++) {
      try {
        const { result, strayErrors } = await this.piscina.run(task);
        if (strayErrors.length > 0) throw attributeStrayError(strayErrors[0]);
        return result;
      } catch (error) {
        if (this.closing !== null) break;
        if (!isThreadCrash(error)) throw error;
        this.crashes++;
        this.lastError = error as Error;
        if (attempt === MAX_ATTEMPTS) return this.fatal(task, `its worker thread crashed: ${(error as Error).message}`);
      }
    }
    if (!this.hasLostAllThreads) return null;
    const why = this.lastError === null ? '' : `: ${escapeLine(String(this.lastError.message))}`;
    throw new InputError(
      `No worker thread is left, because they end while they load${why}\n  hint: a thread needs enough memory, and loading the system's module must not end it`,
    );
  }

  private closeIfEmpty(): void {
    if (this.closing !== null || this.piscina.threads.length > 0) return;
    this.hasLostAllThreads = true;
    void this.close();
  }
}

/** @param option the value of `--workers`. */
export function threadCount(option?: string): number {
  return option === undefined ? availableParallelism() : parseInteger('--workers', option, 1);
}

/** Does the work, and then closes the pool. A signal closes it at once. @returns that signal, or null. */
export function withPool(
  pool: { close(): Promise<void> },
  shell: Shell,
  work: (goesOn: () => boolean) => Promise<void>,
): Promise<EndSignal | null> {
  return withSignalHandler(shell, work, () => void pool.close()).finally(() => pool.close());
}

/** Whether the thread itself crashed, as opposed to an exception in its task. */
function isThreadCrash(error: unknown): boolean {
  const { name, message } = error as Error;
  return (
    name !== 'ScenarioError' &&
    /worker exited|out of memory|ERR_WORKER/i.test(`${message} ${String((error as { code?: string }).code)}`)
  );
}
