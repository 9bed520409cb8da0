/**
 * TCP for the connections that last: those of state machines (`channels.ts`), and the sockets of
 * hosted code (`sockets.ts`). A sender goes on after a loss, and only the receiver waits for the gap.
 *
 * Each end has its own state, and gives up by its own clock. Acknowledgements and keep-alive probes
 * are no events, because nearly all of them change nothing. Their absence is what counts: it starts
 * a timer that is no shorter than a round trip, so an end learns nothing sooner than a packet could
 * tell it, and cannot tell a partition from a dead host.
 */
import { bytesOf } from '../../contract/messages.ts';
import type { Kinded, ProtocolTypes } from '../../contract/protocol-types.ts';
import { FAILURE, type FailureSegment, REPEAT, REPLY, REQUEST, type Retransmit, type Segment } from '../event-kind.ts';
import { EnginePart } from '../part.ts';
import type { ProcessRecord } from '../processes/process-record.ts';
import { isMessage, type PacketEvent } from '../scheduled-event.ts';
import { type End, type EndStatus, isReset, LastingConnection } from './lasting-connection.ts';
import { backoffUs, totalBackoffUs } from './tcp.ts';

const messageOf = (segment: Segment) => (isMessage(segment) || segment.kind === REPEAT ? segment.message : null);

function routeOf(connection: LastingConnection, sender: End) {
  return { from: sender.address, to: connection.peerOf(sender).address, connectionId: connection.id };
}

export class TcpStreams<P extends ProtocolTypes> extends EnginePart<P> {
  find(id: number): LastingConnection | null {
    const connection = this.engine.connections.table.get(id);
    return connection instanceof LastingConnection ? connection : null;
  }

  // --- Sending and receiving ---

  write(connection: LastingConnection, end: End, message: Kinded): void {
    const { connections, counters, operation } = this.engine;
    const { from, to, connectionId } = routeOf(connection, end);
    counters.countSent(from, message);
    const hasLeft = connections.segments.send({
      kind: end.isClient ? REQUEST : REPLY,
      from,
      to,
      connectionId,
      message,
    });
    end.backlog.append(message, operation, hasLeft ? 'sent' : 'unsent');
  }

  onSegment(segment: PacketEvent<Segment>, connection: LastingConnection): void {
    const { engine } = this;
    const { transport } = engine;
    const { from, to, connectionId, bornUs } = segment;
    const sender = connection.senderOf(segment);
    const receiver = connection.peerOf(sender);
    if (segment.kind === FAILURE && isReset(segment)) {
      if (receiver.silence?.sequence === segment.sequence) this.onSilence(connection, receiver);
      if (!receiver.isGone) connection.rulesIn(this.engine).fail(connection, receiver, segment.reason);
      return;
    }
    const isAcknowledged = !transport.isBlocked(to, from, true);
    if (!transport.isHostUp(to) || !this.isTaken(segment, connection, isAcknowledged)) {
      transport.retry('lost', segment, 0);
      return;
    }
    const message = messageOf(segment);
    if (isAcknowledged) this.onAcknowledged(connection, sender, message);
    else if (message === null) transport.retry('cut', segment, 0);
    else {
      const repeat = { kind: REPEAT, from, to, connectionId, message };
      engine.connections.segments.retry('cut', repeat, 0, transport.estimateSentUs(segment));
    }
    receiver.isEstablished = true;
    receiver.hasFin ||= segment.kind === FAILURE;
    if (isMessage(segment)) sender.backlog.changeStatus(segment.message, 'sent', 'arrived');
    const mayDeliver = connection.rulesIn(engine).onArrival?.(connection, receiver, bornUs) ?? true;
    if (receiver.isGone && message !== null) this.reset(connection, receiver);
    if (mayDeliver) this.deliver(connection, sender);
    if (sender.status !== 'open' || receiver.status !== 'open') this.update(connection);
  }

