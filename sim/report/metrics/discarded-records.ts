/**
 * A long run discards the records of most operations, unless a formula has read them before. A formula
 * that begins later would count only the rest, so the system's summary or gauges then have no values.
 */
import type { Simulation } from '../../simulation/simulation.ts';
import { rememberFor } from '../expectations/remember.ts';

export const READS_DISCARDED =
  'a formula read world.ended() only after the run had discarded some operations: read it in each call, or use countEnded';

export function readsDiscardedRecords(simulation: Simulation, kind: 'summary' | 'gauge'): boolean {
  if (simulation.ended.forgotten === 0 || simulation.contractViolation !== null) return false;
  // Each window of a series asks again, and a summary may take long.
  return rememberFor(simulation, `${kind} reads records`, () => readsRecords(simulation, kind));
}

function readsRecords(simulation: Simulation, kind: 'summary' | 'gauge'): boolean {
  const { plan } = simulation;
  let isRead = false;
  const readEnded = () => {
    isRead = true;
    return simulation.world.ended();
  };
  const world = Object.create(simulation.world, { ended: { value: readEnded } });
  if (kind === 'summary') plan.system.summary?.({ ...simulation.summary(), world });
  else plan.system.gauges?.(world, simulation.judged);
  return isRead;
}
