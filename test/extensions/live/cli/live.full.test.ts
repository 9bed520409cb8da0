/** Real processes on loopback. */
import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { eventually } from '../../../support/eventually.ts';
import { CASE_FACTOR } from '../../../support/long.ts';
import { sim } from '../../support/shell.ts';
import { isRunning, listChildren, readSection, startNetwork } from './running-network.ts';

const folder = temporaryFolder();
const peerscope = (args: readonly string[]) => sim(args, { systems });

/** `victim` is killed after the script, and `witness` restarts it. */
const ORIGINALS = [
  {
    heading: 'Supernodes',
    prints: [
      '"status":"up"',
      '"registered"',
      'found at http://host-2:8000/files/report.pdf',
      'film.avi, through the multicast group',
      '"2 files"',
      'node-3',
    ],
    invariants: ['no wrong location', 'no location of a removed node', 'files survive restarts'],
    victim: 'node-3',
    witness: 'node-1',
  },
  {
    heading: 'Chord',
    prints: [
      'join (name carla, via ana)',
      'predecessor',
      'stored thesis.pdf at ana',
      'fetched thesis.pdf from ana',
      'downloaded',
      'leave diego',
    ],
    invariants: ['at most one ring', 'ordered ring', 'files survive restarts'],
    victim: 'carla',
    witness: 'ana',
  },
  {
    heading: 'Superpeers',
    prints: [
      'libro.pdf',
      '"node_id":"eva"',
      'eva sends libro.pdf',
      'superpeer-1',
      'downloaded from eva',
      '"uploaded"',
      'crash superpeer-2',
      '"status":"gone"',
      'restart ana',
    ],
    invariants: ['no wrong peer', 'files survive restarts'],
    victim: 'bob',
    witness: 'superpeer-1',
  },
  {
    heading: 'News',
    prints: [
      '9  Publish news',
      'sport  ana     The final is on Sunday',
      'sport  luis    Rain stops the race',
      'refused: not the author',
      'politics, science, sport',
    ],
    invariants: ['no acknowledged publish is lost', 'only its author removes news', 'clients read their writes'],
    victim: 'database',
    witness: 'agent',
  },
  {
    heading: 'Gossip',
    prints: ['X (version', '"members"'],
    invariants: ['version monotonic', 'no fabrication', 'files survive restarts'],
    victim: 'Z',
    witness: 'X',
  },
];

