/** Queues on real servers that refuse, forget or go away. `scripts/with-servers.sh` starts them. */

import type { ChildProcess } from 'node:child_process';
import { type EventEmitter, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { QueuePool } from '../../../../../extensions/study/cli/queue/pool.ts';
import { QueueServer } from '../../../../../extensions/study/cli/queue/server.ts';
import { queueName } from '../../../../../extensions/study/cli/queue/versions.ts';
import { simProcess } from '../../../../support/cli/as-process.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { eventually } from '../../../../support/eventually.ts';
import { inShell } from '../../../support/shell.ts';

const { PEERSCOPE_REDIS: redis, PEERSCOPE_POSTGRES: postgres } = process.env;
const HOUR_MS = 3_600_000;

const folder = temporaryFolder();
const file = join(folder, 'ring.yaml');
writeFileSync(file, 'system: chord\nduration: 5s\nnodes: 4\nworkload: { lookup: { rate: 5/s } }\n');
const study = (out: string, url: string) => [
  'study',
  file,
  '--repeat',
  '2',
  '--out',
  join(folder, out),
  '--queue',
  url,
];

const firstWords = (child: ChildProcess) => once(child.stderr as EventEmitter, 'data');

async function sql(url: string, ...statements: string[]): Promise<void> {
  const client = new (await import('pg')).default.Client({ connectionString: url });
  await client.connect();
  for (const statement of statements) await client.query(statement);
  await client.end();
}

/** Other tests use the first database of each server at the same time. */
let databases = 0;
async function newDatabase(server: string): Promise<string> {
  const name = server === redis ? `${++databases}` : `own_${process.pid}_${++databases}`;
  if (server === postgres) await sql(server, `create database ${name}`);
  return new URL(`/${name}`, server).href;
}

/** The same server, behind a line that the test can cut. */
async function behindLine(address: string) {
  const url = new URL(address);
  const { hostname, port } = url;
  const sockets: Socket[] = [];
  const line = createServer((near) => {
    const far = connect(Number(port), hostname);
    for (const socket of [near, far]) sockets.push(socket.on('error', () => {}));
    near.pipe(far).pipe(near);
  }).listen(0, '127.0.0.1');
  await once(line, 'listening');
  url.port = String((line.address() as AddressInfo).port);
  const cut = () => {
    line.close();
    for (const socket of sockets) socket.destroy();
  };
  return { url: url.href, cut };
}

describe.each([
  ['Redis', redis ?? ''],
  ['PostgreSQL', postgres ?? ''],
])('a queue on %s', (name, address) => {
  test.skipIf(address === '').each(['study', 'worker'])('that has gone away lets Ctrl-C end a %s', async (command) => {
    const { url, cut } = await behindLine(await newDatabase(address));
    const args = command === 'study' ? study(name, url) : ['worker', url, '--workers', '1'];
    const { code, err } = await simProcess(args, async (child) => {
      await firstWords(child);
      cut();
      // The drivers begin to connect again.
      await setTimeout(1_000);
      child.kill('SIGINT');
    });
    expect(code, err).toBe(130);
    expect(err).not.toContain('bug');
  });

  test.skipIf(address === '')('keeps a result for a day', async () => {
    await inShell(async (shell) => {
      const server = await QueueServer.connect(await newDatabase(address), shell);
      const queue = server.queue(queueName('day'));
      const worker = server.worker(queueName('day'), async () => '{}', 1);
      await queue.add('run', '');
      await eventually('the run has ended', async () => (await queue.getCompletedCount()) === 1);
      await worker.close();
      const nowMs = Date.now();
      const keptAfter = async (hours: number) => {
        vi.spyOn(Date, 'now').mockReturnValue(nowMs + hours * HOUR_MS);
        await (await QueuePool.open([''], 'day', server, shell)).close();
        return queue.getCompletedCount();
      };
      expect([await keptAfter(23), await keptAfter(25)]).toEqual([1, 0]);
      await queue.close();
      return 0;
    });
  });
});

test.skipIf(postgres === undefined)('a worker on PostgreSQL needs no right to create anything', async () => {
  const url = await newDatabase(postgres ?? '');
  const guest = new URL(url);
  guest.username = `guest_${process.pid}`;
  await sql(url, `create user ${guest.username}`);
  const refused = await simProcess(['worker', guest.href]);
  expect(refused).toMatchObject({ code: 2, err: expect.stringContaining('permission denied') });

  let worker: ChildProcess | undefined;
  let worked: ReturnType<typeof simProcess> | undefined;
  const studied = await simProcess(study('guest', url), async (child) => {
    await firstWords(child);
    const rights = ['usage on schema', 'all on all tables in schema', 'all on all sequences in schema'];
    await sql(url, ...rights.map((right) => `grant ${right} bullmq to ${guest.username}`));
    worked = simProcess(['worker', guest.href, '--workers', '1'], (started) => {
      worker = started;
    });
  });
  worker?.kill('SIGINT');
  expect(studied.code).toBe(0);
  expect(await worked).toMatchObject({ code: 130, err: expect.stringContaining('2 runs for') });
});
