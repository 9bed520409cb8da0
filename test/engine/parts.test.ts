/** The small parts that the engine is made of, each at its limits. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../sim/base/collections.ts';
import { Engine } from '../../sim/engine/engine.ts';
import { DATAGRAM, TIMEOUT, TIMER } from '../../sim/engine/event-kind.ts';
import { EventQueue, ScheduledEvent } from '../../sim/engine/event-queue.ts';
import { checkTimeAdvances } from '../../sim/engine/livelock.ts';
import { AppendLog } from '../../sim/engine/measure/append-log.ts';
import { Columns, concatValues, countValues } from '../../sim/engine/measure/columns.ts';
import { Counters } from '../../sim/engine/measure/counters.ts';
import { Series } from '../../sim/engine/measure/series.ts';
import { fairShares } from '../../sim/engine/network/path/fair-shares.ts';
import { linkKey } from '../../sim/engine/network/path/model.ts';
import type { PendingRequest } from '../../sim/engine/network/request-table.ts';
import { freezeAndCheck } from '../../sim/engine/processes/freeze.ts';
import { afterWrite } from '../../sim/faults/disk-model.ts';
import { Stream } from '../../sim/random/stream.ts';
import { createInitialProcesses, takeInitialProcesses } from '../../sim/scenario/initial-processes.ts';
import { planFor } from './support/stories.ts';

const eventAt = (timeUs: number, sequence: number, bornUs = 0, kind = TIMER) =>
  new ScheduledEvent(timeUs, sequence, kind, 0, 1, 0, { kind: 'ping' }, -1, bornUs);

test.each([
  [
    { a: 1, b: 1, c: 1, d: 1 },
    { a: 1, b: 2, c: 2, d: 2 },
    { a: 1, b: 2, c: 2, d: 1 },
  ],
  [
    { a: 1, b: 1 },
    { a: 2, b: 2 },
    { a: 2, b: 1 },
  ],
  [{ a: 1, gone: 1 }, { a: 2 }, { a: 2 }],
  [
    { a: [1], b: 1 },
    { a: [1], b: 2 },
    { a: [1], b: 2 },
  ],
  [
    [1, 1, 1, 1],
    [2, 2, 2, 2],
    [2, 2, 1, 1],
  ],
  [null, { a: 2, b: 2 }, { a: 2, b: 2 }],
  ['old', { a: 2, b: 2 }, { a: 2, b: 2 }],
  [{ a: 1 }, 'new', 'new'],
  [{ a: 1 }, null, null],
])('a disk that holds %j and tears %j then holds %j', (held, written, result) => {
  expect(afterWrite({ writes: 'torn', latencyUs: null }, Object.freeze(held), written)).toStrictEqual(result);
});

describe('plain data', () => {
  const nameless = Object.create(Object.create(null));

  test.each([
    [{ a: ['x', true, null, 0, Object.create(null)] }, null],
    [Number.NaN, ' is NaN'],
    [[0, Infinity, Number.NaN], '[1] is Infinity'],
    [{ a: { b: undefined }, c: 5n }, '.a.b is undefined'],
    [{ a: 5n }, '.a is a bigint'],
    [[() => 0], '[0] is a function'],
    [{ a: new Float64Array(1) }, '.a is a Float64Array'],
    [Object.assign(new Map(), { a: Number.NaN }), ' is a Map'],
    [nameless, ' is a class instance'],
    [Object.freeze({ a: new Set() }), '.a is a Set'],
    [Object.freeze({ a: 1 }), null],
  ])('%#: has the same first fault each time: %s', (value, found) => {
    expect([freezeAndCheck(value), freezeAndCheck(value)]).toEqual([found, found]);
  });

  test.each([false, true])('is read only once, also if it came frozen: %s', (isFrozen) => {
    let reads = 0;
    const value = Object.defineProperty({}, 'a', { enumerable: true, get: () => ++reads });
    if (isFrozen) Object.freeze(value);
    expect([freezeAndCheck(value), freezeAndCheck([value]), reads]).toEqual([null, null, 1]);
  });
});

describe('the event queue', () => {
  /** Whether each event is in a lane. Events there need no place in the heap. */
  const inLanes = (delaysUs: readonly number[]) => {
    const queue = new EventQueue();
    const events = delaysUs.map((us, sequence) => eventAt(sequence + us, sequence, sequence));
    for (const event of events) queue.add(event);
    return events.map(({ lane }) => lane !== null);
  };

  test('gives a lane to a delay that repeats within eight events', () => {
    expect(inLanes([5, 5, 5])).toEqual([false, true, true]);
    expect([8, 9].map((count) => inLanes([...indices(count), 0]).at(-1))).toEqual([true, false]);
  });

  test('has at most twelve lanes', () => {
    expect(inLanes(indices(14).flatMap((us) => [us, us])).filter(Boolean)).toHaveLength(12);
  });

  test('lets an event that it has given out keep no others in memory', () => {
    const queue = new EventQueue();
    const events = indices(4).map((sequence) => eventAt(5, sequence));
    for (const event of events) queue.add(event);
    queue.remove(events[2]);
    expect([events[2].previous, events[2].next, events[2].isBefore(events[2])]).toEqual([null, null, false]);
  });

  test('says why it refuses a time', () => {
    expect(() => new EventQueue().add(eventAt(Number.NaN, 0))).toThrow('the time of an event is not a number');
  });
});

