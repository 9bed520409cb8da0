/** State machines on real sockets, in the process of the test. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { serve } from '../../../lib/live.ts';
import { defineMachine, defineSystem } from '../../../lib/protocol.ts';
import { chord } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { closedPort } from '../../support/closed-port.ts';
import { eventually } from '../../support/eventually.ts';

const folder = temporaryFolder();
const NEVER_US = 1e15;

/** Does what its operations say, and remembers the kinds of its datagrams and timers. */
const machine = defineMachine({
  start(_boot, durable, ctx) {
    ctx.joinGroup('all');
    return { seen: [], durable };
  },
  onOperation(state, { id, operation }, ctx) {
    if (operation.kind === 'ask') ctx.request(operation.to, operation.message, id, operation.timeoutUs ?? NEVER_US);
    else {
      for (const [effect, ...args] of operation.effects) ctx[effect](...args);
      ctx.complete(id, { kind: 'done' });
    }
    return state;
  },
  onRequest(state, { id, message }, ctx) {
    if (message.kind === 'echo') ctx.reply(id, { kind: 'echoed', text: message.text.trim() });
    return { ...state, seen: [...state.seen, message.kind] };
  },
  onReply: (state, { tag, message }, ctx) => ctx.complete(tag, message) ?? state,
  onFailure: (state, { tag, reason }, ctx) => ctx.complete(tag, { kind: reason }) ?? state,
  onDatagram: (state, { message }) => ({
    ...state,
    seen: [...state.seen, message.file ? readFileSync(message.file, 'utf8') : message.kind],
  }),
  onTimer: (state, { timer }) => ({ ...state, seen: [...state.seen, timer.kind] }),
});

const system = defineSystem({ name: 'stub', roles: { peer: machine } });

async function startPair(file?: string) {
  const addresses = [await closedPort(), await closedPort()];
  const start = async (self: number) => {
    const peer = await serve(system, { addresses, self, onError: () => {}, ...(self === 0 && file && { file }) });
    onTestFinished(peer.close);
    return peer;
  };
  return { addresses, start, one: await start(0), other: await start(1) };
}

const ask = (message: object, more = {}) => ({ kind: 'ask', to: 1, message, ...more });
const act = (...effects: unknown[][]) => ({ kind: 'act', effects });

test('a request ends with its reply, or with the reason of its failure', async () => {
  const { one, other } = await startPair();
  expect(await one.call(ask({ kind: 'echo', text: 'ñ' }), 200_000)).toEqual({ kind: 'echoed', text: 'ñ' });
  expect(await one.call(ask({ kind: 'ignored' }, { timeoutUs: 1_000 }), 200_000)).toEqual({ kind: 'timeout' });
  expect(await one.call(ask({ kind: 'echo' }, { to: 7 }), 200_000)).toEqual({ kind: 'unreachable' });
  const waiting = one.call(ask({ kind: 'held' }), 200_000);
  await eventually('it has arrived', () => other.state.seen.includes('held'));
  other.close();
  expect(await waiting).toEqual({ kind: 'reset' });
  expect(await one.call(ask({ kind: 'echo' }), 200_000)).toEqual({ kind: 'refused' });
});

test('a multicast reaches the members of its group, and a timer fires unless it is cancelled or moved', async () => {
  const { one, other } = await startPair();
  await one.call(act(['multicast', 'none', { kind: 'unheard' }], ['multicast', 'all', { kind: 'heard' }]));
  await eventually('both have it', () => one.state.seen.length > 0 && other.state.seen.length > 0);
  const set = (kind: string, us: number) => ['setTimer', { kind }, us];
  await one.call(
    act(set('cancelled', 0), set('moved', 0), set('fired', 5_000), set('moved', NEVER_US), [
      'cancelTimer',
      'cancelled',
    ]),
  );
  await eventually('a timer has fired', () => one.state.seen.length > 1);
  expect([one.state.seen, other.state.seen]).toEqual([['heard', 'fired'], ['heard']]);
});

test('saved data is on disk before a message of its step arrives, and a restart gets it', async () => {
  const file = join(folder, 'saved.json');
  const { one, other, start } = await startPair(file);
  await one.call(act(['send', 1, { kind: 'look', file }], ['save', { term: 3 }]));
  await eventually('it has looked', () => other.state.seen.length > 0);
  expect(other.state.seen.map((text) => JSON.parse(text).data)).toEqual([{ term: 3 }]);
  one.close();
  await expect(one.call(act())).rejects.toThrow('the process has ended');
  expect((await start(0)).state.durable).toEqual({ term: 3 });
});

