/** What events of all kinds have. Only the queue changes the links. */
export interface ScheduledEvent {
  readonly timeUs: number;
  /** Events are numbered when they are scheduled. Events of the same time happen in this order. */
  readonly sequence: number;
  /** See `event-kind.ts`. */
  readonly kind: number;
  /** For the fingerprint and observers: the process concerned, or an index in the plan. */
  readonly target: number;
  /** For them too: the sender or another process; −1 for none. */
  readonly peer: number;
  /** Sequence number of the event that scheduled it, −1 for none. */
  readonly cause: number;
  /** When it was scheduled. */
  readonly bornUs: number;
  /** The client's operation that led to it; negative for none. It may have ended since. */
  operation: number;
  /** Whether the object is reused after the event; see `EventPool`. */
  isPooled: boolean;

  /** The part of the queue that has the event: a lane, the heap or the wheel. */
  container: { remove(event: ScheduledEvent): void } | null;
  /** Its index in a heap, or in a bucket of the wheel. */
  containerIndex: number;
  /** Its neighbours in a lane. */
  previous: ScheduledEvent | null;
  next: ScheduledEvent | null;

  isBefore(other: ScheduledEvent): boolean;
}
