/** What one run of a search has left open. The search passes only if some run decides each such question. */

import { assessChecked } from '../../report/expectations/assess.ts';
import { findDroppedVerdict } from '../../report/expectations/empty-checks.ts';
import {
  describeMistakenField,
  FORBIDS,
  findMissingPropertyEvidence,
  isImplicit,
} from '../../report/expectations/evidence.ts';
import { listEntryOutcomes } from '../../report/expectations/impossible-entries.ts';
import { formatMissingEvidence, type MissingEvidence } from '../../report/expectations/missing-evidence.ts';
import { isUsersProperty, listMissingFields } from '../../report/expectations/missing-fields.ts';
import { traceReads } from '../../report/expectations/reads.ts';
import type { OperationsReport } from '../../report/metrics/operations.ts';
import type { Expectation, Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { SeedResult } from './counterexamples.ts';
import { findOpenCause, type OpenCause } from './open-cause.ts';
import type { HuntBase } from './variation/swarm.ts';

interface Question {
  /** The same in all runs. */
  readonly key: string;
  /** Null if this run has decided it. The text completes "no run decided …". */
  readonly open: { readonly text: string; readonly cause: OpenCause } | null;
}

export function listOpen(
  { quietClients: hasDefaults }: HuntBase,
  simulation: Simulation,
  operations: readonly OperationsReport[],
): Pick<SeedResult, 'open' | 'openCauses'> {
  const questions = [
    ...simulation.plan.expect.flatMap((each) => askExpectation(each, hasDefaults, simulation, operations)),
    ...askEntries(simulation, operations),
  ];
  const open: Record<string, string | null> = {};
  const openCauses: Record<string, OpenCause> = {};
  for (const question of questions) {
    if (open[question.key] === null) continue;
    open[question.key] = question.open?.text ?? null;
    if (question.open !== null) openCauses[question.key] = question.open.cause;
  }
  return Object.keys(openCauses).length === 0 ? { open } : { open, openCauses };
}

/** A search ignores metrics, and only counts how often a `sometimes` is true. */
function askExpectation(
  expectation: Expectation,
  hasDefaults: boolean,
  simulation: Simulation,
  operations: readonly OperationsReport[],
): readonly Question[] {
  const { subject, requirement, text } = expectation;
  if (requirement.kind === 'bounds' || requirement.kind === 'sometimes') return [];
  const key = nameExpectation(expectation, simulation.plan);
  const { standing, finding } = assessChecked(subject.name, requirement, simulation);
  const { untested, timeLimit } = simulation.monitors.find(({ name }) => name === subject.name) ?? {};
  if (standing !== 'met' && standing !== 'broken') {
    // A default expectation does not apply to a property that the settings have turned off.
    if (hasDefaults && untested) return [{ key, open: null }];
    return [{ key, open: { text: `"${text}": ${finding}`, cause: findOpenCause(expectation, simulation) } }];
  }
  // The time limit grows with the network; see `Excuse.open`.
  const ofTimeLimit = timeLimit?.exactProperty === undefined ? [] : [{ key: subject.name, open: null }];
  if (standing === 'broken' || !FORBIDS.includes(requirement.kind)) return [{ key, open: null }, ...ofTimeLimit];
  const missing = findMissingPropertyEvidence(subject.name, simulation, operations);
  const needsOperations = !hasDefaults && !isImplicit(expectation, simulation.plan);
  const isDecided = missing === null || (missing.cause === 'no operation' && !needsOperations);
  const open = isDecided ? null : toOpen(`"${text}"`, missing);
  return [{ key, open }, ...ofTimeLimit, ...askMistakes(expectation, simulation)];
}

const toOpen = (subject: string, missing: MissingEvidence) =>
  ({ text: `${subject}: ${formatMissingEvidence(missing)}`, cause: 'no evidence' }) as const;

/** Variations move the deadlines, so the text is no key. A property may have several deadlines. */
function nameExpectation(expectation: Expectation, { expect }: Plan): string {
  const describe = ({ subject, requirement }: Expectation) => `${subject.name}: ${requirement.kind}`;
  const earlier = expect.filter((each) => describe(each) === describe(expectation)).indexOf(expectation);
  return describe(expectation) + (earlier > 0 ? ` (${earlier + 1})` : '');
}

/**
 * A run in which the check does not get as far as a mistake must not excuse it. Only a run that has a
 * missing field does, and none excuses a dropped verdict.
 */
function askMistakes({ subject: { name }, text }: Expectation, simulation: Simulation): readonly Question[] {
  if (simulation.contractViolation !== null || !isUsersProperty(name, simulation.plan.system)) return [];
  const wasFalse = simulation.monitors.some((each) => each.name === name && each.firstViolation !== null);
  const mistakes = wasFalse ? [] : listMissingFields(name, simulation).filter(({ isMistake }) => isMistake);
  const dropped = findDroppedVerdict(name, simulation);
  const ask = (key: string, missing: MissingEvidence) => ({ key, open: toOpen(`"${text}"`, missing) });
  return [
    ...[...traceReads(name, simulation).paths].map((path) => ({ key: `${name} reads ${path}`, open: null })),
    ...mistakes.map((field) => ask(`${name} reads ${field.path}`, describeMistakenField(field))),
    ...(dropped === null ? [] : [ask(`${name} drops a verdict`, dropped)]),
  ];
}

/** Random faults make some entries impossible. That is harmless if another run carries out one of the same kind. */
function askEntries(simulation: Simulation, operations: readonly OperationsReport[]): readonly Question[] {
  return listEntryOutcomes(simulation, operations).map(({ kind, hasChanged, missing }) => ({
    key: `entry ${kind}`,
    open: hasChanged || missing === null ? null : toOpen(`what "${kind}" does`, missing),
  }));
}
