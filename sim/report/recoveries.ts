/** The recoveries of a run with the requests that failed meanwhile, and their words in the report and in both UIs. */
import { firstIndex } from '../base/collections.ts';
import { counted } from '../base/format.ts';
import { formatDuration, MILLISECOND, SECOND } from '../base/time.ts';
import type { Kinded } from '../contract/protocol-types.ts';
import type { FailedRequest, Recovery } from '../engine/measure/recoveries.ts';
import type { Simulation } from '../engine/simulation.ts';
import { overdueAfterUs } from '../scenario/deadlines.ts';

/** From the start of a fault until its damage is gone. Faults that overlap share one recovery. */
export interface RecoveryReport {
  readonly startUs: number;
  /** Null if the system has not recovered. It equals `startUs` if nothing needed a repair. */
  readonly recoveredUs: number | null;
  /** The requests that were under way in that time and failed, including aborted, unserved and overdue ones. */
  readonly failedRequests: number;
  /** What was in order at `recoveredUs`, or else why the system has not recovered. Null if it does not say. */
  readonly state: string | null;
}

type Span = Pick<Recovery, 'startUs' | 'recoveredUs'>;

/** The UIs record recoveries in each run. Their report must still equal that of a headless run. */
export function recoveriesReport(simulation: Simulation): { readonly recoveries?: readonly RecoveryReport[] } {
  const { recoveries } = simulation;
  if (!recoveries.isReported) return {};
  const all = recoveries.list();
  const failed = countFailedRequests(all, simulation);
  const reports = all.map(({ startUs, recoveredUs, order }, index) => ({
    startUs,
    recoveredUs,
    failedRequests: failed[index],
    state: recoveredUs === null ? explainOpenRecovery(simulation) : order,
  }));
  return recoveries.isKnown ? { recoveries: reports } : {};
}

/** Why the latest recovery has not ended: a fault that lasts, or else the damage. */
export function explainOpenRecovery(simulation: Simulation): string | null {
  const { recoveries } = simulation;
  if (recoveries.lastingFault !== null) return recoveries.lastingFault;
  return recoveries.describeOrder() === null ? recoveries.describeDamage() : 'the damage keeps coming back';
}

/** For each recovery. A request that spans several counts in the first that needed a repair, since the others are not shown. */
export function countFailedRequests(all: readonly Span[], simulation: Simulation): readonly number[] {
  const counts = all.map(() => 0);
  for (const requests of [simulation.recoveries.failedRequests, listOverdue(simulation)]) {
    for (const { startUs, endUs } of requests) {
      const first = firstIndex(all.length, (each) => (all[each].recoveredUs ?? Infinity) >= startUs);
      const end = firstIndex(all.length, (each) => all[each].startUs > endUs);
      if (first >= end) continue;
      const repaired = all.slice(first, end).findIndex(neededRepair);
      counts[first + Math.max(0, repaired)]++;
    }
  }
  return counts;
}

/** Such a request has failed when it became overdue. */
function listOverdue({ world, plan, nowUs }: Simulation): readonly FailedRequest[] {
  return world
    .pending()
    .map(({ startUs, operation }) => ({ startUs, endUs: startUs + overdueAfterUs(plan, (operation as Kinded).kind) }))
    .filter(({ endUs }) => endUs < nowUs);
}

export const neededRepair = ({ startUs, recoveredUs }: Span) => recoveredUs !== startUs;

/** Infinity if the system has not recovered. */
export const measureRecoveryUs = ({ startUs, recoveredUs }: Span) => (recoveredUs ?? Infinity) - startUs;

/** `4.3s`, `704ms`. */
export function formatRounded(us: number): string {
  const unitUs = chooseRoundingUnitUs(us);
  return formatDuration(Math.round(us / unitUs) * unitUs);
}

function chooseRoundingUnitUs(us: number): number {
  if (us < MILLISECOND) return 1;
  return us < SECOND ? MILLISECOND : 100 * MILLISECOND;
}

/** `Recovered after 4.3s`. */
export const summarizeRecovery = (recovery: Span) => `Recovered after ${formatRounded(measureRecoveryUs(recovery))}`;

export const joinDetail = (summary: string, detail?: string | null) =>
  detail ? `${summary}: ${detail}.` : `${summary}.`;

export const describeFailedRequests = (count: number) => `${counted(count, 'request')} failed meanwhile.`;
