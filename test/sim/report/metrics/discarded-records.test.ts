import { expect, test } from 'vitest';
import { defineSystem, SECOND } from '../../../../lib/protocol.ts';
import { Simulation } from '../../../../sim/index.ts';
import { evaluateExpectations } from '../../../../sim/report/expectations/assess.ts';
import { loadText } from '../../../support/load-text.ts';
import { copies } from '../../../support/systems/copies.ts';

/** Nine operations end. The run keeps the records of the first two, and of all if a formula has read them by then. */
function assess(readsFromUs: number) {
  const metrics = { ended: { summary: ({ world }) => (world.nowUs >= readsFromUs ? world.ended().length : 0) } };
  const system = defineSystem({ ...copies, metrics });
  const scenario = `{ system: ${system.name}, nodes: 1, duration: 10s, workload: { echo: { every: 1s, count: 9 } },
    expect: { ended: { at most: 5 } } }`;
  const run = new Simulation(loadText(scenario, { systems: new Map([[system.name, system]]) }).plan, { keepFirst: 2 });
  run.run();
  return evaluateExpectations(run)[0];
}

test('a formula that reads the operations from the start gets all of them', () => {
  expect(assess(0)).toMatchObject({ result: 'failed', measured: 9 });
});

test('a formula that reads them only after some were discarded has no value', () => {
  const ended = assess(8 * SECOND);
  expect(ended).toMatchObject({ result: 'undecided', finding: expect.stringContaining('world.ended()') });
});
