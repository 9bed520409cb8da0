/** A future event. Only the queue changes its links. */
export class ScheduledEvent {
  readonly timeUs: number;
  /** Events are numbered when they are scheduled. Events of the same time happen in this order. */
  readonly sequence: number;
  /** See `event-kind.ts`. */
  readonly kind: number;
  /** The process concerned, or an index of the environment. */
  readonly target: number;
  /** The sender or another process; −1 for none. */
  readonly peer: number;
  /** A request id, timer id or incarnation. */
  readonly extra: number;
  readonly payload: unknown;
  /** Sequence number of the event that scheduled it, −1 for none. */
  readonly cause: number;
  /** When it was scheduled. */
  readonly bornUs: number;
  /** The client's operation that led to it; negative for none. It may have ended since. */
  operation = -1;
  /** Whether the object is reused after the event; see `EventPool`. */
  isPooled = false;

  /** The part of the queue that has the event: a lane, the heap or the wheel. */
  container: { remove(event: ScheduledEvent): void } | null = null;
  /** Its index in a heap, or in a bucket of the wheel. */
  containerIndex = -1;
  /** Its neighbours in a lane. */
  previous: ScheduledEvent | null = null;
  next: ScheduledEvent | null = null;

  constructor(
    timeUs: number,
    sequence: number,
    kind: number,
    target: number,
    peer: number,
    extra: number,
    payload: unknown,
    cause: number,
    bornUs: number,
  ) {
    this.timeUs = timeUs;
    this.sequence = sequence;
    this.kind = kind;
    this.target = target;
    this.peer = peer;
    this.extra = extra;
    this.payload = payload;
    this.cause = cause;
    this.bornUs = bornUs;
  }

  isBefore(other: ScheduledEvent): boolean {
    return this.timeUs < other.timeUs || (this.timeUs === other.timeUs && this.sequence < other.sequence);
  }
}
