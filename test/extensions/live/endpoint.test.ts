import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Endpoint } from '../../../extensions/live/endpoint.ts';
import { eventually } from '../../support/eventually.ts';

/** An endpoint that answers its own requests. */
async function listen(onRequest: () => Promise<{ kind: string }>, warnings: string[] = []): Promise<Endpoint> {
  const endpoint = new Endpoint({ self: 0, network: 'test', kinds: null, warn: (text) => warnings.push(text) });
  onTestFinished(() => endpoint.close());
  endpoint.book = [{ host: '127.0.0.1', port: await endpoint.listen({ host: '127.0.0.1', port: 0 }) }];
  endpoint.deliverTo({ onDatagram() {}, onRequest });
  return endpoint;
}

test('a request with an idle timeout gets its reply', async () => {
  const endpoint = await listen(async () => ({ kind: 'pong' }));
  expect(await endpoint.request(0, { kind: 'ping' }, new AbortController().signal, 600_000)).toEqual({ kind: 'pong' });
});

test('an idle timeout ends a request on a silent connection', async () => {
  const endpoint = await listen(() => new Promise(() => {}));
  expect(await endpoint.request(0, { kind: 'ping' }, new AbortController().signal, 10)).toBe('timeout');
});

test('a datagram that is too large is reported at once, and counted each time', async () => {
  const warnings: string[] = [];
  const endpoint = await listen(async () => ({ kind: 'pong' }), warnings);
  for (const bytes of [60_000, 70_000, 80_000]) endpoint.send(0, { kind: 'list', text: 'x'.repeat(bytes) });
  expect(warnings).toEqual([expect.stringMatching(/datagram "list" of 70,0\d\d bytes: UDP carries at most 65,507/)]);
  expect(endpoint.dropped.unsent).toBe(2);
});

test("an error of the operating system's send is reported", async () => {
  const warnings: string[] = [];
  const endpoint = await listen(async () => ({ kind: 'pong' }), warnings);
  // An IPv4 socket cannot send to the loopback address of IPv6.
  endpoint.book = [{ ...endpoint.book[0], host: '::1' }];
  endpoint.send(0, { kind: 'list' });
  await eventually('it is reported', () => warnings.length > 0);
  expect(warnings[0]).toMatch(/cannot send a datagram "list" of \d+ bytes: .*E[A-Z]+/);
});

test('a reply that is too large is reported', async () => {
  const warnings: string[] = [];
  const endpoint = await listen(async () => ({ kind: 'index', text: 'x'.repeat(9e6) }), warnings);
  expect(await endpoint.request(0, { kind: 'ping' }, new AbortController().signal)).toBe('reset');
  expect(warnings).toEqual([expect.stringContaining('cannot send a reply "index"')]);
});

/** The options of a child that has another user than the server. Only root can really start one. */
function asOtherUser(): { uid?: number } {
  const own = process.geteuid();
  if (own === 0) return { uid: 65_534 };
  const spy = vi.spyOn(process, 'geteuid').mockReturnValue(own + 1);
  onTestFinished(() => spy.mockRestore());
  return {};
}

test.runIf(process.platform === 'linux').each([
  ['the own user', () => ({}), '200'],
  ['another user', asOtherUser, '403'],
])('with a secret, peers are served, and %s gets its status', async (_, asUser, status) => {
  const serveClient = async () => ({ status: 200, body: 'OK' });
  const endpoint = new Endpoint({ self: 0, network: 'test', secret: 'key', kinds: null, warn() {}, serveClient });
  onTestFinished(() => endpoint.close());
  const port = await endpoint.listen({ host: '127.0.0.1', port: 0 });
  endpoint.book = [{ host: '127.0.0.1', port }];
  endpoint.deliverTo({ onDatagram() {}, onRequest: async () => ({ kind: 'pong' }) });
  const body = JSON.stringify({ network: 'test', from: 0, message: { kind: 'ping' } });
  const options = { env: { PATH: process.env.PATH }, cwd: '/', ...asUser() };
  for (const path of ['/leave', '/peer']) {
    const words = ['-s', '-o', '/dev/null', '-w', '%{http_code}', '-d', body, `127.0.0.1:${port}${path}`];
    expect((await promisify(execFile)('curl', words, options)).stdout).toBe(status);
  }
  expect(await endpoint.request(0, { kind: 'ping' }, new AbortController().signal)).toEqual({ kind: 'pong' });
});
