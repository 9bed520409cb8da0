/**
 * RPCs. Over TCP, each has a connection of its own: CONNECT, ACCEPT, REQUEST and REPLY follow each
 * other, and each acknowledges the one before. Over UDP, REQUEST and REPLY are one packet each, and
 * are never sent again.
 *
 * | failure | cause |
 * | --- | --- |
 * | `refused` | the host is up, but the process is not live (TCP) |
 * | `reset` | the process ends after it accepted the connection, and its host is up, or up again (TCP) |
 * | `unreachable` | no such process, or a partition with `answers` blocks the connection or request |
 * | `timeout` | all else: host down, packets lost, silent partition, receiver paused or slow |
 *
 * If a partition blocks the acceptance or the reply, the requester learns nothing. So `unreachable`
 * always means that the request was not executed.
 */
import { assert } from '../../base/assert.ts';
import type { FailureReason } from '../../contract/input.ts';
import type { Address, Kinded, ProtocolTypes, RequestId } from '../../contract/protocol-types.ts';
import type { ControlSegment, DataSegment, Retransmit, Segment, Timeout } from '../event-kind.ts';
import { ACCEPT, CONNECT, FAILURE, REPLY, REQUEST, STRAY, TIMEOUT } from '../event-kind.ts';
import { EnginePart, type SnapshotOf } from '../part.ts';
import type { ProcessRecord } from '../processes/process-record.ts';
import type { PacketEvent, TaskEvent } from '../scheduled-event.ts';
import { PendingRequest } from './request.ts';
import { backoffUs } from './tcp.ts';

/** A client's segment that a dead host has not acknowledged. */
export interface Unacknowledged {
  readonly segment: ControlSegment;
  readonly attempt: number;
  readonly sentUs: number;
  /** The client's operation that led to the segment. */
  readonly operation: number;
}

export class Requests<P extends ProtocolTypes> extends EnginePart<P> {
  /** The closed connections whose request is still on its way. They never change. */
  private draining = new Map<RequestId, PendingRequest>();
  private unacknowledged = new Map<RequestId, Unacknowledged>();

  find(id: RequestId): PendingRequest | null {
    const connection = this.engine.connections.table.get(id);
    return connection instanceof PendingRequest ? connection : null;
  }

  // --- The client ---

  send(from: Address, to: Address, message: Kinded, tag: unknown, timeoutUs: number, isIdle: boolean): void {
    const { engine } = this;
    const { table, segments } = engine.connections;
    engine.counters.countSent(from, message);
    const connectionId = table.reserveId();
    const request = new PendingRequest(connectionId, from, to, message, tag);
    table.add(request);
    request.timeout = engine.schedule(timeoutUs, { kind: TIMEOUT, connectionId, client: from, server: to });
    if (isIdle) request.idleUs = timeoutUs;
    if (engine.transport.isKnownAbsent(from, to)) {
      request.status = 'sending';
      engine.transport.drop('unknown', from, to, message);
      segments.failLocally(0, { from, to, connectionId }, 'unreachable');
    } else if (engine.transport.overTcp) segments.send({ kind: CONNECT, from, to, connectionId });
    else this.sendMessage(request);
  }

  onAccept({ to }: ControlSegment, request: PendingRequest): void {
    assert(to === request.from, 'ACCEPT goes to the client');
    if (request.status === 'waiting') this.sendMessage(request);
  }

  private sendMessage(request: PendingRequest): void {
    const { id: connectionId, from, to, message } = request;
    request.status = 'sending';
    request.attempt = 0;
    if (this.engine.connections.segments.send({ kind: REQUEST, from, to, connectionId, message }))
      request.status = 'sent';
  }

  onReply(reply: DataSegment, request: PendingRequest | null): void {
    const { machines, transport } = this.engine;
    if (request !== null) this.close(request);
    if (request === null || request.isOrphan) transport.dropPacket('late', reply);
    else machines.arrive(request.from, { kind: 'reply', from: request.to, message: reply.message, tag: request.tag });
  }

