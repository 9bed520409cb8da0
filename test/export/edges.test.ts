/** Exports of timelines with unusual parts: operations without an answer, pauses, long texts, many processes. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../sim/base/collections.ts';
import { mermaidDiagram } from '../../sim/export/mermaid.ts';
import { perfettoLines } from '../../sim/export/perfetto.ts';
import { shivizLines } from '../../sim/export/shiviz.ts';
import { filterTimeline, type Timeline, TimelineWriter } from '../../sim/export/timeline.ts';
import { type OperationRecord, SECOND, Simulation } from '../../sim/index.ts';
import { StepRecorder } from '../../sim/steps/recorder.ts';
import { textContextOf } from '../../sim/steps/text.ts';
import { loadText } from '../support/load-text.ts';

function played(keys: string, fromUs = 0) {
  const timeline = new TimelineWriter(fromUs);
  const { plan } = loadText(`{ system: greeters, duration: 3s, ${keys} }`);
  const simulation = new Simulation(plan, { observer: new StepRecorder(timeline) });
  simulation.runUntil(plan.durationUs);
  return { timeline, simulation };
}

const QUIET = 'config: { beat: 1m }';
const EMPTY: Timeline = { fromUs: 0, only: null, steps: [], losses: [], incidents: [], operations: [] };
const { simulation: ten } = played(`nodes: 10, ${QUIET}`);

/** One that has no end. */
const operationAt = (startUs: number, issuer = 0, parts: Partial<OperationRecord> = {}) =>
  ({
    issuer,
    startUs,
    operation: { kind: 'greet', target: 1 },
    endUs: null,
    outcome: null,
    judgement: null,
    ...parts,
  }) as OperationRecord;

const eventsOf = (timeline: Timeline, simulation = ten) =>
  JSON.parse([...perfettoLines(timeline, simulation)].join('')).traceEvents as readonly Record<string, unknown>[];

test('a run with a pause, a crash and a fault that changes nothing, in each format', async () => {
  const { timeline, simulation } = played(
    `nodes: 2, ${QUIET}, sample: 1s, expect: { all are up: always },
    script: [ { at: 1s, greet: { node: 0, target: 1 } }, { at: 2s, greet: { node: 1, target: 0 } } ],
    faults: [ { at: 500ms, restart: 0 }, { at: 1100ms, pause: { nodes: 1, for: 200ms } }, { at: 1500ms, degrade: { loss: 1%, for: 1ms } },
      { at: 2010ms, crash: { nodes: 1, restart: after 500ms } }, { at: 2800ms, leave: 0 } ]`,
    SECOND / 2,
  );
  const lines = [
    ...mermaidDiagram(timeline, simulation).lines,
    ...shivizLines(timeline, textContextOf(simulation)),
    ...perfettoLines(timeline, simulation),
  ];
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('edges/faults.txt');
});

describe('a timeline', () => {
  test('has a broken rule, even if it is earlier than its start', () => {
    const { timeline } = played('config: { breaksAtBeat: 1 }', 2 * SECOND);
    expect([timeline.steps, timeline.incidents]).toEqual([
      [],
      [{ us: SECOND, label: expect.stringContaining('time-out of -1 us') }],
    ]);
  });

  test('does not know the sender of a message from before its start', () => {
    const sendersFrom = (fromUs: number) =>
      played('nodes: 2', fromUs)
        .timeline.steps.filter(({ us }) => us === 1_050_000)
        .map(({ sender }) => sender?.process);
    expect([sendersFrom(SECOND), sendersFrom(SECOND + 1)]).toEqual([
      [0, 1],
      [undefined, undefined],
    ]);
  });

  test('of some processes has their operations, and the losses of their messages', () => {
    const losses = [0, 1].map((from) => ({ from, to: 1 - from })) as never;
    const part = filterTimeline({ ...EMPTY, losses, operations: [operationAt(1, 0), operationAt(2, 1)] }, new Set([1]));
    expect([part.losses, part.operations]).toEqual([[{ from: 1, to: 0 }], [operationAt(2, 1)]]);
  });
});

describe('a diagram', () => {
  const diagramOf = (parts: Partial<Timeline>) => mermaidDiagram({ ...EMPTY, ...parts }, ten);

  test('needs a process', () => {
    const empty = { lines: ['sequenceDiagram', '  %% No messages'], rows: 0, leftOut: 0 };
    expect(diagramOf({ incidents: [{ us: 0, label: 'heal' }] })).toEqual(empty);
  });

  test('has at most 60 characters of a text', () => {
    const incidents = ['x'.repeat(57), 'x'.repeat(58), 'a \n b&'].map((label) => ({ us: SECOND, label }));
    expect(diagramOf({ incidents, operations: [operationAt(0, 3)] }).lines.slice(1)).toEqual([
      '  participant p3 as greeter-3',
      '  Note over p3: 0us greet 1',
      '  Note over p3: 0us aborted',
      `  Note over p3,p3: 1s ${'x'.repeat(57)}`,
      `  Note over p3,p3: 1s ${'x'.repeat(57)}…`,
      '  Note over p3,p3: 1s a b#38;',
    ]);
  });

  test('has a note for what an event says of its process, but none for a start', () => {
    const [start] = played('nodes: 1').timeline.steps;
    const event = { ...(start.fact as { event: object }).event, kind: 'rot', says: 'loses its data' };
    const steps = [start, { ...start, fact: { what: 'event', event } }] as Timeline['steps'];
    expect(diagramOf({ steps }).lines.slice(2)).toEqual(['  Note over p0: 0us greeter-0 loses its data']);
  });

  test('has the eight busiest processes, and 60 rows', () => {
    const operations = [...indices(10), 9, 9, 8].map((issuer) => operationAt(0, issuer));
    const { lines, rows, leftOut } = diagramOf({ operations });
    expect(
      lines
        .join('\n')
        .match(/(?<=participant p)\d/g)
        ?.join(''),
    ).toBe('01234589');
    expect([rows, leftOut, lines.at(-1)]).toEqual([22, 4, '  Note over p0,p9: 4 more not shown']);
    const many = diagramOf({ operations: indices(31).map((us) => operationAt(us)) });
    expect([many.rows, many.leftOut]).toEqual([60, 2]);
  });
});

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
