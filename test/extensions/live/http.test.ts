import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createJsonServer, HttpError, readJson } from '../../../extensions/live/http.ts';

/** Sends these bytes to a server that accepts bodies of ten bytes. @returns all that it responds. */
async function exchange(text: string, requestMs?: number): Promise<string> {
  const respond = async (request) => ({ status: 200, body: await readJson(request, 10) });
  const server = createJsonServer({ host: '127.0.0.1', respond, count: () => {} }).listen(0, '127.0.0.1');
  if (requestMs !== undefined) Object.assign(server, { headersTimeout: requestMs, requestTimeout: requestMs });
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const socket = connect(server.address().port, '127.0.0.1');
  socket.write(text);
  return (await socket.toArray()).join('');
}

const post = (body: string, length = body.length) =>
  `POST / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: ${length}\r\n\r\n${body}`;

test.each([
  [post('[1]'), 200],
  [post('[1'), 400],
  [post('[1,2,3,4,5,6', 1e9), 413],
  ['no HTTP\r\n\r\n', 400],
])('%j gets %i', async (text, status) => {
  expect(await exchange(text)).toContain(`HTTP/1.1 ${status} `);
});

test('a client that stops in the middle of its request is disconnected', async () => {
  expect(await exchange(post('[', 5), 10)).toContain('HTTP/1.1 400 ');
});

test('the response to HEAD has no body, and a refusal has its headers', async () => {
  const respond = () => Promise.reject(new HttpError(405, 'no', { Allow: 'POST' }));
  const server = createJsonServer({ host: '127.0.0.1', respond, count: () => {} }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const socket = connect(server.address().port, '127.0.0.1');
  socket.write('HEAD / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n');
  expect((await socket.toArray()).join('')).toMatch(/^HTTP\/1.1 405 .*\r\nAllow: POST\r\n.*\r\n\r\n$/s);
});
