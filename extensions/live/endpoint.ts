/**
 * The sockets of one process: datagrams over UDP and requests over HTTP, on the same port number.
 * A message travels as JSON, `{ network, from, message }`. A request is a `POST /peer`.
 * Ordered messages share one socket for each pair, which begins as an HTTP upgrade (`connections.ts`).
 */
import type { RemoteInfo, Socket } from 'node:dgram';
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { unescape as decodeComponent } from 'node:querystring';
import type { Duplex } from 'node:stream';
import { memoize } from '../../sim/base/collections.ts';
import { formatNumber } from '../../sim/base/format.ts';
import type { FailureReason } from '../../sim/contract/input.ts';
import type { Address, Kinded } from '../../sim/contract/protocol-types.ts';
import { createJsonServer, HttpError, type JsonResponse, LIMITS, parseJson, readJson, UPGRADE } from './http.ts';
import { isOwnUser } from './socket-owner.ts';
import { bindUdp, confineMulticast, joinGroup, type SocketAddress } from './udp.ts';

/** The messages of one multicast group as plain text, in place of JSON. */
export interface TextFormat {
  readonly group: string;
  /** Null for a message that has no such text: a datagram that a modification has added. */
  encode(message: Kinded): string | null;
  /** Null if the text is malformed. */
  decode(text: string): Kinded | null;
}

export interface EndpointOptions {
  readonly self: Address;
  /** Messages with another value are dropped, so two networks cannot mix. It is no secret. */
  readonly network: string;
  /**
   * With one, the other users of this host are refused. The requests of peers carry it, because it
   * would take too long to look up the owner of each of their connections.
   */
  readonly secret?: string | undefined;
  /** The kinds of messages that exist; null if any may. */
  readonly kinds: readonly string[] | null;
  /** The IP group that carries all multicasts. Without one, each process gets a copy. */
  readonly group?: SocketAddress | undefined;
  readonly textFormat?: TextFormat | undefined;
  /** Responds to all other requests than those of peers. @throws HttpError */
  serveClient?(request: IncomingMessage, closed: AbortSignal): Promise<JsonResponse>;
  /** Is told at once of a message that cannot be sent; once for each kind of message and reason. */
  warn(text: string): void;
}

export interface Receiver {
  /** @param isExternal whether the datagram came from a socket outside the network. */
  onDatagram(from: Address, message: Kinded, group: string | null, isExternal: boolean): void;
  /** @returns the reply. @throws HttpError */
  onRequest(from: Address, message: Kinded, closed: AbortSignal): Promise<Kinded>;
  /** A peer wants a socket for ordered messages. @throws HttpError */
  onConnection(from: Address, accept: () => Duplex): void;
}

interface Envelope {
  readonly network: string;
  readonly from: Address;
  readonly message: Kinded;
  readonly group?: string;
}

const PEER_PATH = '/peer';
const SECRET_HEADER = 'peerscope-secret';
/** Who asks for an upgrade: the JSON of `{ network, from }`, as a URL component. */
const SENDER_HEADER = 'peerscope-sender';
/** The statuses of input that makes no sense. */
const MALFORMED = [400, 413];
/** The largest payload of UDP over IPv4. */
const MAX_DATAGRAM_BYTES = 65_507;

const isOwnConnection = memoize(isOwnUser);

export class Endpoint {
  /** Where each process listens, by address. */
  book: readonly (SocketAddress | undefined)[] = [];
  /** Input that made no sense, and own datagrams that could not be sent. */
  readonly dropped = { malformed: 0, unsent: 0 };
  private readonly warned = new Set<string>();
  private readonly options: EndpointOptions;
  /** Input waits until there is a receiver: processes that start together do not all start at once. */
  private readonly receiver = Promise.withResolvers<Receiver>();
  private server: Server | null = null;
  /** The first one is the process's own, the second that of the multicast group. */
  private sockets: Socket[] = [];

  constructor(options: EndpointOptions) {
    this.options = options;
  }

  /** @param own with port 0, the system chooses one. @returns the port. @throws Error for people. */
  async listen(own: SocketAddress): Promise<number> {
    for (let tries = 1; ; tries++) {
      try {
        return await this.bind(own);
      } catch (error) {
        this.close();
        const { code, message } = error as NodeJS.ErrnoException;
        // A free TCP port may be taken in UDP.
        if (own.port === 0 && tries < 5) continue;
        throw new Error(`cannot listen on ${own.host}:${own.port}: ${BIND_ERRORS[code ?? ''] ?? message}`);
      }
    }
  }