test('malformed messages are counted and dropped', async () => {
  const { one, other, addresses } = await startPair();
  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  const envelope = { network: 'stub', from: 0, message: { kind: 'a' } };
  const wrong = [null, { ...envelope, network: 'other' }, { ...envelope, from: 9 }, { ...envelope, message: {} }];
  const deep = JSON.stringify(envelope).replace('"a"', `"a","b":${'['.repeat(9_000)}${']'.repeat(9_000)}`);
  const texts = ['', '{', deep, ...wrong.map((value) => JSON.stringify(value))];
  for (const text of texts) socket.send(text, addresses[1], '127.0.0.1');
  // Without a text, the handler throws.
  expect(await one.call(ask({ kind: 'echo' }), 200_000)).toEqual({ kind: 'reset' });
  await eventually('all are counted', () => other.malformed === texts.length + 1);
  expect(other.state.seen).toEqual([]);
});

test.each([
  [{}, 200],
  [{ 'sec-fetch-site': 'none' }, 200],
  [{ host: 'rebound.example' }, 403],
  [{ origin: 'https://page.example' }, 403],
  [{ origin: 'null' }, 403],
  [{ referer: 'https://page.example/' }, 403],
  [{ 'sec-fetch-site': 'cross-site' }, 403],
  [{ 'sec-fetch-site': 'same-site' }, 403],
])('a request with the headers %j gets %i', async (headers, status) => {
  const { addresses } = await startPair();
  const sent = request({ host: '127.0.0.1', port: addresses[1], path: '/peer', method: 'POST', headers, agent: false });
  sent.end(JSON.stringify({ network: 'stub', from: 0, message: { kind: 'echo', text: '' } }));
  const [response] = await once(sent, 'response');
  expect(response.resume().statusCode).toBe(status);
});

test('a malformed operation is refused, and nothing of it is saved', async () => {
  const file = join(folder, 'chord.json');
  const peer = await serve(chord, { addresses: [await closedPort()], self: 0, file, variant: 'described' });
  onTestFinished(peer.close);
  const readSaved = () => existsSync(file) && readFileSync(file, 'utf8');
  const before = readSaved();
  await expect(peer.call({ kind: 'upload', file: 'a.txt' })).rejects.toThrow('upload: file: ');
  expect(readSaved()).toBe(before);
  expect(await peer.call({ kind: 'upload', file: { key: 7, name: 'a.txt', bytes: 1 } })).toMatchObject({
    kind: 'stored',
  });
});

test('wrong options are refused', async () => {
  const { addresses } = await startPair();
  await expect(serve(system, { addresses, self: 0 })).rejects.toThrow(`127.0.0.1:${addresses[0]}: the port is in use`);
  await expect(serve(system, { addresses, self: 2 })).rejects.toThrow('expected an index');
  await expect(serve(system, { addresses: ['nowhere'], self: 0 })).rejects.toThrow('expected a port');
  const hosted = defineSystem({ name: 'app', roles: { peer: { ...machine, code: { name: 'app.ts', identity: '' } } } });
  await expect(serve(hosted, { addresses, self: 0 })).rejects.toThrow('ordinary code');
});

test.each([
  [{ items: new Map([['a', 1]]) }, ['Map in "items"']],
  [new Set([1]), ['Set in "data"']],
  [{ log: [{ at: new Date(0), until: Infinity }] }, ['Date in "at"', 'Infinity in "until"']],
  [[1, undefined], ['undefined in "1"']],
  [{ vote: undefined, constructor: [null, 'a', -0.5, true], table: Object.create(null) }, []],
])('saving %o prints each loss once, at the first save: %j', async (data, losses) => {
  const print = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => print.mockRestore());
  const saving = defineMachine({
    start: () => ({}),
    onOperation(state, { id }, ctx) {
      ctx.save(data);
      ctx.complete(id, { kind: 'done' });
      return state;
    },
  });
  const options = { addresses: [await closedPort()], self: 0, file: join(folder, 'lossy.json') };
  const peer = await serve(defineSystem({ name: 'saving', roles: { saving } }), options);
  onTestFinished(peer.close);
  for (const kind of ['first', 'second']) {
    await peer.call({ kind });
    expect(print.mock.calls.map(String)).toEqual(losses.map((loss) => expect.stringContaining(loss)));
  }
});
