/**
 * One end of a TCP connection, as the system calls see it: a receive buffer, flow control and
 * probes. A sender may be one window ahead of what the other process has read.
 */
import type { FailureReason } from '../../../../../sim/contract/input.ts';
import {
  isReverseOf,
  type Route,
  reverseRoute,
  type SocketId,
  type TcpSegment,
} from '../../../../../sim/contract/sockets.ts';
import { clearTimeout, setImmediate, setInterval, setTimeout } from '../event-loop.ts';
import { Buffer } from '../node/buffer.ts';
import { createSystemError, type ErrorCode } from './errors.ts';
import { accepts, onSocketInput, type SocketAddress, transmit } from './network.ts';

const WINDOW_BYTES = 256 * 1024;
const WINDOW_UPDATE_BYTES = WINDOW_BYTES / 4;
const WINDOW_PROBE_MS = 5000;
/** As on Linux. */
const CONNECT_TIMEOUT_MS = 127_000;

const CODES: Readonly<Record<FailureReason, ErrorCode>> = {
  refused: 'ECONNREFUSED',
  reset: 'ECONNRESET',
  timeout: 'ETIMEDOUT',
  unreachable: 'EHOSTUNREACH',
};

/** Gets data, null at the end of the stream, or the connection's error. */
type Reader = (result: Buffer | null | Error) => void;

export interface Listener extends SocketAddress {
  accept(endpoint: Endpoint): void;
}

export const listeners = new Set<Listener>();
const endpoints = new Map<string, Endpoint>();
const toKey = (connection: number, isClient: boolean) => `${connection} ${isClient}`;

onSocketInput((input) => {
  if (input.kind === 'socket failure')
    endpoints.get(toKey(input.socket.connection, input.socket.isClient))?.fail(CODES[input.reason]);
  else if (input.kind === 'packet' && input.packet.kind !== 'udp') dispatch(input.packet, input.hasMore);
});

function dispatch(segment: TcpSegment, hasMore?: boolean): void {
  const { kind, connection, isClient, $route } = segment;
  const id = { connection, isClient: !isClient };
  const endpoint = endpoints.get(toKey(connection, id.isClient));
  if (kind === 'tcp-syn') findEndpoint(reverseRoute($route))?.becomeServer(id);
  else if (endpoint !== undefined) endpoint.receive(segment, hasMore);
  else if (kind === 'tcp-ack') {
    const accepted = new Endpoint(id, reverseRoute($route));
    const listener = [...listeners].find((each) => accepts(each, $route.to, $route.toPort));
    // The server may have closed during the handshake.
    if (listener === undefined) accepted.close(true);
    else listener.accept(accepted);
  }
}

/** The endpoint that sends on this route. */
export function findEndpoint(route: Route): Endpoint | undefined {
  const reverse = reverseRoute(route);
  return [...endpoints.values()].find((each) => isReverseOf(each.route, reverse));
}

/**
 * The addresses that a socket cannot bind. Node binds with SO_REUSEADDR, so it may share the port of
 * any other socket that it has bound, unless that one listens. A free port is one that nobody uses.
 */
export function listTakenAddresses(wantedPort: number): SocketAddress[] {
  const taken = [...endpoints.values()].filter(({ isBound }) => wantedPort === 0 || !isBound);
  return [...listeners, ...taken.map(({ route }) => ({ address: route.from, port: route.fromPort }))];
}

export class Endpoint {
  /** Of the segments that it sends. */
  readonly route: Route;
  /** False if `connect` has chosen its port, without a `localPort` or `localAddress`. */
  readonly isBound: boolean;
  #id: SocketId;
  /** Its keys in `endpoints`: two after a simultaneous open. */
  readonly #keys: string[] = [];
  #error: ErrorCode | null = null;
  #connecting: { readonly done: (error: ErrorCode | null) => void; readonly timer: unknown } | null = null;
  #keepAlive: ReturnType<typeof setInterval> | null = null;

  /** The data that has arrived and was not read, in hexadecimal. */
  #unread = '';
  #hasFin = false;
  #reader: Reader | null = null;
  #readBytes = 0;
  /** `#readBytes` at the last window update. */
  #announcedBytes = 0;

  #sentBytes = 0;
  #windowEnd = WINDOW_BYTES;
  /** The rest of a write that waits for a window update. */
  #blocked: { readonly data: Buffer; readonly done: (error?: Error) => void; readonly timer: unknown } | null = null;

  constructor(id: SocketId, route: Route, isBound = true) {
    this.#id = id;
    this.route = route;
    this.isBound = isBound;
    this.#register();
  }

  #register(): void {
    const key = toKey(this.#id.connection, this.#id.isClient);
    this.#keys.push(key);
    endpoints.set(key, this);
  }

