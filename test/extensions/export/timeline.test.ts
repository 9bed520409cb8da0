/** Which step a timeline takes for the sender of a message, and which facts for incidents. */

import { describe, expect, test } from 'vitest';
import { shivizLines } from '../../../extensions/export/shiviz.ts';
import { filterTimeline, type TimelineStep, TimelineWriter } from '../../../extensions/export/timeline.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import type { Fact, RunStep } from '../../../sim/steps/recorder.ts';
import { textContextOf } from '../../../sim/steps/text.ts';
import { loadText } from '../../support/load-text.ts';
import { EMPTY, operationAt, played } from './timelines.ts';

const run = new Simulation(loadText('{ system: greeters, duration: 1s, nodes: 3 }').plan);

const timer = (process: number) => ({ what: 'input', process, input: { kind: 'timer', timer: { kind: 'beat' } } });
const message = (from: number, process: number) => ({
  what: 'input',
  process,
  input: { kind: 'datagram', from, message: { kind: 'beat' }, group: null },
});
const NETWORK = { what: 'event', event: { kind: 'connect' } };

type Read = readonly [sequence: number, cause: number, fact: object];

function timelineOf(reads: readonly Read[]): TimelineWriter {
  const writer = new TimelineWriter(0);
  for (const [sequence, cause, fact] of reads)
    writer.read(fact as Fact, { event: { sequence, cause } } as RunStep, run);
  return writer;
}

test.each<[string, readonly Read[], number]>([
  [
    'the last step of that process in its event',
    [
      [1, -1, timer(0)],
      [1, -1, timer(0)],
      [1, -1, timer(2)],
      [2, 1, message(0, 1)],
    ],
    1,
  ],
  [
    'found behind the first event of a run',
    [
      [5, -1, timer(0)],
      [0, 5, NETWORK],
      [6, 0, message(0, 1)],
    ],
    0,
  ],
  [
    'found behind a step of another process',
    [
      [1, -1, timer(0)],
      [2, 1, timer(2)],
      [3, 2, message(0, 1)],
    ],
    0,
  ],
  [
    'not found behind a change by hand',
    [
      [1, -1, timer(0)],
      [-1, 1, NETWORK],
      [3, -1, message(0, 1)],
    ],
    -1,
  ],
])('the sender is %s', (_, reads, index) => {
  const { steps } = timelineOf(reads);
  expect(steps.indexOf(steps.at(-1)?.sender as TimelineStep)).toBe(index);
});

test.each([
  [{ what: 'fault', label: 'a', changed: 0, lasts: false }, []],
  [{ what: 'fault', label: 'a', changed: 1, lasts: false }, ['a']],
  [{ what: 'fault', label: 'a', changed: 0, lasts: true }, ['a']],
  [{ what: 'script', label: 'a', changed: 1, lasts: true }, []],
  [{ what: 'property', name: 'a', holds: true, message: null }, []],
  [{ what: 'property', name: 'a', holds: false, message: null }, ['"a" is violated']],
])('%j gives the incidents %j', (fact, labels) => {
  expect(timelineOf([[1, -1, fact]]).incidents.map(({ label }) => label)).toEqual(labels);
});

describe('a timeline', () => {
  test('has a broken rule, even if it is earlier than its start', () => {
    const { timeline } = played('config: { breaksAtBeat: 1 }', 2 * SECOND);
    expect(timeline.steps).toEqual([]);
    expect(timeline.incidents).toEqual([{ us: SECOND, label: expect.stringContaining('timeout of -1 us') }]);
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
    expect(part.losses).toEqual([{ from: 1, to: 0 }]);
    expect(part.operations).toEqual([operationAt(2, 1)]);
  });
});

test('a message that was overtaken does not set a vector clock of ShiViz back', () => {
  const timeline = timelineOf([
    [1, -1, timer(0)],
    [2, -1, timer(0)],
    [3, 2, message(0, 1)],
    [4, 1, message(0, 1)],
  ]);
  expect([...shivizLines(timeline, textContextOf(run))].at(-2)).toBe('greeter-1 {"greeter-0":2,"greeter-1":2}');
});
