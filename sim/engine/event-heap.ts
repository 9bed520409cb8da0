import type { ScheduledEvent } from './scheduled-event.ts';

/** A binary heap. Each event knows its index, so any event can be removed. */
export class EventHeap {
  readonly events: ScheduledEvent[] = [];

  get first(): ScheduledEvent | null {
    return this.events.length === 0 ? null : this.events[0];
  }

  push(event: ScheduledEvent): void {
    event.container = this;
    this.events.push(event);
    this.rise(event, this.events.length - 1);
  }

  remove(event: ScheduledEvent): void {
    const { events } = this;
    const last = events.pop() as ScheduledEvent;
    if (last === event) return;
    // The last event moves to the free index, and then up or down.
    if (last.isBefore(event)) this.rise(last, event.containerIndex);
    else this.sink(last, event.containerIndex);
  }

  /** Visits the events up to a time, in the subtree of `index`. */
  forEach(visit: (event: ScheduledEvent) => void, untilUs: number, index = 0): void {
    if (index >= this.events.length || this.events[index].timeUs > untilUs) return;
    visit(this.events[index]);
    this.forEach(visit, untilUs, 2 * index + 1);
    this.forEach(visit, untilUs, 2 * index + 2);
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
    event.containerIndex = index;
  }
}
