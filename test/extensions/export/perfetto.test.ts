import { describe, expect, test } from 'vitest';
import { perfettoLines } from '../../../extensions/export/perfetto.ts';
import type { Timeline } from '../../../extensions/export/timeline.ts';
import type { Simulation } from '../../../sim/index.ts';
import { EMPTY, operationAt, played, QUIET, STUCK_LOOKUP } from './timelines.ts';

const { simulation: ten } = played(`nodes: 10, ${QUIET}`);

const eventsOf = (timeline: Timeline, simulation = ten) =>
  JSON.parse([...perfettoLines(timeline, simulation)].join('')).traceEvents as readonly Record<string, unknown>[];

describe('for Perfetto', () => {
  test('an operation takes the first track that is free, and lasts at least a microsecond', () => {
    const operations = [operationAt(5), operationAt(0, 0, { endUs: 5 }), operationAt(4, 0, { endUs: 9 })];
    const events = eventsOf({ ...EMPTY, operations });
    const args = { verdict: 'aborted' };
    expect(events.filter(({ ph }) => ph === 'X')).toEqual([
      { ph: 'X', name: 'greet 1', ts: 0, dur: 5, pid: 2, tid: 2001, args },
      { ph: 'X', name: 'greet 1', ts: 4, dur: 5, pid: 2, tid: 2002, args },
      { ph: 'X', name: 'greet 1', ts: 5, dur: 1, pid: 2, tid: 2001, args },
    ]);
    expect(events.filter(({ name }) => name === 'thread_name').map(({ tid }) => tid)).toEqual([2000, 2001, 2002]);
  });

  test('steps at one time follow each other by a nanosecond', () => {
    const [start] = played('nodes: 1').timeline.steps;
    const steps = [0, 0, 0, 3, 5_000].map((us) => ({ ...start, us }));
    const slices = eventsOf({ ...EMPTY, steps }).filter(({ ph }) => ph === 'X');
    const ns = (us: unknown) => Number((Number(us) * 1_000).toFixed(3));
    expect(slices.map(({ ts, dur }) => [ns(ts), ns(dur)])).toEqual([
      [0, 1.2],
      [1.2, 1.2],
      [2.2, 2_998.2],
      [3_000, 1e6],
      [5e6, 1e6],
    ]);
  });

  test('no arrow ends before it starts, also without latency', () => {
    const [start] = played('nodes: 1').timeline.steps;
    const input = { kind: 'datagram', from: 0, message: { kind: 'beat' } };
    const steps = [{ ...start }, { ...start }];
    steps.push({ ...start, process: 1, fact: { what: 'input', address: 1, input }, sender: steps[1] });
    const [from, to] = eventsOf({ ...EMPTY, steps }).filter(({ ph }) => ph === 's' || ph === 'f');
    expect(to.ts).toBeGreaterThan(Number(from.ts));
  });

  test('gauges begin with the timeline, and have only numbers', () => {
    const series = { timesUs: [1, 2, 3, 4], values: new Map([['load', [5, 6, Number.NaN, 8]]]) };
    const simulation = { plan: ten.plan, world: ten.world, series } as unknown as Simulation;
    const gauges = eventsOf({ ...EMPTY, fromUs: 2 }, simulation).filter(({ ph }) => ph === 'C');
    expect(gauges.map(({ ts, args }) => [ts, args])).toEqual([
      [2, { value: 6 }],
      [4, { value: 8 }],
    ]);
  });
});

test('a message that has waited at a paused process has an arrow from the step that sent it', () => {
  const keys = 'nodes: 3, config: { t1: 1s, t2: 200ms }, faults: { at: 1.5s, pause: { nodes: n1, for: 1s } }';
  const { timeline, simulation } = played(keys, 0, 'gossip');
  const events = eventsOf(timeline, simulation);
  const resumed = events.filter(({ ts }) => Math.floor(ts) === 2_500_000);
  const ids = resumed.filter(({ ph }) => ph === 'f').map(({ id }) => id);
  const starts = events.filter(({ ph, id, ts }) => ph === 's' && ids.includes(id) && ts > 1_000_000);
  expect(starts.length).toBeGreaterThan(0);
  expect(starts).toHaveLength(resumed.filter(({ ph, args }) => ph === 'X' && args.what.includes('→')).length);
});

test('an operation that has not ended is pending until the end of the export', () => {
  const { timeline, simulation } = played(STUCK_LOOKUP, 0, 'chord');
  const slice = eventsOf(timeline, simulation).find(({ args }) => args?.verdict);
  expect(slice).toMatchObject({ ts: 2_000_000, dur: 1_000_000, args: { verdict: 'pending' } });
});
