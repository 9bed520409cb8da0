import type { Address, Kinded, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Engine } from '../engine.ts';
import { type DataSegment, FAILURE, type FailureSegment, REQUEST, type Segment } from '../event-kind.ts';
import { isMessage, type ScheduledEvent } from '../scheduled-event.ts';
import { Backlog } from './backlog.ts';
import { Connection } from './connection.ts';
import type { Persistence } from './tcp.ts';

/**
 * `listening`: the server's host has not heard of the connection. `open`: a process has it. `closed`:
 * the process has closed it, and the host still sends what was written. `absent`: the host has
 * forgotten it. `broken`, only in a channel: the same, but the process has not handled that yet.
 */
export type EndStatus = 'listening' | 'open' | 'closed' | 'absent' | 'broken';

/** The retransmission timer of an end. It runs for the first segment that was not acknowledged. */
export interface Stall {
  /** Null for a FIN. */
  readonly message: Kinded | null;
  /** When the segment first left, and how often it has been sent in vain. */
  readonly sinceUs: number;
  readonly failures: number;
  readonly dueUs: number;
}

/** What a host knows about its end of a connection. */
export class End {
  readonly address: Address;
  readonly isClient: boolean;
  status: EndStatus;
  /** What it has written, and the other process has not got. */
  backlog = new Backlog();
  stall: Stall | null = null;
  /** Its timeout, while its keep-alive probes get no response. */
  silence: ScheduledEvent | null = null;
  /** Whether it has got a segment or an acknowledgement. */
  isEstablished = false;
  /** Whether the peer's FIN has arrived, perhaps before some of its messages. */
  hasFin = false;
  /** Its process has crashed, and its host resets the connection only after the last message. */
  isHandedOver = false;
  /** When it became `absent` or `broken`. */
  goneUs = Infinity;
  /** Only in a channel: whether its process has sent or been given a message, and when its latest segment arrives. */
  isUsed = false;
  lastArrivalUs = 0;
  /** Only in a socket. */
  hasSentFin = false;

  constructor(address: Address, isClient: boolean) {
    this.address = address;
    this.isClient = isClient;
    this.status = isClient ? 'open' : 'listening';
  }

  get isGone(): boolean {
    return this.goneUs < Infinity;
  }

  /** Whether it has no process, no message on its way, and nothing more to retransmit. */
  get isOver(): boolean {
    const { status, stall, backlog } = this;
    const isDone = status === 'absent' || (status === 'closed' && stall === null && !backlog.has('unsent'));
    return isDone && !backlog.has('sent');
  }
}

/** A reset or a refusal. Unlike a FIN, it is no part of the stream, and nobody acknowledges it. */
export const isReset = (segment: Segment) => segment.kind === FAILURE && segment.reason !== 'closed';

/** What channels and sockets do in their own ways. */
export interface StreamRules {
  /** A segment reaches the host of this end. @returns false if its messages must wait. */
  onArrival?(connection: LastingConnection, receiver: End, sentUs: number): boolean;
  /** The next message of the stream has reached the other host. */
  deliver(connection: LastingConnection, sender: End, message: Kinded): void;
  /** The process of this open end closes it, or exits. */
  close(connection: LastingConnection, end: End): void;
  /** The host of this end learns that the connection is over, or gives up. */
  fail(connection: LastingConnection, end: End, reason: FailureSegment['reason']): void;
  onStatus?(connection: LastingConnection, end: End): void;
}

/** A connection with a stream in each direction, whose ends may outlive each other. `tcp-streams.ts` has the rules. */
export abstract class LastingConnection extends Connection {
  /** The client's and the server's. */
  ends: readonly End[] = [new End(this.from, true), new End(this.to, false)];
  abstract readonly hasKeepAlive: boolean;

  abstract persistence(message: Kinded | null): Persistence;
  abstract rulesIn<P extends ProtocolTypes>(engine: Engine<P>): StreamRules;
  /** A new object of the same class, for `copy`. */
  protected abstract create(): LastingConnection;

  /** In a connection of a process to itself, that is the client's end while it lasts. */
  endAt(address: Address): End {
    const [client, server] = this.ends;
    return address !== this.to || (address === this.from && !client.isGone) ? client : server;
  }

  peerOf({ isClient }: End): End {
    return this.ends[isClient ? 1 : 0];
  }

  senderOf(segment: Segment): End {
    return isMessage(segment) ? this.ends[segment.kind === REQUEST ? 0 : 1] : this.peerOf(this.endAt(segment.to));
  }

  onSent(segment: DataSegment): void {
    this.senderOf(segment).backlog.changeStatus(segment.message, 'unsent', 'sent');
  }

  onLost(segment: DataSegment): void {
    this.senderOf(segment).backlog.changeStatus(segment.message, 'sent', 'unsent');
  }

  handOver(sender: Address, messages: readonly Kinded[]): void {
    for (const end of this.ends)
      if (end.address === sender && end.status === 'open')
        end.isHandedOver = end.backlog.list().some(({ message }) => messages.includes(message));
  }

  /** The data of a closed socket belongs to the host too. */
  isHandedOver(segment: DataSegment): boolean {
    const { isHandedOver, status } = this.senderOf(segment);
    return isHandedOver || status === 'closed';
  }

  countBuffered(): number {
    return this.ends.flatMap(({ backlog }) => backlog.list()).filter(({ status }) => status === 'arrived').length;
  }

  copy(): LastingConnection {
    const copyEnd = (end: End) =>
      Object.assign(new End(end.address, end.isClient), end, { backlog: end.backlog.copy() });
    return Object.assign(this.create(), this, { ends: this.ends.map(copyEnd) });
  }
}
