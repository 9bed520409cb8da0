/** Work that the engine must not do. It is counted, never timed. */
import { describe, expect, test, vi } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { Engine } from '../../../sim/engine/engine.ts';
import { AppendLog } from '../../../sim/engine/measure/append-log.ts';
import { Column } from '../../../sim/engine/measure/columns.ts';
import { Counters } from '../../../sim/engine/measure/counters.ts';
import { IdMap } from '../../../sim/engine/measure/id-map.ts';
import { constant, does, MS, planFor, type Story } from '../../support/engine/scripted-runs.ts';
import { ask, echo, tell } from '../../support/engine/scripted-system.ts';

const expectSure = [
  { text: '', place: null, subject: { kind: 'property', name: 'sure' }, requirement: { kind: 'never' } },
] as const;

function begun(story: Story): Engine {
  const engine = new Engine(planFor(story), {});
  engine.begin();
  return engine;
}

/** Calls `onRead` each time that a field is read. */
function onEachRead<T extends object>(object: T, key: keyof T, onRead: () => unknown): T {
  const value = object[key];
  const get = () => {
    onRead();
    return value;
  };
  return Object.defineProperty(object, key, { get });
}

test('an item that stays in a map by id moves only when the ring comes round to it, or doubles', () => {
  const byId = new IdMap<{ id: number }>();
  const movedAt = new Set<number>();
  let id = 0;
  byId.add(onEachRead({ id }, 'id', () => movedAt.add(id)));
  for (id = 1; id < 200; id++) byId.add({ id });
  expect([...movedAt]).toEqual([0, 64, 69, 128, 137]);
});

test('a kind of message that is sent often comes to be found among the first three', () => {
  const counters = new Counters();
  let looks = 0;
  for (const kind of 'abcde') onEachRead(counters.tally(kind), 'kind', () => looks++);
  const looksFor = (kind: string) => {
    looks = 0;
    counters.countSent(kind);
    return looks;
  };
  expect([...'eeeecd'].map(looksFor)).toEqual([5, 4, 3, 3, 4, 5]);
});

test.each([
  [64, 64],
  [65, 128],
  [129, 256],
])('the columns of %d processes have room for %d', (nodes, room) => {
  const { gates, incarnations, firstRequest, firstAccepted } = new Engine(planFor({ nodes }), {}).table;
  const lengths = [gates, incarnations, firstRequest, firstAccepted].map(({ length }) => length);
  expect(lengths).toEqual([room, room, room, room]);
});

describe('a restore', () => {
  test.each([
    [1_023, [false]],
    [1_024, [true]],
    [1_025, [true, false]],
  ])('of %d numbers shares the chunks that are full: %j', (count, shared) => {
    const column = new Column('ask', 'hops');
    for (const number of indices(count)) column.push(number);
    const before = column.parts();
    column.restore(column.snapshot());
    expect(column.parts().map(({ buffer }, at) => buffer === before[at].buffer)).toEqual(shared);
  });

  test('of a log reads only the chunks that have changed', () => {
    const log = new AppendLog<number>();
    for (const item of indices(300)) log.push(item);
    const read: number[] = [];
    const saved = log.snapshot().map((chunk, at) => onEachRead(chunk, 0, () => read.push(at)));
    log.push(300);
    log.restore(saved);
    expect([read, log.items.length]).toEqual([[1], 300]);
  });
});

test.each([0, 50])('a quiet network with %d ms of latency looks up no link', (ms) => {
  const engine = begun({ network: { latency: constant(ms) }, actions: [does(1, 0, tell(1, 1), ask(1, echo(2)))] });
  const link = vi.spyOn(engine.network, 'link');
  engine.advance(1_000 * MS, Infinity);
  expect([engine.counters.delivered, link.mock.calls.length]).toEqual([3, 0]);
});

test('a run stops for its periodic checks only if it watches a property that needs them', () => {
  const system = { properties: { sure: { check: () => null } } };
  const stops = (story: Story) => {
    const engine = begun({ system, durationUs: 100 * MS, sampleUs: 100 * MS, ...story });
    const measure = vi.spyOn(engine.measurements, 'measure');
    engine.advance(100 * MS, Infinity);
    return measure.mock.calls.length - engine.measurements.series.timesUs.length;
  };
  const stories: Story[] = [
    { check: 10 * MS },
    { check: 'event', expect: expectSure },
    { check: 10 * MS, expect: expectSure },
  ];
  expect(stories.map(stops)).toEqual([0, 0, 10]);
});
