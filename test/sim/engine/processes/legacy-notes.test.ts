import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';
import keptByRelease from './testdata/kept-notes.json' with { type: 'json' };

const listKept = ({ reactions }: Simulation) =>
  reactions.kept.map(
    ({ event, timeUs, address, ordinal, note }) =>
      `${event} ${timeUs} ${address} ${note.kind} ${ordinal} of ${reactions.count(note.kind)}`,
  );

test.each(Object.entries(keptByRelease))('`kept` and `count` are what 0.12.0 gave for %s', (scenario, kept) => {
  const simulation = new Simulation(loadText(`{ version: 0.12.0, duration: 1m, ${scenario} }`).plan);
  const start = simulation.snapshot();
  simulation.run();
  expect(listKept(simulation)).toEqual(kept);
  simulation.restore(start);
  simulation.run();
  expect(listKept(simulation)).toEqual(kept);
});