  /** A handshake needs both directions. And without acknowledgements, a sender's window closes at its first timeout. */
  private isTaken(segment: PacketEvent<Segment>, connection: LastingConnection, isAcknowledged: boolean): boolean {
    const { transport } = this.engine;
    const { from, to, bornUs } = segment;
    const sender = connection.senderOf(segment);
    if (connection.peerOf(sender).status === 'listening') return isAcknowledged && !transport.isBlocked(from, to, true);
    return isAcknowledged || bornUs <= (sender.stall?.sinceUs ?? Infinity) + transport.rtoUs(from, to);
  }

  /** Delivers the messages before the first gap, and then the FIN. */
  deliver(connection: LastingConnection, sender: End): void {
    const { engine } = this;
    const { operation } = engine;
    const { backlog } = sender;
    for (let next = backlog.takeArrived(); next !== null; next = backlog.takeArrived()) {
      engine.operation = next.operation;
      connection.rulesIn(this.engine).deliver(connection, sender, next.message);
    }
    engine.operation = operation;
    const receiver = connection.peerOf(sender);
    if (receiver.hasFin && receiver.status === 'open' && backlog.first === undefined)
      connection.rulesIn(this.engine).fail(connection, receiver, sender.isHandedOver ? 'reset' : 'closed');
  }

  // --- The retransmission timer ---

  /**
   * A segment was sent in vain. All such segments of an end share one timer (RFC 6298), since the
   * receiver waits for the first of them anyway.
   * @returns when it is sent again.
   */
  restartTimer(connection: LastingConnection, lost: Segment, sentUs: number): number {
    const sender = connection.senderOf(lost);
    const message = messageOf(lost);
    const rtoUs = this.engine.transport.rtoUs(lost.from, lost.to);
    const isNew = sender.stall === null;
    const stall = sender.stall ?? { message, sinceUs: sentUs, failures: 0, dueUs: sentUs };
    if (sender.isGone) return sentUs;
    if (stall.message !== message || sentUs < stall.dueUs) return Math.max(stall.dueUs, sentUs + rtoUs);
    const { giveUpUs, intervalUs = backoffUs(rtoUs, stall.failures) } = connection.persistence(message);
    const dueUs = Math.min(sentUs + Math.max(intervalUs, rtoUs), stall.sinceUs + giveUpUs);
    sender.stall = { ...stall, failures: stall.failures + 1, dueUs };
    if (isNew) this.announce(connection, sender, message);
    return dueUs;
  }

  onRetransmit({ segment, attempt }: Retransmit, connection: LastingConnection): void {
    const { connections, transport } = this.engine;
    const sender = connection.senderOf(segment);
    if (this.isOverdue(connection, sender)) connection.rulesIn(this.engine).fail(connection, sender, 'timeout');
    const canSend = isReset(segment) ? transport.isHostUp(segment.from) : !sender.isGone;
    if (canSend) connections.segments.sendAgain(segment, attempt);
    else connections.segments.drop('lost', segment);
    this.update(connection);
  }

  private isOverdue(connection: LastingConnection, { stall }: End): boolean {
    if (stall === null || this.engine.nowUs < stall.dueUs) return false;
    const { retries, giveUpUs } = connection.persistence(stall.message);
    return stall.failures > retries || stall.dueUs >= stall.sinceUs + giveUpUs;
  }

  private onAcknowledged(connection: LastingConnection, sender: End, message: Kinded | null): void {
    sender.isEstablished = true;
    if (sender.stall?.message !== message) return;
    sender.stall = null;
    if (connection.peerOf(sender).status === 'open') this.announce(connection, sender, message);
  }

  private announce(connection: LastingConnection, sender: End, message: Kinded | null): void {
    if (message === null) return;
    const { from, to } = routeOf(connection, sender);
    const bytes = bytesOf(this.engine.plan.system.messages, message);
    const isStalled = sender.stall !== null;
    this.engine.observers.onStall({ from, to, message, bytes, sentBytes: 0, isStalled, isLasting: true });
  }

