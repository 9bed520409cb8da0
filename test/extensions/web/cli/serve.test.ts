import { type AddressInfo, connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { respond as answerToVisitor, serve } from '../../../../extensions/web/cli/serve.ts';

test('a browser gets each file with its type', async () => {
  const names = ['index.html', 'a/index.html', 'a b.js', 'a.css', 'a.json', 'a.png', 'a.txt'];
  const server = await serve(new Map(names.map((name) => [name, `the file ${name}`])), 0);
  const { address, port } = server.address() as AddressInfo;
  const answers = [];
  for (const path of ['', 'a/', 'a%20b.js?x#y', 'a.css', 'a.json', 'a.png', 'a.txt', 'none']) {
    const answer = await fetch(`http://${address}:${port}/${path}`);
    const { status, headers } = answer;
    answers.push([status, headers.get('content-type'), headers.get('cache-control'), await answer.text()].join(' | '));
  }
  server.close();
  server.closeAllConnections();
  expect(address).toBe('127.0.0.1');
  expect(answers).toEqual([
    '200 | text/html; charset=utf-8 | no-cache | the file index.html',
    '200 | text/html; charset=utf-8 | no-cache | the file a/index.html',
    '200 | text/javascript; charset=utf-8 | no-cache | the file a b.js',
    '200 | text/css; charset=utf-8 | no-cache | the file a.css',
    '200 | application/json | no-cache | the file a.json',
    '200 | image/png | no-cache | the file a.png',
    '200 | text/plain; charset=utf-8 | no-cache | the file a.txt',
    '404 | text/html; charset=utf-8 | no-cache | There is no such page. <a href="/">Home</a>',
  ]);
});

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

  test.each([
    ['/', '200', 'text/html; charset=utf-8', 'home'],
    ['/docs/', '200', 'text/html; charset=utf-8', 'docs'],
    ['/a%20b.css?version=1', '200', 'text/css; charset=utf-8', 'style'],
    ['/data.unknown', '200', 'text/plain; charset=utf-8', 'text'],
    ['/docs', '404', 'text/html; charset=utf-8', 'There is no such page. <a href="/">Home</a>'],
    ['/100%', '400', 'text/html; charset=utf-8', 'This URL is malformed. <a href="/">Home</a>'],
    ['http://[', '400', 'text/html; charset=utf-8', 'This URL is malformed. <a href="/">Home</a>'],
  ])('answers %s', async (path, ...answer) => {
    expect(await get(path)).toEqual(answer);
  });

  test.each([
    ['localhost:8080', '200'],
    ['127.0.0.1', '200'],
    ['[::1]:8080', '200'],
    ['other.example:8080', '403'],
  ])('answers the host %s with %s', async (host, status) => {
    const answer = await ask(`GET / HTTP/1.0\r\nHost: ${host}\r\n\r\n`);
    expect([answer.slice(9, 12), answer.endsWith('home')]).toEqual([status, status === '200']);
  });
});

test('a picture has its type, however its ending is written', () => {
  const names = ['a.JPG', 'a.jpeg', 'a.svg', 'a.pdf'];
  const files = new Map(names.map((name) => [name, '']));
  expect(names.map((name) => answerToVisitor(`/${name}`, files).type)).toEqual([
    'image/jpeg',
    'image/jpeg',
    'image/svg+xml',
    'application/pdf',
  ]);
});
