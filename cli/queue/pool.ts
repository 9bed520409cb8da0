/** Lets the workers of a queue make the runs of a study. */
import { setTimeout } from 'node:timers/promises';
import type { QueueEvents } from 'bullmq';
import type { RunResult, RunTask } from '../../sim/study/run.ts';
import type { Shell } from '../shell/shell.ts';
import { typed } from '../shell/user.ts';
import type { RunPool } from '../study/runs.ts';
import { hashOf, Texts } from './scenario-store.ts';
import { closed, type QueueServer, type TextQueue, within } from './server.ts';
import { queueFor, registerCode } from './versions.ts';

const DAY_MS = 24 * 60 * 60 * 1000;
/** Results stay for a day: for a study that was interrupted, and for others with the same runs. */
const OPTIONS = { removeOnComplete: { age: DAY_MS / 1000 }, removeOnFail: true };

/** What a worker gets. */
export interface QueuedRun {
  /** The hash of the scenario's text. */
  readonly scenario: string;
  readonly task: RunTask;
}

/** After this time a run is offered again, in case the server has lost it. */
const PATIENCE_MS = 5_000;
const PAUSE_MS = 1_000;
/** Tells workers so often that the study is still there. */
const SIGN_MS = 10_000;

export class QueuePool implements RunPool {
  private readonly queue: TextQueue;
  private readonly events: QueueEvents;
  private readonly texts: Texts;
  private readonly server: QueueServer;
  private readonly code: string;
  /** The text of the scenario. */
  private readonly text: string;
  /** By the hash of the run. They get the result as JSON, or null if the pool closes. */
  private readonly waiting = new Map<string, (result: string | null) => void>();
  private closing: Promise<void> | null = null;
  private signs: NodeJS.Timeout | undefined;

  /** @param text the scenario. */
  static async open(text: string, code: string, server: QueueServer, { err, env }: Shell): Promise<QueuePool> {
    const pool = new QueuePool(text, code, server);
    await server.refusing(() => pool.begin());
    if ((await pool.queue.getWorkersCount()) === 0)
      err.write(`No worker is there yet. On any machine with this version: ${typed(env)} worker ${server.name}\n`);
    return pool;
  }

  private constructor(text: string, code: string, server: QueueServer) {
    this.text = text;
    this.code = code;
    this.server = server;
    this.texts = new Texts(server);
    this.queue = server.queue(queueFor(code));
    this.events = server.events(queueFor(code));
    this.events.on('completed', ({ jobId, returnvalue }) => this.waiting.get(jobId)?.(returnvalue));
  }

  /** BullMQ itself only removes old results when new ones come. */
  private async begin(): Promise<void> {
    for (const old of ['completed', 'wait'] as const) await this.queue.clean(DAY_MS, 10_000, old);
    await this.texts.clean(DAY_MS);
    await this.giveSign();
    await this.events.waitUntilReady();
    // The server's own problems are reported by its events.
    this.signs = setInterval(() => void this.giveSign().catch(() => {}), SIGN_MS).unref();
  }

  private async giveSign(): Promise<void> {
    await Promise.all([registerCode(this.code, this.server), this.texts.add(this.text)]);
  }

  async run(tasks: readonly RunTask[], done: (result: RunResult) => void): Promise<void> {
    const one = async (task: RunTask) => {
      const result = await this.resultOf(task);
      if (result !== null) done(JSON.parse(result) as RunResult);
    };
    await Promise.all(tasks.map(one));
  }

  /** Takes the open runs out of the queue. Workers end those that they have begun. */
  close(): Promise<void> {
    this.closing ??= this.end();
    return this.closing;
  }

  private async end(): Promise<void> {
    const open = [...this.waiting.keys()];
    for (const resolve of this.waiting.values()) resolve(null);
    clearInterval(this.signs);
    await within(Promise.all(open.map((run) => this.queue.remove(run))));
    await Promise.all([closed(this.events), closed(this.queue), this.texts.close()]);
  }

  private async resultOf(task: RunTask): Promise<string | null> {
    const ended = new Promise<string | null>((resolve) => {
      this.waiting.set(task.run, resolve);
    });
    const data = JSON.stringify({ scenario: hashOf(this.text), task } satisfies QueuedRun);
    let result: string | null | undefined;
    while (result === undefined) result = await Promise.race([ended, this.offer(task.run, data)]);
    this.waiting.delete(task.run);
    return result;
  }

  /** Adds a run to the queue, unless it is there. @returns an earlier result; undefined after a while. */
  private async offer(run: string, data: string): Promise<string | undefined> {
    try {
      await this.queue.add('run', data, { ...OPTIONS, jobId: run });
      const result = (await this.queue.getJob(run))?.returnvalue;
      if (typeof result === 'string') return result;
      await setTimeout(PATIENCE_MS, undefined, { ref: false });
    } catch (error) {
      this.queue.emit('error', error as Error);
      await setTimeout(PAUSE_MS, undefined, { ref: false });
    }
    return undefined;
  }
}
