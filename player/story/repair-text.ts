/** How a fault has ended, from its row in the table of faults. A story and the last step of a repair both say this. */
import { capitalize, counted } from '../../sim/base/format.ts';
import type { Simulation } from '../../sim/index.ts';
import { describeRepair, nameIncident } from '../../sim/report/incident-text.ts';
import { listIncidents } from '../../sim/report/incidents.ts';
import { formatHarm, resultOf } from '../../sim/report/requests.ts';

/** More names would not fit into a headline. The list of events has them all. */
const MAX_NAMED = 2;

/**
 * The repair names properties, and says nothing about requests. So further sentences count those.
 * @param toldUs the time of the fault that the screen names. A row that began at another time gets its own name.
 */
export function describeLatestRepair(simulation: Simulation, toldUs: number | null): readonly string[] {
  const { incidents } = listIncidents(simulation);
  const sinceUs = simulation.recoveries.latest?.startUs ?? 0;
  const row = incidents.findLast(({ repairedUs }) => (repairedUs ?? -1) >= sinceUs) ?? incidents.at(-1);
  if (row === undefined) return [];
  const { length: restored } = row.properties;
  const repair = describeRepair(restored > MAX_NAMED ? { ...row, state: `${restored} properties hold again` } : row);
  const harm = formatHarm(row);
  const { length: waiting } = simulation.world
    .pending()
    .filter((each) => each.startUs < (row.repairedUs ?? 0) && resultOf(each, simulation).class === 'unfinished');
  return [
    `${row.beganUs === toldUs ? capitalize(repair) : `${nameIncident(row)}: ${repair}`}.`,
    ...(harm === '' ? [] : [`Requests: ${harm}.`]),
    ...(waiting === 0 ? [] : [`${counted(waiting, 'earlier request is', 'earlier requests are')} unfinished.`]),
  ];
}
