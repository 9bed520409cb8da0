/**
 * A check of each process by itself. The engine remembers its results, and repeats it only for the
 * processes that a change can affect (`engine/judge/local-checks.ts`). Any other world checks all.
 */
import type { Address, ProtocolTypes } from './protocol-types.ts';
import type { LocalCheck, World } from './world.ts';

/** @internal The lowest address for which the check fails. */
export function findFailing<P extends ProtocolTypes>(check: LocalCheck<P>, world: World<P>): Address | undefined {
  const results = world.followCheck?.(check, world);
  if (results !== undefined) return results.findFirst();
  for (let address = 0; address < world.size; address++) if (check.fails(address, world)) return address;
  return undefined;
}

/** @internal All addresses for which the check fails, in ascending order. */
export function listFailing<P extends ProtocolTypes>(check: LocalCheck<P>, world: World<P>): readonly Address[] {
  const results = world.followCheck?.(check, world);
  if (results !== undefined) return results.list();
  const failing: Address[] = [];
  for (let address = 0; address < world.size; address++) if (check.fails(address, world)) failing.push(address);
  return failing;
}
