import { expect, test } from 'vitest';
import { checkProperty } from '../../../sim/contract/violation.ts';
import { defineMachine, defineSystem, eachLive, planOf, Simulation, type System } from '../../../sim/index.ts';
import { who } from '../../support/engine/selectors.ts';

const peer = defineMachine({ start: (boot) => ({ boot }) });

test.each([
  [null, null],
  [undefined, null],
  [true, null],
  [false, { message: 'it does not hold', processes: [] }],
  ['no light', { message: 'no light', processes: [] }],
  [{ message: 'no light' }, { message: 'no light', processes: [] }],
  [
    { message: 'no light', processes: [3] },
    { message: 'no light', processes: [3] },
  ],
])('a property that finds %j', (finding, violation) => {
  expect(checkProperty({ check: () => finding as never }, {} as never, null)).toEqual(violation);
});

test('a problem of a live process violates a property, with its name', () => {
  const system = defineSystem({ name: 'small', roles: { peer } }) as unknown as System;
  const crash = { kind: 'crash', who: who(0), restartAfterUs: null, guard: false } as const;
  const { world } = (() => {
    const simulation = new Simulation(planOf(system, { nodes: 3 }));
    simulation.inject(crash, 'crash');
    return simulation;
  })();
  const problem = (limit: number) => eachLive(world, ({ address }) => (address < limit ? `is below ${limit}` : null));
  expect([problem(1), problem(2)]).toEqual([null, { message: 'peer-1 is below 2', processes: [1] }]);
});