  onTimeout(event: TaskEvent<Timeout>): void {
    const request = this.find(event.task.connectionId);
    assert(request !== null, 'only a pending request has a timeout');
    const isUnsent = request.status === 'waiting' || request.status === 'sending';
    // The client's timeout may be too short for the handshake or the link. Its host waits longer.
    if (request.isOrphan && isUnsent && this.engine.nowUs - event.bornUs < request.idleUs) {
      request.timeout = this.engine.schedule(request.idleUs, event.task);
      return;
    }
    if (!request.isOrphan && this.engine.transport.exists(request.to))
      this.engine.observers.onTimeout(request, event.bornUs);
    request.timeout = null;
    this.fail(request, 'timeout');
  }

  fail(request: PendingRequest, reason: FailureReason): void {
    const { from, to, tag } = request;
    this.close(request);
    if (!request.isOrphan) this.engine.machines.arrive(from, { kind: 'failure', to, reason, tag });
  }

  /** Unsent bytes are discarded. What has left still arrives. */
  close(request: PendingRequest): void {
    const { queue, connections, transfers, transport } = this.engine;
    const { id, from, to, message } = request;
    if (request.hasTransfers) transfers.abortConnection(id, from);
    if (request.timeout !== null) queue.remove(request.timeout);
    connections.remove(request);
    if (this.unacknowledged.size > 0) this.unacknowledged.delete(id);
    if (request.status === 'waiting') transport.drop('abandoned', from, to, message);
    else if (request.status === 'sent') this.draining.set(id, request);
  }

  // --- The server ---

  onConnect({ from, to, connectionId, bornUs }: PacketEvent<ControlSegment>, request: PendingRequest): void {
    const { connections, counters, transport } = this.engine;
    assert(from === request.from, 'CONNECT comes from the client');
    if (transport.isLive(to)) {
      this.accept(request);
      connections.segments.send({ kind: ACCEPT, from: to, to: from, connectionId });
    } else if (transport.isHostUp(to)) {
      counters.refused++;
      connections.segments.send({ kind: FAILURE, from: to, to: from, connectionId, reason: 'refused' });
    } else this.onUnacknowledged(request, bornUs);
  }

  private accept(request: PendingRequest): void {
    this.engine.connections.table.accept(request);
    request.server = 'open';
  }

  onRequest(event: PacketEvent<DataSegment>, request: PendingRequest | null): void {
    const { from, to, connectionId: id, message } = event;
    const { machines, transport } = this.engine;
    const { overTcp } = transport;
    const { acceptedBy = 0, transferUs = 0 } = request ?? this.draining.get(id) ?? {};
    if (request === null) this.draining.delete(id);
    else request.status = 'arrived';
    if (overTcp ? this.isRunning(to, acceptedBy) : transport.isLive(to)) {
      if (!overTcp && request !== null) this.accept(request);
      const input = { kind: 'request', from, id, message } as const;
      machines.arrive(to, transferUs > 0 ? { ...input, transferUs } : input);
      return;
    }
    transport.dropPacket('dead', event);
    if (overTcp) this.onStray(event, request);
  }

  isRunning(server: Address, incarnation: number): boolean {
    return this.engine.transport.isLive(server) && incarnation === this.engine.table.incarnations[server];
  }

  reply(from: Address, connectionId: RequestId, message: Kinded): void {
    const { counters, logFollower, connections, transport } = this.engine;
    counters.countSent(from, message);
    const request = this.find(connectionId);
    if (logFollower !== null) logFollower.reply(from, connectionId, message);
    else if (request === null || request.to !== from || request.server !== 'open')
      transport.recordDrop({ reason: 'late', from, to: request?.from ?? -1, message, requestId: connectionId });
    else {
      request.server = 'finished';
      request.reply = message;
      request.isReplySent = connections.segments.send({ kind: REPLY, from, to: request.from, connectionId, message });
    }
  }

  // --- Losses and crashes ---

  /** The request of a closed connection is no longer on its way. */
  forget(id: RequestId): void {
    this.draining.delete(id);
  }

