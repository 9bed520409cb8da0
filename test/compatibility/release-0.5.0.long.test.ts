/** The files of version 0.5.0 whose commands start threads or processes, or load a user's code. */
import { appendFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { startNetwork } from '../extensions/live/cli/running-network.ts';
import { hasPython } from '../extensions/support/languages.ts';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, serveSavedData } from './support.ts';

const folder = copyOfRelease('0.5.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const readLines = (file: string) => read(file).trimEnd().split('\n');
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));

test.for(Object.entries(JSON.parse(read('expected.json'))).filter(([, expected]) => expected.with))(
  '%s gives the same run under its version',
  async ([path, { with: options, ...expected }], { skip }) => {
    skip(options.endsWith('.py') && !hasPython());
    const [where, ...file] = path.split('/');
    const { code, out } = await run(where, `${file.join('/')} ${options} --set version=0.5.0 --json`);
    const { events, fingerprint } = JSON.parse(out).run;
    expect({ exit: code, events, fingerprint }).toEqual(expected);
  },
);

test('the outputs of hosted code replay, also after an edit of the code', async () => {
  cpSync(join(folder, 'hosted'), join(folder, 'edited'), { recursive: true });
  appendFileSync(join(folder, 'edited/counter.ts'), '\nexport const added = 1;\n');
  expect(await run('hosted', 'replay counter.html --systems system.ts')).toMatchObject({ code: 0 });
  for (const where of ['hosted', 'edited'])
    expect(await run(where, 'replay counter.recording --systems system.ts')).toMatchObject({ code: 0 });
});

test('the result of `maelstrom test` keeps its keys', async () => {
  const options = '--node-count 3 --time-limit 6 --rate 3 --nemesis partition --nemesis-interval 2 --json';
  const { code, out } = await run('maelstrom', `maelstrom test -w broadcast --bin broadcast.cjs ${options}`);
  expect(code).toBe(1);
  const old = JSON.parse(read('maelstrom/broadcast.result.json'));
  // Which settings and sides a shrunk scenario still needs is a result of the search, and no part of the format.
  old.shrunk.scenario.config = {};
  old.shrunk.scenario.faults[0].partition.between = [];
  expect(missingKeys(old, JSON.parse(out))).toEqual([]);
});

test('the result of a hunt keeps its keys', async () => {
  const { out } = await run('hunt', 'hunt supernode.yaml --seeds 12 --out new --json --set version=0.5.0');
  expect(missingKeys(JSON.parse(read('hunt/result.json')), JSON.parse(out))).toEqual([]);
});

test('an interrupted hunt continues, or says why not and leaves its journal as it is', async () => {
  cpSync(join(folder, 'hunt/interrupted.ndjson'), join(folder, 'hunt/out/journal.ndjson'));
  const { code, out, err } = await run('hunt', 'hunt supernode.yaml --seeds 12 --out out --resume --quiet');
  if (code === 2) {
    expect(err).toContain('because it has other runs');
    expect(read('hunt/out/journal.ndjson')).toBe(read('hunt/interrupted.ndjson'));
  } else expect(out).toContain('12 seeds');
});

test('`serve` reads its saved data', async () => {
  expect(await serveSavedData('0.5.0', folder)).toEqual(['kept.txt']);
});

const startLive = (options: string) => startNetwork(join(folder, 'live'), `./peerscope live ${options}`);

test('the report of a live network keeps its keys', async () => {
  const { report } = await (await startLive('raft.yaml --json')).end();
  // Deeper keys name messages and verdicts, which depend on real time.
  const listKeys = (value) => Object.entries(value).flatMap(([key, part]) => (key === 'run' ? listKeys(part) : key));
  expect(listKeys(report)).toEqual(expect.arrayContaining(listKeys(JSON.parse(read('live/raft.report.json')))));
});

test.each(['chord', 'gossip', 'news', 'supernode', 'superpeer'])(
  'a live network of %s has its routes, and responds with the same keys',
  async (system) => {
    const network = await startLive(`${system}.yaml --keep --no-multicast`);
    const routes: string[] = [];
    for (const name of Object.keys(network.addresses)) {
      const { body } = await network.ask(name, '/');
      const paths = [...body.routes, ...body.operations.map((operation) => `POST /op/${operation}`)];
      routes.push(...paths.map((path) => `${system} ${body.role}: ${path}`));
    }
    const promised = readLines('lists/live-routes.txt').filter((line) => line.startsWith(`${system} `));
    expect(promised.filter((route) => !routes.includes(route))).toEqual([]);

    const exchanges = readLines('live/responses.ndjson').map((line) => JSON.parse(line));
    for (const old of exchanges.filter(({ scenario }) => scenario === `${system}.yaml`)) {
      const [method, path] = old.request.replace('23200', network.addresses.a.split(':')[1]).split(' ');
      // The fixture had a `kill -9` here, which is no request.
      if (system === 'gossip' && path === '/restart/a') await network.kill('a');
      // A response may need an earlier request to have spread.
      const compare = async () => {
        const { status, body } = await network.ask(old.process, path, method === 'GET' ? undefined : (old.body ?? {}));
        expect([status, missingKeys(old.response, body)], old.request).toEqual([old.status, []]);
      };
      await vi.waitFor(compare, { timeout: 60_000, interval: 300 });
    }
    if (system === 'news') {
      const menu = await network.run('echo 0 | ./peerscope live console "$a"');
      for (const line of readLines('live/console-menu.txt')) expect(menu).toContain(line);
    }
    await network.end('SIGINT');
  },
);
