/** What a route is, and how the route of a client's request is found. */
import type { Address, Kinded } from '../../sim/contract/protocol-types.ts';
import type { ProcessView, World } from '../../sim/contract/world.ts';
import type { ClientAction } from '../../sim/scenario/live-log.ts';
import type { ClientRequest } from './channel.ts';
import { HttpError, type JsonResponse } from './http.ts';

/** An operation with its arguments as in a scenario. */
export interface OperationCall {
  readonly operation: string;
  readonly args: unknown;
  /** The name of the process that gets it; default: the one that was asked. */
  readonly target?: string;
}

/** `target` is the name of a process; default: the one that was asked. `via` is `host:port`. */
export interface ActionCall {
  readonly action: ClientAction;
  readonly target?: string;
  readonly via?: string;
}

/** What a `Responder` can use. */
export interface RouteContext {
  /** The process that got the request. It is running. */
  readonly asked: ProcessView;
  readonly world: World;
  /** @throws HttpError if no process has this name. */
  find(name: string): ProcessView;
  /** The `host:port` at which a process listens; null if it has no port yet. */
  endpointOf(address: Address): string | null;
  /** The state as the UIs show it, with names in place of addresses. */
  describeState(process: ProcessView): unknown;
  /** @throws HttpError if the operation cannot begin, or does not end. */
  invoke(
    process: ProcessView,
    call: OperationCall,
  ): Promise<{ readonly text: string; readonly outcome: Kinded | null }>;
}

/** Makes a response in the original's format, in place of an operation's usual result. */
export type Responder = (context: RouteContext) => JsonResponse | Promise<JsonResponse>;

/** @param given the `<parts>` of the path, and the parameters of the query. */
export type Route = (
  given: Readonly<Record<string, string>>,
  body: unknown,
) => OperationCall | ActionCall | Responder | 'status';

/** By method and path. The first match wins. */
export type Routes = Readonly<Record<string, Route>>;

/**
 * As in Flask, each route of GET also serves HEAD, for which Node leaves out the body, and each path
 * serves OPTIONS.
 * @throws HttpError if no route matches.
 */
export function route(routes: Routes, { method, url, body }: ClientRequest): ReturnType<Route> {
  const [path, query = ''] = url.split(/\?(.*)/);
  const parts = path.split('/').map(decode);
  const methods: string[] = [];
  for (const [key, toCall] of Object.entries(routes)) {
    const [wanted, pattern] = key.split(' ');
    const named = match(pattern.split('/'), parts);
    if (named === null) continue;
    const served = wanted === 'GET' ? ['GET', 'HEAD'] : [wanted];
    if (served.includes(method)) return toCall({ ...Object.fromEntries(new URLSearchParams(query)), ...named }, body);
    methods.push(...served);
  }
  if (methods.length === 0)
    throw new HttpError(404, `there is no such route; this process has: ${Object.keys(routes).join(', ')}`);
  const headers = { Allow: [...new Set(methods), 'OPTIONS'].join(', ') };
  if (method === 'OPTIONS') return () => ({ status: 200, body: '', headers });
  throw new HttpError(405, `this route needs the method ${methods[0]}`, headers);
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