test.each([0, 1, 1_023, 1_024, 1_025])('a branch after %d numbers does not change those of another', (count) => {
  const columns = new Columns();
  const log = new AppendLog<number>();
  const push = (...numbers: readonly number[]) => {
    for (const number of numbers) {
      columns.push('ask', 'hops', number);
      log.push(number);
    }
    return [columns.snapshot(), log.snapshot()] as const;
  };
  const restore = (saved: ReturnType<typeof push>) => {
    columns.restore(saved[0]);
    log.restore(saved[1]);
    expect([countValues(columns.all), [...concatValues(columns.all)].join()]).toEqual([
      log.items.length,
      log.items.join(),
    ]);
    return log.items.join();
  };
  const fork = push(...indices(count));
  const first = push(-1, -2);
  restore(fork);
  const second = push(-3);
  const withMore = (...more: readonly number[]) => [...indices(count), ...more].join();
  expect([first, second, fork].map(restore)).toEqual([withMore(-1, -2), withMore(-3), withMore()]);
});

test('snapshots of a log share their full chunks of 256 items', () => {
  const log = new AppendLog<number>();
  for (const item of indices(257)) log.push(item);
  const before = log.snapshot();
  log.push(257);
  const after = log.snapshot();
  expect(after.map((chunk, at) => [chunk.length, chunk === before[at]])).toEqual([
    [256, true],
    [2, false],
  ]);
  log.restore(before);
  expect(log.snapshot()[1]).toBe(before[1]);
});

test('a series has NaN where a gauge was missing, and forgets the gauges of another branch', () => {
  const series = new Series(10);
  series.add(1, { a: 1 });
  const fork = series.snapshot();
  series.add(12, {});
  series.add(23, { b: 2 });
  expect(Object.fromEntries(series.values)).toEqual({ a: [1, Number.NaN, Number.NaN], b: [Number.NaN, Number.NaN, 2] });
  series.restore(fork);
  series.add(14, { a: 3 });
  expect([series.periodUs, series.timesUs, [...series.values]]).toEqual([10, [1, 14], [['a', [1, 3]]]]);
  expect(series.snapshot().columns.map(([name]) => name)).toEqual(['a']);
});

test('counters list the kinds that were sent by name, however often each is used', () => {
  const counters = new Counters();
  const empty = counters.snapshot();
  counters.tally('a timer');
  for (const kind of 'fedcbaaaabbf') counters.countSent(kind);
  expect(JSON.stringify(counters.sentByKind())).toBe('{"a":4,"b":3,"c":1,"d":1,"e":1,"f":2}');
  counters.restore(empty);
  counters.countSent('a');
  expect(counters.sentByKind()).toEqual({ a: 1 });
});

test('a share of a line is a whole number, and at least a bit per second', () => {
  const shares = (bitsPerSecond: number) => fairShares(indices(3).map(() => [{ name: 'up', bitsPerSecond }]));
  expect([shares(11), shares(2)]).toEqual([
    [3, 3, 3],
    [1, 1, 1],
  ]);
});

test('links have different numbers in a run with 2^26 processes', () => {
  expect([linkKey(0, 2 ** 26 - 1), linkKey(1, 0), linkKey(1, 1)]).toEqual([2 ** 26 - 1, 2 ** 26, 2 ** 26 + 1]);
});

