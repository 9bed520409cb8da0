import type { FailureReason } from '../../contract/input.ts';
import type { Address, Kinded, ProtocolTypes, RequestId } from '../../contract/protocol-types.ts';
import type { Engine } from '../engine.ts';
import { type Direction, REQUEST } from '../event-kind.ts';
import type { ScheduledEvent } from '../scheduled-event.ts';
import { moveEvent } from '../stored-event.ts';
import { Connection } from './connection.ts';

/**
 * A request that waits for its reply: a connection with one message each way, and a timeout. Over
 * UDP it only matches the reply to the request, and has no handshake, retransmissions or resets.
 */
export class PendingRequest extends Connection {
  readonly message: Kinded;
  readonly tag: unknown;
  /** Null after the timeout. */
  timeout: ScheduledEvent | null = null;
  /** The length of an idle timeout; 0 for a total timeout. */
  idleUs = 0;

  constructor(id: RequestId, from: Address, to: Address, message: Kinded, tag: unknown) {
    super(id, from, to);
    this.message = message;
    this.tag = tag;
  }

  /** Its client has crashed, so nobody gets its reply or its failure. */
  get isOrphan(): boolean {
    return this.isToServerHandedOver;
  }

  /** Over UDP, a request has no backlog, but its transfer ends with the connection. */
  override carries(stage: Direction, messages: readonly Kinded[]): boolean {
    return (
      super.carries(stage, messages) || (stage === REQUEST && this.hasTransfers && messages.includes(this.message))
    );
  }

  onMessage<P extends ProtocolTypes>(
    { machines, connections, transport }: Engine<P>,
    stage: Direction,
    message: Kinded,
  ): void {
    const { id, from, to, tag } = this;
    if (stage === REQUEST) {
      machines.arrive(to, { kind: 'request', from, id, message });
      return;
    }
    connections.close(this);
    if (this.isOrphan) transport.drop('late', to, from, message);
    else machines.arrive(from, { kind: 'reply', from: to, message, tag });
  }

  onFailure<P extends ProtocolTypes>({ machines }: Engine<P>, reason: FailureReason): void {
    if (!this.isOrphan) machines.arrive(this.from, { kind: 'failure', to: this.to, reason, tag: this.tag });
  }

  /** Moves an idle timeout. Its event keeps its sequence number, so no other event changes. */
  onProgress<P extends ProtocolTypes>({ queue }: Engine<P>, untilUs: number): void {
    const { timeout, idleUs } = this;
    if (idleUs === 0 || timeout === null) return;
    queue.remove(timeout);
    this.timeout = moveEvent(timeout, untilUs + idleUs);
    queue.add(this.timeout);
  }

  onClose<P extends ProtocolTypes>({ queue }: Engine<P>): void {
    if (this.timeout !== null) queue.remove(this.timeout);
  }

  protected create(): PendingRequest {
    return new PendingRequest(this.id, this.from, this.to, this.message, this.tag);
  }
}