  /** A segment reaches a host on which its connection no longer exists. */
  onStray({ from, to, connectionId, bornUs }: PacketEvent<Segment>, request: PendingRequest | null): void {
    const { connections, transport } = this.engine;
    if (transport.isHostUp(to))
      connections.segments.send({ kind: FAILURE, from: to, to: from, connectionId, reason: 'reset' });
    else if (request !== null) this.onUnacknowledged(request, bornUs);
  }

  /** @param lostUs when the retransmission was scheduled. */
  onRetransmit({ segment, attempt }: Retransmit, request: PendingRequest | null, lostUs: number): void {
    const { segments } = this.engine.connections;
    if (!this.hasSender(segment, request)) {
      segments.drop('dead', segment, true);
      if (request?.server === 'vanished' || segment.kind === FAILURE) this.onHandshakeLost(segment, lostUs);
    } else if (request === null) segments.drop('late', segment);
    else {
      if (segment.from === request.from) request.attempt = attempt;
      segments.sendAgain(segment, attempt);
    }
  }

  /** Whether the socket that sent a segment still exists. A refusal or a reset needs only its host. */
  private hasSender({ kind, from }: Segment, request: PendingRequest | null): boolean {
    const { transport } = this.engine;
    if (kind === FAILURE) return transport.isHostUp(from);
    if (request !== null && (kind === ACCEPT || kind === REPLY)) return request.canServerSend;
    return transport.isLive(from) && !request?.isOrphan;
  }

  /** A host has crashed before it sent this segment. If that was the response to a CONNECT, the client repeats it. */
  onHandshakeLost(segment: Segment, sentUs: number): void {
    const request = this.find(segment.connectionId);
    const isResponse = segment.kind === ACCEPT || (segment.kind === FAILURE && segment.reason === 'refused');
    if (isResponse && request?.status === 'waiting') this.onUnacknowledged(request, sentUs);
  }

  /** The server's host is down. Retransmissions change nothing until it is up, so they cost no events till then. */
  onUnacknowledged(request: PendingRequest, sentUs: number, attempt = request.attempt): void {
    const { id: connectionId, from, to, status } = request;
    const segment = { kind: status === 'waiting' ? CONNECT : STRAY, from, to, connectionId };
    const pending = { segment, attempt, sentUs, operation: this.engine.operation };
    this.unacknowledged.set(connectionId, pending);
    this.retryIfHostIsUp(pending);
  }

  onHostRestart(): void {
    for (const pending of this.unacknowledged.values()) this.retryIfHostIsUp(pending);
  }

  private retryIfHostIsUp({ segment, attempt, sentUs, operation }: Unacknowledged): void {
    const { connections, transport, nowUs } = this.engine;
    if (!transport.isHostUp(segment.to)) return;
    this.unacknowledged.delete(segment.connectionId);
    const rtoUs = transport.rtoUs(segment.from, segment.to);
    for (; sentUs + backoffUs(rtoUs, attempt) < nowUs; attempt++) sentUs += backoffUs(rtoUs, attempt);
    const retransmission = connections.segments.retry('dead', segment, attempt, sentUs);
    if (retransmission !== null) retransmission.operation = operation;
  }

  /** The host of a finished server goes on sending after the process has exited. */
  onServerEnd(request: PendingRequest, { address, status, hostRecord }: ProcessRecord): void {
    const { connections, transport } = this.engine;
    const goesOn = hostRecord.up && (status !== 'down' || request.isReplyHandedOver);
    if (!request.canServerSend || (request.server === 'finished' && goesOn)) return;
    request.server = hostRecord.up ? 'dead' : 'vanished';
    const reset = {
      kind: FAILURE,
      from: address,
      to: request.from,
      connectionId: request.id,
      reason: 'reset',
    } as const;
    if (transport.overTcp && hostRecord.up && !request.isReplySent) connections.segments.send(reset);
  }

  snapshot() {
    return { draining: [...this.draining], unacknowledged: [...this.unacknowledged] };
  }

  restore({ draining, unacknowledged }: SnapshotOf<Requests<P>>): void {
    this.draining = new Map(draining);
    this.unacknowledged = new Map(unacknowledged);
  }
}
