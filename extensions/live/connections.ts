/**
 * The connections of one incarnation of a state machine, on real sockets. They keep the rules of
 * `sim/engine/network/channels.ts`.
 *
 * Two processes share one socket, which outlasts their connections. A message is a line of JSON, and an
 * empty line ends a connection. The other process confirms that with an empty line of its own. Until
 * then, what arrives belongs to the old connection and is dropped. If both close at once, each line
 * confirms the other. If both open a socket at once, that of the lower address stays.
 */
import type { Duplex } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DisconnectInput, Input } from '../../sim/contract/input.ts';
import type { Address, Kinded, ProtocolTypes } from '../../sim/contract/protocol-types.ts';
import type { Endpoint } from './endpoint.ts';
import { HttpError, LIMITS } from './http.ts';

const END = '';
/** The wait for a socket that the peer is opening, or for the peer to see that the last one has ended. */
const BUSY_MS = 10;

interface Pair {
  readonly peer: Address;
  /** Null while it is being opened. */
  socket: Duplex | null;
  readonly opening: AbortController;
  /** The lines that wait for the socket. */
  readonly unsent: string[];
  /** Whether this process has sent or got a message of the current connection. */
  isOpen: boolean;
  /** How many ends of connections the peer has not confirmed yet. */
  unconfirmed: number;
}

export class Connections {
  private readonly self: Address;
  private readonly endpoint: Endpoint;
  /** @returns whether the state machine has handled the input. */
  private readonly give: (input: Input<ProtocolTypes>) => boolean;
  private readonly pairs = new Map<Address, Pair>();
  private hasEnded = false;

  constructor(self: Address, endpoint: Endpoint, give: Connections['give']) {
    this.self = self;
    this.endpoint = endpoint;
    this.give = (input) => !this.hasEnded && give(input);
  }

  send(to: Address, message: Kinded): void {
    const line = this.endpoint.encodeLine(message);
    if (to === this.self) {
      setImmediate(() => this.deliver(to, line));
      return;
    }
    const pair = this.pairs.get(to) ?? this.open(to);
    pair.isOpen = true;
    write(pair, line);
  }

  disconnect(peer: Address): void {
    const pair = this.pairs.get(peer);
    if (pair?.isOpen !== true) return;
    pair.isOpen = false;
    pair.unconfirmed++;
    write(pair, END);
  }

  /** The process exits. What it has written still leaves. */
  closeAll(): void {
    this.hasEnded = true;
    for (const { peer, socket } of this.pairs.values()) {
      this.disconnect(peer);
      socket?.end();
    }
  }

  /** The process crashes. */
  reset(): void {
    this.hasEnded = true;
    for (const pair of this.pairs.values()) this.forget(pair, 'reset');
  }

  /** A peer has opened a socket. @throws HttpError if another socket stays. */
  onSocket(from: Address, accept: () => Duplex): void {
    const own = this.pairs.get(from);
    if (own !== undefined && (own.socket !== null || this.self < from))
      throw new HttpError(409, 'these two processes have a socket already');
    own?.opening.abort();
    this.attach(own ?? this.add(from), accept());
  }

  private add(peer: Address): Pair {
    const pair = { peer, socket: null, opening: new AbortController(), unsent: [], isOpen: false, unconfirmed: 0 };
    this.pairs.set(peer, pair);
    return pair;
  }

  private open(peer: Address): Pair {
    const pair = this.add(peer);
    void this.connect(pair);
    return pair;
  }

  private async connect(pair: Pair): Promise<void> {
    const { signal } = pair.opening;
    for (let waitedMs = 0; !signal.aborted; waitedMs += BUSY_MS) {
      const result = await this.endpoint.connect(pair.peer, signal);
      if (signal.aborted) {
        if (typeof result !== 'string') result.destroy();
      } else if (typeof result !== 'string') return this.attach(pair, result);
      else if (result !== 'busy') this.forget(pair, result);
      else if (waitedMs >= LIMITS.requestMs) this.forget(pair, 'timeout');
      else await sleep(BUSY_MS);
    }
  }

  private attach(pair: Pair, socket: Duplex): void {
    pair.socket = socket;
    for (const line of pair.unsent.splice(0)) write(pair, line);
    if (this.hasEnded) socket.end();
    const decoder = new StringDecoder();
    let rest = '';
    socket.on('data', (bytes: Buffer) => {
      const lines = decoder.write(bytes).split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop() ?? '';
      for (const line of lines) this.onLine(pair, line);
      if (rest.length > LIMITS.peerBytes) this.forget(pair, 'reset');
    });
    for (const event of ['end', 'close']) socket.on(event, () => this.forget(pair, 'reset'));
    if (socket.destroyed) this.forget(pair, 'reset');
  }

  private onLine(pair: Pair, line: string): void {
    if (this.hasEnded || this.pairs.get(pair.peer) !== pair) return;
    if (pair.unconfirmed > 0) {
      if (line === END) pair.unconfirmed--;
    } else if (line === END) {
      write(pair, END);
      this.tellEnd(pair, 'closed');
    } else {
      pair.isOpen = true;
      // Without this message, the later ones would be no prefix.
      if (!this.deliver(pair.peer, line)) this.forget(pair, 'reset');
    }
  }

  private deliver(from: Address, line: string): boolean {
    const message = this.endpoint.decodeLine(line);
    return message !== null && this.give({ kind: 'datagram', from, message, group: null });
  }

  private forget(pair: Pair, reason: DisconnectInput['reason']): void {
    if (this.pairs.get(pair.peer) !== pair) return;
    this.pairs.delete(pair.peer);
    pair.opening.abort();
    pair.socket?.destroy();
    this.tellEnd(pair, reason);
  }

  private tellEnd(pair: Pair, reason: DisconnectInput['reason']): void {
    if (!pair.isOpen) return;
    pair.isOpen = false;
    this.give({ kind: 'disconnect', peer: pair.peer, reason });
  }
}

function write({ socket, unsent }: Pair, line: string): void {
  if (socket === null) unsent.push(line);
  else socket.write(`${line}\n`);
}
