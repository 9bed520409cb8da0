/** The parts of a queue, on a Redis of their own. The tests end each wait themselves. */

import { spawn, spawnSync } from 'node:child_process';
import timers from 'node:timers/promises';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { codeHash } from '../../../../../cli/cores/code-hash.ts';
import type { Shell } from '../../../../../cli/shell/shell.ts';
import { QueuePool } from '../../../../../extensions/study/cli/queue/pool.ts';
import { hashText, ScenarioStore } from '../../../../../extensions/study/cli/queue/scenario-store.ts';
import { QueueServer } from '../../../../../extensions/study/cli/queue/server.ts';
import { findOtherVersion, queueName, registerVersion } from '../../../../../extensions/study/cli/queue/versions.ts';
import { worker } from '../../../../../extensions/study/cli/queue/worker.ts';
import {
  abortedResult,
  createTask,
  MAX_CACHED_SCENARIOS,
  type RunResult,
} from '../../../../../extensions/study/run.ts';
import type { Code } from '../../../../../sim/report/code.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { replace } from '../../../../support/cli/outside.ts';
import { closedPort } from '../../../../support/closed-port.ts';
import { eventually } from '../../../../support/eventually.ts';
import { inShell, withShell } from '../../../support/shell.ts';

const HOUR_MS = 3_600_000;
const [TASK, OTHER_TASK] = ['1', '2'].map((seed) => createTask({ hash: 'h', set: [] }, seed));

/** The waits that keep no process alive. None ends by itself. */
function heldWaits() {
  const waits: { readonly ms: number; readonly end: () => void }[] = [];
  replace(timers, 'setTimeout', (real) => (ms: number, value: unknown, options?: { ref?: boolean }) => {
    if (options?.ref !== false) return real(ms, value, options);
    return new Promise((resolve) => waits.push({ ms, end: () => resolve(value) }));
  });
  return waits;
}

const refusalOf = async (address: string) =>
  (await withShell((shell) => QueueServer.connect(address, shell).catch((error: Error) => error.message))).result;

