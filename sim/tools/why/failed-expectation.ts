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
export interface FailedExpectation extends Failed {
  readonly expectation: Expectation;
  readonly runner: ControlRunner;
  readonly controls: Controls;
  /** For a question about the run: the expectation's value, and the meaning of its subject. */
  readonly finding: readonly Sentence[];
  readonly unserved: readonly Sentence[];
  /** For a question about the run: one from the start, and one from the time of each of the first faults. */
  examples: readonly { readonly fromUs: number; readonly example: Example | null }[];
  /** Says when the property becomes true; null if that is not known. */
  recovery: Sentence | null;
  /** For a question about a property: what is wrong with it at the end of the run. */
  readonly finalViolation?: string | undefined;
}

/** For a question about one event. A wrong result belongs first to the property that it violated. */
export function findFailedExpectation(question: WhyQuestion, run: Simulation, hasTime: HasTime) {
  const { plan } = run;
  const results = evaluateExpectations(run);
  const failed = plan.expect.filter((_, index) => results[index].result === 'failed');
  const isViolatedByIt = (each: Expectation) =>
    question.kind === 'answer' && results[plan.expect.indexOf(each)].firstViolatedUs === question.us;
  const expectation = failed.find(isViolatedByIt) ?? failed.find((each) => isConcerned(each, question, plan));
  if (expectation === undefined) return null;
  const prepared = prepareControls(expectation, results, run, hasTime);
  if (question.kind !== 'property') return prepared;
  const recovery = describeRecovery(expectation, question.us, run);
  const property = plan.system.properties[question.name];
  return { ...prepared, recovery, finalViolation: property && run.checkNow(property)?.message };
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
  const prepared = prepareControls(expectation, results, run, hasTime);
  const { name } = expectation.subject;
  const settling = listSettlingMetrics(system).find((each) => each.name === name);
  const meaning = (propertiesOf(system)[name] ?? system.metrics[name] ?? settling)?.description;
  const finding = result ? [capitalize(result.finding), meaning ?? []].flat().map((text) => sentence(text)) : [];
  const faults = prepared.controls.entries.filter((entry) => entry.kind === 'disturbance');
  const timesUs = [...new Set([0, ...faults.map(startUsOf)])].sort((one, other) => one - other);
  const examples = timesUs
    .slice(0, MAX_EXAMPLES)
    .map((fromUs) => ({ fromUs, example: findExample(expectation, result?.measured ?? Infinity, run, fromUs) }));
  return { ...prepared, outcome, finding, unserved: unservedSentences(expectation, run), examples };
}

function prepareControls(
  expectation: Expectation,
  results: readonly ExpectationResult[],
  run: Simulation,
  hasTime: HasTime,
): FailedExpectation {
  const result: ExpectationResult | undefined = results[run.plan.expect.indexOf(expectation)];
  const measured = expectation.subject.kind === 'metric' ? (result?.measured ?? null) : null;
  const runner = new ControlRunner(run, expectation, results, hasTime);
  const controls = new Controls(runner, measured === null ? null : result.margin);
  return {
    expectation,
    runner,
    controls,
    measured,
    outcome: null,
    finding: [],
    unserved: [],
    examples: [],
    recovery: null,
  };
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
