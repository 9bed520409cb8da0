// `net`, `dgram` and `dns` of a hosted module. The faults of TCP are in `test/extensions/hosted/tcp.long.test.ts`.
import { beforeAll, describe, expect, test } from 'vitest';
import { Simulation } from '../../../../../sim/index.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { writeProgram } from '../../../../support/cli/write-program.ts';
import { finishSockets, planSockets, runSockets } from '../../../support/sockets.ts';
import { runInNode } from '../harness.ts';
import programs from './sockets/testdata/programs.cjs';

const root = temporaryFolder();

// Error codes and buffer sizes are those of Linux.
describe.runIf(process.platform === 'linux')('compared with real sockets on loopback', () => {
  const names = Object.keys(programs);
  let inNode: string[];
  beforeAll(() => {
    const source = `import programs from '${new URL('./sockets/testdata/programs.cjs', import.meta.url)}';
      for (const run of Object.values(programs)) console.log(JSON.stringify(await run()));
      process.stdout.write('', () => process.exit())`;
    inNode = runInNode(writeProgram(root, { 'main.mjs': source }));
  });

  test.each(names)('%s', (name) => {
    const [seen] = runSockets([`programs['${name}']().then(see)`], { duration: '10s' });
    expect(seen).toEqual([JSON.parse(inNode[names.indexOf(name)])]);
  });
});

describe('addresses', () => {
  test('each node has one, which its name resolves to and its peers see', () => {
    const server = 'see(ip); net.createServer((socket) => see(socket.remoteAddress)).listen(80)';
    const client = "see(ip); const socket = net.connect(80, 'n-0', () => see(socket.remoteAddress))";
    expect(runSockets([server, client])).toEqual([
      ['10.0.0.1', '::ffff:10.0.0.2'],
      ['10.0.0.2', '10.0.0.1'],
    ]);
  });

  test.each([
    ['80', '::ffff:10.0.0.2'],
    ["80, '0.0.0.0'", '10.0.0.2'],
  ])('a server on (%s) sees %s, and can connect to that', (where, address) => {
    const server = `net.createServer(({ remoteAddress: to }) => net.connect(81, to, () => see(to))).listen(${where})`;
    expect(runSockets([server, "net.createServer().listen(81); net.connect(80, 'n-0')"])[0]).toEqual([address]);
  });

  test('the name of a later node resolves once that node exists', () => {
    const code =
      "for (const ms of [1, 2000]) setTimeout(() => dns.lookup('n-1').then(see, (error) => see(error.code)), ms)";
    expect(runSockets([code], { script: [{ at: '1s', join: {} }] })[0]).toEqual([
      'ENOTFOUND',
      { address: '10.0.0.2', family: 4 },
    ]);
  });

  test('a server on loopback refuses other nodes', () => {
    const seen = runSockets(["net.createServer().listen(80, 'localhost')", "watch(net.connect(80, 'n-0'))"]);
    expect(seen[1]).toEqual(['0s ECONNREFUSED']);
  });

  test.each([
    ['nobody.invalid', '0s ENOTFOUND'],
    ['192.0.2.1', '0s ENETUNREACH'],
    ['10.0.0.9', '3s EHOSTUNREACH'],
    ['::1', '0s EAFNOSUPPORT'],
  ])('%s is no simulated host', (host, failure) => {
    expect(runSockets([`watch(net.connect(80, '${host}'))`])).toEqual([[failure]]);
  });
});

describe('UDP', () => {
  const bind = (then = '') =>
    `const s = dgram.createSocket('udp4', (data) => see(String(data))).bind(53, () => { ${then} })`;
  const join = "s.addMembership('224.0.0.251');";

  test.each([true, false])('a multicast reaches the members; its sender too: %s', (loops) => {
    const send = `s.setMulticastLoopback(${loops}); setTimeout(() => s.send('x', 53, '224.0.0.251'), 5)`;
    const nodes = [bind(join + send), bind(join), bind(), bind(`${join} s.dropMembership('224.0.0.251')`)];
    expect(runSockets(nodes)).toEqual([loops ? ['x'] : [], ['x'], [], []]);
  });

  test('a broadcast reaches all nodes, once it is allowed', () => {
    const send =
      "s.send('a', 53, '10.255.255.255', (error) => { see(error.code); s.setBroadcast(true); s.send('b', 53, '10.255.255.255') })";
    expect(runSockets([bind(send), bind()])).toEqual([['EACCES', 'b'], ['b']]);
  });

  test('a lost datagram is not sent again', () => {
    const send =
      "const s = dgram.createSocket('udp4'); setTimeout(() => [...'ab'].map((data) => s.send(data, 53, 'n-0')), 2000)";
    expect(runSockets([bind(), send], { faults: { at: '1s', dropMessage: { message: 'udp' } } })[0]).toEqual(['b']);
  });
});

test.each([
  ["net.connect('/run/socket')", 'net with a path'],
  ["dgram.createSocket('udp6').on('error', see).bind()", 'IPv6'],
  ["dns.resolveTxt('n-0')", 'dns/promises.resolveTxt'],
  ['net.Server.call(Object.create(net.Server.prototype))', 'util.inherits with a class of net'],
])('%s is refused by name', (code, name) => {
  const simulation = new Simulation(planSockets([`try { ${code} } catch {}`]));
  finishSockets(simulation);
  expect(simulation.refusedApis).toEqual([name]);
});
