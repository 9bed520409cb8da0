/** Finds the failed expectation that a question belongs to, and reads what the whole run says about it. */

import { capitalize } from '../../base/format.ts';
import { UNSERVED } from '../../contract/engine-verdicts.ts';
import { listSettlingMetrics } from '../../contract/metric-table.ts';
import { isBuiltInProperty, propertiesOf } from '../../contract/progress.ts';
import { evaluateExpectations } from '../../report/expectations/assess.ts';
import type { ExpectationResult } from '../../report/expectations/result.ts';
import type { Expectation, Plan } from '../../scenario/plan.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { HasTime } from '../runs/time-limit.ts';
import { playWithin } from './budget.ts';
import { ControlRunner } from './control-runner.ts';
import { Controls, type Difference } from './controls.ts';
import { actionOf, startUsOf, traitEntry } from './entries.ts';
import { type Example, findExample, listFailureSensitive, unservedSentences } from './example.ts';
import type { Findings } from './findings.ts';
import { listDeclaredFixes, listUndo } from './fixes.ts';
import type { ExplainedStep, Pausable, RunQuestion, Sentence, WhyQuestion } from './question.ts';
import { describeRecovery, tryLongerRun } from './recovery.ts';
import { sentence, warningSentences } from './sentences.ts';
import type { Trait } from './setup.ts';

/** Each example costs a pass over all operations, and a scenario may have thousands of faults. */
const MAX_EXAMPLES = 32;
/** A run that is played only for its warnings must leave most of the budget to the search. */
const MAX_EVENTS_FOR_WARNINGS = 200_000;

/** It has all that it needs of the run, which may then move on. */
export class FailedExpectation {
  readonly expectation: Expectation;
  /** The value of its metric; null if there is none to compare. */
  readonly measured: number | null;
  readonly runner: ControlRunner;
  readonly controls: Controls;
  /** Says when the property becomes true; null if that is not known. */
  recovery: Sentence | null = null;
  /** For a question about a property: what is wrong with it at the end of the run. */
  finalViolation: string | undefined;

  // Only for a question about the run:
  /** Completes "Without it, …"; null to quote the expectation that the control has met. */
  outcome: string | null = null;
  /** The expectation's value, and the meaning of its subject. */
  finding: readonly Sentence[] = [];
  unserved: readonly Sentence[] = [];
  /** One from the start, and one from the time of each of the first faults. */
  examples: readonly { readonly fromUs: number; readonly example: Example | null }[] = [];

  constructor(expectation: Expectation, results: readonly ExpectationResult[], run: Simulation, hasTime: HasTime) {
    const result = results[run.plan.expect.indexOf(expectation)];
    this.expectation = expectation;
    this.measured = expectation.subject.kind === 'metric' ? (result?.measured ?? null) : null;
    this.runner = new ControlRunner(run, expectation, results, hasTime);
    this.controls = new Controls(this.runner, this.measured === null ? null : result.margin);
  }

  /** An operation that ended before a cause is no example of it. */
  get example(): Example | null {
    const us = Math.max(0, ...this.controls.causes.map(({ entries }) => Math.min(...entries.map(startUsOf))));
    return this.examples.findLast(({ fromUs }) => fromUs <= us)?.example ?? null;
  }

  /** Keeps the current example even if another cause is found, since the explanation must name the replayed one. */
  chooseExample(): Example | null {
    if (this.example !== null) this.examples = [{ fromUs: 0, example: this.example }];
    return this.example;
  }

  /** Finds when the property becomes true in a longer run, unless the run itself has shown that. */
  *tryLongerDuration(): Pausable<void> {
    this.recovery ??= yield* tryLongerRun(this.runner);
  }
}

/** What a finished run says about one of its events. */
export function readVerdict(question: WhyQuestion, run: Simulation, hasTime: HasTime) {
  return { warnings: warningSentences(run), unmet: findFailedExpectation(question, run, hasTime) };
}

/** Like `readVerdict`, for a run that was not finished. If no controls can follow, it may give up before the end. */
export function* playToVerdict(plan: Plan, { runner }: Findings): Pausable<Partial<ReturnType<typeof readVerdict>>> {
  const { question, hasTime } = runner;
  const needsEnd = plan.expect.some((each) => isConcerned(each, question, plan));
  const run = new Simulation(plan);
  yield* playWithin(hasTime, run, plan.durationUs, needsEnd ? Infinity : MAX_EVENTS_FOR_WARNINGS);
  if (run.finished) return readVerdict(question, run, hasTime);
  // A run that stops before the event knows less than the replays, which have warnings too.
  return run.events > question.event ? { warnings: warningSentences(run) } : {};
}

