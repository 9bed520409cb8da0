/** An HTTP server with limits, which refuses requests that a web page makes. */
import { createServer, type IncomingMessage, type Server, type ServerResponse, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { isOwnHost } from '../../loader/process/host-header.ts';

export const LIMITS = {
  /** Open connections of one process. Each carries at most one waiting request. */
  connections: 512,
  /** The body of a client's request, and of a peer's request or reply. */
  clientBytes: 64 * 1024,
  peerBytes: 8 * 1024 * 1024,
  /** For sending a whole request, and for a connection on which nothing happens. */
  requestMs: 10_000,
  idleMs: 120_000,
} as const;

/** The name of the protocol in which two processes exchange ordered messages. */
export const UPGRADE = 'peerscope';

type Headers = Readonly<Record<string, string>>;

/** A request that is refused with this status. */
export class HttpError extends Error {
  readonly status: number;
  readonly headers: Headers;

  constructor(status: number, message: string, headers: Headers = {}) {
    super(message);
    this.status = status;
    this.headers = headers;
  }
}

export interface JsonResponse {
  readonly status: number;
  /** A string is sent as plain text. */
  readonly body: unknown;
  readonly headers?: Headers;
}

export interface Handler {
  /** The host name at which the server listens. */
  readonly host: string;
  /** @param closed is aborted when the connection ends. @throws HttpError */
  respond(request: IncomingMessage, closed: AbortSignal): Promise<JsonResponse>;
  /**
   * Gets a request to use its socket for another protocol.
   * @param accept sends the response, and returns the socket. @throws HttpError to refuse.
   */
  upgrade?(request: IncomingMessage, accept: () => Duplex): Promise<void>;
  /** Gets the status of each response, and 400 for what is no HTTP. */
  count(status: number): void;
}

export function createJsonServer(handler: Handler): Server {
  const { requestMs, idleMs, connections } = LIMITS;
  const options = {
    headersTimeout: requestMs,
    requestTimeout: requestMs,
    connectionsCheckingInterval: 1_000,
    // A client may offer HTTP/2 with an ordinary request.
    shouldUpgradeCallback: ({ headers }: IncomingMessage) =>
      headers.upgrade === UPGRADE && handler.upgrade !== undefined,
  };
  const server = createServer(options, async (request, response) => {
    const closed = new AbortController();
    response.once('close', () => response.writableEnded || closed.abort());
    const result = await respondSafely(handler, request, closed.signal);
    if (closed.signal.aborted) return;
    handler.count(result.status);
    writeJson(response, result, request.complete);
  });
  server.on('upgrade', (request, socket) => void upgradeSafely(handler, request, socket));
  server.on('clientError', (error: NodeJS.ErrnoException, socket) => {
    if (error.code !== 'ECONNRESET') handler.count(400);
    if (socket.writable) socket.end('HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n', () => socket.destroy());
    else socket.destroy();
  });
  server.maxConnections = connections;
  // With pipelining, one connection could otherwise hold any number of waiting requests.
  server.maxRequestsPerSocket = 1_000;
  return server.setTimeout(idleMs);
}

async function respondSafely(handler: Handler, request: IncomingMessage, closed: AbortSignal): Promise<JsonResponse> {
  try {
    refuseBrowser(request, handler.host);
    return await handler.respond(request, closed);
  } catch (error) {
    return toErrorResponse(error);
  }
}

async function upgradeSafely(handler: Handler, request: IncomingMessage, socket: Duplex): Promise<void> {
  const accept = () => {
    socket.write(`HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: ${UPGRADE}\r\n\r\n`);
    request.socket.setTimeout(0);
    return socket;
  };
  socket.on('error', () => {});
  try {
    refuseBrowser(request, handler.host);
    await handler.upgrade?.(request, accept);
  } catch (error) {
    const { status } = toErrorResponse(error);
    handler.count(status);
    socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\n\r\n`, () => socket.destroy());
  }
}

export function toErrorResponse(error: unknown): JsonResponse {
  const body = { error: (error as Error).message };
  return error instanceof HttpError ? { status: error.status, body, headers: error.headers } : { status: 500, body };
}

/** @param isRead false if a body is still coming: closing the connection ends it. */
function writeJson(response: ServerResponse, { status, body, headers }: JsonResponse, isRead: boolean): void {
  const isText = typeof body === 'string';
  response.writeHead(status, {
    'Content-Type': `${isText ? 'text/plain' : 'application/json'}; charset=utf-8`,
    'X-Content-Type-Options': 'nosniff',
    'Cache-Control': 'no-store',
    ...headers,
    ...(isRead ? {} : { Connection: 'close' }),
  });
  response.end(isText ? body : `${JSON.stringify(body)}\n`);
}

export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d{1,3}){3})$/i.test(host);
}

/**
 * Any web page can make a browser send requests to loopback. Older browsers reveal the page only by
 * `Referer`. A URL that the user types into the address bar passes.
 */
function refuseBrowser({ headers }: IncomingMessage, ownHost: string): void {
  if (!isOwnHost(headers.host, ownHost)) throw new HttpError(403, `the Host header must be ${ownHost} or localhost`);
  const { origin, referer, 'sec-fetch-site': site = 'none', 'sec-purpose': prefetch } = headers;
  if (site !== 'none' || (origin ?? referer ?? prefetch) !== undefined)
    throw new HttpError(403, 'requests of web pages are refused');
}

/** Deeper JSON would overflow the stack of `JSON.stringify`. */
const MAX_DEPTH = 200;

/** @returns undefined for an empty body. @throws HttpError if it is too large, or no JSON. */
export async function readJson(message: IncomingMessage, maxBytes: number): Promise<unknown> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of message.iterator({ destroyOnReturn: false })) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw new HttpError(413, `the body has more than ${maxBytes} bytes`);
    chunks.push(chunk);
  }
  if (bytes === 0) return undefined;
  const value = parseJson(Buffer.concat(chunks).toString());
  if (value === undefined) throw new HttpError(400, 'the body is not valid JSON');
  return value;
}

/** Undefined if the text is no JSON, or is nested too deeply. */
export function parseJson(text: string): unknown {
  const isShallow = (value: unknown, depth: number): boolean =>
    typeof value !== 'object' || value === null
      ? true
      : depth < MAX_DEPTH && Object.values(value).every((part) => isShallow(part, depth + 1));
  try {
    const value: unknown = JSON.parse(text);
    return isShallow(value, 0) ? value : undefined;
  } catch {
    return undefined;
  }
}
