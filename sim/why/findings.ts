/**
 * What the analysis has found so far, and its order in an explanation: the bug, the counterexample,
 * then the conditions.
 */

import type { RunStep } from '../steps/recorder.ts';
import { findFirstDelivery, type LateMessage } from './arrivals.ts';
import { byTime, type Cause } from './causes.ts';
import { causeSentence, lateSentence, leadSentence } from './conditions.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import type { FaultyStep } from './faulty-step.ts';
import { findFirings } from './firings.ts';
import type { Fix } from './fixes.ts';
import {
  findConsequences,
  findDroppedMessages,
  findInterruptedTransfers,
  findInvocations,
  isAboutMessage,
  toExplainedStep,
} from './messages.ts';
import type { ExplainedStep, Explanation, Sentence } from './question.ts';
import { bugSentences, faultyStepSentence, fixSentence } from './sentences.ts';
import type { StepDetails } from './step-details.ts';
import { stepText } from './step-text.ts';
import { type FormatTime, timeFormatFor } from './times.ts';

export class Findings {
  question = 'Why?';
  isFailure = true;
  /** What the run shows at the moment of the question; for an invalid run, also why it is invalid. */
  readonly opening: Sentence[] = [];
  /** Steps to show, in any order. Those of the other findings are added to them. */
  readonly steps: ExplainedStep[] = [];
  /** Steps that are shown only for what they changed. */
  changingSteps: readonly RunStep[] = [];
  details: StepDetails | null = null;
  fix: Fix | null = null;
  faultyStep: FaultyStep | null = null;
  /** With how long each may last without harm; 0 if that is not known. */
  readonly causes = new Map<Cause, number>();
  late: LateMessage | null = null;
  /** About the search itself. They follow the conditions. */
  readonly remarks: Sentence[] = [];
  ending: Pick<Explanation, 'isInvalid' | 'stoppedBy'> = {};
  private readonly runner: CounterfactualRunner;

  constructor(runner: CounterfactualRunner) {
    this.runner = runner;
  }

  /** Grows with each finding that adds a sentence. */
  get count(): number {
    const { opening, causes, remarks, fix, faultyStep, late } = this;
    return opening.length + causes.size + remarks.length + [fix, faultyStep, late].filter(Boolean).length;
  }

  toExplanation(isFinal: boolean): Explanation {
    const { steps, lateArrivals } = this.collectSteps();
    const time = timeFormatFor(steps.map(({ step }) => step.event.timeUs));
    const conditions = [...this.conditions(time), ...this.remarks];
    return {
      question: this.question,
      sentences: [...this.summary(time), ...conditions.map((each) => ({ ...each, isCondition: true as const }))],
      steps: steps.map((explained) => this.describeStep(explained, lateArrivals.includes(explained.step), time)),
      isFailure: this.isFailure,
      isFinal,
      ...this.ending,
    };
  }

  private summary(time: FormatTime): readonly Sentence[] {
    const { fix, faultyStep, opening, runner } = this;
    if (fix === null) return opening;
    const faulty = faultyStep && faultyStepSentence(faultyStep, time(faultyStep.step.event.timeUs), runner.context);
    return [...bugSentences(fix, runner), ...(faulty ? [faulty] : []), ...opening, fixSentence(fix, runner)];
  }

  private conditions(time: FormatTime): readonly Sentence[] {
    const { causes, late, runner } = this;
    const events = [...causes].map(([cause, harmlessUs]) => ({
      us: cause[0].step.event.timeUs,
      sentence: causeSentence(cause, harmlessUs, runner, time),
    }));
    if (late !== null) events.push({ us: late.packet.us, sentence: lateSentence(late, runner.context, time) });
    events.sort((one, other) => one.us - other.us);
    return events.length === 0 ? [] : [leadSentence(events.length, runner), ...events.map(({ sentence }) => sentence)];
  }

  private collectSteps(): { readonly steps: readonly ExplainedStep[]; readonly lateArrivals: readonly RunStep[] } {
    const { steps } = this.runner;
    const causes = [...this.causes.keys()].flat();
    const firings = causes.flatMap((cause) => findFirings(cause, steps));
    const lateArrivals = [this.late?.arrival?.step, ...firings.map(({ arrival }) => arrival)].flatMap(
      (each) => each ?? [],
    );
    // Before the first condition, only changes that the property reads are of interest.
    const firstEvent = causes.length === 0 ? 0 : Math.min(...causes.map(({ step }) => step.event.number));
    const changing = this.changingSteps.filter(
      (step) => step.event.number >= firstEvent || !this.details?.isIncidental(step),
    );
    const found = [
      ...this.steps,
      ...toExplainedSteps(changing),
      ...causes,
      ...causes.flatMap((cause) => findDroppedMessages(cause, steps)),
      ...toExplainedSteps([...firings.map(({ step }) => step), ...lateArrivals]),
      ...(this.faultyStep ? [this.faultyStep] : []),
    ];
    const consequences = [...causes, ...toExplainedSteps(firings.map(({ step }) => step))].flatMap((each) =>
      findConsequences(each, steps),
    );
    const related = [
      ...findInvocations(found, steps),
      ...consequences.filter(({ event }) => this.runner.precedesFailure(event.number, event.timeUs)),
      ...found.flatMap(({ step }) => findFirstDelivery(step, steps) ?? []),
    ];
    const all = [...found, ...toExplainedSteps(related)];
    const once = new Map(
      [...all, ...all.flatMap(findInterruptedTransfers)].map(({ step, fact }) => [fact, { step, fact }]),
    );
    // Within one event, a request comes before its lost reply.
    const place = ({ fact }: ExplainedStep) => Number(isAboutMessage(fact));
    return {
      steps: [...once.values()].sort((one, other) => byTime(one, other) || place(one) - place(other)),
      lateArrivals,
    };
  }

  private describeStep(explained: ExplainedStep, isLate: boolean, time: FormatTime): Explanation['steps'][number] {
    const { step, fact } = explained;
    const { steps, context } = this.runner;
    const text = stepText(explained, context);
    const described = { ...explained, time: time(step.event.timeUs), text, details: [], isFaulty: false };
    // A step can have a second line, for a message that it sent in vain.
    if (isAboutMessage(fact)) return described;
    const faulty = fact === this.faultyStep?.fact ? this.faultyStep : null;
    const lateness = isLate ? ` (late: sent at ${time(step.event.bornUs)})` : '';
    const details = faulty?.details ?? this.details?.describe(step);
    return {
      ...described,
      text: text + (findFirstDelivery(step, steps) === undefined ? lateness : ' (duplicate)'),
      details: details ?? [],
      isFaulty: faulty !== null,
    };
  }
}

function toExplainedSteps(steps: readonly RunStep[]): readonly ExplainedStep[] {
  return steps.flatMap((step) => toExplainedStep(step) ?? []);
}