  /** In a simultaneous open, the peer's SYN has arrived first. Its ACK will complete `connect`. */
  becomeServer(id: SocketId): void {
    this.#id = id;
    this.#register();
  }

  connect(done: (error: ErrorCode | null) => void): void {
    this.#connecting = { done, timer: setTimeout(() => done('ETIMEDOUT'), CONNECT_TIMEOUT_MS) };
    this.#send('tcp-syn');
  }

  /** Calls the reader once, in a later turn of the event loop. */
  read(reader: Reader): void {
    this.#reader = reader;
    if (this.#isReadable()) setImmediate(() => this.#finishRead());
  }

  /** The previous write must be done. */
  write(data: Buffer, done: (error?: Error) => void): void {
    if (this.#error !== null) {
      done(createSystemError('write', this.#hasFin && this.#error === 'ECONNRESET' ? 'EPIPE' : this.#error));
      return;
    }
    const bytes = Math.min(data.length, this.#windowEnd - this.#sentBytes);
    if (bytes > 0) this.#sendData(data.toString('hex', 0, bytes));
    if (bytes === data.length) done();
    else
      this.#blocked = {
        data: data.subarray(bytes),
        done,
        timer: setInterval(() => this.#sendData(''), WINDOW_PROBE_MS),
      };
  }

  shutdown(): void {
    this.#send('tcp-fin');
  }

  /** @param idleMs null switches the probes off. */
  setKeepAlive(idleMs: number | null): void {
    clearTimeout(this.#keepAlive);
    this.#keepAlive = idleMs === null ? null : setInterval(() => this.#send('tcp-keepalive'), idleMs);
  }

  /** Closing with unread data resets the connection too (RFC 2525, 2.17). */
  close(resets: boolean): void {
    this.#send(resets || this.#unread !== '' || this.#connecting !== null ? 'tcp-reset' : 'tcp-close');
    for (const key of this.#keys) endpoints.delete(key);
    clearTimeout(this.#connecting?.timer);
    this.setKeepAlive(null);
    this.#reader = null;
    this.#error = 'ECANCELED';
    if (this.#blocked !== null) setImmediate(() => this.#resumeWrite());
  }

  /** @param hasMore whether more data has piled up behind this segment. One read takes all of it. */
  receive({ kind, data = '', offset = 0 }: TcpSegment, hasMore = false): void {
    this.#keepAlive?.refresh();
    if (kind === 'tcp-syn-ack' || kind === 'tcp-ack') this.#finishConnect();
    else if (kind === 'tcp-window') {
      this.#windowEnd = offset + WINDOW_BYTES;
      this.#resumeWrite();
    } else {
      this.#unread += data;
      this.#hasFin ||= kind === 'tcp-fin' || kind === 'tcp-close';
      if (!hasMore) this.#finishRead();
    }
  }

  /** As in Node, a socket that neither reads nor writes does not notice the failure yet. */
  fail(error: ErrorCode): void {
    this.#error = error;
    this.setKeepAlive(null);
    this.#finishConnect();
    this.#finishRead();
    this.#resumeWrite();
  }

  #finishConnect(): void {
    const connecting = this.#connecting;
    this.#connecting = null;
    clearTimeout(connecting?.timer);
    connecting?.done(this.#error);
  }

  #isReadable(): boolean {
    return this.#unread !== '' || this.#hasFin || this.#error !== null;
  }

  #finishRead(): void {
    const reader = this.#reader;
    if (reader === null || !this.#isReadable()) return;
    this.#reader = null;
    if (this.#unread !== '') reader(this.#takeData());
    else reader(this.#hasFin || this.#error === null ? null : createSystemError('read', this.#error));
  }

  #takeData(): Buffer {
    const data = Buffer.from(this.#unread, 'hex');
    this.#unread = '';
    this.#readBytes += data.length;
    if (this.#readBytes - this.#announcedBytes >= WINDOW_UPDATE_BYTES && !this.#hasFin) {
      this.#announcedBytes = this.#readBytes;
      this.#send('tcp-window', { offset: this.#readBytes });
    }
    return data;
  }

  #resumeWrite(): void {
    const blocked = this.#blocked;
    if (blocked === null) return;
    this.#blocked = null;
    clearTimeout(blocked.timer);
    this.write(blocked.data, blocked.done);
  }

  #sendData(data: string): void {
    this.#keepAlive?.refresh();
    this.#send('tcp-data', { data, offset: this.#sentBytes });
    this.#sentBytes += data.length / 2;
  }

  #send(kind: TcpSegment['kind'], fields?: Pick<TcpSegment, 'data' | 'offset'>): void {
    if (this.#error === null) transmit({ kind, ...this.#id, $route: this.route, ...fields });
  }
}
