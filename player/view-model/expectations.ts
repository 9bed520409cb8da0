/** What the UIs show of the expectations: the results of the report, as they are now. */
import { type Expectation, formatDuration, type Simulation } from '../../sim/index.ts';
import { evaluateExpectations } from '../../sim/report/expectations/assess.ts';
import { expectsViolation, type RequirementStatus } from '../../sim/report/expectations/requirement.ts';
import type { ExpectationResult } from '../../sim/report/expectations/result.ts';
import type { RunStatistics } from '../../sim/report/metrics/statistics.ts';
import { deadlineStartText } from '../../sim/scenario/deadlines.ts';
import type { Rating } from '../timeline/log-entry.ts';

export interface ExpectationStatus {
  readonly text: string;
  /** `shown`: a violation that the scenario expects. Null while it is open. */
  readonly rating: Rating | null;
  /** A few words: since when it holds, or what is missing. */
  readonly note: string;
  /** The property or contract rule whose violation "why?" can explain, if it is about one. */
  readonly property: string | null;
}

/** Whether the expectation fails by the run as a whole or after its end, and not at one of its events. */
export function hasNoEvent({ requirement, result, firstViolatedUs }: ExpectationResult): boolean {
  if (requirement === 'bounds' || requirement === 'sometimes') return true;
  return result === 'failed' && firstViolatedUs === null && !expectsViolation(requirement);
}

/** Whether an expectation has failed, and all those that have are without an event. */
export function hasOnlyMissedBounds(statuses: readonly ExpectationStatus[]): boolean {
  const failed = statuses.filter(({ rating }) => rating === 'wrong');
  return failed.length > 0 && failed.every(({ property }) => property === null);
}

export function listExpectationStatuses(simulation: Simulation, numbers: RunStatistics): readonly ExpectationStatus[] {
  const { contractViolation } = simulation;
  const expected = evaluateExpectations(simulation, numbers).map((result, index) => {
    const { subject, requirement, standing, limitedBy } = result;
    const isShown = expectsViolation(requirement);
    // After a contract violation, what has held so far can no longer be met.
    const rating = contractViolation !== null && standing === 'holding' ? null : RATINGS[standing];
    return {
      // "no zombie: violated" would read like a failure.
      text: isShown ? subject : describeExpectation(simulation.plan.expect[index]),
      rating: isShown && rating === 'right' ? 'shown' : rating,
      property: hasNoEvent(result) ? null : subject,
      note: [describeStatus(result), limitedBy ?? ''].filter((part) => part !== '').join('; '),
    };
  });
  if (contractViolation === null) return expected;
  return [
    {
      text: `${contractViolation.rule} at ${formatDuration(contractViolation.timeUs)}`,
      rating: 'wrong',
      note: '',
      property: contractViolation.rule,
    },
    ...expected,
  ];
}

/** If nothing was checked, only the whole finding says what the user can do. */
function describeStatus({ brief, finding, couldNotFail, unchecked }: ExpectationResult): string {
  if (unchecked !== undefined) return finding;
  return couldNotFail === null ? brief : `could not have failed: ${couldNotFail}`;
}

/**
 * States a deadline as a time of the run. The scenario's "stable within 1m30s of 1m10s" is hard to
 * read.
 */
function describeExpectation({ text, subject, requirement }: Expectation): string {
  if (!('since' in requirement)) return text;
  const { kind, since, withinUs } = requirement;
  const due =
    since.kind === 'instant'
      ? `by ${formatDuration(since.us + withinUs)}`
      : `within ${formatDuration(withinUs)} of ${deadlineStartText(since)}`;
  return `${subject.name}: true ${due}${kind === 'stable' ? ', and stays true' : ''}`;
}

const RATINGS: Readonly<Record<RequirementStatus, Rating | null>> = {
  met: 'right',
  holding: 'right',
  open: null,
  broken: 'wrong',
};
