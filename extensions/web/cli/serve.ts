/** Serves the files of the site to browsers on this machine. */
import { createServer, type Server } from 'node:http';
import { extname } from 'node:path';
import { orNull } from '../../../loader/process/errors.ts';
import type { Files } from './site.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.gif': 'image/gif',
  '.webp': 'image/webp',
  '.avif': 'image/avif',
  '.svg': 'image/svg+xml',
  '.pdf': 'application/pdf',
  '.zip': 'application/zip',
};

interface HttpResponse {
  readonly status: number;
  readonly type: string;
  readonly content: string | Uint8Array;
}

/** @param port 0 for any that is free. */
export async function serve(files: Files, port: number): Promise<Server> {
  const server = createServer(({ url = '/' }, response) => {
    const { status, type, content } = respond(url, files);
    response.writeHead(status, { 'content-type': type, 'cache-control': 'no-cache' }).end(content);
  });
  await new Promise<void>((resolve, reject) => {
    // The listener stays: a later error, such as too many open files, must not stop the server.
    server.on('error', reject);
    server.listen(port, '127.0.0.1', resolve);
  });
  return server;
}

/** Never throws: one invalid URL would otherwise stop the server for all visitors. */
export function respond(url: string, files: Files): HttpResponse {
  const path = parsePath(url);
  const name = path === '' || path?.endsWith('/') ? `${path}index.html` : path;
  const content = name === null ? undefined : files.get(name);
  if (name !== null && content !== undefined)
    return { status: 200, type: TYPES[extname(name).toLowerCase()] ?? 'text/plain', content };
  const message = path === null ? 'This URL is malformed.' : 'There is no such page.';
  return { status: path === null ? 400 : 404, type: TYPES['.html'], content: `${message} <a href="/">Home</a>` };
}

/** The path in a request, or null if it cannot be read, such as `/100%`. */
function parsePath(url: string): string | null {
  // biome-ignore lint/plugin: an HTTP URL
  return orNull(() => decodeURIComponent(new URL(url, 'http://localhost').pathname).slice(1));
}
