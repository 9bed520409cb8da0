// TCP sockets under faults. The expected times follow from Linux's defaults in tcp(7): a first
// retransmission after 200 ms, waits that double, 127 s for a handshake and about 925 s for data.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { CoverageObserver } from '../../../sim/tools/hunt/coverage.ts';
import { finishSockets, planSockets, runSockets } from '../support/sockets.ts';

const server = (code = '') => `net.createServer((s) => { watch(s); ${code} }).listen(80)`;
/** A client that restarts does not connect again. */
const client = (code = '') =>
  `if (Date.now() < Date.UTC(2025) + 500) { const s = watch(net.connect(80, 'n-0')); ${code} }`;
const writeAt = (seconds: number, data = "'x'") => `setTimeout(() => s.write(${data}), ${seconds * 1000});`;
const keepAlive = 's.setKeepAlive(true, 5000)';

describe.each([
  ['server', 0, 1],
  ['client', 1, 0],
])('the %s', (_, own, nodes) => {
  /** What both ends see, without the client's `connect`. */
  function run(fault: object, code: string, peerCode = '') {
    const [serverCode, clientCode] = own === 0 ? [code, peerCode] : [peerCode, code];
    const seen = runSockets([server(serverCode), client(clientCode)], { faults: { at: '1s', ...fault } });
    seen[1] = seen[1].slice(1);
    return [seen[own], seen[nodes]];
  }
  const reboot = { crashHost: { nodes, restart: 'after 5s' } };
  const cut = (more: object) => ({ partition: { between: [nodes, own], ...more } });

  test.each([
    ['is reset if its peer crashes', { crash: nodes }, '', ['1s ECONNRESET']],
    ['sees the end if its peer exits', { leave: nodes }, '', ['1s end']],
    ['notices nothing of a dead host while idle', { crashHost: nodes }, '', []],
    ['notices nothing of a reboot while idle', reboot, '', []],
    ['times out if it writes to a dead host', { crashHost: nodes }, writeAt(2), ['927s ETIMEDOUT']],
    ['is reset if it writes after a reboot', reboot, writeAt(60), ['60s ECONNRESET']],
    ['is reset by the first retransmission after a reboot', reboot, writeAt(2), ['8s ECONNRESET']],
    ['finds a dead host with keep-alive', { crashHost: nodes }, keepAlive, ['15s ETIMEDOUT']],
    ['finds a reboot with keep-alive', reboot, keepAlive, ['6s ECONNRESET']],
    ['finds a one-way partition with keep-alive', cut({ 'one-way': true }), keepAlive, ['15s ETIMEDOUT']],
    ['gets answers to keep-alive from the host of a paused peer', { pause: { nodes, for: '5m' } }, keepAlive, []],
    ['survives a partition that ends before the last probe', cut({ for: '12s' }), keepAlive, []],
    ['times out in a long partition', cut({}), writeAt(2), ['927s ETIMEDOUT']],
  ])('%s', (_name, fault, code, expected) => {
    expect(run(fault, code)[0]).toEqual(expected);
  });

  test.each(['nothing', 'unreachable'])('stalls in a partition, and resumes in order (it answers: %s)', (answers) => {
    expect(run(cut({ for: '10s', answers }), writeAt(2) + writeAt(12, "'y'"))).toEqual([[], ['14s xy']]);
  });

  test('stalls soon if only its acknowledgements are cut', () => {
    expect(run(cut({ for: '10s', 'one-way': true }), writeAt(2) + writeAt(3, "'y'"))[1]).toEqual(['2s x', '14s y']);
  });

  test('leaves its last data to its host when it exits', () => {
    expect(run(cut({ for: '2s' }), `${writeAt(2)} setTimeout(process.exit, 2100)`)[1]).toEqual(['3s x', '3s end']);
  });

  test('is blocked by a paused reader', () => {
    const write = 'setTimeout(() => s.write(Buffer.alloc(400_000), () => see(Math.floor(process.uptime()))), 2000)';
    expect(run({ pause: { nodes, for: '20s' } }, write, "s.removeAllListeners('data').resume()")[0]).toEqual([21]);
  });

  test('finds a reboot while the window is full', () => {
    expect(run(reboot, 's.write(Buffer.alloc(400_000))', 's.pause()')[0]).toEqual(['6s ECONNRESET']);
  });
});

