import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { DATAGRAM, TIMER } from '../../../sim/engine/event-kind.ts';
import { EventQueue } from '../../../sim/engine/event-queue.ts';
import type { ScheduledEvent } from '../../../sim/engine/scheduled-event.ts';
import { createEvent } from '../../../sim/engine/stored-event.ts';
import { TimingWheel } from '../../../sim/engine/timing-wheel.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { runs } from '../../support/long.ts';

/** The obvious event list: an array that is sorted whenever it is read. */
class SortedArray {
  events: ScheduledEvent[] = [];

  sorted(): ScheduledEvent[] {
    return this.events.toSorted((a, b) => a.timeUs - b.timeUs || a.sequence - b.sequence);
  }

  remove(event: ScheduledEvent): void {
    this.events = this.events.filter((each) => each !== event);
  }
}

/** The real queue and its dumb twin, driven side by side. */
class Pair {
  /** How many events have passed through the timing wheel. */
  fromWheel = 0;
  readonly queue = new EventQueue();
  readonly twin = new SortedArray();
  nowUs = 0;
  private scheduled = 0;
  private readonly saved: {
    readonly pending: readonly ScheduledEvent[];
    readonly events: readonly ScheduledEvent[];
    readonly nowUs: number;
    readonly scheduled: number;
  }[] = [];

  schedule(delayUs: number): void {
    const sequence = this.scheduled++;
    const event = eventAt(this.nowUs, delayUs, sequence);
    this.queue.add(event);
    this.twin.events.push(event);
  }

  next(): void {
    const first = this.twin.sorted()[0] ?? null;
    expect(this.queue.first()).toBe(first);
    if (first === null) return;
    this.nowUs = first.timeUs;
    if (first.container instanceof TimingWheel) this.fromWheel++;
    this.queue.remove(first);
    this.twin.remove(first);
  }

  cancel(which: number): void {
    const { events } = this.twin;
    if (events.length === 0) return;
    const event = events[which % events.length];
    this.queue.remove(event);
    this.twin.remove(event);
  }

  save(): void {
    const { queue, twin, nowUs, scheduled } = this;
    this.saved.push({ pending: queue.snapshot(), events: twin.events, nowUs, scheduled });
    // What the twin does to its list from now on is not to change the saved one.
    twin.events = twin.events.slice();
  }

  restore(which: number): void {
    if (this.saved.length === 0) return;
    const { pending, events, nowUs, scheduled } = this.saved[which % this.saved.length];
    this.queue.restore(pending);
    this.twin.events = events.slice();
    this.nowUs = nowUs;
    this.scheduled = scheduled;
  }

  compare(): void {
    expect(this.queue.size).toBe(this.twin.events.length);
    expect(this.queue.inOrder().map(({ sequence }) => sequence)).toEqual(
      this.twin.sorted().map(({ sequence }) => sequence),
    );
  }
}

function eventAt(nowUs: number, delayUs: number, sequence: number, kind = DATAGRAM): ScheduledEvent {
  return Object.assign(createEvent({ timeUs: nowUs + delayUs, sequence, cause: -1, bornUs: nowUs, operation: -1 }), {
    kind,
  });
}

type Command =
  | { readonly kind: 'schedule'; readonly delayUs: number; readonly count: number }
  | { readonly kind: 'flood'; readonly count: number; readonly spreadUs: number }
  | { readonly kind: 'next'; readonly count: number }
  | { readonly kind: 'cancel'; readonly which: number; readonly count: number }
  | { readonly kind: 'save' }
  | { readonly kind: 'restore'; readonly which: number };

function carryOut(pair: Pair, command: Command): void {
  switch (command.kind) {
    case 'schedule':
      for (let i = 0; i < command.count; i++) pair.schedule(command.delayUs);
      return;
    case 'flood': {
      const random = new Stream(command.count * 7919 + command.spreadUs);
      for (let i = 0; i < command.count; i++) pair.schedule(random.int(command.spreadUs + 1));
      return;
    }
    case 'next':
      for (let i = 0; i < command.count; i++) pair.next();
      return;
    case 'cancel':
      for (let i = 0; i < command.count; i++) pair.cancel(command.which + i * 31);
      return;
    case 'save':
      pair.save();
      return;
    case 'restore':
      pair.restore(command.which);
  }
}

