import { describe, expect, test } from 'vitest';
import { defineSystem, SECOND } from '../../../../lib/protocol.ts';
import { Simulation } from '../../../../sim/index.ts';
import { evaluateExpectations } from '../../../../sim/report/expectations/assess.ts';
import { valuesReport } from '../../../../sim/report/metrics/statistics.ts';
import { loadText } from '../../../support/load-text.ts';
import { copies } from '../../../support/systems/copies.ts';

/** Nine operations end. The run keeps the records of the first two, and of all if a formula has read them by then. */
function run(kind: string, readsFromUs: number, expectations = '{ ended: { at most: 5 } }') {
  const metrics = { ended: { [kind]: ({ world }) => (world.nowUs >= readsFromUs ? world.ended().length : 0) } };
  const system = defineSystem({ ...copies, metrics });
  const scenario = `{ system: ${system.name}, nodes: 1, duration: 10s, workload: { echo: { every: 1s, count: 9 } },
    expect: ${expectations} }`;
  const { plan } = loadText(scenario, { systems: new Map([[system.name, system]]) });
  const simulation = new Simulation(plan, { keepFirst: 2, gauges: false });
  simulation.run();
  return simulation;
}

const UNDECIDED = { result: 'undecided', finding: expect.stringContaining('world.ended()') };

describe.each(['summary', 'gauge'])('a %s', (kind) => {
  test('that reads the operations from the start gets all of them', () => {
    expect(evaluateExpectations(run(kind, 0))[0]).toMatchObject({ result: 'failed', measured: 9 });
  });

  test('gets all of them also if nothing asks for it before the end', () => {
    expect(valuesReport(run(kind, 0, '[]')).find(({ name }) => name === 'ended')?.value).toBe(9);
  });

  test('that reads them only after some were discarded has no value', () => {
    expect(evaluateExpectations(run(kind, 8 * SECOND))[0]).toMatchObject(UNDECIDED);
  });
});

test('a formula that a user adds to a built-in system gets all operations too', () => {
  const scenario = '{ system: chord, nodes: 2, duration: 20s, workload: { lookup: { every: 1s, count: 9 } } }';
  const { plan } = loadText(scenario);
  const system = { ...plan.system, summary: ({ world }) => ({ ended: world.ended().length }) };
  const simulation = new Simulation({ ...plan, system }, { keepFirst: 2, gauges: false });
  simulation.run();
  expect(valuesReport(simulation).find(({ name }) => name === 'ended')?.value).toBe(9);
});

test('the samples of such a gauge have no statistics', () => {
  expect(evaluateExpectations(run('gauge', 8 * SECOND, '{ ended: { max: 5 } }'))[0]).toMatchObject(UNDECIDED);
});