test.each([
  ['is refused by the host of a crashed server', { crash: 0 }, '2s ECONNREFUSED'],
  ['times out at a dead host', { crashHost: 0 }, '129s ETIMEDOUT'],
  ['succeeds after a reboot', { crashHost: { nodes: 0, restart: 'after 3s' } }, '5s connect'],
  ['succeeds with a paused server', { pause: { nodes: 0, for: '1m' } }, '2s connect'],
  ['fails at a partition that answers', { partition: { between: [0, 1], answers: 'unreachable' } }, '2s EHOSTUNREACH'],
])('a handshake %s', (_, fault, expected) => {
  const late = "setTimeout(() => watch(net.connect(80, 'n-0')), 2000)";
  expect(runSockets([server(), late], { faults: { at: '1s', ...fault } })[1]).toEqual([expected]);
});

test('a NAT passes outgoing connections only, and stalls one whose mapping has expired', () => {
  const behindNat = (nodes: number) =>
    runSockets([server(writeAt(10) + writeAt(300)), client()], { network: { nat: { nodes, timeout: '2m' } } });
  expect(behindNat(0)).toEqual([[], ['127s ETIMEDOUT']]);
  expect(behindNat(1)).toEqual([['1225s ETIMEDOUT'], ['0s connect', '10s x']]);
});

// RFC 9293, 3.5, and RFC 5382, REQ-2.
describe('two hosts that connect to each other', () => {
  const peer = (other: number, ports: string, afterMs: number, then = '') => `setTimeout(() => {
    const s = watch(net.connect({ host: 'n-${other}', port: 80, ${ports} }));
    ${then}
  }, ${afterMs})`;
  const FIXED = 'localPort: 80';
  const behindNat = (nodes: unknown) => ({ duration: '3m', network: { latency: '10ms', nat: { nodes } } });
  const withoutTimes = (seen: unknown[][]) => seen.map((lines) => lines.map((line) => line.replace(/^\d+s /, '')));

  describe.each([
    ['without a server', ''],
    ['and then listen', "setImmediate(() => net.createServer(() => see('accepted')).listen(80));"],
  ])('%s', (_, listen) => {
    test.each([
      ['at once', {}, 0],
      ['5 ms apart', {}, 5],
      ['at once, behind two NATs', behindNat('all'), 0],
      ['5 s apart, behind two NATs', behindNat('all'), 5_000],
      ['5 s apart, the later one behind a NAT', behindNat(1), 5_000],
    ])('get one connection from fixed ports: %s', (_name, more, afterMs) => {
      const code = [peer(1, FIXED, 0, `${listen} s.end('a')`), peer(0, FIXED, afterMs, `${listen} s.end('b')`)];
      expect(withoutTimes(runSockets(code, more))).toEqual([
        ['connect', 'b', 'end'],
        ['connect', 'a', 'end'],
      ]);
    });
  });

  test.each([0, 1])('have an ordinary connection, which the crash of n-%i resets', (crashed) => {
    const seen = runSockets([peer(1, FIXED, 0), peer(0, FIXED, 0)], { faults: { at: '1s', crash: crashed } });
    expect(seen[1 - crashed]).toEqual(['0s connect', '1s ECONNRESET']);
  });

  test('are refused if the first SYN arrives before the second host connects', () => {
    expect(runSockets([peer(1, FIXED, 0), peer(0, FIXED, 1_000)])).toEqual([['0s ECONNREFUSED'], ['1s ECONNREFUSED']]);
  });

  test.each([
    ['', ''],
    [FIXED, ''],
    [FIXED, 'localPort: 81'],
  ])('time out behind NATs from other ports: "%s", "%s"', (first, second) => {
    const seen = runSockets([peer(1, first, 0), peer(0, second, 0)], behindNat('all'));
    expect(seen).toEqual([['127s ETIMEDOUT'], ['127s ETIMEDOUT']]);
  });
});

