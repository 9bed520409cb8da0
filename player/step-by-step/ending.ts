/** The last step of a repair: how the system stands after a fault, and when that can be said. */
import { SECOND } from '../../sim/base/time.ts';
import { allProcesses, type Simulation } from '../../sim/index.ts';
import { explainOpenRecovery, neededRepair } from '../../sim/report/recoveries.ts';
import { describePresentDamage } from '../wording/repair-text.ts';

export interface Ending {
  /**
   * `intact`: the state of the system needed no repair. Requests may still have failed.
   * `unchecked`: the system does not say what is in order, so neither damage nor recovery is known.
   */
  readonly kind: 'recovered' | 'not recovered' | 'intact' | 'lasts' | 'unchecked';
  /** What stays broken, or which fault lasts. */
  readonly detail?: string | undefined;
  /** For the kind `recovered`: the row of the table of faults, in sentences. */
  readonly text?: string;
}

/** After each event or injection, in order. @returns the time of the recovery that has no step yet, or null. */
export function findRecoveryUs({ recoveries: { latest }, nowUs }: Simulation): number | null {
  const recoveredUs = latest !== null && neededRepair(latest) ? latest.recoveredUs : null;
  return recoveredUs !== null && recoveredUs >= nowUs ? recoveredUs : null;
}

/** Without a recovery, a repair ends when nothing has changed for a time between these two. */
export const [MIN_QUIET_US, MAX_QUIET_US] = [45 * SECOND, 900 * SECOND];
/** A repair may need several rounds that change nothing in the picture, such as those of fix_fingers. */
const INVISIBLE_ROUNDS = 8;

/** For a repair that has no recovery. */
export function assessEnding(simulation: Simulation): Ending {
  const { lastingFault, isKnown, latest } = simulation.recoveries;
  if (lastingFault !== null) return { kind: 'lasts', detail: lastingFault };
  if (!isKnown) return { kind: 'unchecked' };
  if (latest?.recoveredUs !== null) return { kind: 'intact' };
  return {
    kind: 'not recovered',
    detail: describePresentDamage(simulation) ?? explainOpenRecovery(simulation) ?? undefined,
  };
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
