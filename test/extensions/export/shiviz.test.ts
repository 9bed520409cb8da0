import { expect, test } from 'vitest';
import { shivizLines } from '../../../extensions/export/shiviz.ts';
import { textContextOf } from '../../../sim/steps/text.ts';
import { playedBy } from './timelines.ts';

test('each process has a host of its own that ShiViz can hold, and a valid name stays', () => {
  const { timeline, simulation } = playedBy('constructor', 'toString', 'node a', 'node_a');
  const clocks = [...shivizLines(timeline, textContextOf(simulation))].filter((line) => line.endsWith('}'));
  expect(clocks.slice(0, 4)).toEqual(
    ['constructor_', 'toString_', 'node_a_', 'node_a'].map((host) => `${host} {"${host}":1}`),
  );
});