test('by default, a NAT keeps an idle connection for 2 h 4 min', () => {
  const more = { duration: '5h', network: { nat: { nodes: 1 } } };
  const [, heard] = runSockets([server(writeAt(7400) + writeAt(7400 + 7500)), client()], more);
  expect(heard).toEqual(['0s connect', '7400s x']);
});

test('a client behind a NAT that only reads gets its data for longer than the timeout of the NAT', () => {
  const more = { duration: '6m', network: { nat: { nodes: 1, timeout: '2m' } } };
  expect(runSockets([server([100, 200, 300].map((s) => writeAt(s)).join('')), client()], more)[1].at(-1)).toBe(
    '300s x',
  );
});

test("the segments of hosts are no part of a hunt's coverage", () => {
  const observer = new CoverageObserver();
  const simulation = new Simulation(planSockets([server(), client(writeAt(1) + keepAlive)]), { observer });
  finishSockets(simulation);
  expect(observer.finish(simulation).messages).toEqual({ 'tcp-data': 1 });
});

test('bandwidth limits a stream', () => {
  const sink = server("s.removeAllListeners('data').resume()");
  const network = { latency: '10ms', bandwidth: '800kbit/s' };
  expect(runSockets([sink, client('s.end(Buffer.alloc(500_000))')], { network })[0]).toEqual(['5s end']);
});

describe('with random networks and faults', () => {
  const echo = "net.createServer((s) => s.on('error', () => {}).pipe(s)).listen(80)";
  const sendNumbers = `const s = net.connect({ port: 80, host: 'n-0', keepAlive: true, keepAliveInitialDelay: 600_000 });
    let [text, i] = ['', 0];
    s.on('data', (data) => (text += data)).on('error', () => {}).on('close', (hadError) => see({ text, hadError }));
    (function write() { i < 20 ? s.write(String(i++).repeat(100 * i), () => setTimeout(write, 100)) : s.end() })()`;
  const numbers = Array.from({ length: 20 }, (_, i) => String(i).repeat(100 * (i + 1))).join('');
  const ms = fc.integer({ min: 1, max: 2500 }).map((value) => `${value}ms`);
  const nodes = fc.constantFrom(0, 1);
  const harmless = [
    fc.record({ at: ms, pause: fc.record({ nodes, for: ms }) }),
    fc.record({
      at: ms,
      partition: fc.record({ between: fc.constantFrom([0, 1], [1, 0]), 'one-way': fc.boolean(), for: ms }),
    }),
  ];
  const crashes = ['crash', 'crashHost'].map((kind) =>
    fc.record({ at: ms, [kind]: fc.record({ nodes, restart: ms.map((time) => `after ${time}`) }) }),
  );
  const scenarios = (faults) =>
    fc.record({
      seed: fc.nat(),
      faults: fc.array(fc.oneof(...faults), { minLength: 1, maxLength: 3 }),
      network: fc.record({
        latency: fc.constantFrom('5ms', { uniform: ['1ms', '300ms'] }),
        loss: fc.constantFrom('0%', '20%'),
        duplicate: fc.constant('10%'),
        requests: fc.record({ transport: fc.constantFrom('tcp', 'udp') }),
      }),
    });
  const check = (faults, predicate) => fc.assert(fc.property(scenarios(faults), predicate), { numRuns: 25 });

  test('without crashes, every byte arrives once and in order', async () => {
    await check(harmless, (scenario) => {
      expect(runSockets([echo, sendNumbers], scenario)[1]).toEqual([{ text: numbers, hadError: false }]);
    });
  });

  test('with crashes, a prefix arrives and an error reports the rest; also after a checkpoint', async () => {
    await check([...harmless, ...crashes], (scenario) => {
      const simulation = new Simulation(planSockets([echo, sendNumbers], scenario));
      simulation.runUntil(1e6);
      const checkpoint = simulation.snapshot();
      const [, [{ text, hadError }]] = finishSockets(simulation);
      expect(text).toBe(hadError ? numbers.slice(0, text.length) : numbers);
      const { fingerprint, counters } = simulation;
      expect(counters.inFlight).toBe(simulation.countInFlight());
      simulation.restore(checkpoint);
      finishSockets(simulation);
      expect(simulation.fingerprint).toBe(fingerprint);
    });
  });
});
