/** Finds the route of a client's request. */
import type { ClientRequest } from './channel.ts';
import { HttpError } from './http.ts';
import type { Route, Routes } from './originals.ts';

/** @throws HttpError if no route matches. */
export function route(routes: Routes, { method, url, body }: ClientRequest): ReturnType<Route> {
  const [path, query = ''] = url.split(/\?(.*)/);
  const parts = path.split('/').map(decode);
  const methods: string[] = [];
  for (const [key, toCall] of Object.entries(routes)) {
    const [wanted, pattern] = key.split(' ');
    const named = match(pattern.split('/'), parts);
    if (named === null) continue;
    if (wanted === method) return toCall({ ...Object.fromEntries(new URLSearchParams(query)), ...named }, body);
    methods.push(wanted);
  }
  if (methods.length > 0) throw new HttpError(405, `this route needs the method ${methods[0]}`);
  throw new HttpError(404, `there is no such route; this process has: ${Object.keys(routes).join(', ')}`);
}

/** The values of the pattern's `<parts>`; null if the path is another one. */
function match(pattern: readonly string[], parts: readonly string[]): Record<string, string> | null {
  if (pattern.length !== parts.length) return null;
  const named: Record<string, string> = {};
  for (const [index, wanted] of pattern.entries()) {
    if (wanted.startsWith('<') && parts[index] !== '') named[wanted.slice(1, -1)] = parts[index];
    else if (wanted !== parts[index]) return null;
  }
  return named;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw new HttpError(400, 'the path has an invalid percent-encoding');
  }
}
