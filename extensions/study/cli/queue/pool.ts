/** Distributes the runs of a study to the workers of a queue. */

import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import type { QueueEvents } from 'bullmq';
import type { Shell } from '../../../../cli/shell/shell.ts';
import { findCode, nextCommand } from '../../../../loader/code.ts';
import { isAborted, type RunResult, type RunTask } from '../../run.ts';
import { hasOwnCode } from '../repetition.ts';
import type { RunPool } from '../runs.ts';
import { hashText, ScenarioStore } from './scenario-store.ts';
import { closeOrDisconnect, type QueueServer, type TextQueue, waitWithTimeout } from './server.ts';
import { queueName, registerVersion } from './versions.ts';

const DAY_MS = 24 * 60 * 60 * 1000;
/** Results stay for a day: for a study that was interrupted, and for others with the same runs. */
const OPTIONS = { removeOnComplete: { age: DAY_MS / 1000 }, removeOnFail: true };

/** What a worker gets. */
export interface QueuedRun {
  /** The hash of the scenario's text. */
  readonly scenario: string;
  readonly task: RunTask;
}

/** After this time a run is submitted again, in case the server has lost it. */
const RESUBMIT_MS = 5_000;
const RETRY_MS = 1_000;
/** The interval of the heartbeat that tells workers that the study is still running. */
const HEARTBEAT_MS = 10_000;

export class QueuePool implements RunPool {
  private readonly queue: TextQueue;
  private readonly events: QueueEvents;
  private readonly scenarios: ScenarioStore;
  private readonly server: QueueServer;
  private readonly code: string;
  /** The texts of the scenarios. */
  private readonly texts: readonly string[];
  /**
   * Ends the id of each job. The user's own code may have read other data for the results that the
   * queue still has, and nothing checks those. So a study of such code has jobs of its own.
   */
  private readonly suffix: string;
  /** Callbacks by the id of the job. They get the result as JSON, or null if the pool closes. */
  private readonly waiting = new Map<string, (result: string | null) => void>();
  /** The runs for which the queue had only an aborted attempt, which was removed. */
  private readonly retried = new Set<string>();
  private closing: Promise<void> | null = null;
  private heartbeat: NodeJS.Timeout | undefined;

  /** @param texts the scenarios. */
  static async open(texts: readonly string[], code: string, server: QueueServer, shell: Shell): Promise<QueuePool> {
    const pool = new QueuePool(texts, code, server, hasOwnCode(shell) ? `-${randomUUID()}` : '');
    await server.withInputErrors(() => pool.begin());
    // A worker has no file that could lead it to the gallery.
    const own = findCode(shell);
    const famous = own?.kind === 'gallery' && own.options === undefined ? ['--systems', own.name] : [];
    if ((await pool.queue.getWorkersCount()) === 0)
      shell.err.write(
        `No worker is connected yet. Start one on any host with this version: ${nextCommand(shell, 'worker', server.name, ...famous)}\n`,
      );
    return pool;
  }

  private constructor(texts: readonly string[], code: string, server: QueueServer, suffix: string) {
    this.texts = texts;
    this.suffix = suffix;
    this.code = code;
    this.server = server;
    this.scenarios = new ScenarioStore(server);
    this.queue = server.queue(queueName(code));
    this.events = server.events(queueName(code));
    this.events.on('completed', ({ jobId, returnvalue }) => this.waiting.get(jobId)?.(returnvalue));
  }

  /** BullMQ itself only removes old results when new ones come. */
  private async begin(): Promise<void> {
    for (const old of ['completed', 'wait'] as const) await this.queue.clean(DAY_MS, 10_000, old);
    await this.scenarios.clean(DAY_MS);
    await this.sendHeartbeat();
    await this.events.waitUntilReady();
    // The server's own problems are reported by its events.
    this.heartbeat = setInterval(() => void this.sendHeartbeat().catch(() => {}), HEARTBEAT_MS).unref();
  }

  private async sendHeartbeat(): Promise<void> {
    await Promise.all([registerVersion(this.code, this.server), ...this.texts.map((text) => this.scenarios.add(text))]);
  }

  async run(tasks: readonly RunTask[], done: (result: RunResult) => void): Promise<void> {
    const one = async (task: RunTask) => {
      const result = await this.awaitResult(task);
      if (result !== null) done(JSON.parse(result) as RunResult);
    };
    await Promise.all(tasks.map(one));
  }

  /** Removes the pending runs from the queue. Workers finish those that they have begun. */
  close(): Promise<void> {
    this.closing ??= this.end();
    return this.closing;
  }

  private async end(): Promise<void> {
    const open = [...this.waiting.keys()];
    for (const resolve of this.waiting.values()) resolve(null);
    clearInterval(this.heartbeat);
    await waitWithTimeout(Promise.all(open.map((run) => this.queue.remove(run))));
    await Promise.all([closeOrDisconnect(this.events), closeOrDisconnect(this.queue), this.scenarios.close()]);
  }

  private async awaitResult({ scenario = 0, ...task }: RunTask): Promise<string | null> {
    const id = task.run + this.suffix;
    const ended = new Promise<string | null>((resolve) => {
      this.waiting.set(id, resolve);
    });
    const data = JSON.stringify({ scenario: hashText(this.texts[scenario]), task } satisfies QueuedRun);
    let result: string | null | undefined;
    while (result === undefined) result = await Promise.race([ended, this.submit(id, data)]);
    this.waiting.delete(id);
    return result;
  }

  /**
   * Adds a run to the queue, unless it is there. An earlier study may have left an aborted attempt.
   * @returns an earlier result, or undefined if the run should be submitted again.
   */
  private async submit(run: string, data: string): Promise<string | undefined> {
    try {
      await this.queue.add('run', data, { ...OPTIONS, jobId: run });
      const result = (await this.queue.getJob(run))?.returnvalue;
      if (typeof result === 'string') {
        if (this.retried.has(run) || !isAborted(JSON.parse(result))) return result;
        await this.queue.remove(run);
        this.retried.add(run);
        return undefined;
      }
      await setTimeout(RESUBMIT_MS, undefined, { ref: false });
    } catch (error) {
      this.queue.emit('error', error as Error);
      await setTimeout(RETRY_MS, undefined, { ref: false });
    }
    return undefined;
  }
}
