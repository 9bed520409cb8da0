/** What the search of `why.ts` has found so far, and the explanation that follows from it. */

import { explainRecordedOnly } from '../../recording/outputs.ts';
import type { Plan } from '../../scenario/plan.ts';
import type { HasTime } from '../runs/time-limit.ts';
import {
  causeSentence,
  fixSentences,
  noDifferenceSentence,
  progressSentence,
  suspectSentence,
  untriedSentences,
} from './control-sentences.ts';
import type { Controls, Difference } from './controls.ts';
import type { Entry } from './entries.ts';
import { chooseExample, type FailedExpectation, startUsOf } from './failed-expectation.ts';
import type { Findings } from './findings.ts';
import { type Explanation, planWithInjections, type Sentence, splitSentences, type WhySubject } from './question.ts';
import { incompleteSentence, sentence } from './sentences.ts';

export interface Analysis extends WhySubject {
  /** The plan of the run, with its injections. */
  readonly plan: Plan;
  readonly hasTime: HasTime;
  /** What the replays have found; null before they begin. */
  findings: Findings | null;
  /** The failed expectation, with what its controls have found; null if none is known, or none is worth a search. */
  failedExpectation: FailedExpectation | null;
  /** The warnings of the whole run; null until that has been played. */
  warnings: readonly Sentence[] | null;
  /** While it is `controls`, a partial explanation says how far these have come. */
  currentMethod: 'replays' | 'controls';
  /** The limit that has ended the search, if one has. */
  stoppedBy: string | null;
}

export function startAnalysis({ question, run }: WhySubject, hasTime: HasTime): Analysis {
  const plan = planWithInjections(run);
  return {
    question,
    run,
    plan,
    hasTime,
    findings: null,
    failedExpectation: null,
    warnings: null,
    currentMethod: 'replays',
    stoppedBy: null,
  };
}

/** A text that changes with each finding, and costs much less than an explanation. */
export function summarizeProgress(analysis: Analysis): string {
  const { findings, failedExpectation: failed, currentMethod } = analysis;
  const ofReplays = [findings?.count ?? 0, findings?.hasAllCauses ?? false, awaitsCause(analysis)];
  if (failed === null || currentMethod === 'replays') return ofReplays.join();
  return [...ofReplays, progressSentence(failed.controls).text, failed.controls.causes.length].join();
}

/** Whether the beginning of the explanation is still unknown. */
function awaitsCause({ findings, failedExpectation: failed }: Analysis): boolean {
  if (findings?.isFailure === false) return false;
  if (!findings?.isComplete) return true;
  const hasControlCause = failed?.controls.hasSearched && failed.controls.causes.length > 0;
  return findings.leadingCause === null && !hasControlCause;
}

export function toPartialExplanation(analysis: Analysis): Explanation {
  const { findings, failedExpectation: failed, currentMethod } = analysis;
  const found = toExplanation(analysis, false);
  const { summary, conditions } = splitSentences(found.sentences);
  const progress = failed !== null && currentMethod === 'controls' ? [progressSentence(failed.controls)] : [];
  const partial = { ...found, sentences: [...summary, ...progress, ...conditions] };
  if (!awaitsCause(analysis)) return partial;
  return { ...partial, awaitsCause: true, beginning: findings?.describeBeginning() ?? null };
}

export function toFinalExplanation(analysis: Analysis): Explanation {
  const { stoppedBy } = analysis;
  const found = toExplanation(analysis, true);
  return stoppedBy === null ? found : { ...found, stoppedBy };
}

const NO_CONTROLS = { hasRecovery: false, causes: [], bug: [], lead: [], remarks: [] };

function toExplanation(analysis: Analysis, isFinal: boolean): Explanation {
  const { question, findings, failedExpectation: failed } = analysis;
  const { hasRecovery, ...controls } = failed === null ? NO_CONTROLS : describeControls(failed, analysis, isFinal);
  const remarks = [...describeStop(analysis), ...controls.remarks];
  // Warnings that explain no failed expectation stand with the conditions.
  const warnings = failed === null ? analysis.warnings : [];
  const additions = { ...controls, remarks, warnings, awaitsControls: !isFinal };
  const found = findings?.opening.length
    ? findings.toExplanation(isFinal || findings.isComplete, additions)
    : { question: 'Why?', sentences: [...controls.causes, ...controls.bug, ...controls.lead, ...remarks], steps: [] };
  return { ...found, question: question.kind === 'run' ? question.text : found.question, isFinal, hasRecovery };
}

