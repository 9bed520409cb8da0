/** A future event. Only the queue and the timer lists change its links. */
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

  /** Its lane (null for the heap), and its neighbours there. */
  lane: Lane | null = null;
  previous: ScheduledEvent | null = null;
  next: ScheduledEvent | null = null;
  /** Its index in the heap. */
  heapIndex = -1;
  /** The next timer of the same process and kind. */
  nextTimer: ScheduledEvent | null = null;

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

/**
 * The future event list, in order of time and then of sequence numbers.
 *
 * A binary heap can hold any event. For frequent delays, such as constant link delays, periods and
 * timeouts, there are a few *lanes*: events with the same delay are already in order when they are
 * scheduled, so a lane is a simple list. The first event is the first of the heap or of a lane.
 */
export class EventQueue {
  private readonly heap = new Heap();
  private readonly lanes: Lane[] = [];
  /** The last few delays without a lane. A delay that repeats gets one. */
  private readonly recentUs: number[] = [];
  /** How many events are pending. */
  size = 0;

  add(event: ScheduledEvent): void {
    const delayUs = event.timeUs - event.bornUs;
    if (Number.isNaN(delayUs)) throw new RangeError('the time of an event is not a number');
    this.size++;
    for (const lane of this.lanes) {
      if (lane.delayUs !== delayUs) continue;
      // After a restore, events may arrive in another order.
      if (lane.last.isBefore(event)) lane.append(event);
      else this.heap.push(event);
      return;
    }
    if (this.lanes.length < LANES && this.recentUs.includes(delayUs)) this.lanes.push(new Lane(delayUs, event));
    else this.heap.push(event);
    this.recentUs[event.sequence % RECENT] = delayUs;
  }

  first(): ScheduledEvent | null {
    let first = this.heap.first;
    for (const lane of this.lanes) if (first === null || lane.first.isBefore(first)) first = lane.first;
    return first;
  }

  /** Removes a pending event: it happens now, or it is cancelled. */
  remove(event: ScheduledEvent): void {
    this.size--;
    const { lane } = event;
    if (lane === null) this.heap.remove(event);
    else if (lane.first === lane.last) this.lanes.splice(this.lanes.indexOf(lane), 1);
    else lane.remove(event);
  }

  /** All pending events in order. Costs n log n. */
  inOrder(): ScheduledEvent[] {
    return this.snapshot().sort((a, b) => (a.isBefore(b) ? -1 : 1));
  }

  /** Restores the events of a snapshot. */
  restore(events: readonly ScheduledEvent[]): void {
    this.heap.clear();
    this.lanes.length = 0;
    this.size = 0;
    for (const event of events) this.add(event);
  }

  /** All pending events, unordered. */
  snapshot(): ScheduledEvent[] {
    const events = this.heap.events.slice();
    for (const lane of this.lanes)
      for (let event: ScheduledEvent | null = lane.first; event !== null; event = event.next) events.push(event);
    return events;
  }
}

/** Few, because each event checks all lanes. */
const LANES = 12;
const RECENT = 8;

/** Events with the same delay, in order. A lane is never empty: the queue removes it first. */
class Lane {
  readonly delayUs: number;
  first: ScheduledEvent;
  last: ScheduledEvent;

  constructor(delayUs: number, event: ScheduledEvent) {
    this.delayUs = delayUs;
    this.first = event;
    this.last = event;
    event.lane = this;
    event.previous = null;
    event.next = null;
  }

  append(event: ScheduledEvent): void {
    event.lane = this;
    event.previous = this.last;
    event.next = null;
    this.last.next = event;
    this.last = event;
  }

  /** Removes an event that is not the only one. */
  remove(event: ScheduledEvent): void {
    const { previous, next } = event;
    if (previous === null) this.first = next as ScheduledEvent;
    else previous.next = next;
    if (next === null) this.last = previous as ScheduledEvent;
    else next.previous = previous;
    // Otherwise the removed event would keep later ones in memory.
    event.previous = null;
    event.next = null;
  }
}

/** A binary heap. Each event knows its index, so any event can be removed. */
class Heap {
  readonly events: ScheduledEvent[] = [];

  get first(): ScheduledEvent | null {
    return this.events.length === 0 ? null : this.events[0];
  }

  push(event: ScheduledEvent): void {
    event.lane = null;
    this.events.push(event);
    this.rise(event, this.events.length - 1);
  }

  remove(event: ScheduledEvent): void {
    const { events } = this;
    const last = events.pop() as ScheduledEvent;
    if (last === event) return;
    // The last event moves to the free index, and then up or down.
    if (last.isBefore(event)) this.rise(last, event.heapIndex);
    else this.sink(last, event.heapIndex);
  }

  clear(): void {
    this.events.length = 0;
  }

  private rise(event: ScheduledEvent, from: number): void {
    let index = from;
    while (index > 0) {
      const parent = this.events[(index - 1) >> 1];
      if (parent.isBefore(event)) break;
      this.put(parent, index);
      index = (index - 1) >> 1;
    }
    this.put(event, index);
  }

  private sink(event: ScheduledEvent, from: number): void {
    const { events } = this;
    let index = from;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= events.length) break;
      if (child + 1 < events.length && events[child + 1].isBefore(events[child])) child++;
      if (event.isBefore(events[child])) break;
      this.put(events[child], index);
      index = child;
    }
    this.put(event, index);
  }

  private put(event: ScheduledEvent, index: number): void {
    this.events[index] = event;
    event.heapIndex = index;
  }
}
