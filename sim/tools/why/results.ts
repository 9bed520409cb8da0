/** What a search of `why.ts` has found, and the explanation that follows from it. */

import { explainRecordedOnly } from '../../recording/outputs.ts';
import {
  causeSentence,
  fixSentences,
  noDifferenceSentence,
  suspectSentence,
  untriedSentences,
} from './control-sentences.ts';
import type { Controls, Difference } from './controls.ts';
import { type Entry, startUsOf } from './entries.ts';
import type { FailedExpectation } from './failed-expectation.ts';
import type { Findings } from './findings.ts';
import type { Explanation, Sentence, WhySubject } from './question.ts';
import { incompleteSentence, sentence } from './sentences.ts';

/** A part is missing until the search has got to it. */
export interface Results {
  /** Of the whole run. */
  readonly warnings?: readonly Sentence[] | undefined;
  /** What the replays have found. */
  readonly findings?: Findings | undefined;
  /** The failed expectation, with what its controls have found. */
  readonly unmet?: FailedExpectation | undefined;
  /** The limit that has ended the search, if one has. */
  readonly stoppedBy?: string;
}

const NO_CONTROLS = { hasRecovery: false, causes: [], bug: [], lead: [], remarks: [] };

export function toExplanation(results: Results, subject: WhySubject, isFinal: boolean): Explanation {
  const { findings, unmet } = results;
  const { question } = subject;
  const { hasRecovery, ...controls } = unmet ? describeControls(unmet, results, subject, isFinal) : NO_CONTROLS;
  const remarks = [...describeStop(results), ...controls.remarks];
  // Warnings that explain no failed expectation stand with the conditions.
  const warnings = unmet ? [] : results.warnings;
  const additions = { ...controls, remarks, warnings, awaitsControls: !isFinal };
  const found = findings?.opening.length
    ? findings.toExplanation(isFinal || findings.isComplete, additions)
    : { question: 'Why?', sentences: [...controls.causes, ...controls.bug, ...controls.lead, ...remarks], steps: [] };
  return { ...found, question: question.kind === 'run' ? question.text : found.question, isFinal, hasRecovery };
}

function describeStop({ stoppedBy, findings, unmet }: Results): readonly Sentence[] {
  if (stoppedBy === undefined) return [];
  const incomplete = incompleteSentence(stoppedBy);
  const isBeforeDeadline = findings?.isProvisional && findings.opening.length > 0;
  if (!isBeforeDeadline || unmet?.finalViolation === undefined) return [incomplete];
  // The explanation is about another moment, and perhaps another process, than the failure.
  const shown = "It did not get to the property's deadline, and shows only how the property became false";
  return [incomplete, sentence(`${shown}. At the end of the run: ${unmet.finalViolation}`)];
}

function describeControls(unmet: FailedExpectation, results: Results, subject: WhySubject, isFinal: boolean) {
  const { controls, finding, unserved, example } = unmet;
  const { findings, warnings = [], stoppedBy } = results;
  const { question, run } = subject;
  const isAboutRun = question.kind === 'run';
  const isTrusted = !findings?.isInvalid;
  const named = chooseNamedCause(controls, results, subject);
  const differences = isTrusted ? [...new Set([...named, ...controls.causes, ...controls.confirmed])] : [];
  const causes = differences.map((each) => causeSentence(each, named.includes(each), unmet, findings, run));
  const suspects = stoppedBy ? controls.suspects.map((each) => suspectSentence(each, unmet)) : [];
  const bug = isTrusted && controls.fix !== null ? fixSentences(controls.fix, unmet, run.plan) : [];
  const hasFoundNothing = controls.hasSearched && bug.length === 0 && causes.length === 0;
  const none = isFinal && isTrusted && hasFoundNothing ? [noDifferenceSentence(controls)] : [];
  const obstacle = isAboutRun ? explainRecordedOnly(run.plan) : null;
  // Without a cause, a violated invariant is explained first.
  const isEarly = isAboutRun || causes.length > 0 || unmet.expectation.requirement.kind !== 'always';
  const recovery = isEarly && unmet.recovery !== null ? [unmet.recovery] : [];
  const endsWithNone = !isAboutRun && !findings?.causes.size && controls.failsBySeed.length > 0;
  const wasInterrupted = stoppedBy !== undefined && !controls.hasSearched;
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
      ...(causes.length > 0 && unmet.measured !== null ? [] : finding),
      ...warnings,
      ...unserved,
      ...(example === null ? [] : [example.sentence]),
    ],
    remarks: [...(endsWithNone ? none : []), ...(wasInterrupted ? untriedSentences(controls) : [])],
  };
}

/** The control experiment that is called the cause, unless a replay has found one. Empty if there is none. */
function chooseNamedCause(
  { causes }: Controls,
  { findings }: Results,
  { question }: WhySubject,
): readonly Difference[] {
  if (findings?.leadingCause) return [];
  // A control is about the whole run, so it may also remove what follows the event of the question.
  const untilUs = question.kind === 'run' ? Infinity : (findings?.runner.failureUs ?? 0);
  const mayBeCause = (entry: Entry) => !entry.isDefault && startUsOf(entry) <= untilUs;
  return causes.filter(({ entries }) => entries.every(mayBeCause)).slice(0, 1);
}
