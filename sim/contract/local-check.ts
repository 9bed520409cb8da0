/**
 * A check of each process by itself. The engine remembers its results, and repeats it only for the
 * processes that a change can affect (`engine/judge/local-checks.ts`). Any other world checks all.
 */
import type { Address, ProtocolTypes } from './protocol-types.ts';
import type { World } from './world.ts';

/** The engine knows it by its identity, so make it once, and not in each call of a property. */
export interface LocalCheck<P extends ProtocolTypes> {
  /** It gets each address, also those of processes that are not live. */
  fails(address: Address, world: World<P>): boolean;
  /** Whether this change of a state can change any result. Default: each change can. */
  touchedBy?(before: P['State'], after: P['State']): boolean;
  /**
   * The processes for which a step, a start or a stop of this one can change the result. A state is null
   * while the process is not live. Without this function, the engine records whose states `fails` reads.
   * That is too coarse if all read one state, such as an index, of which each needs only its own entry.
   */
  listAffected?(
    address: Address,
    before: P['State'] | null,
    after: P['State'] | null,
    world: World<P>,
  ): readonly Address[];
}

/** The results of one check in a run, of the present moment. */
export interface LocalResults {
  findFirst(): Address | undefined;
  list(): readonly Address[];
}

/** The lowest address for which the check fails. */
export function findFailing<P extends ProtocolTypes>(check: LocalCheck<P>, world: World<P>): Address | undefined {
  const results = world.followCheck?.(check, world);
  if (results !== undefined) return results.findFirst();
  for (let address = 0; address < world.size; address++) if (check.fails(address, world)) return address;
  return undefined;
}

/** All addresses for which the check fails, in ascending order. */
export function listFailing<P extends ProtocolTypes>(check: LocalCheck<P>, world: World<P>): readonly Address[] {
  const results = world.followCheck?.(check, world);
  if (results !== undefined) return results.list();
  const failing: Address[] = [];
  for (let address = 0; address < world.size; address++) if (check.fails(address, world)) failing.push(address);
  return failing;
}
