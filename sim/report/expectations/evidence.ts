/** A pass needs evidence. This file finds the reasons why an expectation was met although nothing was checked. */

import { findShare } from '../../contract/metric-table.ts';
import { isMissingResult } from '../../contract/missing-results.ts';
import { hasJudge } from '../../contract/no-judge.ts';
import type { Expectation, Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { nameOperation, type OperationsReport } from '../metrics/operations.ts';
import { findEmptyCheck } from './empty-checks.ts';
import { listEntryOutcomes } from './impossible-entries.ts';
import { formatMissingEvidence, type MissingEvidence, missingOperations } from './missing-evidence.ts';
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
  const missing =
    simulation.finished && found.standing === 'met' ? findMissingEvidence(expectation, simulation, operations) : null;
  if (missing === null) return found;
  const { cause: unchecked, reason: brief } = missing;
  return {
    ...found,
    standing: 'open',
    brief,
    finding: `not checked: ${formatMissingEvidence(missing)}`,
    couldNotFail: null,
    unchecked,
  };
}

/** Why the run so far is no evidence for an expectation that it meets; null if it is. */
export function findMissingEvidence(
  expectation: Expectation,
  simulation: Simulation,
  operations: readonly OperationsReport[],
): MissingEvidence | null {
  const { kind } = expectation.requirement;
  if (kind !== 'bounds' && !FORBIDS.includes(kind)) return null;
  const [impossible] = listEntryOutcomes(simulation, operations).flatMap(({ missing }) => missing ?? []);
  if (impossible !== undefined) return impossible;
  if (kind === 'bounds') return findRefusedNetwork(simulation) ?? findMissingJudge(expectation, simulation.plan);
  const missing = findMissingPropertyEvidence(expectation.subject.name, simulation, operations);
  return missing?.cause === 'no operation' && isImplicit(expectation, simulation.plan) ? null : missing;
}

/** Whether the system has added the expectation, to a scenario that may be about something else. */
export function isImplicit({ place, subject }: Expectation, { system }: Plan): boolean {
  return place === null && system.properties[subject.name]?.isRequired === true;
}

/** Why the property has seen nothing so far; null if it has. */
export function findMissingPropertyEvidence(
  name: string,
  simulation: Simulation,
  operations: readonly OperationsReport[],
): MissingEvidence | null {
  const { plan, monitors, contractViolation } = simulation;
  if (contractViolation !== null) return null;
  const refused = findRefusedNetwork(simulation);
  if (refused !== null) return refused;
  const { aboutAnswers } = plan.system.properties[name] ?? {};
  if (aboutAnswers) {
    const kinds = aboutAnswers === true ? Object.keys(plan.system.operations) : aboutAnswers;
    const noun = aboutAnswers === true ? 'operation' : nameOperation(kinds[0]);
    if (!hasResults(kinds, simulation, operations)) return missingOperations(`no ${noun} had a result`);
  }
  const wasFalse = monitors.some((monitor) => monitor.name === name && monitor.firstViolation !== null);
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

function findMistakenField(name: string, simulation: Simulation): MissingEvidence | null {
  const field = listMissingFields(name, simulation).find(({ isMistake }) => isMistake);
  return field === undefined ? null : describeMistakenField(field);
}

export const ABOUT_THE_WORLD = [
  'A property gets the world, and then its memory if it has one.',
  'The world has nowUs, size, config, process(address), named(name), alive(address), inFlight(), pending() and ended().',
  "With the helpers of 'peerscope/protocol', write (world) => liveProcesses(world).every(({ state }) => …),",
  'or (world) => resultsOf(world, operation).every(({ outcome }) => …).',
].join(' ');

export function describeMistakenField({ path, meant, known }: MissingField): MissingEvidence {
  const reason = path === 'world.valueOf' ? 'it uses the world as a value' : `it reads ${path}, which does not exist`;
  if (/^world\.[^.]*$/.test(path)) return { cause: 'mistake', reason, remedy: ABOUT_THE_WORLD };
  const choices = known.length === 0 ? 'Correct the name.' : `There are only: ${known.join(', ')}.`;
  const correction = meant === null ? choices : `Did you mean "${meant}"?`;
  return { cause: 'mistake', reason, remedy: `${correction} If the field is optional, test it with "in".` };
}

function findMissingJudge({ subject, requirement }: Expectation, { system }: Plan): MissingEvidence | null {
  const countsWrong = findShare(system, subject.name)?.verdicts.includes('wrong') === true;
  if (!countsWrong || hasJudge(system) || requirement.kind !== 'bounds' || (requirement.min ?? 0) > 0) return null;
  return { cause: 'mistake', reason: 'the system has no judge', remedy: 'Give it one, or no result can be wrong.' };
}
