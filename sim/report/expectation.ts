/**
 * What became of each expectation: whether it holds, when it broke, when it was met. This is the one
 * answer for the report, JSON, JUnit, `why` and the screens, which ask while the run goes on.
 * `requirement.ts` decides the requirements of properties. This file and `deadline.ts` put them into
 * words.
 */
import type { Watch } from '../engine/monitors.ts';
import type { Expectation, Requirement, Statistic } from '../scenario/plan.ts';
import { formatDuration as at } from '../time.ts';
import { deadlineFinding } from './deadline.ts';
import { type Finding, lastSeen, type Numbers, soFar, type Told } from './finding.ts';
import { formatNumber, formatValue } from './format.ts';
import {
  type Deadline,
  type Decision,
  decide,
  type PropertyRequirement,
  type RunSoFar,
  type Standing,
} from './requirement.ts';

export type Result = 'passed' | 'failed' | 'undecided';

export interface Evaluation extends Told {
  /** As the scenario writes it. */
  readonly text: string;
  /** The line in the scenario; null if it has none. */
  readonly line: number | null;
  readonly subject: string;
  readonly requirement: Requirement['kind'];
  /** Undecided counts as failed when the run has ended. */
  readonly result: Result;
}

/** The results of a run that expectations are compared with. */
export interface Evidence extends RunSoFar {
  watch(property: string): Watch | undefined;
  metric(name: string, statistic: Statistic | null): Measured;
}

/** A metric's value, or why there is none. */
export type Measured = ({ readonly value: number } | { readonly value: null; readonly why: string }) & {
  readonly unit: string;
  /** It measures the time until something that has not happened yet. A value is then the time so far. */
  readonly isUnended?: boolean;
};

export function evaluate(expectation: Expectation, evidence: Evidence): Evaluation {
  const { text, place, subject, requirement } = expectation;
  const asked = { text, line: place?.line ?? null, subject: subject.name, requirement: requirement.kind };
  const found = findingOf(expectation, evidence);
  return { ...asked, ...NO_NUMBERS, result: RESULTS[found.standing], ...found };
}

const RESULTS: Readonly<Record<Standing, Result>> = {
  met: 'passed',
  broken: 'failed',
  holding: 'undecided',
  open: 'undecided',
};

const NO_NUMBERS: Numbers = { measured: null, unit: '', margin: null, firstViolatedUs: null, trueSinceUs: null };

function findingOf({ subject, requirement }: Expectation, evidence: Evidence): Finding {
  if (requirement.kind === 'bounds') {
    if (subject.kind !== 'metric') throw new Error(`bounds on the property "${subject.name}"`);
    return bounds(requirement, evidence.metric(subject.name, subject.statistic), evidence);
  }
  if (subject.kind !== 'property') throw new Error(`"${requirement.kind}" of the metric "${subject.name}"`);
  const watch = evidence.watch(subject.name);
  if (watch === undefined || watch.holds === null)
    return { standing: 'open', brief: 'not checked yet', finding: 'it was never checked' };
  const decision = decide(requirement, watch, evidence);
  if (decision.standing === 'open' && watch.gaveUp !== null) {
    const { timeUs, message } = watch.gaveUp;
    return { standing: 'open', brief: 'its check gave up', finding: `its check gave up at ${at(timeUs)}: ${message}` };
  }
  return 'withinUs' in requirement
    ? deadlineFinding(requirement, decision, watch, evidence)
    : propertyFinding(requirement, decision, watch, evidence);
}

// --- Properties ---

function propertyFinding(
  requirement: Exclude<PropertyRequirement, Deadline>,
  { standing, atUs }: Decision,
  watch: Watch,
  evidence: Evidence,
): Finding {
  const when = atUs === null ? '' : at(atUs);
  switch (requirement.kind) {
    case 'always':
      if (atUs !== null) return broke(`false at ${when}`, because(watch, atUs), atUs);
      if (standing === 'met') return { standing, brief: '', finding: held(requirement, watch) };
      if (standing === 'open') return soFar(standing, `not checked before ${at(requirement.fromUs)}`, evidence);
      return soFar(standing, '', evidence, 'held so far');
    case 'never':
      if (atUs !== null) return broke(`true at ${when}`, '', atUs);
      if (standing === 'met') return { standing, brief: '', finding: `false ${checked(watch)}` };
      return soFar(standing, '', evidence, 'false so far');
    case 'sometimes':
      if (atUs !== null) return { standing, brief: `at ${when}`, finding: `first true at ${when}`, trueSinceUs: atUs };
      if (standing === 'open') return soFar(standing, 'not yet', evidence);
      return { standing, brief: 'never true', finding: `false ${checked(watch)}${lastly(watch)}` };
    case 'violated':
      if (atUs !== null) return shown(`broke at ${when}`, atUs, watch.firstBreak);
      if (standing === 'open') return soFar(standing, watch.holds ? 'still true' : 'not true yet', evidence);
      return { standing, brief: 'it never broke', finding: neverBroke(watch) };
    case 'violated for good':
      if (standing === 'met' && atUs !== null) return shown(`broke for good at ${when}`, atUs, watch.lastBreak);
      if (standing === 'holding') return soFar(standing, `${truthNow(watch)}, as expected`, evidence, truthNow(watch));
      if (standing === 'open') return soFar(standing, truthNow(watch), evidence);
      if (watch.lastBreak === null) return { standing, brief: 'it never broke', finding: neverBroke(watch) };
      return { standing, brief: `true again since ${at(watch.sinceUs)}`, finding: healed(watch, watch.lastBreak) };
  }
}

