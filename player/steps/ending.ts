/** The last step of a repair: how the system stands after a fault, and when that can be said. */
import { SECOND } from '../../sim/base/time.ts';
import { allProcesses, type Simulation } from '../../sim/index.ts';
import { listCuts } from '../picture/scene-parts.ts';

export interface Ending {
  /**
   * `intact`: the state of the system needed no repair. Requests may still have failed.
   * `unchecked`: the system has no `describeRecovery`, so neither damage nor recovery is known.
   */
  readonly kind: 'recovered' | 'not recovered' | 'intact' | 'lasts' | 'unchecked';
  /** What is in order, what stays broken, or which fault lasts. */
  readonly detail?: string | undefined;
}

/** Without a recovery, a repair ends when nothing has changed for a time between these two. */
export const [MIN_QUIET_US, MAX_QUIET_US] = [45 * SECOND, 900 * SECOND];
/** A repair may need several rounds that change nothing in the picture, such as those of fix_fingers. */
const INVISIBLE_ROUNDS = 8;

/** A fault that rules out a recovery, even if each node is in order. Null without one. */
export function describeLastingFault(simulation: Simulation): string | null {
  const paused = allProcesses(simulation.world).flatMap(({ name, status }) => (status === 'paused' ? name : []));
  if (paused.length > 0) return paused.length === 1 ? `${paused[0]} is paused` : `${paused.length} nodes are paused`;
  return listCuts(simulation).length > 0 ? 'the network is partitioned' : null;
}

/** @param wasDamaged whether the system has been out of order since its last recovery. */
export function assessEnding(simulation: Simulation, wasDamaged: boolean): Ending {
  const { world, judged, plan } = simulation;
  const lasting = describeLastingFault(simulation);
  if (lasting !== null) return { kind: 'lasts', detail: lasting };
  const recovery = plan.system.describeRecovery?.(world, judged);
  if (recovery === undefined) return { kind: 'unchecked' };
  if (recovery === null)
    return { kind: 'not recovered', detail: plan.system.describeDamage?.(world, judged) ?? undefined };
  if (wasDamaged) return { kind: 'recovered', detail: recovery };
  if (simulation.hasLinkFaults) return { kind: 'lasts', detail: 'links are degraded' };
  return { kind: 'intact', detail: recovery };
}

/** How long a repair can be silent and still go on: the system's time limits and its slowest timer decide. */
export function findQuietUs(simulation: Simulation, { kind }: Ending): number {
  const { world, judged, plan } = simulation;
  const limitsUs = Object.values(plan.system.properties ?? {}).map((property) =>
    property.whyUntested?.(world, judged) ? 0 : (property.timeLimit?.us(world) ?? 0),
  );
  let slowestUs = 0;
  for (const { address } of allProcesses(world)) {
    for (const { timer } of simulation.timersOf(address)) {
      const { startUs = 0, endUs = 0 } = simulation.timerSpan(address, timer.kind) ?? {};
      slowestUs = Math.max(slowestUs, endUs - startUs);
    }
  }
  const roundsUs = slowestUs * (kind === 'not recovered' ? INVISIBLE_ROUNDS : 1);
  return Math.min(MAX_QUIET_US, Math.ceil(Math.max(MIN_QUIET_US, roundsUs, ...limitsUs) / SECOND) * SECOND);
}