test('the table of requests agrees with plain lists, also beyond its first 64 processes', () => {
  const { transport, table } = new Engine(planFor({ nodes: 130 }), {});
  const { requests } = transport;
  const random = new Stream(3);
  const addresses = [0, 64, 129];
  table.incarnations.fill(1);
  const ids = (list: readonly PendingRequest[]) => list.map(({ id }) => id).join();
  let [open, accepted] = [[] as PendingRequest[], [] as PendingRequest[]];
  const wrong: string[] = [];
  const compare = (found: string, expected: string) => found === expected || wrong.push(`${found} is not ${expected}`);
  for (let step = 0; step < 1_500; step++) {
    const [address, choice] = [random.pick(addresses), random.int(10)];
    const request =
      open.length < 12 ? requests.open(address, random.pick(addresses), { kind: 'a' }, 0) : random.pick(open);
    if (!open.includes(request)) open.unshift(request);
    else if (choice === 0) {
      compare(ids(requests.takeAccepted(address)), ids(accepted.filter(({ to }) => to === address)));
      accepted = accepted.filter(({ to }) => to !== address);
    } else if (request.acceptedBy === 0 && choice > 2) {
      requests.accept(request, request.to);
      accepted.unshift(request);
    } else {
      requests.close(request);
      [open, accepted] = [open, accepted].map((list) => list.filter((each) => each !== request));
      compare(String(requests.get(request.id)), 'null');
    }
    compare(ids(requests.of(address)), ids(open.filter(({ from }) => from === address)));
  }
  expect(wrong).toEqual([]);
  // Slots are used again.
  expect(requests.snapshot().slots).toHaveLength(12);
});

test('founders are known only for a plan with the same participants, configuration, size and seed', () => {
  const plan = planFor({});
  const specs = createInitialProcesses(plan);
  const others = [{ participants: [] }, { config: {} }, { nodes: 3 }, { seed: '2' }, { durationUs: 5 }];
  const taken = others.map((other) => takeInitialProcesses({ ...plan, ...other }, new Stream(1)));
  expect(taken).toEqual([null, null, null, null, specs]);
});

describe('time stands still', () => {
  const timerText = 'the timer ping of p0 fires forever at one time: it is always set again without a delay';

  function outcomeOf(nodes: number, events: number, timers: number, event: ScheduledEvent): string {
    const engine = new Engine(planFor({ nodes }), {});
    Object.assign(engine, { eventsAtThisInstant: events, timersAtThisInstant: timers });
    try {
      checkTimeAdvances(event, engine);
      return `${engine.eventsAtThisInstant} events, ${engine.timersAtThisInstant} timers`;
    } catch (error) {
      return (error as Error).message;
    }
  }

  test.each([
    [2, 0, 7, '1 events, 1 timers'],
    [2, 100_000, 99_999, '100001 events, 100000 timers'],
    [2, 100_000, 100_000, timerText],
    [1_001, 200_000, 100_099, '200001 events, 100100 timers'],
    [1_001, 200_000, 100_100, timerText],
  ])('with %d processes, after %d events and %d timers, and one more timer: %s', (nodes, events, timers, text) => {
    expect(outcomeOf(nodes, events, timers, eventAt(5, 0, 5))).toBe(text);
  });

  test('not because of timers that were set earlier, or of other events', () => {
    expect(outcomeOf(2, 200_000, 100_000, eventAt(5, 0, 4))).toBe('200001 events, 100000 timers');
    expect(outcomeOf(2, 200_000, 100_001, eventAt(5, 0, 5, DATAGRAM))).toBe('200001 events, 100001 timers');
  });

  test.each([
    [2, 1_000_000],
    [300, 1_800_000],
    [1_001, 20_000_000],
  ])('with %d processes after %d events', (nodes, most) => {
    const text = `there are more than ${most} events at one time`;
    expect(outcomeOf(nodes, most - 1, 0, eventAt(5, 0, 5, DATAGRAM))).toBe(`${most} events, 0 timers`);
    expect(outcomeOf(nodes, most, 0, eventAt(5, 0, 5, DATAGRAM))).toBe(`${text}: p1 and p0 keep sending ping`);
    expect(outcomeOf(nodes, most, 0, eventAt(5, 0, 5, TIMEOUT))).toBe(text);
  });
});