  private async bind({ host, port: wanted }: SocketAddress): Promise<number> {
    const count = (status: number) => {
      if (MALFORMED.includes(status)) this.dropped.malformed++;
    };
    this.server = createJsonServer({
      host,
      count,
      respond: (request, closed) => this.respond(request, closed),
      upgrade: (request, accept) => this.upgrade(request, accept),
    });
    await once(this.server.listen(wanted, host), 'listening');
    this.server.on('error', () => {});
    const { port } = this.server.address() as AddressInfo;
    this.sockets.push(await bindUdp({ host, port }));
    if (this.options.group !== undefined) {
      confineMulticast(this.sockets[0]);
      this.sockets.push(await joinGroup(this.options.group));
    }
    for (const socket of this.sockets) socket.on('message', (bytes, sender) => this.onDatagram(String(bytes), sender));
    return port;
  }

  deliverTo(receiver: Receiver): void {
    this.receiver.resolve(receiver);
  }

  close(): void {
    this.server?.close();
    this.server?.closeAllConnections();
    for (const socket of this.sockets) socket.close();
    this.sockets = [];
  }

  // --- Sending ---

  send(to: Address, message: Kinded): void {
    this.sendText(this.wrap(message), message, this.book[to]);
  }

  multicast(group: string, message: Kinded): void {
    const { textFormat, group: ipGroup } = this.options;
    const text = (textFormat?.group === group ? textFormat.encode(message) : null) ?? this.wrap(message, group);
    for (const target of ipGroup === undefined ? this.book : [ipGroup]) this.sendText(text, message, target);
  }

  private sendText(text: string, { kind }: Kinded, to: SocketAddress | undefined): void {
    const onError = (why: string) => {
      this.dropped.unsent++;
      this.warnOnce(`datagram "${kind}"`, text, why);
    };
    if (Buffer.byteLength(text) > MAX_DATAGRAM_BYTES)
      onError(`UDP carries at most ${formatNumber(MAX_DATAGRAM_BYTES)}`);
    else if (to !== undefined)
      this.sockets[0]?.send(text, to.port, to.host, (error) => error && onError(error.message));
  }

  /** The receiver refuses a larger body, and the protocol sees only a connection that was reset. */
  private warnIfTooLarge(what: string, body: string): void {
    const { peerBytes } = LIMITS;
    if (Buffer.byteLength(body) > peerBytes)
      this.warnOnce(what, body, `a peer accepts at most ${formatNumber(peerBytes)}`);
  }

  private warnOnce(what: string, text: string, why: string): void {
    if (this.warned.has(what + why)) return;
    this.warned.add(what + why);
    this.options.warn(`cannot send a ${what} of ${formatNumber(Buffer.byteLength(text))} bytes: ${why}`);
  }

  /**
   * Uses a connection of its own, so that `refused` proves that the request was not executed.
   * @param idleMs the request times out if its socket is inactive for so long; 0 for no limit.
   */
  async request(to: Address, message: Kinded, signal: AbortSignal, idleMs = 0): Promise<Kinded | FailureReason> {
    const target = this.book[to];
    if (target === undefined) return 'unreachable';
    let wasIdle = false;
    try {
      const options = { family: 4, method: 'POST', path: PEER_PATH, agent: false, signal, timeout: idleMs };
      const request = httpRequest({ ...target, ...options }).on('timeout', () => {
        wasIdle = true;
        request.destroy();
      });
      if (this.options.secret !== undefined) request.setHeader(SECRET_HEADER, this.options.secret);
      const body = this.wrap(message);
      this.warnIfTooLarge(`request "${message.kind}"`, body);
      request.on('error', () => {}).end(body);
      const [response] = (await once(request, 'response')) as [IncomingMessage];
      const reply = await readJson(response, LIMITS.peerBytes).finally(() => request.destroy());
      if (response.statusCode === 200) return this.unwrap(reply)?.message ?? 'reset';
      return response.statusCode === 503 ? 'refused' : 'reset';
    } catch (error) {
      return signal.aborted || wasIdle ? 'timeout' : (FAILURES[(error as NodeJS.ErrnoException).code ?? ''] ?? 'reset');
    }
  }

  /**
   * Opens a socket for ordered messages.
   * @returns `busy` if the peer has such a socket to this process already, or is opening one.
   */
  async connect(to: Address, signal: AbortSignal): Promise<Duplex | FailureReason | 'busy'> {
    const target = this.book[to];
    if (target === undefined) return 'unreachable';
    const { network, self: from, secret } = this.options;
    const sender = encodeURIComponent(JSON.stringify({ network, from }));
    const headers = { connection: 'Upgrade', upgrade: UPGRADE, [SENDER_HEADER]: sender };
    const request = httpRequest({ ...target, family: 4, path: PEER_PATH, agent: false, signal, headers });
    if (secret !== undefined) request.setHeader(SECRET_HEADER, secret);
    const { promise, resolve } = Promise.withResolvers<Duplex | FailureReason | 'busy'>();
    const giveUp = (reason: FailureReason | 'busy') => {
      resolve(reason);
      request.destroy();
    };
    request.setTimeout(LIMITS.requestMs, () => giveUp('timeout'));
    request.on('error', ({ code = '' }: NodeJS.ErrnoException) => giveUp(FAILURES[code] ?? 'reset'));
    request.on('response', ({ statusCode }) => giveUp(statusCode === 409 ? 'busy' : 'refused'));
    request.on('upgrade', (_response, socket, head) => {
      socket
        .on('error', () => {})
        .setTimeout(0)
        .unshift(head);
      resolve(socket);
    });
    request.end();
    return promise;
  }

