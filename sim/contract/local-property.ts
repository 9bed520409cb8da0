/** The ready-made property of each process and of those that it reads. */
import { bindPartsToCheck } from './check-owner.ts';
import { findFailing } from './local-check.ts';
import { describeProblem, type Problem } from './problem.ts';
import type { Property } from './property.ts';
import type { ProtocolTypes } from './protocol-types.ts';
import type { LocalCheck, ProcessView, World } from './world.ts';

/**
 * A property that each live process must have, and that a run checks again only where a state has changed.
 * The engine records which other states `problemOf` reads, so a step costs the same in a network of any size.
 *
 * ```ts
 * symmetric: localProperty('Neighbours know each other.', ({ address, state }, world) =>
 *   state.peers.every((to) => world.process(to).state.peers.includes(address)) ? null : 'has a one-way link',
 * )
 * ```
 * @param problemOf says what is wrong with the process, or returns null. It may depend only on its arguments.
 * @param touchedBy whether this change of a state can change any result. It saves the checks after other changes.
 */
export function localProperty<P extends ProtocolTypes>(
  description: string,
  problemOf: (process: ProcessView<P>, world: World<P>) => Problem,
  touchedBy?: (before: P['State'], after: P['State']) => boolean,
): Property<P> {
  const findViolation = (process: ProcessView<P>, world: World<P>) =>
    describeProblem(process, problemOf(process, world), 'localProperty');
  const local: LocalCheck<P> = {
    fails: (address, world) => world.alive(address) && findViolation(world.process(address), world) !== null,
    ...(touchedBy && { touchedBy }),
  };
  return bindPartsToCheck<Property<P>>({
    description,
    ...(touchedBy && { touchedBy }),
    check(world) {
      const address = findFailing(local, world);
      const found = address === undefined ? null : findViolation(world.process(address), world);
      return world.noteFinding ? world.noteFinding(problemOf, found) : found;
    },
  });
}
