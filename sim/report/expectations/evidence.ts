/** A pass needs evidence. This file finds the reasons why an expectation was met although nothing was checked. */

import { findShare } from '../../contract/metric-table.ts';
import { isMissingResult } from '../../contract/missing-results.ts';
import { hasJudge } from '../../contract/no-judge.ts';
import type { Expectation, Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { nameOperation, type OperationsReport } from '../metrics/operations.ts';
import { findEmptyCheck } from './empty-checks.ts';
import { listEntryOutcomes } from './impossible-entries.ts';
import { formatLack, type Lack, lacksOperations } from './lack.ts';
import { isUsersProperty, listMissingFields, type MissingField } from './missing-fields.ts';
import { findRefusedNetwork } from './refused-network.ts';
import type { Assessment } from './result.ts';

/** Requirements that hold if nothing happens. The others need an event. */
export const FORBIDS = ['always', 'never', 'eventually', 'stable'];

/** The same assessment, or an undecided one if the finished run has met the expectation without checking it. */
export function demandEvidence(
  found: Assessment,
  expectation: Expectation,
  simulation: Simulation,
  operations: readonly OperationsReport[],
): Assessment {
  const lack = simulation.finished && found.standing === 'met' ? findLack(expectation, simulation, operations) : null;
  if (lack === null) return found;
  const { cause: unchecked, reason: brief } = lack;
  return {
    ...found,
    standing: 'open',
    brief,
    finding: `not checked: ${formatLack(lack)}`,
    couldNotFail: null,
    unchecked,
  };
}

/** Why the run so far is no evidence for an expectation that it meets; null if it is. */
export function findLack(
  expectation: Expectation,
  simulation: Simulation,
  operations: readonly OperationsReport[],
): Lack | null {
  const { kind } = expectation.requirement;
  if (kind !== 'bounds' && !FORBIDS.includes(kind)) return null;
  const [impossible] = listEntryOutcomes(simulation, operations).flatMap(({ lack }) => lack ?? []);
  if (impossible !== undefined) return impossible;
  if (kind === 'bounds') return findRefusedNetwork(simulation) ?? findLackOfJudge(expectation, simulation.plan);
  const lack = findLackInProperty(expectation.subject.name, simulation, operations);
  return lack?.cause === 'no operation' && isImplicit(expectation, simulation.plan) ? null : lack;
}

/** Whether the system has added the expectation, to a scenario that may be about something else. */
export function isImplicit({ place, subject }: Expectation, { system }: Plan): boolean {
  return place === null && system.properties[subject.name]?.isRequired === true;
}

/** Why the property has seen nothing so far; null if it has. */
export function findLackInProperty(
  name: string,
  simulation: Simulation,
  operations: readonly OperationsReport[],
): Lack | null {
  const { plan, watches, breakdown } = simulation;
  if (breakdown !== null) return null;
  const refused = findRefusedNetwork(simulation);
  if (refused !== null) return refused;
  const { aboutAnswers } = plan.system.properties[name] ?? {};
  if (aboutAnswers) {
    const kinds = aboutAnswers === true ? Object.keys(plan.system.operations) : aboutAnswers;
    const noun = aboutAnswers === true ? 'operation' : nameOperation(kinds[0]);
    if (!hasResults(kinds, simulation, operations)) return lacksOperations(`no ${noun} had a result`);
  }
  const wasFalse = watches.some((monitor) => monitor.name === name && monitor.firstViolation !== null);
  if (wasFalse || !isUsersProperty(name, plan.system)) return null;
  return findMistakenField(name, simulation) ?? findEmptyCheck(name, simulation);
}

/** The reports have only the measured time, and the history only the start of a long run. */
function hasResults(
  kinds: readonly string[],
  { plan, history }: Simulation,
  operations: readonly OperationsReport[],
): boolean {
  const { system } = plan;
  const isResult = (verdict = '') => Object.hasOwn(system.judge.verdicts, verdict) && !isMissingResult(system, verdict);
  const hasReportedResult = ({ completed, verdicts, warmUp }: OperationsReport) =>
    (completed > 0 && verdicts.some(({ verdict }) => isResult(verdict))) || (warmUp?.begun ?? 0) > (warmUp?.bad ?? 0);
  return (
    operations.some((each) => kinds.includes(each.operation) && hasReportedResult(each)) ||
    history.some(
      ({ operation, status, judgement }) =>
        kinds.includes(operation.kind) && status === 'completed' && isResult(judgement?.verdict),
    )
  );
}

function findMistakenField(name: string, simulation: Simulation): Lack | null {
  const missing = listMissingFields(name, simulation).find(({ isMistake }) => isMistake);
  return missing === undefined ? null : describeMistakenField(missing);
}

export function describeMistakenField(missing: MissingField): Lack {
  const correction = missing.meant === null ? 'Correct the name.' : `Did you mean "${missing.meant}"?`;
  return {
    cause: 'mistake',
    reason: `it reads ${missing.path}, which does not exist`,
    remedy: `${correction} If the field is optional, test it with "in".`,
  };
}

function findLackOfJudge({ subject, requirement }: Expectation, { system }: Plan): Lack | null {
  const countsWrong = findShare(system, subject.name)?.verdicts.includes('wrong') === true;
  if (!countsWrong || hasJudge(system) || requirement.kind !== 'bounds' || (requirement.min ?? 0) > 0) return null;
  return { cause: 'mistake', reason: 'the system has no judge', remedy: 'Give it one, or no result can be wrong.' };
}
