import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { planFor, type RunSpec } from '../../../support/engine/scripted-runs.ts';

const allAreUp = [
  { text: '', place: null, subject: { kind: 'property', name: 'all are up' }, requirement: { kind: 'never' } },
] as const;

function ran(spec: RunSpec): Simulation {
  const run = new Simulation(planFor(spec));
  run.runUntil(Infinity);
  return run;
}

test('a run whose first process cannot start has checked nothing, and its processes have no state', () => {
  const system = { roles: { peer: { machine: { start: () => undefined } } } };
  const { watches, world } = ran({ system, expect: allAreUp });
  expect(watches).toMatchObject([{ holds: null, sinceUs: 0, checks: 0, checkedUs: 0, everHeld: false }]);
  const { state, status, incarnation, startedAtUs, stoppedAtUs } = world.process(1);
  expect([state, status, incarnation, startedAtUs, stoppedAtUs]).toEqual([null, 'down', 0, 0, null]);
});
