/** A mistake that a system finds only during the run has the place of the scenario's entry. */
import { expect, test } from 'vitest';
import { type PlanParts, planOf, SetupError, Simulation, type System } from '../../../../sim/index.ts';
import { scripted } from '../../../support/engine/scripted-system.ts';
import { any } from '../../../support/engine/selectors.ts';

const refuse = () => {
  throw new SetupError('not today');
};
const { do: spec } = scripted.operations;
const system = {
  ...scripted,
  operations: { do: { ...spec, make: refuse } },
  membership: { ...scripted.membership, join: refuse },
} as unknown as System;
const action = { kind: 'operation', name: 'do', node: any(1), arguments: {} } as const;
const place = { line: 7, column: 5 };

test.each<[string, PlanParts, object | null]>([
  ['the script', { actions: [{ action, place }] }, place],
  ['a fault by rate', { faultRates: [{ action, perSecond: 9, place }] }, place],
  ['a workload', { workload: [{ operation: 'do', arrivals: { kind: 'every', us: 9 }, place }] }, place],
  ['churn, which has no arguments', { churn: [{ joinsPerSecond: 9, place }] }, null],
])('in %s', (_, parts, expected) => {
  const simulation = new Simulation(planOf(system, parts));
  const found = errorOf(() => simulation.run());
  expect(found).toMatchObject({ message: 'not today', place: expected });
  expect(found instanceof SetupError).toBe(true);
  expect(simulation.contractViolation).toBeNull();
});

function errorOf(call: () => unknown): unknown {
  try {
    return call();
  } catch (error) {
    return error;
  }
}

test('a trace that names some processes of the run, and another one', () => {
  const trace = {
    file: 'a.csv',
    crashes: 0,
    processes: ['peer-0', 'ana'].map((name) => ({ name, changesUs: [0, 9] })),
  };
  expect(errorOf(() => new Simulation(planOf(scripted, { churn: [{ trace, place }] })))).toMatchObject({
    message: 'a.csv names processes of this run, but also "ana", which is none',
    place,
  });
});