/** A wrong result belongs first to the property that it violated. */
function findFailedExpectation(question: WhyQuestion, run: Simulation, hasTime: HasTime) {
  const { plan } = run;
  const results = evaluateExpectations(run);
  const failing = plan.expect.filter((_, index) => results[index].result === 'failed');
  const isViolatedByIt = (each: Expectation) =>
    question.kind === 'answer' && results[plan.expect.indexOf(each)].firstViolatedUs === question.us;
  const expectation = failing.find(isViolatedByIt) ?? failing.find((each) => isConcerned(each, question, plan));
  if (expectation === undefined) return undefined;
  const failed = new FailedExpectation(expectation, results, run, hasTime);
  if (question.kind !== 'property') return failed;
  failed.recovery = describeRecovery(expectation, question.us, run);
  const property = plan.system.properties[question.name];
  failed.finalViolation = property && run.checkNow(property)?.message;
  return failed;
}

function isConcerned({ subject }: Expectation, question: WhyQuestion, { system }: Plan): boolean {
  if (question.kind !== 'answer') return question.kind === 'property' && subject.name === question.name;
  if (subject.kind === 'property') return isBuiltInProperty(system, subject.name);
  return listFailureSensitive(system, subject.name).includes(question.record.operation.kind);
}

/** For a question about the run. Its expectation need not be one of the scenario, and then has no result. */
export function readFailedExpectation({ expectation, outcome }: RunQuestion, run: Simulation, hasTime: HasTime) {
  const { expect, system } = run.plan;
  const results = evaluateExpectations(run);
  const result: ExpectationResult | undefined = results[expect.indexOf(expectation)];
  const failed = new FailedExpectation(expectation, results, run, hasTime);
  failed.outcome = outcome;
  const { name } = expectation.subject;
  const settling = listSettlingMetrics(system).find((each) => each.name === name);
  const meaning = (propertiesOf(system)[name] ?? system.metrics[name] ?? settling)?.description;
  if (result) failed.finding = [capitalize(result.finding), meaning ?? []].flat().map((text) => sentence(text));
  failed.unserved = unservedSentences(expectation, run);
  const faults = failed.controls.entries.filter((entry) => entry.kind === 'disturbance');
  const timesUs = [...new Set([0, ...faults.map(startUsOf)])].sort((one, other) => one - other);
  failed.examples = timesUs
    .slice(0, MAX_EXAMPLES)
    .map((fromUs) => ({ fromUs, example: findExample(expectation, result?.measured ?? Infinity, run, fromUs) }));
  return failed;
}

/** The traits whose bugs are known to have the symptoms of this failure. */
export function listLikelyFixes({
  expectation,
  examples,
  unserved,
  runner: { plan },
}: FailedExpectation): readonly Trait[] {
  const verdicts = examples.flatMap(({ example }) => example?.record.judgement?.verdict ?? []);
  const symptoms = [...(unserved.length > 0 ? [UNSERVED] : []), expectation.subject.name, ...verdicts];
  return [...new Map([...listUndo(plan), ...symptoms.flatMap((symptom) => listDeclaredFixes(plan, symptom))])];
}

/** The necessary event of the replays that consists of the same faults. */
export function findInReplays({ entries }: Difference, findings: Findings | undefined) {
  const faults = entries.flatMap((entry) => actionOf(entry) ?? []);
  // A fault that follows an event matches at any time.
  const isAmong = ({ fact, step }: ExplainedStep) =>
    fact.what === 'fault' &&
    faults.some(
      ({ label, atUs, afterEvent, keepsTime }) =>
        label === fact.label && (atUs === step.event.timeUs || (afterEvent !== null && !keepsTime)),
    );
  const [cause, harmlessUs = 0] =
    [...(findings?.causes ?? [])].find(([each]) => each.length === entries.length && each.every(isAmong)) ?? [];
  return findings && cause && { cause, harmlessUs, runner: findings.runner };
}

/** What prevents one violation may not prevent the next. The findings then get to know that their fix is partial. */
export function* checkFix(findings: Findings, unmet: FailedExpectation): Pausable<'none' | 'partial' | 'complete'> {
  const { safeFix: fix } = findings;
  if (fix === null) return 'none';
  const { subject, text } = unmet.expectation;
  const outcome = subject.kind === 'property' ? yield* unmet.runner.run(fix.traits.map(traitEntry)) : null;
  if (outcome?.result.result !== 'failed') return 'complete';
  findings.fix = { ...fix, stillFails: text };
  return 'partial';
}
