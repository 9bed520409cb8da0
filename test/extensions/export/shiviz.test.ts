import { expect, test } from 'vitest';
import { explainLargeLog, shivizLines } from '../../../extensions/export/shiviz.ts';
import { textContextOf } from '../../../sim/steps/text.ts';
import { EMPTY, playedBy } from './timelines.ts';

test('each process has a host of its own that ShiViz can hold, and a valid name stays', () => {
  const { timeline, simulation } = playedBy('constructor', 'toString', 'node a', 'node_a');
  const clocks = [...shivizLines(timeline, textContextOf(simulation))].filter((line) => line.endsWith('}'));
  expect(clocks.slice(0, 4)).toEqual(
    ['constructor_', 'toString_', 'node_a_', 'node_a'].map((host) => `${host} {"${host}":1}`),
  );
});

test('a log has at most 50 million counters: one for each step and process', () => {
  const explain = (length: number) =>
    explainLargeLog({ ...EMPTY, steps: Array.from({ length }, (_, step) => ({ process: step % 5_000 })) });
  expect(explain(10_000)).toBeNull();
  expect(explain(10_001)).toMatch(/^10,001 steps of 5,000 processes need more than/);
});
