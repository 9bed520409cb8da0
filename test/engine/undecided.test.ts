/** A property whose check gives up: only what was seen before is certain. */
import { expect, test } from 'vitest';
import { planOf, Simulation, type System, type World } from '../../sim/index.ts';
import { alarm, doing, puppets } from '../support/engine/scripted-system.ts';

const S = 1_000_000;

test('it stays as it was, and the first reason is kept', () => {
  const check = ({ nowUs }: World) => {
    const message = nowUs < 3 * S ? 'too many orders' : 'still too many';
    return nowUs < 2 * S ? null : { message, processes: [], gaveUp: true as const };
  };
  const system = { ...puppets, properties: { sure: { description: '', check } } } as unknown as System;
  const subject = { kind: 'property', name: 'sure' } as const;
  const simulation = new Simulation(
    planOf(system, {
      durationUs: 5 * S,
      expect: [{ text: '', place: null, subject, requirement: { kind: 'never' } }],
      actions: [1, 2, 3].map((second) => doing(second * S, 0, [alarm(1, 9 * S)])),
    }),
  );
  simulation.run();
  expect(simulation.watches).toEqual([
    {
      ...{ name: 'sure', holds: true, sinceUs: 0, checks: 4, checkedUs: 3 * S, everHeld: true },
      ...{ firstViolation: null, firstBreak: null, lastBreak: null, lastViolation: null },
      trueIntervals: [{ fromUs: 0, untilUs: null }],
      gaveUp: { timeUs: 2 * S, message: 'too many orders' },
    },
  ]);
});
