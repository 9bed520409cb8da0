/** The command `study`: its folder is the same from any threads, shards and workers, and after any interruption. */
import type { ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { type JournalLine, readJournals } from '../../../../extensions/study/cli/journal.ts';
import { loadStudy } from '../../../../extensions/study/cli/load.ts';
import { QueuePool } from '../../../../extensions/study/cli/queue/pool.ts';
import { hashText, ScenarioStore } from '../../../../extensions/study/cli/queue/scenario-store.ts';
import { QueueServer } from '../../../../extensions/study/cli/queue/server.ts';
import { findOtherVersion, queueName, registerVersion } from '../../../../extensions/study/cli/queue/versions.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { decodeRun } from '../../../../extensions/web/browser/link.ts';
import { systems } from '../../../../protocols/registry.ts';
import { executablePath } from '../../../../scripts/browser.ts';
import { Simulation } from '../../../../sim/index.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { simProcess } from '../../../support/cli/as-process.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { closedPort } from '../../../support/closed-port.ts';
import { eventually } from '../../../support/eventually.ts';
import { isFull } from '../../../support/long.ts';
import { closeTabs, sharedBrowser } from '../../support/browser.ts';
import { inShell, sim } from '../../support/shell.ts';

const folder = temporaryFolder();
const file = join(folder, 'small.yaml');
writeFileSync(
  join(folder, 'ring.yaml'),
  'system: chord\nduration: 2m\nnodes: 8\nconfig: { rpcTimeout: 500ms }\nworkload: { lookup: { rate: 5/s } }\nexpect: { ideal ring: always }\n',
);
writeFileSync(
  file,
  `study: Does loss cost time?
scenario: ring.yaml
vary: { network.loss: [0%, 10%], nodes: [4, 8] }
repeat: { until: 3%, at least: 4, at most: 6 }
measure: [lookups latency p90, time-outs]
`,
);

/** `scripts/with-servers.sh` starts both. */
const SERVERS = Object.entries({
  Redis: process.env.PEERSCOPE_REDIS,
  PostgreSQL: process.env.PEERSCOPE_POSTGRES,
}).filter((server): server is [string, string] => server[1] !== undefined);

const journalIn = (out: string) => join(out, 'journal.ndjson');
const linesOf = (path: string) => (existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : []);
const digestOf = (path: string) => createHash('sha256').update(readFileSync(path)).digest('hex');
const digestsIn = (out: string) =>
  Object.fromEntries(readdirSync(out).map((name) => [name, digestOf(join(out, name))]));

/** Waits until a journal has that many runs, then kills the process. */
const killAfter = (runs: number, journal: string) => async (child: ChildProcess) => {
  await eventually(`${runs} runs are in the journal`, () => linesOf(journal).length >= runs || child.exitCode !== null);
  child.kill('SIGKILL');
};

/** Leaves the first lines of a journal and a part of the next one, as if the process had been killed then. */
function cutAfter(lines: number, journal: string): void {
  const all = linesOf(journal);
  writeFileSync(journal, `${all.slice(0, lines).join('\n')}\n${(all[lines] ?? '').slice(0, 20)}`);
}

describe('a study', () => {
  const [one, shards] = ['one', 'shards'].map((name) => join(folder, name));

  test('writes the same files in one thread as in two shards, one of which is killed and resumed', async () => {
    const second = join(shards, 'journal-2-of-2.ndjson');
    const [{ code, out }] = await Promise.all([
      simProcess(['study', file, '--out', one, '--workers', '1']),
      simProcess(['study', file, '--out', shards, '--workers', '1', '--shard', '1/2']),
      simProcess(['study', file, '--out', shards, '--workers', '1', '--shard', '2/2'], killAfter(2, second)),
    ]);
    expect(code).toBe(0);
    expect(out).toMatch(/lookups latency\D.*?200\s.*?in each run/s);
    expect(out).toMatch(/0\.\d+ ± 0\.\d+ !/);
    // It may have made more runs before the signal came.
    cutAfter(2, second);

    const merged = await simProcess(['study', 'merge', shards]);
    expect(merged.code).toBe(4);
    expect(merged.out).toMatch(/\d+ runs are missing:\n {2}network.loss \d+%, nodes \d: seeds? \d/);
    const { err } = await simProcess(['study', join(shards, 'study.yaml'), '--out', shards, '--workers', '2']);
    const all = linesOf(journalIn(one)).length;
    expect(err).toContain(`${all} of ${all} runs`);
    expect(digestsIn(shards)).toMatchObject(digestsIn(one));
  });

  test('that is interrupted has a report of the runs so far', async () => {
    const out = join(folder, 'interrupted');
    const { code, err } = await simProcess(['study', file, '--out', out, '--workers', '1'], async (child) => {
      await eventually('two runs are in the journal', () => linesOf(journalIn(out)).length >= 2);
      child.kill('SIGINT');
    });
    expect(code).toBe(130);
    expect(err).toContain('/report.html has the runs so far.\n');
    expect(readFileSync(join(out, 'report.html'), 'utf8')).toMatch(/The study is incomplete: \d+ are missing\./);
  });

  test.runIf(isFull).concurrent.each(SERVERS)(
    'in a queue on %s has the same journal, although one of two workers is killed',
    async (name, url) => {
      const out = join(folder, name);
      const begun: Promise<unknown>[] = [];
      const worker = (end: (child: ChildProcess) => unknown) =>
        simProcess(['worker', url, '--workers', '1'], (child) => {
          begun.push(once(child.stderr as EventEmitter, 'data'));
          return end(child);
        });
      const finished = new EventEmitter();
      const killed = worker(killAfter(5, journalIn(out)));
      const other = worker(async (child) => {
        await once(finished, 'end');
        child.kill('SIGINT');
      });
      await Promise.all(begun);
      const { code, err } = await simProcess(['study', file, '--out', out, '--queue', url]);
      finished.emit('end');
      expect(code, err).toBe(0);
      expect((await killed).code, err).toBeNull();
      expect((await other).code, err).toBe(130);
      expect(readFileSync(journalIn(out), 'utf8')).toBe(readFileSync(journalIn(one), 'utf8'));
    },
  );

  // Not beside the test above: its workers would find these runs, and stop.
  test.runIf(isFull).each(SERVERS)('in a queue on %s is not for workers with other code', async (_, url) => {
    await inShell(async (shell) => {
      const server = await QueueServer.connect(url, shell);
      await registerVersion('old', server);
      const queue = server.queue(queueName('old'));
      await queue.add('run', '');
      expect([await findOtherVersion('new', server), await findOtherVersion('old', server)]).toEqual(['old', null]);
      await queue.obliterate();
      await queue.close();
      return 0;
    });
  });

  test.runIf(isFull).each(SERVERS)(
    'in a queue on %s stores its scenario once, and other workers are free when it was killed',
    async (_, url) => {
      await inShell(async (shell) => {
        const server = await QueueServer.connect(url, shell);
        const text = 'x'.repeat(100_000);
        const pool = await QueuePool.open([text], 'mine', server, shell);
        const tasks = [1, 2, 3].map(
          (seed) => ({ run: `run-${seed}`, seed: String(seed), set: [], measures: [] }) as never,
        );
        const ended = pool.run(tasks, () => {});
        const queue = server.queue(queueName('mine'));
        await eventually('three runs wait', async () => (await queue.getWaitingCount()) === 3);
        for (const { data } of await queue.getWaiting()) expect(data.length).toBeLessThan(200);
        const texts = new ScenarioStore(server);
        expect(await texts.get(hashText(text))).toBe(text);
        expect(await texts.get('none')).toBeNull();
        expect(await findOtherVersion('new', server)).toBe('mine');
        // As after a minute without a sign of the study.
        const list = server.queue('peerscope');
        await (await list.getJob('mine'))?.updateData(String(Date.now() - 61_000));
        expect(await findOtherVersion('new', server)).toBeNull();
        await pool.close();
        await ended;
        expect(await queue.getWaitingCount()).toBe(0);
        await Promise.all([texts.close(), list.close(), queue.close()]);
        return 0;
      });
    },
  );

  test.skipIf(process.env.PEERSCOPE_REDIS === undefined)('in a queue on a full server says so', async () => {
    const { Redis } = await import('ioredis');
    const url = process.env.PEERSCOPE_REDIS ?? '';
    const redis = new Redis(url);
    await redis.config('SET', 'maxmemory', '1');
    const outcome = await sim(['study', file, '--out', join(folder, 'full'), '--queue', url], { systems });
    await redis.config('SET', 'maxmemory', '0');
    redis.disconnect();
    expect(outcome).toMatchObject({ code: 2, err: expect.stringContaining(`${url}: OOM command not allowed`) });
    expect(outcome.err).not.toContain('bug');
  });

  test('has plots whose points open that very run', async () => {
    const report = readFileSync(join(one, 'report.html'), 'utf8');
    const [, address] = /<figure>.*?href="run\.html#([\w-]+)"/s.exec(report) ?? [];
    const { scenario, seed, overrides } = await decodeRun(address);
    const loaded = loadScenario(scenario.text, { file: 'ring.yaml', systems, overrides, seed: seed ?? '' });
    if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
    const simulation = new Simulation(loaded.plan);
    simulation.run();
    const lines = linesOf(journalIn(one)).map((line) => JSON.parse(line) as JournalLine);
    const line = lines.find((each) => each.seed === seed && each.set.join() === overrides.join());
    expect(line?.fingerprint).toBe(simulation.fingerprint);
  });

  test.skipIf(executablePath === undefined)('opens a run by a click, and asks nothing of the network', async () => {
    const browser = await sharedBrowser();
    const context = await browser.newContext();
    const problems: string[] = [];
    context.on('console', (message) => problems.push(message.text()));
    context.on('request', (request) => {
      if (!/^(file|data|blob):/.test(request.url())) problems.push(request.url());
    });
    const page = await context.newPage();
    await page.goto(pathToFileURL(join(one, 'report.html')).href);
    const [run] = await Promise.all([context.waitForEvent('page'), page.locator('figure svg a').first().click()]);
    await run.locator('[data-fingerprint][aria-busy=false] #picture').waitFor();
    expect(problems).toEqual([]);
    await closeTabs();
  });

  test.skipIf(executablePath === undefined)('has plots that fit the screen of a phone', async () => {
    const context = await (await sharedBrowser()).newContext({ viewport: { width: 390, height: 844 } });
    const page = await context.newPage();
    await page.goto(pathToFileURL(join(one, 'report.html')).href);
    const plot = page.locator('figure > svg').first();
    const { x, width } = await plot.boundingBox();
    expect(x + width).toBeLessThanOrEqual(390);
    // Without it, a narrower plot would be cut off.
    expect(await plot.getAttribute('viewBox')).not.toBeNull();
    await closeTabs();
  });

  test('has the numbers for another measure already', async () => {
    await inShell(
      async (shell) => {
        const { study } = await loadStudy({ file, measure: ['path length p99'], repeat: '4' }, shell);
        const results = new Results(study);
        for (const line of readJournals([one], {})) results.add(line);
        expect(results.missing()).toEqual([]);
        expect(results.cells().map(({ estimates }) => estimates[0]?.runs)).toEqual([4, 4, 4, 4]);
        return 0;
      },
      { systems },
    );
  });

  test('can be checked: some runs are made again, and a forged line is found', async () => {
    const [first, ...rest] = linesOf(journalIn(shards));
    const forged = { ...(JSON.parse(first) as JournalLine), fingerprint: '0123456789abcdef' };
    writeFileSync(journalIn(shards), `${[JSON.stringify(forged), ...rest].join('\n')}\n`);
    for (const name of readdirSync(shards)) if (name.startsWith('journal-')) rmSync(join(shards, name));
    const { code, out } = await simProcess(['verify', shards, '--sample', '3']);
    expect(code).toBe(3);
    expect(out).toMatch(/^DIFFERENT: seed 1, .*network.loss=0%.*\n3 of \d+ runs repeated: 1 difference/);
  });
});

describe('options for several machines', () => {
  test.each([
    [['--shard', '0/3'], '--shard: found "0/3", expected a part like 1/10, 2/10, … 10/10'],
    [['--shard', '4/3'], '--shard: found "4/3", expected a part like 1/10, 2/10, … 10/10'],
    [['--queue', 'localhost'], 'localhost: expected a server like redis://host:6379 or postgres://user@host/database'],
    [['--queue', 'redis://:secret@127.0.0.1:PORT'], 'redis://127.0.0.1:PORT: the server is unreachable'],
    [['--queue', 'redis://127.0.0.1:PORT/?password=secret'], 'redis://127.0.0.1:PORT/: the server is unreachable'],
    [
      ['--queue', 'postgres://ann:secret@127.0.0.1:PORT/x'],
      'postgres://ann@127.0.0.1:PORT/x: the server is unreachable',
    ],
  ])('%s', async (options, message) => {
    const port = String(await closedPort());
    const args = options.map((option) => option.replace('PORT', port));
    const err = `${message.replace('PORT', port)}\n`;
    expect(await sim(['study', file, ...args])).toEqual({ code: 2, out: '', err });
  });
});