describe.skipIf(spawnSync('redis-server', ['--version']).status !== 0)('on Redis', () => {
  const folder = temporaryFolder();
  let port = 0;
  let databases = 0;
  beforeAll(async () => {
    port = await closedPort();
    const options = ['--port', `${port}`, '--bind', '127.0.0.1', '--save', '', '--databases', '64', '--dir', folder];
    const redis = spawn('redis-server', options);
    let said = '';
    redis.stdout.on('data', (text: Buffer) => {
      said += text;
    });
    await eventually('Redis starts', () => said.includes('Ready to accept connections'));
    return () => redis.kill();
  });

  /** With an empty database. */
  async function connected(code?: Code) {
    const said: string[] = [];
    const shell = {
      err: { write: (text: string) => said.push(text) },
      env: {},
      givenCode: () => code,
    } as unknown as Shell;
    const server = await QueueServer.connect(`redis://127.0.0.1:${port}/${databases++}`, shell);
    const queue = (name: string) => kept(server.queue(name));
    const open = async (text = 'a scenario') => kept(await QueuePool.open([text], 'code', server, shell));
    return { server, said, queue, open };
  }
  function kept<Part extends { close(): Promise<void> }>(part: Part): Part {
    onTestFinished(() => part.close());
    return part;
  }
  const later = (ms: number, nowMs = Date.now()) => vi.spyOn(Date, 'now').mockReturnValue(nowMs + ms);

  test('each new problem is printed once, and a refusal is no bug', async () => {
    const { server, said, queue } = await connected();
    const some = queue('some');
    await some.waitUntilReady();
    for (const message of ['away', 'away', 'full']) some.emit('error', new Error(message));
    expect(said).toEqual([`${server.name}: away; trying again\n`, `${server.name}: full; trying again\n`]);
    expect(await server.withInputErrors(async () => 7)).toBe(7);
    await expect(server.withInputErrors(() => Promise.reject(new Error('full')))).rejects.toMatchObject({
      name: 'InputError',
      message: `${server.name}: full`,
    });
  });

  test('the first look at a server leaves no connection, and later ones never give up', async () => {
    const { Redis } = await import('ioredis');
    const disconnect = vi.spyOn(Redis.prototype, 'disconnect');
    const { server, queue } = await connected();
    expect(disconnect).toHaveBeenCalledOnce();
    const some = queue('some');
    await some.waitUntilReady();
    expect(some.opts.connection).toEqual({ url: server.name, maxRetriesPerRequest: null });
  });

  test.each([
    ['redis', 'ioredis'],
    ['postgres', 'pg'],
  ])('a queue on %s names the packages that are missing', async (scheme, driver) => {
    const [{ Redis }, { default: pg }] = await Promise.all([import('ioredis'), import('pg')]);
    const missing = Object.assign(new Error('not found'), { code: 'ERR_MODULE_NOT_FOUND' });
    vi.spyOn(Redis.prototype, 'connect').mockRejectedValue(missing);
    vi.spyOn(pg.Client.prototype, 'connect').mockRejectedValue(missing);
    expect(await refusalOf(`${scheme}://127.0.0.1:${port}`)).toBe(
      `a queue needs two packages: npm install bullmq ${driver}`,
    );
  });

  test('another code counts while its study gives signs of life and has runs, and none has this code', async () => {
    const { server, queue } = await connected();
    const startMs = Date.now();
    later(0, startMs);
    await registerVersion('old', server);
    expect(await findOtherVersion('new', server)).toBeNull();
    await queue(queueName('old')).add('run', '');
    later(59_999, startMs);
    expect([await findOtherVersion('new', server), await findOtherVersion('old', server)]).toEqual(['old', null]);
    later(60_000, startMs);
    expect(await findOtherVersion('new', server)).toBeNull();
    await registerVersion('old', server);
    expect(await findOtherVersion('new', server)).toBe('old');
    await registerVersion('new', server);
    await queue(queueName('new')).add('run', '');
    expect(await findOtherVersion('new', server)).toBeNull();
  });

  test('a run that was aborted for an earlier study is executed again', async () => {
    const { server, open } = await connected();
    const finished = { ...TASK, events: 1, fingerprint: 'f', values: {} };
    const attempts = [abortedResult(TASK, 'out of memory'), finished];
    // The first study must get its result by the event, not by its first look at the queue.
    const first = await open();
    const results: RunResult[] = [];
    const waits = heldWaits();
    const running = first.run([TASK], (result) => results.push(result));
    await eventually('the run is in the queue', () => waits.length > 0);
    kept(server.worker(queueName('code'), async () => JSON.stringify(attempts.shift()), 1));
    await running;
    await (await open()).run([TASK], (result) => results.push(result));
    expect(results.map(({ fingerprint }) => fingerprint)).toEqual(['', 'f']);
  });

  test('the list of codes leaves no connection open', async () => {
    const { server } = await connected();
    const made = vi.spyOn(server, 'queue');
    await registerVersion('old', server);
    await findOtherVersion('new', server);
    expect(made.mock.results.map(({ value }) => [value.name, value.closing !== undefined])).toEqual([
      ['peerscope', true],
      ['peerscope', true],
      ['peerscope-old', true],
    ]);
  });

  test('a scenario is sent once, and the last ones are read once', async () => {
    const { server, queue } = await connected();
    const made = vi.spyOn(server, 'queue');
    const texts = new ScenarioStore(server);
    const list = made.mock.results[0].value;
    const add = vi.spyOn(list, 'add');
    for (const text of ['abc', 'abc', 'other']) await texts.add(text);
    expect(add.mock.calls.length).toBe(2);
    expect(hashText('abc')).toBe('ba7816bf8f01cfea414140de5dae2223b00361a3');
    expect([await texts.get(hashText('other')), await texts.get(hashText('abc'))]).toEqual(['other', 'abc']);
    await queue('peerscope-scenarios').drain();
    expect([await texts.get(hashText('abc')), await texts.get(hashText('other'))]).toEqual(['abc', 'other']);
    for (let more = 0; more < MAX_CACHED_SCENARIOS; more++) {
      await texts.add(`text ${more}`);
      await texts.get(hashText(`text ${more}`));
    }
    expect(await texts.get(hashText('other'))).toBeNull();
    await texts.close();
    expect(list.closing).toBeDefined();
  });

  test('a study removes the runs and scenarios that have waited for a day', async () => {
    const { queue, open } = await connected();
    const [runs, texts] = [queue(queueName('code')), queue('peerscope-scenarios')];
    await Promise.all([runs.add('run', ''), texts.add('scenario', '')]);
    const startMs = Date.now();
    const countsAfter = async (hours: number) => {
      later(hours * HOUR_MS, startMs);
      await open();
      return [await runs.getWaitingCount(), await texts.getWaitingCount()];
    };
    expect([await countsAfter(23), await countsAfter(25)]).toEqual([
      [1, 2],
      [0, 1],
    ]);
  });

  test('a study gives a sign of life every ten seconds, until it is closed', async () => {
    const { server, said, queue, open } = await connected();
    const [start, stop] = [vi.spyOn(globalThis, 'setInterval'), vi.spyOn(globalThis, 'clearInterval')];
    const pool = await open();
    expect(said).toEqual([
      `No worker is connected yet. Start one on any host with this version: npm run sim -- worker ${server.name}\n`,
    ]);
    const lists = [queue('peerscope'), queue('peerscope-scenarios')];
    const hasBoth = async () => (await Promise.all(lists.map((list) => list.getWaitingCount()))).join() === '1,1';
    expect(await hasBoth()).toBe(true);
    await Promise.all(lists.map((list) => list.drain()));
    const index = start.mock.calls.findIndex(([, ms]) => ms === 10_000);
    (start.mock.calls[index][0] as () => void)();
    await eventually('the server has code and scenario again', hasBoth);
    await pool.close();
    expect(stop.mock.calls.some(([timer]) => timer === start.mock.results[index].value)).toBe(true);
  });

  test('a result comes as soon as a worker has it, and is kept for the next study', async () => {
    heldWaits();
    const { server, said, queue, open } = await connected();
    const runs = queue(queueName('code'));
    const echo = vi.fn(async ({ data }: { data: string }) => data);
    kept(server.worker(queueName('code'), echo, 1));
    await eventually('the worker is there', async () => (await runs.getWorkersCount()) === 1);
    const results: RunResult[] = [];
    for (const pool of [await open(), await open()]) {
      await pool.run([TASK], (result) => results.push(result));
      await pool.close();
    }
    const sent = { scenario: hashText('a scenario'), task: TASK };
    expect(results).toEqual([sent, sent]);
    expect(echo.mock.calls.length).toBe(1);
    expect(said).toEqual([]);
    expect((await runs.getJob(TASK.run))?.opts).toMatchObject({
      removeOnComplete: { age: expect.any(Number) },
      removeOnFail: true,
    });
  });

  test.each(['module', 'program'] as const)(
    'the result of a %s is not kept: its data may have changed',
    async (kind) => {
      heldWaits();
      const { server, open } = await connected({ kind, path: '/own', name: 'own' });
      let version = 0;
      kept(server.worker(queueName('code'), async () => JSON.stringify({ events: ++version }), 1));
      const results: RunResult[] = [];
      for (const pool of [await open(), await open()]) await pool.run([TASK], (result) => results.push(result));
      expect(results).toEqual([{ events: 1 }, { events: 2 }]);
    },
  );

  test('a run is offered again, also after an error, until the study ends', async () => {
    const waits = heldWaits();
    const { server, said, queue, open } = await connected();
    const [queues, events] = [vi.spyOn(server, 'queue'), vi.spyOn(server, 'events')];
    const pool = await open();
    const parts = [...queues.mock.results, ...events.mock.results].map(({ value }) => value);
    const own = parts.find(({ name }) => name === queueName('code'));
    const runs = queue(queueName('code'));
    const done = vi.fn();
    const running = pool.run([TASK], done);
    await eventually('the first offer', () => waits.length === 1);
    await runs.drain();
    vi.spyOn(own, 'add').mockRejectedValueOnce(new Error('away'));
    waits[0].end();
    await eventually('the second offer', () => waits.length === 2);
    waits[1].end();
    await eventually('the third offer', () => waits.length === 3);
    expect(await runs.getWaitingCount()).toBe(1);
    expect(said.at(-1)).toBe(`${server.name}: away; trying again\n`);
    await Promise.all([pool.close(), running]);
    expect(done.mock.calls).toEqual([]);
    expect(await runs.getWaitingCount()).toBe(0);
    expect(parts.filter(({ closing }) => closing === undefined)).toEqual([]);
  });

  test.each([
    [false, '1 run for NAME\n1 run for NAME\n'],
    [true, '1 run for NAME\n'],
  ])(
    'a worker gives up a run that has ended three, and returns one without scenario; quiet: %s',
    async (quiet, said) => {
      let waits = 0;
      replace(timers, 'setTimeout', (real) => (ms: number, value: unknown, options: object) => {
        if (ms === 2_000) waits++;
        return real(ms === 2_000 ? 1 : ms, value, options);
      });
      const { server, queue } = await connected();
      const runs = queue(queueName(await codeHash(null)));
      const add = async (task: typeof TASK, deaths: number) => {
        await runs.add('run', JSON.stringify({ scenario: 'lost', task }), { jobId: task.run });
        await (await runs.getBackend().client).hset(runs.toKey(task.run), { stc: deaths });
      };
      await add(TASK, 3);
      await add(OTHER_TASK, 2);
      const once = () => eventually('the run without a scenario has come back twice', () => waits > 3);
      const parts = [vi.spyOn(QueueServer.prototype, 'worker'), vi.spyOn(QueueServer.prototype, 'queue')];
      const options = { workers: '1', ...(quiet && { quiet }) };
      const { code, err } = await inShell((shell) => worker(server.name, options, shell), {
        signal: { name: 'SIGTERM', once },
        tickMs: 5_000,
      });
      expect(code).toBe(143);
      expect(err.replaceAll(server.name, 'NAME')).toBe(
        `Waiting for runs at NAME, with 1 thread. Press Ctrl-C to stop.\n${said}`,
      );
      expect(parts.flatMap(({ mock }) => mock.results.filter(({ value }) => value.closing === undefined))).toEqual([]);
      const results = await Promise.all(
        [TASK, OTHER_TASK].map(async ({ run }) => (await runs.getJob(run))?.returnvalue),
      );
      expect(results).toEqual([JSON.stringify(abortedResult(TASK, '3 workers died with this run')), null]);
    },
  );
});
