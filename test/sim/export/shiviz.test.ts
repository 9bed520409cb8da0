import { expect, test } from 'vitest';
import { shivizLines } from '../../../sim/export/shiviz.ts';
import { TimelineWriter } from '../../../sim/export/timeline.ts';
import { Simulation } from '../../../sim/index.ts';
import type { Fact, RunStep } from '../../../sim/steps/recorder.ts';
import { textContextOf } from '../../../sim/steps/text.ts';
import { loadText } from '../../support/load-text.ts';

const run = new Simulation(loadText('{ system: greeters, duration: 1s, nodes: 3 }').plan);

const timer = (process: number) => ({ what: 'input', process, input: { kind: 'timer', timer: { kind: 'beat' } } });
const message = (from: number, process: number) => ({
  what: 'input',
  process,
  input: { kind: 'datagram', from, message: { kind: 'beat' }, group: null },
});

type Read = readonly [sequence: number, cause: number, fact: object];

function timelineOf(reads: readonly Read[]): TimelineWriter {
  const writer = new TimelineWriter(0);
  for (const [sequence, cause, fact] of reads)
    writer.read(fact as Fact, { event: { sequence, cause } } as RunStep, run);
  return writer;
}

test('a message that was overtaken does not set a vector clock back', () => {
  const timeline = timelineOf([
    [1, -1, timer(0)],
    [2, -1, timer(0)],
    [3, 2, message(0, 1)],
    [4, 1, message(0, 1)],
  ]);
  expect([...shivizLines(timeline, textContextOf(run))].at(-2)).toBe('greeter-1 {"greeter-0":2,"greeter-1":2}');
});
