/** The future events that an operation has caused. */
import type { Address, Kinded, OperationId, ProtocolTypes } from '../contract/protocol-types.ts';
import type { Engine } from './engine.ts';
import { isMessage, TIMEOUT, TIMER } from './event-kind.ts';
import type { ScheduledEvent } from './event-queue.ts';

export interface PendingWork {
  /** A request is open until its reply arrives, or until its timeout. */
  readonly kind: 'request' | 'message' | 'timer';
  readonly from: Address;
  /** For a timer, the same as `from`. */
  readonly to: Address;
  /** The message or the timer. */
  readonly subject: Kinded;
  /** When it times out, arrives or fires. */
  readonly dueUs: number;
  /** A request that waits for its connection, and so is not in flight yet. */
  readonly isUnsent?: boolean;
}

/** In the order in which they began. */
export function listPendingWork<P extends ProtocolTypes>(
  { queue, transport }: Engine<P>,
  id: OperationId,
  only?: 'request',
): readonly PendingWork[] {
  const events: ScheduledEvent[] = [];
  const visit = (event: ScheduledEvent) => {
    if (event.operation === id && (only === undefined || event.kind === TIMEOUT)) events.push(event);
  };
  queue.forEach(visit, only && [TIMEOUT]);
  events.sort((a, b) => a.sequence - b.sequence);
  return events.flatMap((event): PendingWork[] => {
    const { kind, target, peer, extra, timeUs: dueUs } = event;
    const subject = event.payload as Kinded;
    if (isMessage(event)) return [{ kind: 'message', from: peer, to: target, subject, dueUs }];
    if (kind === TIMER) return [{ kind: 'timer', from: target, to: target, subject, dueUs }];
    const request = kind === TIMEOUT ? transport.requestsOf(target).find((each) => each.id === extra) : undefined;
    if (request === undefined) return [];
    const isUnsent = request.messages[0]?.status === 'waiting';
    return [{ kind: 'request', from: target, to: peer, subject: request.message, dueUs, isUnsent }];
  });
}
