/** Finds the random faults that have happened in too few runs of a cell to show what they do. */
import { countEach } from '../../sim/base/collections.ts';
import type { Simulation } from '../../sim/simulation/simulation.ts';

export const MIN_RUNS_WITH_FAULT = 3;

/** The random faults, the kinds of victims and the kinds of churn that never happened in a run, by their names for people. */
export function listAbsentFaults({ plan, faults, churn }: Simulation): readonly string[] {
  const ofRates = plan.faultRates.flatMap(({ everyUs, perSecond, label }, index) => {
    const isRandom = everyUs === undefined && perSecond > 0;
    return isRandom && faults[plan.actions.length + index].struck === 0 ? `The fault "${label}"` : [];
  });
  const ofChurn = plan.churn.flatMap(({ joinsPerSecond, leavesPerSecond, crashesPerSecond, sessions }, index) => {
    const { joins, returns, notJoined, leaves, crashes } = churn[index];
    return [
      ...(joinsPerSecond > 0 && joins + returns + notJoined === 0 ? ['A join by churn'] : []),
      ...(leavesPerSecond > 0 && leaves === 0 ? ['A leave by churn'] : []),
      ...(crashesPerSecond > 0 && crashes === 0 ? ['A crash by churn'] : []),
      ...(sessions !== null && leaves + crashes === 0 ? ['The end of a session'] : []),
    ];
  });
  const ofVictims = faults.flatMap(({ label, drawnRoles = {} }) =>
    Object.entries(drawnRoles).flatMap(([role, isDrawn]) =>
      isDrawn ? [] : `The fault "${label}" at the role ${role}`,
    ),
  );
  return [...new Set([...ofRates, ...ofChurn, ...ofVictims])];
}

interface StoredRun {
  readonly conditions?: { readonly absentFaults?: readonly string[] } | undefined;
}

/** A fault that has happened in each run is not rare, however few runs there are. */
export function listRareFaults(runs: readonly StoredRun[]): readonly string[] {
  const absences = countEach(runs.flatMap(({ conditions }) => conditions?.absentFaults ?? []));
  return [...absences].flatMap(([fault, count]) => (runs.length - count < MIN_RUNS_WITH_FAULT ? fault : []));
}
