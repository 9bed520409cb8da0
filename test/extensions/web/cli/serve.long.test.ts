import { type AddressInfo, connect } from 'node:net';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { serve } from '../../../../extensions/web/cli/serve.ts';
import { bytesInUse } from '../../../../loader/run-size.ts';
import { eventually } from '../../../support/eventually.ts';

const files = new Map([
  ['index.html', 'home'],
  ['docs/index.html', 'docs'],
  ['a b.css', 'style'],
  ['data.unknown', 'text'],
]);

describe('the server', () => {
  let server: Awaited<ReturnType<typeof serve>>;
  let port: number;
  beforeAll(async () => {
    server = await serve(files, 0);
    port = (server.address() as AddressInfo).port;
  });
  afterAll(() => {
    server.close();
    server.closeAllConnections();
  });

  /** As it stands: `fetch` would mend an address. */
  const ask = (request: string) =>
    new Promise<string>((resolve) => {
      let answer = '';
      const socket = connect(port, '127.0.0.1', () => socket.end(request));
      socket.on('data', (data) => {
        answer += data;
      });
      socket.on('error', () => resolve(answer));
      socket.on('close', () => resolve(answer));
    });
  const get = async (path: string) => {
    const answer = await ask(`GET ${path} HTTP/1.0\r\n\r\n`);
    return [answer.slice(9, 12), /content-type: (.*)\r/.exec(answer)?.[1], answer.split('\r\n').at(-1)];
  };

  const pieces = ['%', '%zz', '..', '//', '\\', '?', '#', '%00', 'é', '%E0%A4%A', ':', '@', '[', '*', '~'];
  const odd = pieces.flatMap((one) => pieces.map((other) => `/${one}${other}`));

  /** Asks, and breaks the connection off. */
  const cut = () =>
    new Promise((resolve) => {
      const socket = connect(port, '127.0.0.1', () =>
        socket.write('GET / HTTP/1.1\r\n', () => socket.resetAndDestroy()),
      );
      socket.on('close', resolve);
    });

  /** @returns the memory in use afterwards. */
  async function visits(rounds: number): Promise<number> {
    for (let round = 0; round < rounds; round++) {
      for (const address of odd) await ask(`GET ${address} HTTP/1.0\r\n\r\n`);
      await Promise.all([ask('GET / HT'), ask('\0\0\0'), ...Array.from({ length: 20 }, cut)]);
      const answers = await Promise.all(Array.from({ length: 50 }, () => get('/')));
      expect(new Set(answers.map(([status]) => status))).toEqual(new Set(['200']));
    }
    await eventually('no connection is left', async () => (await promisify(server.getConnections).call(server)) === 0);
    return bytesInUse();
  }

  test('survives odd addresses, cut connections and many visitors, and keeps nothing of them', async () => {
    const before = await visits(3);
    // 3,000 requests that were kept would take several megabytes.
    expect((await visits(10)) - before).toBeLessThan(2_000_000);
  });
});
