/**
 * Evaluates each expectation: whether it holds, when it was violated, when it was met. The report,
 * JSON, JUnit, `why` and the UIs all use this, also while the run is in progress. `requirement.ts`
 * decides the requirements of properties. This file and `deadline.ts` describe the decisions.
 */

import { formatNumber, formatValue } from '../base/format.ts';
import { formatDuration as at } from '../base/time.ts';
import { describeTooShort } from '../contract/time-limit.ts';
import type { PropertyMonitor } from '../engine/measure/monitors.ts';
import type { Deadline } from '../scenario/deadlines.ts';
import type { Expectation, Requirement, Statistic } from '../scenario/plan.ts';
import {
  type Assessment,
  type AssessmentNumbers,
  currentViolationSuffix,
  provisional,
  type ResultText,
} from './assessment.ts';
import { assessDeadline } from './deadline.ts';
import {
  type Decision,
  decide,
  type PropertyRequirement,
  type RequirementStatus,
  type RunSoFar,
  restsOnTimeLimit,
} from './requirement.ts';

export type ExpectationOutcome = 'passed' | 'failed' | 'undecided';

export interface Evaluation extends ResultText {
  /** As the scenario writes it. */
  readonly text: string;
  /** The line in the scenario; null if it has none. */
  readonly line: number | null;
  readonly subject: string;
  readonly requirement: Requirement['kind'];
  /** Undecided counts as failed when the run has ended. */
  readonly result: ExpectationOutcome;
}

/** The results of a run that expectations are compared with. */
export interface Evidence extends RunSoFar {
  watch(property: string): PropertyMonitor | undefined;
  /** @param max the upper bound, against which pending operations count. */
  metric(name: string, statistic: Statistic | null, max: number | null): MetricValue;
}

/** A metric's value, or why there is none. */
export type MetricValue = ({ readonly value: number } | { readonly value: null; readonly why: string }) & {
  readonly unit: string;
  /**
   * It measures the time until something that has not happened yet. A value is then the time so
   * far.
   */
  readonly isUnended?: boolean;
  /** Words after the value that say how it was measured. */
  readonly remark?: string;
};

export function evaluate(expectation: Expectation, evidence: Evidence): Evaluation {
  const { text, place, subject, requirement } = expectation;
  const asked = { text, line: place?.line ?? null, subject: subject.name, requirement: requirement.kind };
  const found = assess(expectation, evidence);
  return { ...asked, ...NO_NUMBERS, result: RESULTS[found.standing], ...found };
}

const RESULTS: Readonly<Record<RequirementStatus, ExpectationOutcome>> = {
  met: 'passed',
  broken: 'failed',
  holding: 'undecided',
  open: 'undecided',
};

const NO_NUMBERS: AssessmentNumbers = {
  measured: null,
  unit: '',
  margin: null,
  firstViolatedUs: null,
  trueSinceUs: null,
};

function assess({ subject, requirement }: Expectation, evidence: Evidence): Assessment {
  if (requirement.kind === 'bounds') {
    if (subject.kind !== 'metric') throw new Error(`bounds on the property "${subject.name}"`);
    return assessBounds(requirement, evidence.metric(subject.name, subject.statistic, requirement.max), evidence);
  }
  if (subject.kind !== 'property') throw new Error(`"${requirement.kind}" of the metric "${subject.name}"`);
  const monitor = evidence.watch(subject.name);
  if (monitor === undefined || (monitor.holds === null && monitor.gaveUp === null))
    return { standing: 'open', brief: 'not checked yet', finding: 'it was never checked' };
  const decision = decide(requirement, monitor, evidence);
  if (decision.status === 'open' && monitor.gaveUp !== null) {
    const { timeUs, message } = monitor.gaveUp;
    return { standing: 'open', brief: 'its check gave up', finding: `its check gave up at ${at(timeUs)}: ${message}` };
  }
  const isEarly = restsOnTimeLimit(requirement, monitor, evidence);
  const { untested = isEarly ? describeTooShort(monitor.expiryUs ?? 0, 'expectation') : undefined } = monitor;
  if (decision.status === 'open' && untested !== undefined && (monitor.holds || evidence.finished)) {
    const brief = evidence.finished ? 'not checked' : 'not checked yet';
    return { standing: 'open', brief, finding: `${brief}: ${untested}` };
  }
  return 'withinUs' in requirement
    ? assessDeadline(requirement, decision, monitor, evidence)
    : assessProperty(requirement, decision, monitor, evidence);
}

// --- Properties ---