/** Delays that recur, so that lanes fill, and equal times, so that ties are broken. */
const delayUs = fc.oneof(fc.constantFrom(0, 1, 5, 5, 5, 100, 50_000), fc.nat(200), fc.nat(10_000_000));
const upTo = (max: number) => fc.integer({ min: 1, max });
const command: fc.Arbitrary<Command> = fc.oneof(
  { weight: 8, arbitrary: fc.record({ kind: fc.constant('schedule' as const), delayUs, count: upTo(4) }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('next' as const), count: upTo(6) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('cancel' as const), which: fc.nat(1000), count: upTo(4) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('save' as const) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('restore' as const), which: fc.nat(10) }) },
);
const largeCommand: fc.Arbitrary<Command> = fc.oneof(
  command,
  fc.record({
    kind: fc.constant('flood' as const),
    count: fc.integer({ min: 100, max: 900 }),
    spreadUs: fc.constantFrom(0, 3, 2_000, 5_000_000, 40_000_000_000),
  }),
  fc.record({ kind: fc.constant('next' as const), count: upTo(500) }),
  fc.record({ kind: fc.constant('cancel' as const), which: fc.nat(1000), count: upTo(300) }),
);

describe('the event queue and a sorted array', () => {
  test.each([
    ['after every command', fc.array(command, { maxLength: 60, size: 'max' }), 300],
    ['with thousands of events', fc.array(largeCommand, { minLength: 5, maxLength: 14, size: 'max' }), 15],
  ])('agree %s', async (_, anyCommands, cases) => {
    await fc.assert(
      fc.property(anyCommands, (commands) => {
        const pair = new Pair();
        for (const each of commands) {
          carryOut(pair, each);
          pair.compare();
        }
      }),
      { numRuns: runs(cases) },
    );
  });

  test('agree in a timing wheel: with ties, at the edges of ticks and of its span, and from checkpoints', async () => {
    const startUs = fc.constantFrom(0, 2 ** 31 - 4096, 2 ** 32 - 4096, 2 ** 45);
    let fromWheel = 0;
    await fc.assert(
      fc.property(fc.nat(), startUs, (seed, nowUs) => {
        const pair = Object.assign(new Pair(), { nowUs });
        const random = new Stream(seed);
        // Distant events keep the queue large.
        for (let i = 0; i < 300; i++) pair.schedule(1e12 + i);
        for (let step = 0; step < 400; step++) {
          const near = pair.twin.events.length - 300;
          const draw = random.int(100);
          const edgeUs = random.pick([0, 0, 2 ** 22, 2 ** 23]) + 1024 * (1 + random.int(5)) - (pair.nowUs % 1024);
          if (draw < 50 || near === 0) pair.schedule(edgeUs - random.int(2));
          else if (draw < 88) pair.next();
          else if (draw < 97) pair.cancel(300 + random.int(near));
          else if (draw < 99) pair.save();
          else pair.restore(random.int(10));
        }
        pair.compare();
        fromWheel += pair.fromWheel;
      }),
      { numRuns: runs(40) },
    );
    expect(fromWheel).toBeGreaterThan(100);
  });

  test.each([20, 200])('agree with %i events in one millisecond, which the wheel sorts itself', (count) => {
    const pair = new Pair();
    for (let i = 0; i < 300; i++) pair.schedule(1e12 + i);
    for (const us of new Stream(1).shuffle(indices(1000)).slice(0, count)) pair.schedule(1e6 + us);
    for (let i = 0; i < count; i++) pair.next();
    expect(pair.fromWheel).toBe(count);
  });

  test('agree if the frequent delays change, and there are more delays than lanes', () => {
    const pair = new Pair();
    const random = new Stream(9);
    for (let stretch = 0; stretch < 30; stretch++) {
      for (let i = 0; i < 40; i++) {
        pair.schedule(1_000 * (stretch + random.int(2)));
        if (random.int(4) === 0) pair.cancel(random.int(1000));
        if (random.int(3) === 0) pair.next();
      }
      pair.compare();
      if (stretch === 15) pair.save();
    }
    while (pair.twin.events.length > 0) pair.next();
    pair.restore(0);
    while (pair.twin.events.length > 0) pair.next();
  });
});

