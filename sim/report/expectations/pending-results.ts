/** A property of results does not hold as long as an operation that is pending at the end may violate it. */

import type { Expectation, Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { describeAwaited, describeCoolDown, listAwaited, playOut } from '../metrics/play-out.ts';
import { assessProperty } from './property.ts';
import { rememberFor } from './remember.ts';
import type { Assessment } from './result.ts';

/** What the pending operations change about an expectation that the finished run has met; null for nothing. */
export function assessPendingResults(expectation: Expectation, simulation: Simulation): Assessment | null {
  if (!isExposed(expectation, simulation)) return null;
  const played = playOutResults(simulation);
  if (played === null) return null;
  const { operations, obstacle, value, coolDownUs } = played;
  if (obstacle !== undefined) {
    const brief = `not checked for ${operations}`;
    return { standing: 'open', brief, finding: `${brief}: ${obstacle}` };
  }
  const later = value[simulation.plan.expect.indexOf(expectation)];
  if (later == null) return null;
  const finding = `violated after the end, with ${operations} played out: ${later}. ${describeCoolDown(coolDownUs ?? 0)}`;
  return { standing: 'broken', brief: `violated after the end, by ${operations}`, finding };
}

/** The `cool-down` with which the run itself shows what its pending operations violate; null if they violate nothing. */
export function findRevealingCoolDown(simulation: Simulation): number | null {
  const played = simulation.plan.expect.some((each) => isExposed(each, simulation)) ? playOutResults(simulation) : null;
  const isClean = played === null || played.value?.every((violation) => violation === null);
  return isClean ? null : played.coolDownUs;
}

function isExposed({ subject, requirement }: Expectation, simulation: Simulation): boolean {
  const { plan, finished, contractViolation } = simulation;
  if (!finished || contractViolation !== null || subject.kind !== 'property') return false;
  return lastsToTheEnd(requirement, plan) && simulation.observers.properties.isAboutResults(subject.name);
}

function lastsToTheEnd(requirement: Expectation['requirement'], { durationUs }: Plan): boolean {
  if (requirement.kind === 'always') return requirement.untilUs >= durationUs;
  return requirement.kind === 'stable' || requirement.kind === 'never';
}

/** One play-out serves all properties. Its value has, for each expectation, the violation or null. */
function playOutResults(simulation: Simulation) {
  return rememberFor(simulation, 'pending results', () => {
    const awaited = listAwaited(simulation);
    if (awaited.length === 0) return null;
    const { plan } = simulation;
    const wasMet = plan.expect.map(
      (each) => isExposed(each, simulation) && assess(each, simulation)?.standing === 'met',
    );
    const listViolations = () =>
      simulation.plan.expect.map((each, index) => {
        const found = wasMet[index] ? assess(each, simulation) : null;
        return found?.standing === 'broken' ? describeViolation(found, each, simulation) : null;
      });
    return { operations: describeAwaited(awaited, plan), ...playOut(simulation, awaited, listViolations) };
  });
}

function assess({ subject, requirement }: Expectation, simulation: Simulation): Assessment | null {
  const monitor = simulation.monitors.find(({ name }) => name === subject.name);
  return requirement.kind === 'bounds' ? null : assessProperty(requirement, monitor, simulation);
}

function describeViolation(
  { finding }: Assessment,
  { subject, requirement }: Expectation,
  { monitors }: Simulation,
): string {
  const violation = monitors.find(({ name }) => name === subject.name)?.lastViolation;
  return requirement.kind === 'never' || !violation ? finding : violation.message;
}
