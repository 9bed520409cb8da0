import { ScheduledEvent } from '../../event-queue.ts';

/** A packet that has passed the access link of its receiver. */
export class ReceivedPacket extends ScheduledEvent {
  constructor(
    { sequence, kind, target, peer, extra, payload, cause, bornUs, operation }: ScheduledEvent,
    timeUs: number,
  ) {
    super(timeUs, sequence, kind, target, peer, extra, payload, cause, bornUs);
    this.operation = operation;
  }
}
