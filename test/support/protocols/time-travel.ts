// For checks that remember their last result: a walk through a run, forwards and backwards.

import type { Simulation } from '../../../sim/index.ts';
import { fc } from '../property.ts';

/** Mostly a number of events to play; sometimes a jump to a moment that was visited before. */
export const travels = fc.array(
  fc.oneof(
    { weight: 30, arbitrary: fc.record({ events: fc.constantFrom(1, 3, 10, 50) }) },
    { weight: 1, arbitrary: fc.record({ back: fc.nat(15) }) },
  ),
  { maxLength: 200, size: 'max' },
);

export function travel(simulation: Simulation, moves: { events?: number; back?: number }[], visit: () => void): void {
  const findTarget = (at: number) => Math.max(0, at - moves[at].back);
  const targets = new Set(moves.map((_, at) => findTarget(at)));
  const checkpoints = [];
  moves.forEach(({ events }, at) => {
    if (targets.has(at)) checkpoints[at] = simulation.snapshot();
    if (events === undefined) simulation.restore(checkpoints[findTarget(at)]);
    else simulation.runUntil(Infinity, events);
    visit();
  });
}
