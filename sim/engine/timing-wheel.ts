import type { EventHeap } from './event-heap.ts';
import type { ScheduledEvent } from './scheduled-event.ts';

const TICK_US = 2048;
/** A power of two. The wheel spans about eight seconds. */
const BUCKETS = 4096;
/** A sort key has 32 bits: the time within the tick, and then the index in the bucket. */
const MAX_BUCKET = 0x1_0000_0000 / TICK_US;

/**
 * A timing wheel (Varghese and Lauck 1987). An event waits in the bucket of its tick, and a bucket
 * is sorted when its tick is due. So the order is exact, and only events in the processor's cache
 * are compared. An event that does not fit goes to the queue's heap.
 */
export class TimingWheel {
  private tick = 0;
  /** The events of `tick`, latest first. A removed one leaves a null, but never at the end. */
  private readonly due: (ScheduledEvent | null)[] = [];
  /** The events of later ticks, unordered, by tick modulo `BUCKETS`. */
  private readonly buckets = new Array<ScheduledEvent[] | null>(BUCKETS).fill(null);
  /** How many events the buckets and `due` have. */
  size = 0;
  /** Scratch space for `sort`. */
  private keys = new Uint32Array(0);
  private readonly heap: EventHeap;

  constructor(heap: EventHeap) {
    this.heap = heap;
  }

  /** The first event of the current tick. */
  private get first(): ScheduledEvent | null {
    return this.due.length === 0 ? null : this.due[this.due.length - 1];
  }

  add(event: ScheduledEvent): void {
    // An empty wheel does not turn, so it catches up here.
    if (this.size === 0) this.tick = Math.max(this.tick, toTick(event.bornUs));
    const tick = toTick(event.timeUs);
    const slot = tick & (BUCKETS - 1);
    if (tick <= this.tick || tick > this.tick + BUCKETS || this.buckets[slot]?.length === MAX_BUCKET) {
      this.heap.push(event);
      return;
    }
    this.buckets[slot] ??= [];
    event.container = this;
    event.containerIndex = this.buckets[slot].push(event) - 1;
    this.size++;
  }

  remove(event: ScheduledEvent): void {
    const { due } = this;
    this.size--;
    const tick = toTick(event.timeUs);
    if (tick <= this.tick) {
      due[event.containerIndex] = null;
      while (due.length > 0 && due[due.length - 1] === null) due.pop();
      return;
    }
    const bucket = this.buckets[tick & (BUCKETS - 1)] as ScheduledEvent[];
    const last = bucket[bucket.length - 1];
    bucket[event.containerIndex] = last;
    last.containerIndex = event.containerIndex;
    bucket.pop();
  }

  /** The first event of a wheel that is not empty, or `other` if that is earlier. */
  firstOr(other: ScheduledEvent | null): ScheduledEvent | null {
    if (this.due.length === 0) this.turn(other === null ? Infinity : other.timeUs);
    const { first } = this;
    return first === null || other?.isBefore(first) ? other : first;
  }

  /** Turns to the next tick that has events, but not beyond the tick of `limitUs`. */
  private turn(limitUs: number): void {
    while (this.due.length === 0 && this.tick < toTick(limitUs)) {
      const slot = ++this.tick & (BUCKETS - 1);
      const bucket = this.buckets[slot];
      if (bucket === null) continue;
      this.buckets[slot] = null;
      this.sort(bucket);
    }
  }

  /** Fills `due`. Sorting numbers is several times faster than sorting with a comparator. */
  private sort(bucket: readonly ScheduledEvent[]): void {
    if (this.keys.length < bucket.length) this.keys = new Uint32Array(2 * bucket.length);
    const { keys, due } = this;
    for (let i = 0; i < bucket.length; i++) keys[i] = (bucket[i].timeUs & (TICK_US - 1)) * MAX_BUCKET + i;
    sortFirst(keys, bucket.length);
    for (let i = bucket.length - 1; i >= 0; i--) {
      const event = bucket[keys[i] & (MAX_BUCKET - 1)];
      // After a removal or a restore, events of one time may be in a bucket in another order.
      if (this.first?.isBefore(event)) {
        this.size--;
        this.heap.push(event);
      } else event.containerIndex = due.push(event) - 1;
    }
  }

  /** Visits the events up to the tick of `untilUs`. */
  forEach(visit: (event: ScheduledEvent) => void, untilUs: number): void {
    for (const event of this.due) if (event !== null) visit(event);
    const last = Math.min(this.tick + BUCKETS, toTick(untilUs));
    for (let tick = this.tick + 1; tick <= last; tick++) this.buckets[tick & (BUCKETS - 1)]?.forEach(visit);
  }
}

/** For a few keys, an insertion sort is faster than a call of the built-in sort. */
function sortFirst(keys: Uint32Array, count: number): void {
  if (count > 32) {
    keys.subarray(0, count).sort();
    return;
  }
  for (let i = 1; i < count; i++) {
    const key = keys[i];
    let at = i;
    for (; at > 0 && keys[at - 1] > key; at--) keys[at] = keys[at - 1];
    keys[at] = key;
  }
}

function toTick(timeUs: number): number {
  return Math.floor(timeUs / TICK_US);
}