/** Outside of the window, the property may have been false at some checks. */
function held({ fromUs, untilUs }: Requirement & { kind: 'always' }, watch: Watch): string {
  return watch.firstViolation === null ? `held ${checked(watch)}` : `held from ${at(fromUs)} to ${at(untilUs)}`;
}

function broke(brief: string, why: string, atUs: number): Finding {
  return { standing: 'broken', brief, finding: brief + why, firstViolatedUs: atUs };
}

function shown(how: string, atUs: number, sighting: Watch['lastBreak']): Finding {
  const brief = `${how}, as expected`;
  return { standing: 'met', brief, finding: `${brief}: ${sighting?.violation.message}`, firstViolatedUs: atUs };
}

function healed({ sinceUs }: Watch, { timeUs }: NonNullable<Watch['lastBreak']>): string {
  return `it broke at ${at(timeUs)}, but is true again since ${at(sinceUs)}`;
}

function neverBroke(watch: Watch): string {
  if (!watch.everHeld) return `it was never true, so it could not break${lastSeen(watch)}`;
  if (watch.firstViolation === null) return `it never broke: held ${checked(watch)}`;
  return `it never broke: true since ${at(watch.sinceUs)} and to the end`;
}

// --- Metrics ---

function bounds({ min, max }: Requirement & { kind: 'bounds' }, measured: Measured, evidence: Evidence): Finding {
  if (measured.value === null) {
    const standing = isMissed(measured, max, evidence) ? 'broken' : 'open';
    return { standing, brief: 'no value', finding: measured.why };
  }
  const { value, unit } = measured;
  const below = min === null ? Number.POSITIVE_INFINITY : value - min;
  const above = max === null ? Number.POSITIVE_INFINITY : max - value;
  const margin = Math.min(below, above);
  const numbers = { measured: value, unit, margin: Number.isFinite(margin) ? margin : null };
  const shown = distinct(value, below < above ? min : max, unit);
  // A value that is a bound stands in the text already.
  const brief = margin === 0 ? 'so far' : `${shown} so far`;
  if (!evidence.finished)
    return { ...soFar(margin >= 0 ? 'holding' : 'open', brief, evidence, `${shown} so far`), ...numbers };
  if (margin >= 0) return { standing: 'met', brief: margin === 0 ? '' : shown, finding: shown, ...numbers };
  return { standing: 'broken', brief: shown, finding: `${shown}, too ${below < 0 ? 'little' : 'much'}`, ...numbers };
}

/** Whether the system has already taken longer than the bound, without an end. */
function isMissed(
  { unit, isUnended }: Measured & { value: null },
  max: number | null,
  { nowUs, finished, lastDisturbanceUs }: Evidence,
): boolean {
  if (isUnended !== true || max === null || !finished) return false;
  return unit !== 'us' || nowUs - (lastDisturbanceUs ?? 0) > max;
}

/** The value, with more digits if it would look the same as the bound. */
function distinct(value: number, bound: number | null, unit: string): string {
  const shown = formatValue(value, unit);
  if (bound === null || value === bound || shown !== formatValue(bound, unit)) return shown;
  return `${shown} (${value})`;
}

// --- Words ---

function checked({ checks }: Watch): string {
  return checks === 1 ? 'at its only check' : `at all ${formatNumber(checks)} checks`;
}

function truthNow({ holds, sinceUs }: Watch): string {
  return `${holds === true ? 'true' : 'false'} since ${at(sinceUs)}`;
}

/** The message of the violation at that time, if the monitors still have it. */
function because(watch: Watch, atUs: number): string {
  if (watch.firstViolation?.timeUs === atUs) return `: ${watch.firstViolation.violation.message}`;
  return watch.holds === false && watch.sinceUs === atUs ? lastSeen(watch) : '';
}

function lastly({ lastViolation }: Watch): string {
  return lastViolation === null ? '' : `; at last: ${lastViolation.message}`;
}
