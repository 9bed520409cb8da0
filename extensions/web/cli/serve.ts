/** Serves the files of the site to browsers on this machine. */
import { createServer, type Server } from 'node:http';
import { lookup } from 'mrmime';
import { orNull } from '../../../loader/process/errors.ts';
import { isOwnHost } from '../../../loader/process/host-header.ts';
import type { Files } from './site.ts';

const HOST = '127.0.0.1';

interface HttpResponse {
  readonly status: number;
  readonly type: string;
  readonly content: string | Uint8Array;
}

const FOREIGN_HOST: HttpResponse = { status: 403, type: 'text/plain', content: 'Open this site as localhost.' };

/** @param port 0 for any that is free. */
export async function serve(files: Files, port: number): Promise<Server> {
  const server = createServer(({ url = '/', headers }, response) => {
    const { status, type, content } = isOwnHost(headers.host, HOST) ? respond(url, files) : FOREIGN_HOST;
    response.writeHead(status, { 'content-type': type, 'cache-control': 'no-cache' }).end(content);
  });
  await new Promise<void>((resolve, reject) => {
    // The listener stays: a later error, such as too many open files, must not stop the server.
    server.on('error', reject);
    server.listen(port, HOST, resolve);
  });
  return server;
}

/** Never throws: one invalid URL would otherwise stop the server for all visitors. */
export function respond(url: string, files: Files): HttpResponse {
  const path = parsePath(url);
  const name = path === '' || path?.endsWith('/') ? `${path}index.html` : path;
  const content = name === null ? undefined : files.get(name);
  if (name !== null && content !== undefined) return { status: 200, type: findType(name), content };
  const message = path === null ? 'This URL is malformed.' : 'There is no such page.';
  return { status: path === null ? 400 : 404, type: findType('.html'), content: `${message} <a href="/">Home</a>` };
}

/** A browser shows plain text, and would only offer to save the rarer types of text, such as YAML. */
function findType(name: string): string {
  const type = lookup(name) ?? 'text/plain';
  if (!type.startsWith('text/')) return type;
  return `${/^text\/(html|css|javascript)$/.test(type) ? type : 'text/plain'}; charset=utf-8`;
}

/** The path in a request, or null if it cannot be read, such as `/100%`. */
function parsePath(url: string): string | null {
  // biome-ignore lint/plugin: an HTTP URL
  return orNull(() => decodeURIComponent(new URL(url, 'http://localhost').pathname).slice(1));
}
