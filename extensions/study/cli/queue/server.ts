/** A Redis or PostgreSQL server that has queues, through BullMQ. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { ConnectionOptions, Processor, Queue, QueueEvents, Worker } from 'bullmq';
import type { Client } from 'pg';
import type { Shell } from '../../../../cli/shell/shell.ts';
import { describeError, InputError } from '../../../../loader/process/errors.ts';
import { isClone, PROJECT } from '../../../../loader/process/installation.ts';

/** Runs and results are JSON as text: PostgreSQL would change the order of an object's keys. */
export type TextQueue = Queue<string, string, string>;
export type TextWorker = Worker<string, string, string>;

const CONNECT_MS = 5_000;
/**
 * PostgreSQL's notifications can arrive just before BullMQ listens, so it also polls this often.
 */
const POLL_MS = 1_000;
/** If a worker does not renew its lock within this time, another one gets its runs. */
const LOCK_TIMEOUT_MS = 10_000;
/** BullMQ's limit on worker crashes for one run. `worker.ts` has a lower one. */
const MAX_STALLS = 100;

export class QueueServer {
  /** Its URL without the password. */
  readonly name: string;
  private readonly bullmq: typeof import('bullmq');
  private readonly connection: ConnectionOptions;
  private readonly err: Shell['err'];
  private lastProblem = '';

  private constructor(name: string, bullmq: typeof import('bullmq'), connection: object, err: Shell['err']) {
    this.name = name;
    this.bullmq = bullmq;
    this.connection = connection;
    this.err = err;
  }

  /** @throws InputError if the URL is invalid, or if the server refuses the connection. */
  static async connect(address: string, { err }: Shell): Promise<QueueServer> {
    const url = URL.canParse(address) ? new URL(address) : null;
    const connect = CONNECT[url?.protocol ?? ''];
    if (url === null || connect === undefined) {
      const found = url === null ? address : withoutPassword(url);
      throw new InputError(`${found}: expected a server like redis://host:6379 or postgres://user@host/database`);
    }
    const name = withoutPassword(url);
    addDrivers();
    const connection = await connect(address).catch((error: Error & { code?: string }) => {
      if (error.code?.endsWith('MODULE_NOT_FOUND'))
        throw new InputError(
          `a queue needs two packages: npm install bullmq ${url.protocol.startsWith('redis') ? 'ioredis' : 'pg'}`,
        );
      const isRefused = /NOAUTH|WRONGPASS|SASL|password/.test(error.message);
      throw new InputError(`${name}: ${isRefused ? 'the user or the password is wrong' : describeError(error)}`);
    });
    return new QueueServer(name, await import('bullmq'), connection, err);
  }

  queue(name: string): TextQueue {
    const { connection } = this;
    return this.logErrors(new this.bullmq.Queue<string, string, string>(name, { connection }));
  }

  /**
   * Tells which runs of a queue have ended. It begins with the oldest event that the server has: by
   * default BullMQ misses those that come before its first read, or between two.
   */
  events(name: string): QueueEvents {
    const options = { connection: this.connection, lastEventId: '0', blockingTimeout: POLL_MS };
    return this.logErrors(new this.bullmq.QueueEvents(name, options));
  }

  worker(name: string, run: Processor<string, string, string>, concurrency: number): TextWorker {
    const options = {
      connection: this.connection,
      concurrency,
      lockDuration: LOCK_TIMEOUT_MS,
      stalledInterval: LOCK_TIMEOUT_MS / 2,
      maxStalledCount: MAX_STALLS,
    };
    return this.logErrors(new this.bullmq.Worker<string, string, string>(name, run, options));
  }

  /**
   * For the first requests. If the server rejects one, as a write when it is full, that is no bug.
   */
  async withInputErrors<T>(act: () => Promise<T>): Promise<T> {
    try {
      return await act();
    } catch (error) {
      throw new InputError(`${this.name}: ${(error as Error).message}`);
    }
  }

  /** BullMQ reconnects by itself. Prints each new error once. */
  private logErrors<Part extends { on(event: 'error', listener: (error: Error) => void): unknown }>(part: Part): Part {
    part.on('error', ({ message }) => {
      if (message !== this.lastProblem) this.err.write(`${this.name}: ${message}; trying again\n`);
      this.lastProblem = message;
    });
    return part;
  }
}

/** The server may be unreachable by now. */
const CLOSE_TIMEOUT_MS = 3_000;

/** Waits for the work, with a timeout. @returns whether it succeeded in time. */
export async function waitWithTimeout(work: Promise<unknown>): Promise<boolean> {
  const isDone = work.then(
    () => true,
    () => false,
  );
  return Promise.race([isDone, setTimeout(CLOSE_TIMEOUT_MS, false, { ref: false })]);
}

/** Closes a BullMQ object, even if its server is unreachable. */
export async function closeOrDisconnect(part: { close(): Promise<void>; disconnect?(): Promise<void> }): Promise<void> {
  if (!(await waitWithTimeout(part.close()))) await waitWithTimeout(part.disconnect?.() ?? Promise.resolve());
}

/**
 * A clone's first command does not install the drivers. This must run before any import of them,
 * because Node caches failed module lookups.
 */
function addDrivers(): void {
  if (!isClone || existsSync(join(PROJECT, 'node_modules/bullmq'))) return;
  spawnSync(process.execPath, ['scripts/ensure-installed.mjs'], { cwd: PROJECT, stdio: 'inherit' });
}

function withoutPassword(url: URL): string {
  const shown = new URL(url);
  shown.password = '';
  shown.searchParams.delete('password');
  return shown.href;
}

/** Checks that the server is reachable. @returns the connection options for BullMQ. */
type Connect = (address: string) => Promise<object>;

const redis: Connect = async (url) => {
  const [{ Redis }, { setDefaultBackendFactory }] = await Promise.all([import('ioredis'), import('bullmq')]);
  setDefaultBackendFactory();
  const client = new Redis(url, { lazyConnect: true, connectTimeout: CONNECT_MS, retryStrategy: () => null });
  // The promise only says that the connection is closed; this event says why.
  const reasons: Error[] = [];
  client.on('error', (error) => reasons.push(error));
  try {
    await client.connect();
  } catch (error) {
    throw reasons[0] ?? error;
  } finally {
    client.disconnect();
  }
  return { url, maxRetriesPerRequest: null };
};

const postgres: Connect = async (connectionString) => {
  const { Client } = (await import('pg')).default;
  const { createPostgresBackend, runMigrations, setDefaultBackendFactory } = await import('bullmq');
  const client = new Client({ connectionString, connectionTimeoutMillis: CONNECT_MS });
  try {
    await client.connect();
    // Creates the tables if there are none. A lock lets only one process do so.
    await runMigrations(client).catch(async (error: Error & { code?: string }) => {
      // A user without the right to create tables can still use existing ones.
      if (error.code !== NOT_ALLOWED || !(await hasTables(client))) throw error;
    });
  } finally {
    await client.end();
  }
  setDefaultBackendFactory(createPostgresBackend);
  return { connectionString };
};

/** https://www.postgresql.org/docs/current/errcodes-appendix.html */
const NOT_ALLOWED = '42501';

async function hasTables(client: Client): Promise<boolean> {
  const { rowCount } = await client.query("select 1 from pg_tables where schemaname = 'bullmq' limit 1");
  return rowCount === 1;
}

const CONNECT: Readonly<Record<string, Connect>> = {
  'redis:': redis,
  'rediss:': redis,
  'postgres:': postgres,
  'postgresql:': postgres,
};