describe('a cancelled event uses no memory', () => {
  const SECOND = 1_000_000;
  const random = new Stream(3);
  const delays = { 'of one delay': () => SECOND, 'of random delays': () => SECOND + random.int(SECOND) };

  for (const [which, delayUs] of Object.entries(delays)) {
    test(`where twenty watchdogs ${which} are set again 10,000 times`, () => {
      const queue = new EventQueue();
      const watchdogs: ScheduledEvent[] = [];
      for (let i = 0; i < 10_000; i++) {
        if (i >= 20) queue.remove(watchdogs[i % 20]);
        watchdogs[i % 20] = eventAt(i, delayUs(), i);
        queue.add(watchdogs[i % 20]);
      }
      expect(queue.snapshot()).toHaveLength(20);
    });

    test(`where of 10,000 time-outs ${which} one in a hundred fires`, () => {
      const queue = new EventQueue();
      const waiting: ScheduledEvent[] = [];
      for (let i = 0; i < 10_000; i++) {
        const event = eventAt(i, delayUs(), i);
        queue.add(event);
        waiting.push(event);
        const answered = waiting.length > 50 ? waiting.shift() : undefined;
        if (answered !== undefined && answered.sequence % 100 > 0) queue.remove(answered);
      }
      // Those that fire, and those that are still waited for.
      expect(queue.snapshot()).toHaveLength(100 + 50);
    });
  }
});

describe('order', () => {
  test('events of the same time happen in the order in which they were scheduled', () => {
    const queue = new EventQueue();
    for (let i = 0; i < 600; i++) queue.add(eventAt(i % 3, 10 - (i % 3), i));
    const order: number[] = [];
    for (let event = queue.first(); event !== null; event = queue.first()) {
      order.push(event.sequence);
      queue.remove(event);
    }
    expect(order).toEqual(Array.from({ length: 600 }, (_, i) => i));
  });

  test('an event at time Infinity never happens and does not delay others', () => {
    const queue = new EventQueue();
    for (let i = 0; i < 20; i++) queue.add(eventAt(0, i % 5 === 0 ? Infinity : 1e20, i));
    const soon = eventAt(0, 7, 20);
    queue.add(soon);
    expect(queue.first()).toBe(soon);
    queue.remove(soon);
    expect(queue.first()?.timeUs).toBe(1e20);
  });

  test('a time that is not a number is an error', () => {
    expect(() => new EventQueue().add(eventAt(0, Number.NaN, 0))).toThrow(RangeError);
  });
});

test('a removed event keeps no others in memory', () => {
  const queue = new EventQueue();
  const events = indices(4).map((sequence) => eventAt(0, 5, sequence));
  for (const event of events) queue.add(event);
  queue.remove(events[2]);
  expect(events[2]).toMatchObject({ previous: null, next: null });
});

test('a visit of one kind finds all its events, and few of the later ones', () => {
  const queue = new EventQueue();
  // Timers in a lane, the wheel and the heap; every tenth event is a datagram.
  for (const i of indices(3000)) {
    const [kind, spanUs] = i % 10 === 0 ? [DATAGRAM, 200_000] : [TIMER, 20_000_000];
    const timeUs = i % 3 === 0 ? spanUs : (i * 104_729) % spanUs;
    queue.add(eventAt(0, timeUs, i, kind));
  }
  const kinds: number[] = [];
  queue.forEach(({ kind }) => void kinds.push(kind), [DATAGRAM]);
  expect(kinds.filter((kind) => kind === DATAGRAM)).toHaveLength(300);
  expect(kinds.length).toBeLessThan(400);
});
