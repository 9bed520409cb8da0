/** Selects and orders what an explanation says about a failed expectation and its control experiments. */

import { explainRecordedOnly } from '../../recording/outputs.ts';
import type { Expectation, Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ControlRunner } from './control-runner.ts';
import {
  causeSentence,
  type Failed,
  fixSentences,
  noDifferenceSentence,
  suspectSentence,
  untriedSentences,
} from './control-sentences.ts';
import type { Controls, Difference } from './controls.ts';
import type { Entry } from './entries.ts';
import type { Example } from './example.ts';
import type { Findings } from './findings.ts';
import type { Sentence } from './question.ts';
import { sentence } from './sentences.ts';

/** What the whole run says about the failed expectation that a question belongs to. */
export interface FailedExpectation extends Failed {
  readonly expectation: Expectation;
  readonly runner: ControlRunner;
  readonly controls: Controls;
  /** Its value and the meaning of its subject, for a `RunQuestion`. */
  readonly finding: readonly Sentence[];
  readonly unserved: readonly Sentence[];
  /** One from the start, and one from the time of each of the first faults. */
  readonly examples: readonly { readonly fromUs: number; readonly example: Example | null }[];
}

/** What the analysis of `why.ts` knows so far, apart from the control experiments. */
export interface AnalysisState {
  readonly run: Simulation;
  /** The plan of that run, with its injections. */
  readonly plan: Plan;
  /** Whether the question is about the whole run, and not about one event. */
  readonly isAboutRun: boolean;
  /** The result of the replays; null before they begin. */
  readonly findings: Findings | null;
  /** Says whether the property holds later; null if that is not known. */
  readonly recovery: Sentence | null;
  readonly warnings: readonly Sentence[];
  /** Whether a limit has ended the analysis. */
  readonly isStopped: boolean;
  /** Whether the control experiments on the entries of the scenario have all been run. */
  readonly hasAllControls: boolean;
}

export function describeControls(failed: FailedExpectation, state: AnalysisState, isFinal: boolean) {
  const { controls, finding, unserved } = failed;
  const example = chooseExample(failed);
  const { findings, plan, run, isAboutRun, warnings } = state;
  const isTrusted = findings?.ending.isInvalid !== true;
  const named = chooseNamedCause(controls, state);
  const differences = isTrusted ? [...new Set([...named, ...controls.causes, ...controls.confirmed])] : [];
  const causes = differences.map((each) => causeSentence(each, named.includes(each), failed, findings, run));
  const suspects = state.isStopped ? controls.suspects.map((each) => suspectSentence(each, failed)) : [];
  const bug = isTrusted && controls.fix !== null ? fixSentences(controls.fix, failed, plan) : [];
  const hasFoundNothing = state.hasAllControls && bug.length === 0 && causes.length === 0;
  const none = isFinal && isTrusted && hasFoundNothing ? [noDifferenceSentence(controls)] : [];
  const obstacle = isAboutRun ? explainRecordedOnly(plan) : null;
  // Without a cause, a violated invariant is explained first.
  const isEarly = isAboutRun || causes.length > 0 || failed.expectation.requirement.kind !== 'always';
  const recovery = isEarly && state.recovery !== null ? [state.recovery] : [];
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
    remarks: listRemarks(controls, none, state),
  };
}

/** The control experiment that is called the cause, unless a replay has found one. Empty if there is none. */
function chooseNamedCause({ causes }: Controls, { findings, isAboutRun }: AnalysisState): readonly Difference[] {
  if (findings?.leadingCause) return [];
  // A control is about the whole run, so it may also remove what follows the event of the question.
  const untilUs = isAboutRun ? Infinity : (findings?.failureUs ?? 0);
  const mayBeCause = (entry: Entry) => !entry.isDefault && startUsOf(entry) <= untilUs;
  return causes.filter(({ entries }) => entries.every(mayBeCause)).slice(0, 1);
}

/** @param noDifference says that no control experiment made a difference; empty if one did. */
function listRemarks(controls: Controls, noDifference: readonly Sentence[], state: AnalysisState): Sentence[] {
  const remarks: Sentence[] = [];
  const hasEventCauses = Boolean(state.findings?.causes.size);
  if (!state.isAboutRun && !hasEventCauses && controls.failsBySeed.length > 0) remarks.push(...noDifference);
  const wasInterrupted = state.isStopped && !state.hasAllControls;
  if (wasInterrupted) remarks.push(...untriedSentences(controls));
  return remarks;
}

/** An operation that ended before a cause is no example of it. */
export function chooseExample({ examples, controls }: FailedExpectation): Example | null {
  const us = Math.max(0, ...controls.causes.map(({ entries }) => Math.min(...entries.map(startUsOf))));
  return examples.findLast(({ fromUs }) => fromUs <= us)?.example ?? null;
}

export const startUsOf = ({ element }: Entry) => (element !== undefined && 'atUs' in element ? element.atUs : 0);
