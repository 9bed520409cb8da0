/** A study whose runs are made by a worker behind a queue. */

import { spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { QueueServer } from '../../../../../extensions/study/cli/queue/server.ts';
import { findOtherVersion, queueName, registerVersion } from '../../../../../extensions/study/cli/queue/versions.ts';
import { ownGreeters } from '../../../../cli/own-greeters.ts';
import { copiedFolder } from '../../../../cli/transcript.ts';
import { type Setting, temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { eventually } from '../../../../support/eventually.ts';
import { inShell, sim } from '../../../support/shell.ts';

const STUDY = `study: Do more greeters answer better?
scenario: greet.yaml
vary: { nodes: [3, 4] }
repeat: 2
measure: { every: 2s, metrics: messages sent per node cdf }
`;
const env = copiedFolder({ ...ownGreeters, 'few.yaml': STUDY });
const setting: Setting = { env, systems: new Map() };
const folder = temporaryFolder();
const journalIn = (out: string) => join(env.INIT_CWD, out, 'journal.ndjson');

const hasRedis = spawnSync('redis-server', ['--version']).status === 0;
const port = await freePort();
const [name, url] = ['', ':secret@'].map((password) => `redis://${password}127.0.0.1:${port}`);

describe.skipIf(!hasRedis)('with a queue on Redis', () => {
  beforeAll(async () => {
    const options = ['--port', `${port}`, '--bind', '127.0.0.1', '--save', '', '--requirepass', 'secret'];
    const server = spawn('redis-server', [...options, '--dir', folder]);
    let said = '';
    server.stdout.on('data', (text: Buffer) => {
      said += text;
    });
    await eventually('Redis starts', () => said.includes('Ready to accept connections'));
    return () => server.kill();
  });

  test('the password must be right, and is never shown', async () => {
    const { code, err } = await sim(['study', 'few.yaml', '--queue', url.replace('secret', 'guess')], setting);
    expect(code).toBe(2);
    expect(err).toBe(`${name}: the user or the password is wrong\n`);
  });

  test('a worker makes the runs, if it has the same code', async () => {
    const study = sim(['study', 'few.yaml', '--queue', url, '--out', 'queued'], setting);
    const server = await connected();
    let waiting: string | null = null;
    await eventually('a run waits for a worker', async () => {
      waiting = await findOtherVersion('none', server);
      return waiting !== null;
    });
    const worker = await sim(['worker', url, '--workers', '1'], {
      ...setting,
      signal: { name: 'SIGINT', once: async () => void (await study) },
    });
    const { code, err } = await study;
    expect(code).toBe(0);
    expect(err).toMatch(
      `No worker is connected yet. Start one on any host with this version: npm run sim -- worker ${name}\n[${'#'.repeat(24)}] 4 of 4 runs, `,
    );
    expect(worker).toEqual({
      code: 130,
      out: '',
      err: `Waiting for runs at ${name}, with 1 thread. Press Ctrl-C to stop.\n4 runs for ${name}\n`,
    });
    expect(readFileSync(journalIn('queued'), 'utf8').split('\n')).toHaveLength(5);
    await sim(['study', 'few.yaml', '--workers', '1', '--out', 'local'], setting);
    for (const table of ['results.csv', 'curves.csv', 'journal.ndjson']) {
      const [queued, local] = ['queued', 'local'].map((out) => readFileSync(join(env.INIT_CWD, out, table), 'utf8'));
      expect(queued).toBe(local);
    }
    const old = server.queue(queueName('old'));
    await registerVersion('old', server);
    await old.add('run', '');
    expect(await sim(['worker', url], setting)).toEqual({
      code: 2,
      out: '',
      err: `${name}: the runs there are for the code old, and this worker has ${waiting}\n  hint: a study and its workers need the same version of Peerscope\n`,
    });
    await old.close();
  });
});

function connected(): Promise<QueueServer> {
  return new Promise((resolve, reject) => {
    void inShell(async (shell) => {
      await QueueServer.connect(url, shell).then(resolve, reject);
      return 0;
    });
  });
}

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}
