import type { Mutable } from '../contract/context.ts';
import { ScheduledEvent } from './scheduled-event.ts';

/** The last argument of `Engine.schedule`. */
export const REUSABLE = true;

/** Bounds the memory that stays after a burst of events. */
const MAX_SPARE = 4096;

/**
 * Reuses the objects of events. In a large run an event outlives the young generation, and copying
 * and collecting it costs more than handling it.
 *
 * The pool is the one owner of an event with `isPooled`, and lends it until it is handled or
 * cancelled. No reference to the event may be used after that. `EventQueue.snapshot` takes the
 * pending events from the pool for good, so a checkpoint may keep them.
 */
export class EventPool {
  private readonly spare: ScheduledEvent[] = [];

  /** Like the constructor of `ScheduledEvent`. */
  take(
    timeUs: number,
    sequence: number,
    kind: number,
    target: number,
    peer: number,
    extra: number,
    payload: unknown,
    cause: number,
    bornUs: number,
  ): ScheduledEvent {
    const event: Mutable<ScheduledEvent> = this.spare.pop() ?? new ScheduledEvent(0, 0, 0, 0, 0, 0, null, 0, 0);
    event.timeUs = timeUs;
    event.sequence = sequence;
    event.kind = kind;
    event.target = target;
    event.peer = peer;
    event.extra = extra;
    event.payload = payload;
    event.cause = cause;
    event.bornUs = bornUs;
    event.isPooled = true;
    return event;
  }

  /** Takes back an event that has left the queue, if the pool owns it. */
  release(event: Mutable<ScheduledEvent>): void {
    if (!event.isPooled) return;
    event.isPooled = false;
    event.payload = null;
    if (this.spare.length < MAX_SPARE) this.spare.push(event);
  }
}