function describeStop({ stoppedBy, findings, failedExpectation: failed }: Analysis): readonly Sentence[] {
  if (stoppedBy === null) return [];
  const incomplete = incompleteSentence(stoppedBy);
  const isBeforeDeadline = findings?.isProvisional && findings.opening.length > 0;
  if (!isBeforeDeadline || failed?.finalViolation === undefined) return [incomplete];
  // The explanation is about another moment, and perhaps another process, than the failure.
  const shown = "It did not get to the property's deadline, and shows only how the property became false";
  return [incomplete, sentence(`${shown}. At the end of the run: ${failed.finalViolation}`)];
}

function describeControls(failed: FailedExpectation, analysis: Analysis, isFinal: boolean) {
  const { controls, finding, unserved } = failed;
  const { question, findings, plan, run, stoppedBy } = analysis;
  const warnings = analysis.warnings ?? [];
  const example = chooseExample(failed);
  const isAboutRun = question.kind === 'run';
  const isTrusted = !findings?.isInvalid;
  const named = chooseNamedCause(controls, analysis);
  const differences = isTrusted ? [...new Set([...named, ...controls.causes, ...controls.confirmed])] : [];
  const causes = differences.map((each) => causeSentence(each, named.includes(each), failed, findings, run));
  const suspects = stoppedBy === null ? [] : controls.suspects.map((each) => suspectSentence(each, failed));
  const bug = isTrusted && controls.fix !== null ? fixSentences(controls.fix, failed, plan) : [];
  const hasFoundNothing = controls.hasSearched && bug.length === 0 && causes.length === 0;
  const none = isFinal && isTrusted && hasFoundNothing ? [noDifferenceSentence(controls)] : [];
  const obstacle = isAboutRun ? explainRecordedOnly(plan) : null;
  // Without a cause, a violated invariant is explained first.
  const isEarly = isAboutRun || causes.length > 0 || failed.expectation.requirement.kind !== 'always';
  const recovery = isEarly && failed.recovery !== null ? [failed.recovery] : [];
  const endsWithNone = !isAboutRun && !findings?.causes.size && controls.failsBySeed.length > 0;
  const wasInterrupted = stoppedBy !== null && !controls.hasSearched;
  return {
    hasRecovery: recovery.length > 0,
    stated: new Set(causes.flatMap(({ stated }) => (stated === undefined ? [] : [stated]))),
    hasCause: causes.length > 0 || warnings.length > 0,
    causes: [...causes.map((each) => each.sentence), ...suspects],
    bug,
    lead: [
      ...recovery,
      ...(isAboutRun ? none : []),
      ...(obstacle === null ? [] : [sentence(`No control experiment was run: ${obstacle}`)]),
      // The sentence of a cause has the value too.
      ...(causes.length > 0 && failed.measured !== null ? [] : finding),
      ...warnings,
      ...unserved,
      ...(example === null ? [] : [example.sentence]),
    ],
    remarks: [...(endsWithNone ? none : []), ...(wasInterrupted ? untriedSentences(controls) : [])],
  };
}

/** The control experiment that is called the cause, unless a replay has found one. Empty if there is none. */
function chooseNamedCause({ causes }: Controls, { findings, question }: Analysis): readonly Difference[] {
  if (findings?.leadingCause) return [];
  // A control is about the whole run, so it may also remove what follows the event of the question.
  const untilUs = question.kind === 'run' ? Infinity : (findings?.failureUs ?? 0);
  const mayBeCause = (entry: Entry) => !entry.isDefault && startUsOf(entry) <= untilUs;
  return causes.filter(({ entries }) => entries.every(mayBeCause)).slice(0, 1);
}