  /** The line of an ordered message, without its line break. */
  encodeLine(message: Kinded): string {
    const line = this.wrap(message);
    this.warnIfTooLarge(`message "${message.kind}"`, line);
    return line;
  }

  /** Null if the line is malformed. */
  decodeLine(line: string): Kinded | null {
    const envelope = this.unwrap(parseJson(line));
    if (envelope === null) this.dropped.malformed++;
    return envelope?.message ?? null;
  }

  private wrap(message: Kinded, group?: string): string {
    return JSON.stringify({ network: this.options.network, from: this.options.self, message, group });
  }

  // --- Receiving ---

  private async onDatagram(text: string, sender: RemoteInfo): Promise<void> {
    const receiver = await this.receiver.promise;
    const envelope = this.unwrap(parseJson(text)) ?? this.decodeText(text, sender);
    if (envelope === null) this.dropped.malformed++;
    else {
      const { from, message, group = null } = envelope;
      receiver.onDatagram(from, message, group, this.book[from]?.port !== sender.port);
    }
  }

  private async respond(request: IncomingMessage, closed: AbortSignal): Promise<JsonResponse> {
    const { serveClient, network, self } = this.options;
    await this.admit(request);
    const receiver = await this.receiver.promise;
    if (request.url !== PEER_PATH || request.method !== 'POST') {
      if (serveClient === undefined) throw new HttpError(404, 'this process has no routes for clients');
      return serveClient(request, closed);
    }
    const envelope = this.unwrap(await readJson(request, LIMITS.peerBytes));
    if (envelope === null) throw new HttpError(400, 'this is no message of a process of this network');
    const message = await receiver.onRequest(envelope.from, envelope.message, closed);
    this.warnIfTooLarge(`reply "${message.kind}"`, `${this.wrap(message)}\n`);
    return { status: 200, body: { network, from: self, message } };
  }

  private async upgrade(request: IncomingMessage, accept: () => Duplex): Promise<void> {
    await this.admit(request);
    const sender = parseJson(decodeComponent(String(request.headers[SENDER_HEADER])));
    if (!this.isMember(sender)) throw new HttpError(400, 'this is no process of this network');
    (await this.receiver.promise).onConnection(sender.from, accept);
  }

  private async admit({ headers, socket }: IncomingMessage): Promise<void> {
    const { secret } = this.options;
    if (secret !== undefined && headers[SECRET_HEADER] !== secret && !(await isOwnConnection(socket)))
      throw new HttpError(403, 'only the user who has started this network may send it requests');
  }

  private isMember(sender: unknown): sender is Pick<Envelope, 'network' | 'from'> {
    const { network, from } = (sender ?? {}) as Partial<Envelope>;
    return network === this.options.network && Number.isInteger(from) && this.book[from as number] != null;
  }

  private unwrap(value: unknown): Envelope | null {
    const { message, group = '' } = (value ?? {}) as Partial<Envelope>;
    const { kinds } = this.options;
    const isKnown = typeof message?.kind === 'string' && (kinds?.includes(message.kind) ?? true);
    return this.isMember(value) && isKnown && typeof group === 'string' ? (value as Envelope) : null;
  }

  /** Anybody on this host may send a text. Without an address, the receiver counts as its sender. */
  private decodeText(text: string, sender: RemoteInfo): Envelope | null {
    const { textFormat, network, self } = this.options;
    const message = textFormat?.decode(text) ?? null;
    if (textFormat === undefined || message === null) return null;
    const from = this.book.findIndex((each) => each?.port === sender.port);
    return { network, from: from < 0 ? self : from, message, group: textFormat.group };
  }
}

const BIND_ERRORS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'the port is in use',
  EACCES: 'permission denied',
  EADDRNOTAVAIL: 'it is no address of this host',
};

const FAILURES: Readonly<Record<string, FailureReason>> = {
  ECONNREFUSED: 'refused',
  EHOSTUNREACH: 'unreachable',
  ENETUNREACH: 'unreachable',
  ENOTFOUND: 'unreachable',
};
