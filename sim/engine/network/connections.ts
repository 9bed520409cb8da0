import { sumOf } from '../../base/collections.ts';
import type { FailureReason } from '../../contract/input.ts';
import type { Address, Kinded, ProtocolTypes } from '../../contract/protocol-types.ts';
import { ACCEPT, CONNECT, DATAGRAM, FAILURE, REPLY, REQUEST, STRAY } from '../event-kind.ts';
import type { ScheduledEvent } from '../event-queue.ts';
import { EnginePart, type SnapshotOf } from '../part.ts';
import type { ProcessRecord } from '../processes/process-record.ts';
import type { Connection } from './connection.ts';
import { ConnectionTable } from './connection-table.ts';
import { Segments } from './segments.ts';
import { SocketConnection } from './socket-connection.ts';

/**
 * Opens and closes connections, and delivers their messages in order. `connection.ts` has the state
 * machine; `segments.ts` carries the packets, and `transfers.ts` the large messages.
 */
export class Connections<P extends ProtocolTypes> extends EnginePart<P> {
  readonly table = new ConnectionTable(this.engine.table);
  readonly segments: Segments<P> = new Segments(this.engine);
  /** Closed connections with a message that has left and not yet arrived, by id. */
  private draining = new Map<number, Connection>();

  // --- For the users of a connection ---

  /** Starts the handshake of a connection that is in the table. */
  connect({ id, from, to }: Connection): void {
    this.segments.send(CONNECT, id, from, to, null, 0);
  }

  /** @param stage REQUEST from the client to the server, REPLY in the other direction. */
  write(connection: Connection, stage: number, message: Kinded): void {
    connection.append(stage, message);
    this.flush(connection, stage);
  }

  /** The client closes the connection. */
  close(connection: Connection): void {
    const { engine } = this;
    connection.client = 'closed';
    if (connection.hasTransfers) engine.transfers.abortConnection(connection.id);
    connection.onClose(engine);
    this.table.remove(connection);
    this.segments.forget(connection.id);
    if (connection.messages.length > 0) this.drain(connection);
  }

  fail(connection: Connection, reason: FailureReason): void {
    this.close(connection);
    connection.onFailure(this.engine, reason);
  }

  // --- Sending ---

  /** Sends waiting messages, until one of them is a transfer or is lost. */
  private flush(connection: Connection, stage: number): void {
    const { id, from, to, client } = connection;
    if (client === 'closed' || (stage === REQUEST ? client === 'connecting' : !connection.canServerSend)) return;
    for (let next = connection.firstUnsent(stage); next?.status === 'waiting'; next = connection.firstUnsent(stage)) {
      next.status = 'sending';
      if (stage === REQUEST) connection.attempt = 0;
      const hasLeft =
        stage === REQUEST
          ? this.segments.send(stage, id, from, to, next.message, 0)
          : this.segments.send(stage, id, to, from, next.message, 0);
      if (hasLeft) next.status = 'sent';
    }
  }

  /** The last byte of a transfer or of a retransmitted message has left. */
  onSent(id: number, stage: number, message: unknown): void {
    const connection = this.table.get(id);
    if (connection === null) return;
    connection.changeStatus(stage, message, 'sending', 'sent');
    this.flush(connection, stage);
  }

  /** A packet that has left will not arrive. */
  onLost({ kind, extra: id, payload }: ScheduledEvent): void {
    const connection = kind === DATAGRAM ? undefined : (this.table.get(id) ?? this.draining.get(id));
    connection?.changeStatus(kind, payload, 'sent', 'sending');
    if (connection?.client === 'closed') this.drain(connection);
  }

  /** Keeps a closed connection until its last packet has arrived, and then drops the other messages. */
  private drain(connection: Connection): void {
    const { id, from, to, messages } = connection;
    if (messages.some(({ status }) => status === 'sent')) {
      this.draining.set(id, connection);
      return;
    }
    this.draining.delete(id);
    for (const { stage, message } of connection.buffered())
      this.engine.transport.drop('abandoned', stage === REQUEST ? from : to, stage === REQUEST ? to : from, message);
    connection.messages = [];
  }

  /** Whether the socket that sent a segment still exists. A refusal or a reset needs only its host. */
  canRetransmit(connection: Connection | null, stage: number, sender: ProcessRecord): boolean {
    if (stage === FAILURE) return sender.hostRecord.up;
    return connection !== null && (stage === ACCEPT || stage === REPLY) ? connection.canServerSend : sender.live;
  }

  // --- Arrivals ---

  onConnect({ extra: id, target: to, peer: from, bornUs }: ScheduledEvent): void {
    const connection = this.table.get(id);
    if (connection === null) return;
    if (this.engine.transport.isLive(to)) {
      this.table.accept(connection);
      this.segments.send(ACCEPT, id, to, from, null, 0);
    } else if (this.isHostUp(to)) {
      this.engine.counters.refused++;
      this.segments.send(FAILURE, id, to, from, 'refused', 0);
    } else this.onUnanswered(connection, bornUs);
  }

