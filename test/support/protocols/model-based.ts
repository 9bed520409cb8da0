// The harness of the model-based tests, `test/protocols/*/guarantees.test.ts`. fast-check draws a
// case, the simulator runs its scenario, and the test compares what clients were told with a model.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, type RunnerTask, test } from 'vitest';
import { isCollection, isMap, isSeq, parseDocument } from 'yaml';
import { type OperationRecord, type Plan, type ProtocolTypes, Simulation } from '../../../sim/index.ts';
import { runWithInvariants } from '../engine/invariants.ts';
import { hasDefaultSeed } from '../seed.ts';
import { listCovered, listRequired } from './coverage.ts';
import type { AnySystem } from './runs.ts';
import { planFrom } from './scenarios.ts';

/** `PEERSCOPE_CASES=20` runs twenty times the cases. */
export const CASE_FACTOR = Number(process.env.PEERSCOPE_CASES ?? 1);
if (!(CASE_FACTOR > 0)) throw new Error('PEERSCOPE_CASES must be a positive number');

const MAX_MORE_SEEDS = 3;

/** One case of this many also checks the invariants of the engine, which takes several times as long. */
const AUDIT_PERIOD = 25;

/** An operation with its times and its outcome, which is null if the client got no response. */
export interface Call<P extends ProtocolTypes> extends OperationRecord<P> {
  /** The name of the process that the client asked. */
  readonly node: string;
}

export interface Observed<P extends ProtocolTypes> {
  /** All operations, in the order in which they began. */
  readonly calls: readonly Call<P>[];
  /** For the judge's properties and the network's counters. A model reads no state of a node. */
  readonly simulation: Simulation<P>;
  /** Counts one of the situations in `sometimes`. */
  saw(situation: string): void;
  /** Asserts that the judge's verdict is good if, and only if, the model accepts the call. */
  expectJudgeAgrees(call: Call<P>, isCorrect?: boolean): void;
}

export interface Guarantee<P extends ProtocolTypes, J, Case> {
  readonly system: AnySystem<P, J>;
  /** Generates only cases that meet the assumptions of the guarantee. */
  readonly cases: fc.Arbitrary<Case>;
  readonly numRuns: number;
  /** Situations that some case must reach, so that the test cannot pass vacuously. */
  readonly sometimes?: readonly string[];
  /** Why the flawed variant may pass, although no case draws it. Without a reason, it must fail. */
  readonly describedMayPass?: string;
  /** The scenario in short YAML, without `system:`. */
  scenario(drawn: Case): string;
  /** @throws if the run violates the guarantee. */
  check(observed: Observed<P>, drawn: Case): void;
}

/** Defines a test. A failure is shrunk, and printed as a scenario file. */
export function guarantee<P extends ProtocolTypes, J, Case>(name: string, parts: Guarantee<P, J, Case>): void {
  const { system, cases, scenario, check, sometimes = [] } = parts;
  const numRuns = Math.ceil(parts.numRuns * CASE_FACTOR);
  test(`${name} (${numRuns} cases)`, { timeout: 300_000 * Math.max(1, CASE_FACTOR) }, ({ task }) => {
    const seen = new Set<string>();
    const audit = createAudit();
    const property = fc.property(cases, (drawn) => {
      const observed = observe(system, withVersion(scenario(drawn)), seen);
      audit(observed.simulation.plan);
      check(observed, drawn);
    });
    const options = { numRuns, endOnFailure: process.env.PEERSCOPE_SHRINK === '0' };
    const listMissing = () => sometimes.filter((situation) => !seen.has(situation));
    let result = fc.check(property, options);
    // A new seed may miss a rare situation by chance. Then the following seeds draw more cases.
    for (let more = 0; more < MAX_MORE_SEEDS && !result.failed && listMissing().length > 0; more++)
      result = fc.check(property, { ...options, seed: result.seed + 1 });
    if (result.counterexample !== null) {
      const file = formatScenario(`system: ${system.name}, ${withVersion(scenario(result.counterexample[0]))}`);
      const origin = `Case ${result.numRuns} of PEERSCOPE_SEED=${result.seed} failed.`;
      const folder = process.env.PEERSCOPE_FAILURES;
      if (folder !== undefined) writeFileSync(join(folder, `${task.id}.yaml`), `# ${name}\n# ${origin}\n${file}`);
      const hint = 'Save this as failure.yaml, and open it with ./peerscope failure.yaml';
      throw new Error(`${origin} ${hint}\n\n${file}`, { cause: result.errorInstance });
    }
    if (result.failed) throw new Error(fc.defaultReportMessage(result));
    expect(listMissing(), 'situations that no case reached').toEqual([]);
    if (!seen.has(FLAWED) && parts.describedMayPass === undefined) expectFlawIsFound(parts);
    task.meta.seen = [...seen];
  });
}