function assessProperty(
  requirement: Exclude<PropertyRequirement, Deadline>,
  { status, atUs }: Decision,
  monitor: PropertyMonitor,
  evidence: Evidence,
): Assessment {
  const when = atUs === null ? '' : at(atUs);
  switch (requirement.kind) {
    case 'always':
      if (atUs !== null) return unexpectedViolation(`false at ${when}`, violationSuffix(monitor, atUs), atUs);
      if (status === 'met') return { standing: status, brief: '', finding: heldText(requirement, monitor) };
      if (status === 'open') return provisional(status, `not checked before ${at(requirement.fromUs)}`, evidence);
      return provisional(status, '', evidence, 'held so far');
    case 'never':
      if (atUs !== null) return unexpectedViolation(`true at ${when}`, '', atUs);
      if (status === 'met') return { standing: status, brief: '', finding: `false ${checksText(monitor)}` };
      return provisional(status, '', evidence, 'false so far');
    case 'sometimes':
      if (atUs !== null)
        return { standing: status, brief: `at ${when}`, finding: `first true at ${when}`, trueSinceUs: atUs };
      if (status === 'open') return provisional(status, 'not yet', evidence);
      return {
        standing: status,
        brief: 'never true',
        finding: `false ${checksText(monitor)}${lastViolationSuffix(monitor)}`,
      };
    case 'violated':
      if (atUs !== null) return expectedViolation(`violated at ${when}`, atUs, monitor.firstBreak);
      if (status === 'open') return provisional(status, monitor.holds ? 'still true' : 'not true yet', evidence);
      return { standing: status, brief: 'never violated', finding: neverViolatedText(monitor) };
    case 'violated for good':
      if (status === 'met' && atUs !== null)
        return expectedViolation(`violated from ${when} on`, atUs, monitor.lastBreak);
      if (status === 'holding')
        return provisional(status, `${truthNow(monitor)}, as expected`, evidence, truthNow(monitor));
      if (status === 'open') return provisional(status, truthNow(monitor), evidence);
      if (monitor.lastBreak === null)
        return { standing: status, brief: 'never violated', finding: neverViolatedText(monitor) };
      return {
        standing: status,
        brief: `true again since ${at(monitor.sinceUs)}`,
        finding: recoveredText(monitor, monitor.lastBreak),
      };
  }
}

/** Outside of the window, the property may have been false at some checks. */
function heldText({ fromUs, untilUs }: Requirement & { kind: 'always' }, monitor: PropertyMonitor): string {
  return monitor.firstViolation === null ? `held ${checksText(monitor)}` : `held from ${at(fromUs)} to ${at(untilUs)}`;
}

function unexpectedViolation(brief: string, why: string, atUs: number): Assessment {
  return { standing: 'broken', brief, finding: brief + why, firstViolatedUs: atUs };
}

function expectedViolation(how: string, atUs: number, observed: PropertyMonitor['lastBreak']): Assessment {
  const brief = `${how}, as expected`;
  return { standing: 'met', brief, finding: `${brief}: ${observed?.violation.message}`, firstViolatedUs: atUs };
}

function recoveredText({ sinceUs }: PropertyMonitor, { timeUs }: NonNullable<PropertyMonitor['lastBreak']>): string {
  return `violated at ${at(timeUs)}, but true again since ${at(sinceUs)}`;
}

function neverViolatedText(monitor: PropertyMonitor): string {
  if (!monitor.everHeld) return `it was never true, so it could not become false${currentViolationSuffix(monitor)}`;
  if (monitor.firstViolation === null) return `never violated: held ${checksText(monitor)}`;
  return `never violated: true since ${at(monitor.sinceUs)} and to the end`;
}

// --- Metrics ---

function assessBounds(
  { min, max }: Requirement & { kind: 'bounds' },
  measured: MetricValue,
  evidence: Evidence,
): Assessment {
  if (measured.value === null) {
    const status = isMissed(measured, max, evidence) ? 'broken' : 'open';
    return { standing: status, brief: 'no value', finding: measured.why };
  }
  const { value, unit, remark } = measured;
  const below = min === null ? Number.POSITIVE_INFINITY : value - min;
  const above = max === null ? Number.POSITIVE_INFINITY : max - value;
  const margin = Math.min(below, above);
  const numbers = { measured: value, unit, margin: Number.isFinite(margin) ? margin : null };
  const shown = formatDistinct(value, below < above ? min : max, unit) + (remark === undefined ? '' : ` ${remark}`);
  // A value that equals a bound is already in the expectation's text.
  const brief = margin === 0 ? 'so far' : `${shown} so far`;
  if (!evidence.finished)
    return { ...provisional(margin >= 0 ? 'holding' : 'open', brief, evidence, `${shown} so far`), ...numbers };
  if (margin >= 0) return { standing: 'met', brief: margin === 0 ? '' : shown, finding: shown, ...numbers };
  return { standing: 'broken', brief: shown, finding: `${shown}, too ${below < 0 ? 'little' : 'much'}`, ...numbers };
}

/** Whether the system has already taken longer than the bound, without an end. */
function isMissed(
  { unit, isUnended }: MetricValue & { value: null },
  max: number | null,
  { nowUs, finished, lastDisturbanceUs }: Evidence,
): boolean {
  if (isUnended !== true || max === null || !finished) return false;
  return unit !== 'us' || nowUs - (lastDisturbanceUs ?? 0) > max;
}

/** The value, with more digits if it would look the same as the bound. */
function formatDistinct(value: number, bound: number | null, unit: string): string {
  const shown = formatValue(value, unit);
  if (bound === null || value === bound || shown !== formatValue(bound, unit)) return shown;
  return `${shown} (${value})`;
}

// --- Texts ---

function checksText({ checks }: PropertyMonitor): string {
  return checks === 1 ? 'at its only check' : `at all ${formatNumber(checks)} checks`;
}

function truthNow({ holds, sinceUs }: PropertyMonitor): string {
  return `${holds === true ? 'true' : 'false'} since ${at(sinceUs)}`;
}

/** The message of the violation at that time, if the monitors still have it. */
function violationSuffix(monitor: PropertyMonitor, atUs: number): string {
  if (monitor.firstViolation?.timeUs === atUs) return `: ${monitor.firstViolation.violation.message}`;
  return monitor.holds === false && monitor.sinceUs === atUs ? currentViolationSuffix(monitor) : '';
}

function lastViolationSuffix({ lastViolation }: PropertyMonitor): string {
  return lastViolation === null ? '' : `; last violation: ${lastViolation.message}`;
}