  // --- Keep-alive ---

  /** Call it after each change of cuts or losses. */
  onNetworkChange(): void {
    if (!this.engine.channels.isUsed) return;
    for (const each of this.engine.connections.table.all()) if (each instanceof LastingConnection) this.probe(each);
  }

  /** An open end times out if its probes get no response for as long as it would retransmit a message. */
  private probe(connection: LastingConnection): void {
    if (!connection.hasKeepAlive) return;
    const { connections, queue, transport } = this.engine;
    const { from, to } = connection;
    const isCut = transport.isBlocked(from, to) || transport.isBlocked(to, from);
    for (const end of connection.ends) {
      const isSilent = end.status === 'open' && (isCut || connection.peerOf(end).isGone);
      if (isSilent && end.silence === null) {
        const timeoutUs = totalBackoffUs(transport.rtoUs(from, to), connection.persistence(null).retries);
        end.silence = connections.segments.failLocally(timeoutUs, routeOf(connection, end), 'timeout');
      } else if (!isSilent && end.silence !== null) {
        queue.remove(end.silence);
        end.silence = null;
      }
    }
  }

  /** The timeout counts as an effect of the fault that has dropped the probes. */
  private onSilence({ from, to }: LastingConnection, end: End): void {
    const { transport } = this.engine;
    end.silence = null;
    if (!transport.isBlocked(from, to, true)) transport.isBlocked(to, from, true);
  }

  // --- Ending ---

  onProcessEnd(connection: LastingConnection, { address, status, hostRecord }: ProcessRecord): void {
    for (const end of connection.ends) {
      if (end.address !== address) continue;
      // The next incarnation must not get what this one has sent to itself.
      if (connection.from === connection.to) this.setStatus(connection, end, 'absent');
      else if (end.status === 'listening') continue;
      else if (!hostRecord.up || end.status === 'broken') this.setStatus(connection, end, 'absent');
      else if (end.status !== 'open') continue;
      else if (end.isHandedOver) this.close(connection, end);
      else if (status === 'down') this.reset(connection, end);
      else connection.rulesIn(this.engine).close(connection, end);
    }
  }

  /** Sends a FIN, which takes effect after the last message. */
  close(connection: LastingConnection, end: End): void {
    this.setStatus(connection, end, 'closed');
    this.tellPeer(connection, end, 'closed');
  }

  reset(connection: LastingConnection, end: End): void {
    if (!end.isGone) this.setStatus(connection, end, 'absent');
    this.tellPeer(connection, end, !end.isClient && connection.acceptedBy === 0 ? 'refused' : 'reset');
  }

  private tellPeer(connection: LastingConnection, end: End, reason: FailureSegment['reason']): void {
    if (this.find(connection.id) === null) return;
    this.engine.connections.segments.send({ kind: FAILURE, ...routeOf(connection, end), reason });
  }

  setStatus(connection: LastingConnection, end: End, status: EndStatus): void {
    if (status === 'open') this.engine.connections.table.accept(connection);
    if (status === 'absent' || status === 'broken') {
      end.goneUs = Math.min(end.goneUs, this.engine.nowUs);
      end.stall = null;
    }
    end.status = status;
    connection.rulesIn(this.engine).onStatus?.(connection, end);
    this.update(connection);
  }

  /** Forgets what no process can notice any more. */
  update(connection: LastingConnection): void {
    const { connections, transport } = this.engine;
    const [client, server] = connection.ends;
    if (this.find(connection.id) === null) return;
    this.probe(connection);
    if (server.status === 'listening' && client.isGone && !client.backlog.has('sent'))
      this.setStatus(connection, server, 'absent');
    else if (client.isOver && server.isOver) {
      connections.remove(connection);
      for (const end of connection.ends) {
        const { from, to } = routeOf(connection, end);
        for (const { message, status } of end.backlog.list())
          if (status === 'arrived') transport.drop('abandoned', from, to, message);
        end.backlog.reset([]);
      }
    }
  }
}
