/** Drives a search of `why.ts`, and turns its results into an explanation whenever they have grown. */

import { OutOfTime } from '../runs/time-limit.ts';
import type { Budget } from './budget.ts';
import { progressSentence } from './control-sentences.ts';
import { type Explanation, type Sentence, splitSentences, type WhySubject } from './question.ts';
import { type Results, toExplanation } from './results.ts';

/** Yields the parts that it adds to the results, and undefined at each pause. */
export type Step<Value> = Generator<Results | undefined, Value>;
/** What it returns is added last. */
// biome-ignore lint/suspicious/noConfusingVoidType: a search that runs to its end returns nothing
export type Search = Step<Results | void>;
/** Ends a search without controls. Its explanation then leaves out their expectation. */
export const REPLAYS_ONLY: Results = { unmet: undefined };

/** Between two explanations it yields undefined every few milliseconds, so that the caller can do other work. */
export type Explanations = Generator<Explanation | undefined, Explanation>;

export function* toExplanations(search: Search, subject: WhySubject, budget: Budget): Explanations {
  let results: Results = {};
  let shown = summarize(results, subject);
  try {
    for (;;) {
      const { value, done } = search.next();
      results = { ...results, ...(value ?? {}) };
      if (done) return toExplanation(results, subject, true);
      const previous = shown;
      shown = summarize(results, subject);
      if (shown !== previous) budget.start();
      yield shown === previous ? undefined : toPartialExplanation(results, subject);
    }
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error;
    const stoppedBy = budget.limit ?? 'its budget';
    return { ...toExplanation({ ...results, stoppedBy }, subject, true), stoppedBy };
  }
}

/** A text that changes with each finding, and costs much less than an explanation. */
function summarize(results: Results, subject: WhySubject): string {
  const { findings, unmet } = results;
  const ofControls = describeProgress(results, subject).map(({ text }) => [text, unmet?.controls.causes.length]);
  return [findings?.count ?? 0, findings?.hasAllCauses ?? false, awaitsCause(results), ofControls].join();
}

/** How far the controls have come; empty while it is the turn of the replays, or if none will follow. */
function describeProgress({ findings, unmet }: Results, { question }: WhySubject): readonly Sentence[] {
  const isTheirTurn = findings ? findings.isComplete : question.kind === 'run';
  return unmet && isTheirTurn ? [progressSentence(unmet.controls)] : [];
}

/** Whether the beginning of the explanation is still unknown. */
function awaitsCause({ findings, unmet }: Results): boolean {
  if (findings?.isFailure === false) return false;
  if (!findings?.isComplete) return true;
  const hasControlCause = unmet?.controls.hasSearched && unmet.controls.causes.length > 0;
  return findings.leadingCause === null && !hasControlCause;
}

function toPartialExplanation(results: Results, subject: WhySubject): Explanation {
  const found = toExplanation(results, subject, false);
  const { summary, conditions } = splitSentences(found.sentences);
  const partial = { ...found, sentences: [...summary, ...describeProgress(results, subject), ...conditions] };
  if (!awaitsCause(results)) return partial;
  return { ...partial, awaitsCause: true, beginning: results.findings?.describeBeginning() ?? null };
}
