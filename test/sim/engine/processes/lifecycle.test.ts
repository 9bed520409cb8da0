/** In some systems processes come back after they have left. */
import { expect, test } from 'vitest';
import { type Action, planOf, Simulation, type System } from '../../../../sim/index.ts';
import { scripted } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const S = 1_000_000;
const leave: Action = { kind: 'leave', who: who(0), guard: false };

function statuses(returns: boolean, ...actions: readonly Action[]): readonly string[] {
  const system = { ...scripted, membership: { ...scripted.membership, returns } } as unknown as System;
  const simulation = new Simulation(
    planOf(system, {
      durationUs: 20 * S,
      settings: { perHost: 2 },
      actions: actions.map((action, index) => ({ atUs: (index + 1) * S, action })),
    }),
  );
  simulation.run();
  return [0, 1].map((address) => {
    const { status, incarnation } = simulation.world.process(address);
    return `${status} ${incarnation}`;
  });
}

test('a restart brings back a process that has left, if the system says so', () => {
  const restart: Action = { kind: 'restart', who: who('all') };
  expect(statuses(true, leave, restart)).toEqual(['up 2', 'up 1']);
  expect(statuses(false, leave, restart)).toEqual(['gone 1', 'up 1']);
});

test('a join can bring one back too, unless its host is down', () => {
  const join: Action = { kind: 'join', arguments: {}, count: 1 };
  const again = { role: 'peer', name: null, host: null, boot: 'again', again: 0 };
  const system = { ...scripted, membership: { ...scripted.membership, join: () => again } } as unknown as System;
  const simulation = new Simulation(planOf(system));
  expect(simulation.inject(join, 'join')).toMatchObject({ changed: 1, why: null });
  expect(simulation.world.process(0)).toMatchObject({ status: 'up', incarnation: 2, boot: 'again' });
  simulation.inject({ kind: 'crashHost', who: who(0), restartAfterUs: null }, 'crash');
  expect(simulation.inject(join, 'join')).toMatchObject({ changed: 0, why: 'host peer-0 is down' });
});

test('a system without groups has nothing to scale', () => {
  const { scale: _, ...membership } = scripted.membership;
  const simulation = new Simulation(planOf({ ...scripted, membership } as unknown as System));
  const tally = simulation.inject({ kind: 'scale', group: 'a', size: 3 }, 'scale');
  expect(tally).toMatchObject({ changed: 0, why: 'the system scripted has no groups to scale' });
});

test('the start of a host brings back only those that crashed with it', () => {
  const crashHost: Action = { kind: 'crashHost', who: who(1), restartAfterUs: S };
  expect(statuses(true, leave, crashHost)).toEqual(['gone 1', 'up 2']);
});
