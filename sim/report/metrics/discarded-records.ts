/**
 * A long run discards the records of most operations, unless a formula has read them before. A formula
 * that begins later would count only the rest, so the system's summary then has no values.
 */
import type { Simulation } from '../../simulation/simulation.ts';

export const READS_DISCARDED =
  'a summary read world.ended() only after the run had discarded some operations: read it in each call, or use countEnded';

export function readsDiscardedRecords(simulation: Simulation): boolean {
  const { ended, plan, world, breakdown } = simulation;
  if (ended.forgotten === 0 || breakdown !== null || plan.system.isBuiltIn) return false;
  let isRead = false;
  const readEnded = () => {
    isRead = true;
    return world.ended();
  };
  plan.system.summary?.({ ...simulation.summary(), world: Object.create(world, { ended: { value: readEnded } }) });
  return isRead;
}
