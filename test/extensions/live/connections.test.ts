/** Ordered messages on real sockets, in the process of the test. */
import { once } from 'node:events';
import { request } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { serve } from '../../../lib/live.ts';
import { closedPort } from '../../support/closed-port.ts';
import { eventually } from '../../support/eventually.ts';
import { findUnsettled, talkers } from '../../support/systems/talkers.ts';

async function startNetwork(count: number) {
  const addresses = [];
  while (addresses.length < count) addresses.push(await closedPort());
  const start = async (self: number) => {
    const peer = await serve(talkers, { addresses, self, onError: () => {} });
    onTestFinished(peer.close);
    return peer;
  };
  return { addresses, start, peers: await Promise.all(addresses.map((_, self) => start(self))) };
}

const say = (to: number, kind = 'say') => ({ kind, to, answers: 0 });

test('a prefix of each connection arrives while all processes open and close connections at once', async () => {
  const { peers } = await startNetwork(3);
  for (let round = 0; round < 200; round++) {
    await Promise.all(peers.map((peer) => peer.call({ kind: 'chat', to: 0, answers: 0 })));
    await new Promise(setImmediate);
  }
  const stateOf = (address: number) => peers[address]?.state ?? null;
  await eventually('all has arrived', () => peers.every((_, address) => findUnsettled(address, stateOf) === null));
  expect(peers.map(({ state }) => state.violation)).toEqual([null, null, null]);
  expect(peers.some(({ state }) => state.ends.closed > 0)).toBe(true);
  expect(peers.map(({ state }) => state.ends.reset)).toEqual([undefined, undefined, undefined]);
});

test('the end of a connection has its reason', async () => {
  const { peers, start } = await startNetwork(2);
  const [one] = peers;
  const ends = (reason: string, count: number) => eventually(reason, () => one.state.ends[reason] === count);
  await peers[1].call(say(0, 'sayAndHangUp'));
  await ends('closed', 1);
  await peers[1].call(say(0));
  await eventually('it has arrived', () => one.state.links[1]?.got === 1);
  peers[1].close();
  await ends('reset', 1);
  await one.call(say(1));
  await ends('refused', 1);
  await one.call(say(7));
  await ends('unreachable', 1);
  // Its last message is the first one of its connection.
  (await start(1)).leave();
  await ends('closed', 2);
  expect(one.state.violation).toBeNull();
});

test.each([
  ['a web page', { origin: 'http://localhost' }, 403],
  ['another network', { 'peerscope-sender': '{"network":"other","from":1}' }, 400],
  ['nobody', {}, 400],
])('a process refuses the socket of %s', async (_, more, status) => {
  const { addresses } = await startNetwork(2);
  const headers = { connection: 'Upgrade', upgrade: 'peerscope', ...more };
  const [response] = await once(
    request({ host: '127.0.0.1', port: addresses[0], path: '/peer', headers }).end(),
    'response',
  );
  expect(response.statusCode).toBe(status);
});
