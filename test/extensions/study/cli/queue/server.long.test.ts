import childProcess from 'node:child_process';
import fs from 'node:fs';
import timers from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { closeOrDisconnect, QueueServer, waitWithTimeout } from '../../../../../extensions/study/cli/queue/server.ts';
import { PROJECT } from '../../../../../loader/process/installation.ts';
import { replace } from '../../../../support/cli/outside.ts';
import { closedPort } from '../../../../support/closed-port.ts';
import { withShell } from '../../../support/shell.ts';

/** The waits that keep no process alive. None ends by itself. */
function heldWaits() {
  const waits: { readonly ms: number; readonly end: () => void }[] = [];
  replace(timers, 'setTimeout', (real) => (ms: number, value: unknown, options?: { ref?: boolean }) => {
    if (options?.ref !== false) return real(ms, value, options);
    return new Promise((resolve) => waits.push({ ms, end: () => resolve(value) }));
  });
  return waits;
}

describe('a server that may be away', () => {
  const never = () => new Promise<void>(() => {});

  test('is not waited for without end', async () => {
    const waits = heldWaits();
    expect([
      await waitWithTimeout(Promise.resolve()),
      await waitWithTimeout(Promise.reject(new Error('away'))),
    ]).toEqual([true, false]);
    const late = waitWithTimeout(never());
    waits[2].end();
    expect(await late).toBe(false);
  });

  test('is left without a word if closing fails', async () => {
    const disconnect = vi.fn(async () => {});
    const refuse = () => Promise.reject(new Error('away'));
    await closeOrDisconnect({ close: async () => {}, disconnect });
    expect(disconnect).not.toHaveBeenCalled();
    await closeOrDisconnect({ close: refuse, disconnect });
    await closeOrDisconnect({ close: refuse });
    expect(disconnect).toHaveBeenCalledOnce();
  });
});

const refusalOf = async (address: string) =>
  (await withShell((shell) => QueueServer.connect(address, shell).catch((error: Error) => error.message))).result;

describe('an address', () => {
  test.each(['redis', 'rediss', 'postgres', 'postgresql'])(
    'of %s without a server hides its password',
    async (scheme) => {
      const place = `127.0.0.1:${await closedPort()}/0`;
      expect(await refusalOf(`${scheme}://ana:secret@${place}?password=secret`)).toBe(
        `${scheme}://ana@${place}: the server is unreachable`,
      );
    },
  );

  test('of another kind is refused', async () => {
    expect(await refusalOf('other://ana:secret@place')).toBe(
      'other://ana@place: expected a server like redis://host:6379 or postgres://user@host/database',
    );
  });

  test.each([true, false])('lets a clone install the drivers, unless it has them: %s', async (hasThem) => {
    const calls: unknown[] = [];
    replace(
      childProcess,
      'spawnSync',
      () =>
        (...args: unknown[]) =>
          calls.push(args),
    );
    replace(
      fs,
      'existsSync',
      (real) => (path: string) => (`${path}`.endsWith('node_modules/bullmq') ? hasThem : real(path)),
    );
    await refusalOf(`redis://127.0.0.1:${await closedPort()}`);
    const install = [process.execPath, ['scripts/ensure-installed.mjs'], { cwd: PROJECT, stdio: 'inherit' }];
    expect(calls).toEqual(hasThem ? [] : [install]);
  });
});

const postgres = process.env.PEERSCOPE_POSTGRES;

test.skipIf(postgres === undefined)(
  'on PostgreSQL the first user creates the tables, and others need only use them',
  async () => {
    const { Client } = (await import('pg')).default;
    const sql = async (connectionString: string, statement: string) => {
      const client = new Client({ connectionString });
      await client.connect();
      return client.query(statement).finally(() => client.end());
    };
    const name = `parts_${process.pid}`;
    for (const what of ['database', 'user']) await sql(`${postgres}`, `create ${what} ${name}`);
    const [owner, guest] = [new URL(`/${name}`, postgres), new URL(`/${name}`, postgres)];
    guest.username = name;
    const end = vi.spyOn(Client.prototype, 'end');
    expect(await refusalOf(guest.href)).toMatch(/: permission denied for database/);
    expect(end).toHaveBeenCalledOnce();
    const { result: server } = await withShell((shell) => QueueServer.connect(owner.href, shell));
    const queue = server.queue('some');
    await queue.add('run', '');
    await queue.close();
    expect((await sql(owner.href, 'select 1 from bullmq.job')).rowCount).toBe(1);
    expect(await refusalOf(guest.href)).toBeInstanceOf(QueueServer);
  },
);
