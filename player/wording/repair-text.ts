/** How a fault has ended, from its row in the table of faults. A story and the last step of a repair both say this. */
import { capitalize, counted } from '../../sim/base/format.ts';
import type { Simulation } from '../../sim/index.ts';
import { describeDamage } from '../../sim/observers/recovery/damage.ts';
import { describeRepair, nameIncident } from '../../sim/report/incident-text.ts';
import { type Incident, listIncidents } from '../../sim/report/incidents.ts';
import { formatHarm, resultOf } from '../../sim/report/requests.ts';
import { describeRestoration, describeViolation } from './property-text.ts';

/** More names would not fit into a headline. The list of events has them all. */
const MAX_NAMED = 2;

/**
 * The repair is about the system's state, and says nothing about requests. So further sentences count those.
 * @param toldUs the time of the fault that the screen names. A row that began at another time gets its own name.
 */
export function describeLatestRepair(simulation: Simulation, toldUs: number | null): readonly string[] {
  const { incidents } = listIncidents(simulation);
  const sinceUs = simulation.recoveries.latest?.startUs ?? 0;
  const row = incidents.findLast(({ repairedUs }) => (repairedUs ?? -1) >= sinceUs) ?? incidents.at(-1);
  if (row === undefined) return [];
  const repair = describeRepair({ ...row, state: describeState(row, simulation) });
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

/** A built-in system says in plain words what the most basic of the properties means. */
function describeState({ repair, properties, state }: Incident, simulation: Simulation): string | null {
  const goals = Object.keys(simulation.plan.system.repairGoals ?? {});
  const restored = describeRestoration(goals.find((name) => properties.includes(name)) ?? '', simulation);
  if (restored === undefined)
    return properties.length > MAX_NAMED ? `${properties.length} properties hold again` : state;
  return repair === 'done' ? restored : describePresentDamage(simulation);
}

/** What is broken now, as a clause. Null if nothing is, or if the system does not say what. */
export function describePresentDamage(simulation: Simulation): string | null {
  const damage = simulation.recoveries.findDamage();
  if (damage === null) return null;
  const { property, message } = damage;
  const plain = property === null || message === null ? undefined : describeViolation(property, message, simulation);
  return plain ?? describeDamage(damage);
}
