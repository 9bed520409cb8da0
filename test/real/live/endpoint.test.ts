import { expect, onTestFinished, test } from 'vitest';
import { Endpoint } from '../../../real/live/endpoint.ts';

/** An endpoint that answers its own requests. */
async function listen(onRequest: () => Promise<{ kind: string }>): Promise<Endpoint> {
  const endpoint = new Endpoint({ self: 0, network: 'test', kinds: null });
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