  onAccept({ extra: id }: ScheduledEvent): void {
    const connection = this.table.get(id);
    if (connection === null) return;
    connection.client = 'established';
    this.flush(connection, REQUEST);
  }

  onMessage(event: ScheduledEvent): void {
    const { kind: stage, extra: id, target: to, peer: from, payload } = event;
    const { engine } = this;
    // Without latency, a transfer arrives before the event that ends its transmission.
    engine.transfers.collectFinished();
    const connection = (this.table.get(id) ?? this.draining.get(id)) as Connection;
    const wasClosed = connection.client === 'closed';
    const isSocket = connection instanceof SocketConnection;
    if (isSocket && !wasClosed && engine.sockets.intercept(connection, event)) return;
    connection.changeStatus(stage, payload, 'sent', 'arrived');
    for (let message = connection.takeArrived(stage); message !== null; message = connection.takeArrived(stage)) {
      if (stage === REPLY && connection.client === 'closed') engine.transport.drop('late', from, to, message);
      else if (stage === REPLY || isSocket || this.hasServer(connection)) connection.onMessage(engine, stage, message);
      else {
        engine.transport.drop('dead', from, to, message);
        this.onStray(event);
      }
    }
    if (wasClosed) this.drain(connection);
  }

  /** A segment reaches a host on which its connection no longer exists. */
  onStray({ extra: id, target: to, peer: from, bornUs }: ScheduledEvent): void {
    const connection = this.table.get(id);
    if (this.isHostUp(to)) this.segments.send(FAILURE, id, to, from, 'reset', 0);
    else if (connection !== null) this.onUnanswered(connection, bornUs);
  }

  onFailure({ extra: id, payload }: ScheduledEvent): void {
    const connection = this.table.get(id);
    if (connection !== null) this.fail(connection, payload as FailureReason);
  }

  /** Whether the incarnation that accepted the connection is still running. */
  hasServer({ to, acceptedBy }: Connection): boolean {
    return this.engine.transport.isLive(to) && acceptedBy === this.engine.table.incarnations[to];
  }

  // --- Crashes ---

  /**
   * The client gets no answer to a segment, so it retransmits. After a reboot, the host accepts a
   * CONNECT, and answers any other segment with a reset.
   */
  onUnanswered(connection: Connection, sentUs: number, attempt = connection.attempt): void {
    const stage = connection.client === 'connecting' ? CONNECT : STRAY;
    this.segments.retryWhenHostIsUp(connection, stage, attempt, sentUs);
  }

  /** Ends the transfers and connections of a process that has crashed or exited. */
  onProcessEnd(process: ProcessRecord): void {
    const { address, status, hostRecord } = process;
    const { transfers, transport, sockets } = this.engine;
    const hasCrashed = status === 'down' || !hostRecord.up;
    transfers.abortProcess(address, hasCrashed);
    if (hasCrashed) transport.sendQueues.onCrash(process);
    for (const own of this.table.openedBy(address)) {
      if (own instanceof SocketConnection) sockets.onProcessEnd(own, process);
      else this.close(own);
    }
    for (const connection of this.table.acceptedBy(address)) {
      if (connection instanceof SocketConnection) {
        sockets.onProcessEnd(connection, process);
        continue;
      }
      if (!connection.canServerSend || (connection.server === 'finished' && !hasCrashed)) continue;
      const resets = transport.overTcp && hostRecord.up && this.isIncomplete(connection);
      connection.server = hostRecord.up ? 'dead' : 'vanished';
      if (resets) this.segments.send(FAILURE, connection.id, address, connection.from, 'reset', 0);
    }
  }

  /** The host may still have been sending for a process that had exited. */
  onHostCrash(exited: ProcessRecord): void {
    this.onProcessEnd(exited);
  }

  /** Whether the server has more to send. */
  protected isIncomplete(connection: Connection): boolean {
    return connection.server === 'open' || connection.firstUnsent(REPLY) !== null;
  }

  isHostUp(address: Address): boolean {
    return this.engine.processes[address].hostRecord.up;
  }

  /** How many messages wait in connections. Slow: not for each event. */
  countBuffered(): number {
    return sumOf([...this.table.all(), ...this.draining.values()], (each) => each.buffered().length);
  }

  snapshot() {
    const draining = [...this.draining.values()].map((each) => each.copy());
    return { table: this.table.snapshot(), segments: this.segments.snapshot(), draining };
  }

  restore({ table, segments, draining }: SnapshotOf<Connections<P>>): void {
    this.table.restore(table);
    this.segments.restore(segments);
    this.draining = new Map(draining.map((each) => [each.id, each.copy()]));
  }
}
