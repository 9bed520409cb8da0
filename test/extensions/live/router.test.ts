// RFC 9110, sections 9.3.2, 9.3.7 and 15.5.6.
import { expect, test } from 'vitest';
import { toErrorResponse } from '../../../extensions/live/http.ts';
import { route } from '../../../extensions/live/router.ts';

const routes = {
  'GET /file/<name>': ({ name }) => ({ operation: 'read', args: name }),
  'POST /file/<name>': ({ name }) => ({ operation: 'write', args: name }),
  'POST /leave': () => ({ action: 'leave' }),
};

function respond(method: string, url: string) {
  try {
    const call = route(routes, { method, url, body: undefined });
    return typeof call === 'function' ? call() : call;
  } catch (error) {
    return toErrorResponse(error);
  }
}

test('HEAD takes the route of GET', () => {
  expect(respond('HEAD', '/file/a')).toEqual({ operation: 'read', args: 'a' });
});

test.each([
  ['GET', '/leave', 405, 'POST, OPTIONS'],
  ['HEAD', '/leave', 405, 'POST, OPTIONS'],
  ['DELETE', '/file/a', 405, 'GET, HEAD, POST, OPTIONS'],
  ['OPTIONS', '/file/a', 200, 'GET, HEAD, POST, OPTIONS'],
  ['HEAD', '/other', 404, undefined],
])('%s %s gets %i, and Allow: %s', (method, url, status, allowed) => {
  const response = respond(method, url);
  expect([response.status, response.headers.Allow]).toEqual([status, allowed]);
});
