/** What a worker writes into a log, on a Redis of its own. */

import { spawn, spawnSync } from 'node:child_process';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { codeHash } from '../../../../../cli/cores/code-hash.ts';
import { Pool } from '../../../../../cli/cores/pool.ts';
import { hashText, ScenarioStore } from '../../../../../extensions/study/cli/queue/scenario-store.ts';
import { QueueServer } from '../../../../../extensions/study/cli/queue/server.ts';
import { queueName } from '../../../../../extensions/study/cli/queue/versions.ts';
import { worker } from '../../../../../extensions/study/cli/queue/worker.ts';
import { createTask } from '../../../../../extensions/study/run.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { closedPort } from '../../../../support/closed-port.ts';
import { eventually } from '../../../../support/eventually.ts';
import { inShell, withShell } from '../../../support/shell.ts';

describe.skipIf(spawnSync('redis-server', ['--version']).status !== 0)('on Redis', () => {
  const folder = temporaryFolder();
  let port = 0;
  beforeAll(async () => {
    port = await closedPort();
    const redis = spawn('redis-server', ['--port', `${port}`, '--bind', '127.0.0.1', '--save', '', '--dir', folder]);
    let said = '';
    redis.stdout.on('data', (text: Buffer) => {
      said += text;
    });
    await eventually('Redis starts', () => said.includes('Ready to accept connections'));
    return () => redis.kill();
  });

  async function connected(database: number) {
    const address = `redis://127.0.0.1:${port}/${database}`;
    const { result: server } = await withShell((shell) => QueueServer.connect(address, shell));
    /** A queue with this many entries. */
    const filled = async (name: string, count: number, data = '') => {
      const queue = server.queue(name);
      onTestFinished(() => queue.close());
      return { queue, jobs: await queue.addBulk(Array.from({ length: count }, () => ({ name: 'run', data }))) };
    };
    return { server, filled };
  }

  test('an error of a run is its result, so that the study reports it and does not submit the run forever', async () => {
    const { server, filled } = await connected(1);
    const texts = new ScenarioStore(server);
    await texts.add('system: forgotten');
    await texts.close();
    const task = createTask({ hash: 'h', set: [] }, '1');
    const data = JSON.stringify({ scenario: hashText('system: forgotten'), task });
    const { queue } = await filled(queueName(await codeHash(null)), 1, data);
    const once = () => eventually('the run has ended', async () => (await queue.getCompletedCount()) === 1);
    await inShell((shell) => worker(server.name, { workers: '1' }, shell), { signal: { name: 'SIGINT', once } });
    const [{ returnvalue }] = await queue.getCompleted();
    expect(JSON.parse(returnvalue).broke).toContain('forgotten');
  });

  test('a worker writes a line after five seconds and then at least each minute, and ends its threads', async () => {
    const { server, filled } = await connected(0);
    const texts = new ScenarioStore(server);
    await texts.add('a scenario');
    await texts.close();
    const data = JSON.stringify({ scenario: hashText('a scenario'), task: createTask({ hash: 'h', set: [] }, '1') });
    const { queue, jobs } = await filled(queueName(await codeHash(null)), 60, data);
    // Runs that have ended three workers need no thread.
    const client = await queue.getBackend().client;
    await Promise.all(jobs.map(({ id }) => client.hset(queue.toKey(`${id}`), { stc: 3 })));
    const close = vi.spyOn(Pool.prototype, 'close');
    const once = () => eventually('all runs have ended', async () => (await queue.getCompletedCount()) === 60);
    const { err } = await inShell((shell) => worker(server.name, { workers: '1' }, shell), {
      signal: { name: 'SIGINT', once },
      tickMs: 2_500,
    });
    // Each run takes 2.5 s, so the waits are 5, 10, 20, 40 and 60 s. The last line is that of the end.
    expect(err.match(/^\d+(?= run)/gm)?.map(Number)).toEqual([2, 6, 14, 30, 54, 60]);
    expect(close).toHaveBeenCalledOnce();
  });
});
