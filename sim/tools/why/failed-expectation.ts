/** Finds the failed expectation that a question belongs to, and reads what the whole run says about it. */

import { capitalize } from '../../base/format.ts';
import { UNSERVED } from '../../contract/engine-verdicts.ts';
import { listSettlingMetrics } from '../../contract/metric-table.ts';
import { MODIFIED } from '../../contract/modification.ts';
import { isBuiltInProperty, propertiesOf } from '../../contract/progress.ts';
import { evaluateExpectations } from '../../report/expectations/assess.ts';
import type { ExpectationResult } from '../../report/expectations/result.ts';
import type { Expectation, Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { HasTime } from '../runs/time-limit.ts';
import { ControlRunner } from './control-runner.ts';
import type { Failed } from './control-sentences.ts';
import { Controls } from './controls.ts';
import type { Entry } from './entries.ts';
import { type Example, findExample, listFailureSensitive, unservedSentences } from './example.ts';
import { listDeclaredFixes } from './fixes.ts';
import type { RunQuestion, Sentence, WhyQuestion } from './question.ts';
import { describeRecovery } from './recovery.ts';
import { sentence } from './sentences.ts';
import type { Trait } from './setup.ts';

/** Each example costs a pass over all operations, and a scenario may have thousands of faults. */
const MAX_EXAMPLES = 32;

/** It has all that it needs of the run, which may then move on. */
export class FailedExpectation implements Failed {
  readonly expectation: Expectation;
  readonly measured: number | null;
  readonly runner: ControlRunner;
  readonly controls: Controls;
  /** Says when the property becomes true; null if that is not known. */
  recovery: Sentence | null = null;
  /** For a question about a property: what is wrong with it at the end of the run. */
  finalViolation: string | undefined;

  // Only for a question about the run:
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
}

/** For a question about one event. A wrong result belongs first to the property that it violated. */
export function findFailedExpectation(question: WhyQuestion, run: Simulation, hasTime: HasTime) {
  const { plan } = run;
  const results = evaluateExpectations(run);
  const failing = plan.expect.filter((_, index) => results[index].result === 'failed');
  const isViolatedByIt = (each: Expectation) =>
    question.kind === 'answer' && results[plan.expect.indexOf(each)].firstViolatedUs === question.us;
  const expectation = failing.find(isViolatedByIt) ?? failing.find((each) => isConcerned(each, question, plan));
  if (expectation === undefined) return null;
  const failed = new FailedExpectation(expectation, results, run, hasTime);
  if (question.kind !== 'property') return failed;
  failed.recovery = describeRecovery(expectation, question.us, run);
  const property = plan.system.properties[question.name];
  failed.finalViolation = property && run.checkNow(property)?.message;
  return failed;
}

export function isConcerned({ subject }: Expectation, question: WhyQuestion, { system }: Plan): boolean {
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
export function listLikelyFixes({ expectation, examples, unserved }: FailedExpectation, plan: Plan): readonly Trait[] {
  const verdicts = examples.flatMap(({ example }) => example?.record.judgement?.verdict ?? []);
  const symptoms = [...(unserved.length > 0 ? [UNSERVED] : []), expectation.subject.name, ...verdicts];
  const undo: readonly Trait[] = plan.code === 'modified' ? [[MODIFIED, false]] : [];
  return [...new Map([...undo, ...symptoms.flatMap((symptom) => listDeclaredFixes(plan, symptom))])];
}

/** An operation that ended before a cause is no example of it. */
export function chooseExample({ examples, controls }: FailedExpectation): Example | null {
  const us = Math.max(0, ...controls.causes.map(({ entries }) => Math.min(...entries.map(startUsOf))));
  return examples.findLast(({ fromUs }) => fromUs <= us)?.example ?? null;
}

export const startUsOf = ({ element }: Entry) => (element !== undefined && 'atUs' in element ? element.atUs : 0);
