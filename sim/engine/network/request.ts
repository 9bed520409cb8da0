import { SECOND } from '../../base/time.ts';
import type { Address, Kinded, ProtocolTypes, RequestId } from '../../contract/protocol-types.ts';
import type { Engine } from '../engine.ts';
import { type DataSegment, REQUEST } from '../event-kind.ts';
import type { ScheduledEvent } from '../scheduled-event.ts';
import { moveEvent } from '../stored-event.ts';
import { Connection } from './connection.ts';

/** How long a host tries to send the request of a crashed client, whose own timeout has ended with it. */
const ORPHAN_IDLE_US = 60 * SECOND;

/** A request that waits for its reply: a connection with one message each way, and a timeout. */
export class PendingRequest extends Connection {
  readonly message: Kinded;
  readonly tag: unknown;
  /** Null after the timeout. */
  timeout: ScheduledEvent | null = null;
  /** The length of an idle timeout; 0 for a total timeout. */
  idleUs = 0;
  /** The request is `waiting` for the handshake, and `sending` during a transfer and after a loss. */
  status: 'waiting' | 'sending' | 'sent' | 'arrived' = 'waiting';
  /** The server is `finished` once it has replied. It has `vanished` if it is dead, and its host too. */
  server: 'listening' | 'open' | 'finished' | 'dead' | 'vanished' = 'listening';
  reply: Kinded | null = null;
  /** Whether the last byte of the reply has left. */
  isReplySent = false;
  /** How often the client has retransmitted its latest segment. */
  attempt = 0;
  /** Whether a message has been a transfer. If not, closing need not search the transfers. */
  hasTransfers = false;
  /** How long the request took to leave, if it was a transfer; else 0. */
  transferUs = 0;
  /** Its client has crashed, and its host still sends it. No process gets the response. */
  isOrphan = false;
  isReplyHandedOver = false;

  constructor(id: RequestId, from: Address, to: Address, message: Kinded, tag: unknown) {
    super(id, from, to);
    this.message = message;
    this.tag = tag;
  }

  get canServerSend(): boolean {
    return this.server === 'open' || this.server === 'finished';
  }

  onSent({ kind }: DataSegment): void {
    if (kind === REQUEST) this.status = 'sent';
    else this.isReplySent = true;
  }

  onLost({ kind }: DataSegment): void {
    if (kind === REQUEST) this.status = 'sending';
    else this.isReplySent = false;
  }

  /**
   * The bytes of a large message move until this time, which moves an idle timeout. Its event keeps
   * its sequence number, so no other event changes.
   */
  onProgress<P extends ProtocolTypes>({ queue }: Engine<P>, untilUs: number): void {
    const { timeout, idleUs } = this;
    if (idleUs === 0 || timeout === null) return;
    queue.remove(timeout);
    this.timeout = moveEvent(timeout, untilUs + idleUs);
    queue.add(this.timeout);
  }

  handOver(sender: Address, messages: readonly Kinded[]): void {
    if (sender === this.from && this.status !== 'arrived' && messages.includes(this.message)) {
      this.isOrphan = true;
      this.idleUs = ORPHAN_IDLE_US;
    }
    if (sender === this.to && this.reply !== null) this.isReplyHandedOver ||= messages.includes(this.reply);
  }

  isHandedOver({ kind }: DataSegment): boolean {
    return kind === REQUEST ? this.isOrphan : this.isReplyHandedOver;
  }

  countBuffered(): number {
    return Number(this.status === 'waiting');
  }

  copy(): PendingRequest {
    return Object.assign(new PendingRequest(this.id, this.from, this.to, this.message, this.tag), this);
  }
}
