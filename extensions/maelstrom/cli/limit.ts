/** A test that a limit of the simulator has ended. It has no verdict, and its exit code is 2. */

import type { Simulation } from '../../../sim/index.ts';
import type { World } from '../../../sim/protocol.ts';
import { type Failure, findUndecided } from '../../../sim/tools/runs/failure.ts';
import { findLimit, TRY_REAL_TIME } from '../limits.ts';
import type { Types } from '../types.ts';

/** The checks that search, and give up if that takes too long. */
const SEARCHES: readonly string[] = ['linearizable', 'serializable', 'strictly serializable'];

export function hasStoppedNode({ world }: Simulation): boolean {
  return findLimit(world as unknown as World<Types>) !== null;
}

/**
 * The limit and what helps; further lines quote the program. Null if the run has a verdict.
 * @param failure the first one of the run. One that came before the limit stays a verdict.
 */
export function explainLimit(simulation: Simulation, failure: Failure | null): string | null {
  const { refusedApis, world } = simulation;
  if (failure?.property === 'bounded history') return `${failure.message}. Lower --time-limit or --rate`;
  if (failure === null) {
    const search = findUndecided(simulation).find(({ property }) => SEARCHES.includes(property));
    const gaveUp = search && `the check "${search.property}" gave up. Lower --rate or --concurrency\n${search.message}`;
    return findLimit(world as unknown as World<Types>)?.message ?? gaveUp ?? null;
  }
  if (refusedApis.length === 0) return null;
  const cause = `"${failure.property}" is violated, but perhaps only because the simulator lacks ${refusedApis.join(', ')}`;
  return `${cause}. ${TRY_REAL_TIME}\n${failure.message}`;
}
