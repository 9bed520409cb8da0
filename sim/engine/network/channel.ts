import type { Address, Kinded, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Engine } from '../engine.ts';
import type { Direction } from '../event-kind.ts';
import type { ProcessRecord } from '../processes/process-record.ts';
import { LastingConnection, type SocketEnd } from './socket-connection.ts';

/** The connection of two state machines; `channels.ts` has the rules. */
export class Channel extends LastingConnection {
  readonly timeoutUs: number;
  readonly openedUs: number;
  /** How long it has waited for an earlier connection. */
  waitedUs = 0;
  /** When the latest message to the server, and the latest to the client, arrives. */
  private toServerUs = 0;
  private toClientUs = 0;

  constructor(id: number, from: Address, to: Address, timeoutUs: number, openedUs: number) {
    super(id, from, to);
    this.timeoutUs = timeoutUs;
    this.openedUs = openedUs;
  }

  /** The end with which this process sends. It differs from `receiverAt` only in a connection to itself. */
  senderAt(address: Address): SocketEnd {
    return this.ends[address === this.from ? 0 : 1];
  }

  receiverAt(address: Address): SocketEnd {
    return this.ends[address === this.to ? 1 : 0];
  }

  /** Whether this is the server's end, and has neither got nor sent a message. It belongs to no incarnation then. */
  isUnused(end: SocketEnd): boolean {
    return !end.isClient && this.server === 'listening';
  }

  /** Whether it retransmits a message, or has ended at one end only. */
  get mayEnd(): boolean {
    return this.ends.some(({ status, stall }) => status !== 'open' || stall !== null);
  }

  /** @returns when the next message of a direction arrives: not before the previous one. */
  reserveArrival(isToServer: boolean, earliestUs: number): number {
    const arrivalUs = Math.max(earliestUs, isToServer ? this.toServerUs : this.toClientUs);
    if (isToServer) this.toServerUs = arrivalUs;
    else this.toClientUs = arrivalUs;
    return arrivalUs;
  }

  /** The wait counts, or the timeouts of many connections to a dead host would add up. */
  maxStallUs(): number {
    return this.server === 'listening' ? Math.max(0, this.timeoutUs - this.waitedUs) : this.timeoutUs;
  }

  onMessage<P extends ProtocolTypes>({ channels }: Engine<P>, stage: Direction, message: Kinded): void {
    channels.deliver(this, stage, message);
  }

  onGiveUp<P extends ProtocolTypes>({ channels }: Engine<P>, end: SocketEnd): void {
    channels.fail(this, end, 'timeout');
  }

  onProcessEnd<P extends ProtocolTypes>({ channels }: Engine<P>, process: ProcessRecord): void {
    channels.onProcessEnd(this, process);
  }

  /** Each end fails by itself. */
  onFailure(): void {}
  onClose(): void {}

  protected create(): Channel {
    return new Channel(this.id, this.from, this.to, this.timeoutUs, this.openedUs);
  }
}