/** Checks the invariants of the engine on a sample of the plans. After a violation it checks all, for shrinking. */
function createAudit(): (plan: Plan) => void {
  let count = 0;
  let period = AUDIT_PERIOD;
  return (plan) => {
    if (count++ % period !== 0) return;
    try {
      runWithInvariants(plan);
    } catch (error) {
      period = 1;
      throw error;
    }
  };
}

const FLAWED = 'variant: described';

/** A row that excludes the flawed variant needs cases and a check that can tell it from the fixed one. */
function expectFlawIsFound<P extends ProtocolTypes, J, Case>(parts: Guarantee<P, J, Case>): void {
  const { system, cases, scenario, check } = parts;
  // The seed is fixed, so that a run with new cases cannot fail here by chance.
  const sample = { seed: 1, numRuns: 50 };
  // The few cases of a row for both variants may all have drawn the fixed one.
  if (fc.sample(cases, sample).some((drawn) => scenario(drawn).includes(FLAWED))) return;
  const property = fc.property(cases, (drawn) => {
    check(observe(system, `${FLAWED}, ${scenario(drawn).replace(/variant: \w+,/, '')}`, new Set()), drawn);
  });
  const { errorInstance } = fc.check(property, { ...sample, endOnFailure: true });
  expect(errorInstance, `the failure of some case with "${FLAWED}"`).toMatchObject({ name: 'AssertionError' });
}

/**
 * Defines the last test of a file: the guarantees above have drawn all that `coverage.ts` requires.
 * @param excluded for each reason, what no case draws.
 */
export function coversAllBut<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  excluded: Readonly<Record<string, readonly string[]>>,
): void {
  test('each setting, role and condition is drawn, or excluded with a reason', ({ task, skip }) => {
    const others = listTests(task.file).filter((other) => other !== task);
    skip(CASE_FACTOR < 1 || others.some(({ result }) => result?.state !== 'pass'), 'needs all cases of this file');
    const seen = new Set(others.flatMap(({ meta }) => meta.seen ?? []));
    const missing = listRequired(system).filter((name) => !seen.has(name));
    const exclusions = Object.values(excluded).flat();
    expect(missing, 'what no case has drawn').toEqual(expect.arrayContaining(exclusions));
    // The cases of another seed may miss something by chance, which says nothing about the generators.
    if (hasDefaultSeed) expect(missing.sort(), 'what no case has drawn').toEqual(exclusions.sort());
  });
}

const listTests = (task: RunnerTask): RunnerTask[] => ('tasks' in task ? task.tasks.flatMap(listTests) : [task]);

function observe<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  scenario: string,
  seen: Set<string>,
): Observed<P> {
  const simulation = new Simulation(planFrom(system, scenario), { gauges: false });
  const initialSize = simulation.world.size;
  simulation.run();
  for (const name of listCovered(simulation, initialSize)) seen.add(name);
  if (scenario.includes(FLAWED)) seen.add(FLAWED);
  const { history, world } = simulation;
  expect(simulation.ended.forgotten, 'operations that the history has dropped').toBe(0);
  return {
    simulation,
    calls: history.map((record) => ({ ...record, node: world.process(record.issuer).name })),
    saw: (situation) => void seen.add(situation),
    expectJudgeAgrees(call, isCorrect = true) {
      const { verdict = 'pending', why = '' } = call.judgement ?? {};
      if ((system.judge.verdicts[verdict]?.good === true) === isCorrect) return;
      expect.fail(`The judge disagrees with the model about ${describeCall(call)}: ${verdict}. ${why}`);
    },
  };
}

/** For the message of an assertion. */
export function describeCall<P extends ProtocolTypes>({ node, operation, outcome, startUs }: Call<P>): string {
  return `${JSON.stringify(operation)} on ${node} at ${startUs / 1e6}s, which returned ${JSON.stringify(outcome)}`;
}

/** `PEERSCOPE_AS_VERSION=0.5.0` shows which of the corrected bugs the tests find. */
function withVersion(scenario: string): string {
  const version = process.env.PEERSCOPE_AS_VERSION;
  return version === undefined ? scenario : `version: ${version}, ${scenario}`;
}

/** Short YAML as a file, with one line for each key, participant, fault and operation. */
function formatScenario(scenario: string): string {
  const document = parseDocument(`{ ${scenario.replace(/\s*\n\s*/g, ' ')} }`);
  if (document.errors.length > 0 || !isMap(document.contents)) return `{ ${scenario} }`;
  document.contents.flow = false;
  for (const { key, value } of document.contents.items) {
    const isList = isSeq(value) || String(key) === 'participants';
    if (isList && isCollection(value)) value.flow = value.items.length === 0;
  }
  return document.toString({ lineWidth: 0 });
}