test.each(ORIGINALS)(
  '$heading: the script of the manual works, invariants survive SIGKILL, and the log replays',
  async ({ heading, prints, invariants, victim, witness }) => {
    const { command, script } = readSection(heading);
    const expectations = `--set 'expect=[${invariants.map((name) => `${name}: always`).join(', ')}]'`;
    const network = await startNetwork(folder, `${command} ${expectations} --json --record ${heading}.recording`);
    for (const [, name, port] of script.matchAll(/\{(\w+):=localhost:(\d+)/g))
      expect(Object.keys(network.addresses)[Number(port) - 7100].replace('-', '_')).toBe(name);
    const printed = await network.run(script);
    for (const text of prints) expect(printed).toMatch(text);
    expect(printed).not.toContain('"error"');

    await network.kill(victim);
    expect(await network.ask(witness, `/restart/${victim}`, {})).toMatchObject({ status: 200 });
    expect(await network.isUp(victim)).toBe(true);
    await sleep(1_000);
    const { report } = await network.end('SIGINT');
    expect(report.breakdown).toBeNull();
    expect(report.expectations).toHaveLength(invariants.length);
    expect(report.expectations.filter(({ result }) => result === 'failed')).toEqual([]);
    expect(report.faults).toContainEqual(expect.objectContaining({ label: `crash ${victim}`, changed: 1 }));
    expect(network.pids.filter(isRunning)).toEqual([]);

    const replayed = await peerscope(['replay', join(folder, `${heading}.recording`), '--json']);
    expect(JSON.parse(replayed.out)).toMatchObject({
      same: true,
      events: report.run.events,
      fingerprint: report.run.fingerprint,
    });
  },
);

test('no confirmed article is lost when the news database is killed again and again', async () => {
  const kills = Math.ceil(4 * CASE_FACTOR);
  writeFiles(folder, {
    'news.yaml': `
      system: news
      variant: hardened
      duration: 1s
      config: { areas: [sport], services: 1, replicas: 1 }
      participants: { luis: { subscriptions: [sport] }, database: { role: database } }
      supervise: { nodes: database, after: 10ms }
      expect: [no acknowledged publish is lost: always, no publish appears twice: always]`,
  });
  const network = await startNetwork(folder, './peerscope live news.yaml --keep --json');
  const confirmed: string[] = [];
  let isPublishing = true;
  const publish = async (writer: number) => {
    for (let number = 0; isPublishing; number++) {
      const text = `article ${writer}.${number}`;
      const { body } = await network.ask('luis', '/op/publish', { area: 'sport', text });
      if (body.outcome?.kind === 'published') confirmed.push(text);
      await sleep(20);
    }
  };
  const writers = [1, 2].map(publish);
  for (let kill = 0; kill < kills; kill++) {
    const before = confirmed.length;
    await eventually('more articles are confirmed', () => confirmed.length > before + 2);
    await network.kill('database');
    await eventually('the database is back', () => network.isUp('database'));
  }
  isPublishing = false;
  await Promise.all(writers);
  let stored: readonly string[] = [];
  await eventually('the news can be read', async () => {
    stored = (await network.ask('luis', '/op/read', { area: 'sport' })).body.table?.rows.flat() ?? [];
    return stored.length > 0;
  });
  expect(confirmed.filter((text) => !stored.includes(text))).toEqual([]);
  const { code, report } = await network.end('SIGINT');
  expect(report.faults).toHaveLength(kills);
  expect({ code, result: report.result }).toEqual({ code: 0, result: 'passed' });
  console.log(`${kills} kills, ${confirmed.length} confirmed articles, none lost`);
}, 900_000);

test.each(['', '--no-multicast'])('a node shares a real folder, and bad input changes nothing %s', async (flag) => {
  const bytes = Uint8Array.of(0xff, 0, 0xfe);
  writeFiles(folder, {
    'files/photo.jpg': bytes,
    'two.yaml': `
      system: supernode
      variant: hardened
      duration: 1s
      participants: { s1: { role: supernode }, s2: { role: supernode }, n: { supernode: s2 } }`,
  });
  const network = await startNetwork(folder, `./peerscope live two.yaml --keep --share n=files ${flag}`);
  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  const port = Number(network.addresses.s1.split(':')[1]);
  for (const text of ['', 'x;23;y', '{"from":0,"message":{"kind":"wire"}}'])
    await new Promise((sent) => socket.send(text, port, '127.0.0.1', sent));
  const statusOf = async (path: string, body?: object) => (await network.ask('n', path, body)).status;
  expect(await statusOf('/node/resources/..%2F..%2Fsecret')).toBe(400);
  expect(await statusOf('/op/find', { id: 7 })).toBe(400);
  expect(await statusOf('/op/constructor', {})).toBe(404);
  expect(await statusOf('/op/list')).toBe(405);
  expect(await statusOf('/op/evaluate', {})).toBe(409);

  const id = createHash('sha256').update(bytes).digest('hex');
  const search = async () => (await network.ask('s1', `/supernode/search/${id}`)).body.text;
  await eventually('the file is found', async () => /photo\.jpg, through the multicast group/.test(await search()));
  expect((await network.end('SIGINT')).code).toBe(0);
  expect(network.printed()).toContain('dropped 5 malformed messages');
});

test("it plays the scenario's joins, crashes and restarts", async () => {
  writeFiles(folder, {
    'script.yaml': `
      system: gossip
      duration: 4s
      participants: { X: { files: [a.txt] } }
      config: { listed: 2 }
      script:
        - { at: 1s, join: { name: W } }
        - { at: 2s, crash: { nodes: X, restart: after 1ms } }
        - { at: 3s, addFile: { node: W, file: b.txt } }`,
  });
  const network = await startNetwork(
    folder,
    './peerscope live script.yaml --speed 20 --keep --json --record script.recording',
  );
  const holders = async () => (await network.ask('X', '/op/whoHas', { file: 'b.txt' })).body.text;
  await eventually('X knows of the new file', async () => /^W /.test(await holders().catch(() => '')));
  const { code, report } = await network.end('SIGINT');
  expect(code).toBe(0);
  expect(report.run).toMatchObject({ ending: 'complete', processes: { created: 2, up: 2 } });
  expect(report.faults.map(({ changed }) => changed)).toEqual([1, 1, 1]);
  expect((await peerscope(['replay', join(folder, 'script.recording')])).out).toMatch(
    /log of a live network.*add.*b\.txt/s,
  );
  expect((await peerscope(['page', join(folder, 'script.recording'), '--out', join(folder, 'script.html')])).code).toBe(
    0,
  );
  expect(readFileSync(join(folder, 'script.html'), 'utf8')).toContain('live: ');
});

test.each([
  ['throws', "throw new Error('oops')", 'no exception'],
  ['reads the process id', 'return ctx.save(process.pid), state', 'same states'],
])('a timer handler that %s ends the run with a contract violation', async (_, body, rule) => {
  writeFiles(folder, {
    'package.json': '{ "type": "module" }',
    'bad.js': `
      import { defineMachine, defineSystem } from 'peerscope/protocol';
      const start = (_boot, _saved, ctx) => (ctx.setTimer({ kind: 'tick' }, 1000), {});
      export const bad = defineSystem({ name: 'bad', roles: { peer: defineMachine({ start, onTimer(state, _input, ctx) { ${body}; } }) } });`,
    'bad.yaml': '{ system: bad, nodes: 1, duration: 1h }',
  });
  const network = await startNetwork(folder, './peerscope live bad.yaml --systems bad.js --json');
  expect(await network.end()).toMatchObject({ code: 1, report: { breakdown: { rule } } });
});

/** One process, which sends itself a datagram and a request. */
function startWithHandler(handler: string) {
  writeFiles(folder, {
    'package.json': '{ "type": "module" }',
    'echo.js': `
      import { closeSync, fstatSync } from 'node:fs';
      import { defineMachine, defineSystem } from 'peerscope/protocol';
      const peer = defineMachine({
        start: (_boot, _saved, ctx) => (ctx.send(0, { kind: 'hello' }), ctx.request(0, { kind: 'ping' }, 1, 1e9), {}),
        onDatagram: (state) => state,
        onRequest: (state, { id }, ctx) => (ctx.reply(id, { kind: 'pong' }), state),
        onReply: (state) => state,
        onFailure: (state) => state,
        ${handler}
      });
      export const echo = defineSystem({ name: 'echo', roles: { peer } });`,
    'echo.yaml': '{ system: echo, nodes: 1, duration: 1h }',
  });
  return startNetwork(folder, './peerscope live echo.yaml --systems echo.js --no-multicast --json');
}

test.each(['onDatagram', 'onRequest', 'onReply'])(
  "an exception in %s on a peer's message fails the run",
  async (name) => {
    const network = await startWithHandler(`${name}() { throw new Error('oops') }`);
    expect(await network.end()).toMatchObject({ code: 1, report: { breakdown: { rule: 'no exception' } } });
  },
);

test('a process that saves a Map gets a warning, because a restart reads JSON', async () => {
  const network = await startWithHandler('onDatagram: (state, _input, ctx) => (ctx.save({ votes: new Map() }), state)');
  await eventually('the warning is printed', () => network.printed().includes('Map in "votes"'));
  expect(await network.end('SIGINT')).toMatchObject({ code: 130, report: { breakdown: null } });
});

test.each([
  ['exits', 'process.exit(0)'],
  [
    'cannot write its log',
    'for (let fd = 3; fd < 99; fd++) try { if (fstatSync(fd).isFile()) closeSync(fd) } catch {}',
  ],
])('a run has no result if a process %s', async (_, body) => {
  const network = await startWithHandler(`onDatagram(state) { ${body}; return state }`);
  expect(await network.end()).toEqual({ code: 2, report: null });
  await eventually('the reason is printed', () => network.printed().includes('ended by itself'));
});

test('the report names a process that was killed from outside', async () => {
  const network = await startWithHandler('');
  const [name] = Object.keys(network.addresses);
  await network.kill(name);
  expect((await network.end('SIGINT')).report.warnings).toContainEqual(expect.stringContaining(`${name} was killed`));
});

test('a stopped process blocks no other, and neither does a spare that is killed or stopped', async () => {
  writeFiles(folder, { 'three.yaml': '{ system: gossip, duration: 1s, participants: { a: {}, b: {}, c: {} } }' });
  const network = await startNetwork(folder, './peerscope live three.yaml --keep --no-multicast --json');
  const post = async (path: string) => (await network.ask('b', path, {})).status;
  const findSpare = async () => {
    const known = [network.pids[0], network.pids[1], (await network.ask('c', '/')).body.pid];
    // A command that has just made its bundle also has esbuild as a child, which is older.
    return listChildren(network.pid).findLast((pid) => !known.includes(pid));
  };
  const stop = (pid: number) => {
    process.kill(pid, 'SIGSTOP');
    onTestFinished(() => void (isRunning(pid) && process.kill(pid, 'SIGKILL')));
  };
  stop(network.pids[0]);
  for (const disturb of [(pid: number) => process.kill(pid, 'SIGKILL'), stop]) {
    disturb(await findSpare());
    expect([await post('/crash/c'), await post('/restart/c')]).toEqual([200, 200]);
    await eventually('c is up', () => network.isUp('c'));
  }
  expect(await post('/crash/a')).toBe(200);
  expect(await network.end('SIGINT')).toMatchObject({ code: 0, report: { run: { processes: { up: 2 } } } });
});

const NAMES = ['relatório.pdf', 'report (1).pdf', 'a,b;c.csv', '100%20.txt', '報告 #1?.txt', 'notes.txt'];

test.each([
  {
    system: 'supernode',
    more: 's1: { role: supernode }, s2: { role: supernode }, b: { supernode: s2 } }',
    path: (name: string) => `/node/resources/${createHash('sha256').update(name).digest('hex')}`,
    found: (name: string) => `/files/${encodeURIComponent(name)}`,
  },
  {
    system: 'chord',
    more: 'b: {} }, config: { files: { shared: by upload } }',
    path: (name: string) => `/downloadFile/${encodeURIComponent(name)}`,
    found: (name: string) => `fetched ${name}`,
  },
])('$system shares a folder with any names, and names what it leaves out', async ({ system, more, path, found }) => {
  writeFiles(folder, {
    ...Object.fromEntries([...NAMES, 'inner/b.txt'].map((name) => [`names/${name}`, name])),
    'names.yaml': `{ system: ${system}, duration: 1s, participants: { a: { files: [notes.txt] }, ${more} }`,
  });
  const network = await startNetwork(folder, './peerscope live names.yaml --keep --share a=names');
  for (const name of NAMES)
    await eventually(name, async () => (await network.ask('b', path(name))).body.text?.includes(found(name)));
  expect(network.printed()).toContain('a does not share "inner": subfolders are left out');
  await network.end('SIGINT');
});

test('a port in use gets a clear message', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address();
  writeFiles(folder, {
    'one.yaml': `{ system: gossip, duration: 1s, participants: { X: { address: 'localhost:${port}' }, W: {} } }`,
  });
  expect(await peerscope(['live', join(folder, 'one.yaml')])).toMatchObject({
    code: 2,
    err: `X: cannot listen on 127.0.0.1:${port}: the port is in use\n`,
  });
});
