import { describe, expect, test } from 'vitest';
import { planOf, Simulation, type TimedAction } from '../../sim/index.ts';
import { doing, puppets, remark, tell } from '../support/engine/scripted-system.ts';
import { who } from './support/names.ts';

const S = 1_000_000;

describe('inputs', () => {
  test('give the same run, plain, frozen or observed', () => {
    const actions: readonly (Pick<TimedAction, 'action'> & Partial<TimedAction>)[] = [
      doing(0, 0, [tell(1, 1), tell(1, 2), remark(1)]),
      doing(1 * S, 1, [tell(0, 3)]),
      { atUs: 2 * S, action: { kind: 'pause', who: who(1), forUs: S } },
      doing(2.5 * S, 0, [tell(1, 4), tell(1, 5)]),
    ];
    const plan = planOf(puppets, { durationUs: 5 * S, actions });
    const runs = [{}, { freeze: true }, { observer: { input: () => {} } }].map((options) => {
      const simulation = new Simulation(plan, options);
      simulation.run();
      return [simulation.fingerprint, simulation.world.process(1).state];
    });
    expect(runs[1]).toEqual(runs[0]);
    expect(runs[2]).toEqual(runs[0]);
  });
});
